package rules

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var whilePaused = Rule{Meta: model.Meta{
	ID: "rollout/paused", Severity: model.Info, NeedsBase: true,
	Title:  "The rollout does not start while the pool or its Cluster is paused",
	Why:    "Cluster API's controllers do not reconcile a paused object, or any object of a paused Cluster. The change is accepted, but takes effect only when you unpause the object, together with all earlier pending changes.",
	Fix:    "When you are ready for the machines to be replaced, set spec.paused to false, or remove the annotation " + wellknown.PausedAnnotation + ".",
	Source: "Cluster API " + compare.ClusterAPI + ": spec.paused and the annotation " + wellknown.PausedAnnotation,
	Fails:  sample.Update([]string{sample.Workers{Version: "v1.32.4", Spec: "paused: true"}.YAML()}, []string{sample.Workers{Spec: "paused: true"}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Version: "v1.32.4"}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: eachStandalonePool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if p.Rolls != compare.Yes {
		return
	}

	cluster := change.After.Find(model.ClusterKind, p.Namespace, p.Cluster)
	pause := poolspec.PauseOf(p.Object, cluster, time.Time{})
	if !pause.Active() {
		return
	}

	f := p.Finding(pause.Field, "the rollout would not start until "+pause.Object.Kind+" "+pause.Object.Name+" is unpaused")
	f.Position = pause.Object.At(pause.Field)
	out.Report(f)
})}
