package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var ownedByTopology = Rule{Meta: model.Meta{
	ID: "rollout/owned-by-topology", Severity: model.Warning, NeedsBase: true,
	Title:  "An object that Cluster API generates from a Cluster's topology is edited directly",
	Why:    "Cluster API's topology controller generates this object from the Cluster and its ClusterClass. The controller reverts direct edits the next time it reconciles the Cluster.",
	Fix:    "Make the edit in the Cluster's spec.topology or in the ClusterClass instead.",
	Source: "label " + wellknown.TopologyOwnedLabel + ", Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{exampleWithTopologyLabels(sample.Workers{Version: "v1.32.4"})}, []string{exampleWithTopologyLabels(sample.Workers{}), sample.Cluster{}.YAML()}),
	Passes: sample.Update([]string{exampleWithTopologyLabels(sample.Workers{})}, []string{exampleWithTopologyLabels(sample.Workers{}), sample.Cluster{}.YAML()}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for _, o := range change.GeneratedInInput() {
		old := change.Base.Find(o.Reference())
		field, at, edited := compare.FirstEdit(old.Get("spec"), o.Get("spec"))
		if !edited {
			continue
		}
		out.Report(model.Finding{
			Message: "Cluster API's topology controller would revert this edit of " + o.Kind + " " + o.Name + "; instead, edit " + compare.TopologyEntryName(o) + " in Cluster " + change.ClusterOf(o),
			Object:  o.Ref(), Field: field, Position: o.At(at),
		})
	}
}}

func exampleWithTopologyLabels(w sample.Workers) string {
	return strings.Replace(w.YAML(), "  namespace: default\n", "  namespace: default\n  labels:\n    cluster.x-k8s.io/cluster-name: prod\n    "+
		wellknown.TopologyOwnedLabel+": \"\"\n    topology.cluster.x-k8s.io/deployment-name: md-0\n", 1)
}
