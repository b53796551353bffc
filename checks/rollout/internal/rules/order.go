package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var applyOrder = Rule{Meta: model.Meta{
	ID: "admission/order", Severity: model.Warning,
	Title: "A Cluster and its ClusterClass change together, but must be applied in a certain order",
	Why: "Cluster API's webhooks validate each object against the objects that are stored at that moment. For example, a Cluster cannot use a new worker class until the ClusterClass with that worker class has been applied. " +
		"Applying the two objects in the wrong order fails, and so does a server-side dry run of the whole change. The finding is an error if no order works, as when one change renames a worker class in both objects.",
	Fix:    "Split the change into two commits, in the order that the finding gives. Wait until the first commit is applied before you merge the second.",
	Source: "the webhooks of Cluster API " + compare.ClusterAPI + ", run in both orders",
	Fails:  sample.Update([]string{clusterWithNewWorkerClass, classWithNewWorkerClass}, []string{sample.Cluster{}.YAML(), sample.Classes}),
	Passes: sample.Update([]string{clusterWithNewWorkerClass, classWithNewWorkerClass}, []string{sample.Cluster{}.YAML(), classWithNewWorkerClass}),
}, Check: func(change *compare.Change, out *model.Sink) {
	goesFirst, waits := map[model.Reference]bool{}, map[model.Reference]bool{}
	refusedInAnyOrder := map[model.Reference]bool{}
	for _, o := range change.ApplyOrders() {
		goesFirst[o.First.Reference()], waits[o.Then.Reference()] = true, true
		if o.IsCircular {
			refusedInAnyOrder[o.Then.Reference()] = true
		}
	}
	for _, o := range change.ApplyOrders() {
		if refusedInAnyOrder[o.First.Reference()] {
			continue // The class cannot go first, as its own finding says.
		}
		advice := "make two commits: first " + o.First.Kind + " " + o.First.Name + ", then " + o.Then.Kind + " " + o.Then.Name
		// If a worker class is renamed, the ClusterClass and its Clusters wait for each other.
		if waits[o.First.Reference()] || goesFirst[o.Then.Reference()] {
			advice = classMigrationAdvice
		}
		v := nearestField(o.Then, o.Field)
		f := model.Finding{
			Message: o.First.Kind + " " + o.First.Name + " must be applied before " + o.Then.Kind + " " + o.Then.Name + ", which would otherwise be refused: " + o.Refusal.Message,
			Object:  o.Then.Ref(), Field: v.Path(), Position: o.Then.At(v),
			Related: []model.Related{{Position: o.First.At(o.First.Value), Message: "apply this first"}},
			Fix:     &model.Fix{Description: advice},
		}
		if o.IsCircular {
			f.Severity, f.Related = model.Error, nil
			f.Message = "ClusterClass " + o.Then.Name + " and Cluster " + o.First.Name + " are refused in either order: " + o.Refusal.Message
		}
		out.Report(f)
	}
}}

// The manifests of the examples.
var (
	clusterWithNewWorkerClass = strings.Replace(sample.Cluster{}.YAML(), "class: worker", "class: another", 1)
	classWithNewWorkerClass   = strings.Replace(sample.Classes, "    - class: worker\n", sample.WorkerClass("another")+"    - class: worker\n", 1)
)
