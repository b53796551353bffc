package rules

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// allPoolsAtOnce reports pools that roll together. A topology upgrades versions one pool at a time, but
// applies other changes to all pools at once.
var allPoolsAtOnce = Rule{Meta: model.Meta{
	ID: "rollout/all-pools-at-once", Severity: model.Info, NeedsBase: true,
	Title: "Several pools replace their machines at the same time",
	Why: "In a Cluster with a ClusterClass, a Kubernetes upgrade proceeds one pool at a time by default. " +
		"Any other edit that replaces machines, such as a new value of a variable, starts in all affected pools at once. Your applications can then lose nodes in several pools together.",
	Fix:    "To limit the disruption, change one pool at a time. For example, use variables.overrides in the pool's entry in the Cluster, or give the pool its own worker class in the ClusterClass.",
	Source: "the topology controller of Cluster API " + compare.ClusterAPI,
	Fails:  sample.Update([]string{sample.Cluster{Registry: "mirror"}.YAML(), sample.Classes}, []string{sample.Cluster{}.YAML(), sample.Classes}),
	Passes: sample.Update([]string{sample.Cluster{}.YAML(), sample.Classes}, []string{sample.Cluster{}.YAML(), sample.Classes}),
}, Check: func(change *compare.Change, out *model.Sink) {
	byClass := map[*model.Object][]string{}
	for t := range change.Topologies() {
		names := poolsRollingTogether(t)
		switch {
		case len(names) < 2: // nothing rolls together
		case t.OnlyInBase && t.Class != nil: // only the class is edited, so report its Clusters together
			class := t.Class
			byClass[class] = append(byClass[class], t.Cluster.Namespace+"/"+t.Cluster.Name)
		default:
			out.Report(atOnceFinding(t.Cluster, t.Cluster.Get("spec", "topology"), fmt.Sprintf("%d pools would start replacing their machines at the same time: %s", len(names), abbreviateList(names))))
		}
	}

	for class, clusters := range byClass {
		out.Report(atOnceFinding(class, class.Get("spec"), fmt.Sprintf("all affected pools would start replacing their machines at the same time, in %s: %s", plural.Count(len(clusters), "Cluster"), abbreviateList(clusters))))
	}
}}

func atOnceFinding(o *model.Object, v model.Value, message string) model.Finding {
	return model.Finding{Message: message, Object: o.Ref(), Field: v.Path(), Position: o.At(v)}
}

// poolsRollingTogether names the worker pools that roll without a new version. The control plane, which
// has no pool name, is left out.
func poolsRollingTogether(t compare.Topology) []string {
	var names []string
	for p := range t.Pools() {
		if p.Pool == "" || p.ChangesVersion() {
			continue
		}
		if p.Rolls == compare.Yes && p.How == compare.Replace && !p.UnderWay {
			names = append(names, p.Subject())
		}
	}
	return names
}

// abbreviateList names a handful and counts the rest.
func abbreviateList(names []string) string { return lists.JoinAtMost(names, 8) }
