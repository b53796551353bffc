package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var definedTwice = Rule{Meta: model.Meta{
	ID: "rollout/defined-twice", Severity: model.Error, Assumes: model.AssumesNothing, IfStanding: model.WarnsUnlessCopied,
	Title:  "An object is defined twice",
	Why:    "Two manifests define the same object with different content. The manifest that is applied last wins, and the order depends on your deployment tool, so the effect on the machines is unknown.",
	Fix:    "Remove one of the two manifests, and check that change too, because Flux or Argo CD may then prune the object. If they belong to different environments, check one environment at a time.",
	Source: "this project",
	Fails:  sample.Update([]string{sample.Workers{}.YAML(), sample.Workers{Version: "v1.32.4"}.YAML()}, []string{sample.Workers{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for o, others := range change.OtherDefinitions() {
		gk := o.GroupKind()
		relevant := compare.IsRelevantKind(gk) || gk.Group == model.NodePoolKind.Group
		definedAgain := relevant && len(others) > 0
		if !definedAgain || !change.Selects(o) {
			continue
		}

		name := o.Get("metadata", "name")
		out.Report(model.Finding{
			Fix:     &model.Fix{Description: model.ConflictAdvice(o, others)},
			Message: o.Kind + " " + o.Name + " is defined more than once with different content",
			Object:  o.Ref(), Field: name.Path(), Position: o.At(name),
			Related: []model.Related{{Position: others[0].At(others[0].Value), Message: "another definition"}},
		})
	}
}}
