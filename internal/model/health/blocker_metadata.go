package health

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// PausedAnnotation stops the reconciliation of a Cluster API object.
const PausedAnnotation = "cluster.x-k8s.io/paused"

// blockedByPause reports whether a part of the pool is paused while the pool needs its
// controller to act. A pause that holds nothing yet is recorded as latent.
func (r *Report) blockedByPause(o *checks.Object) bool {
	if _, paused := o.Annotation(PausedAnnotation); !paused || r.Paused {
		return false
	}
	c := Condition{
		Reason:  "Paused",
		Message: "annotation " + PausedAnnotation + " stops the reconciliation of this " + o.Kind,
		Value:   o.Get("metadata", "annotations", PausedAnnotation),
	}
	if r.Current[o] && hasNode(o) && !deleting(o) {
		r.Latent = append(r.Latent, newBlocker(o, c, ByPause))
		return false
	}
	r.Block(o, c, ByPause)
	return true
}

// blockedByClusterPause finds a paused Cluster below a NodePool that is not paused itself.
// At rest that is no problem: pausing a HostedCluster pauses its Cluster.
func (r *Report) blockedByClusterPause() {
	if r.Paused || !r.Moves() {
		return
	}
	const remedy = "end the pause of the HostedCluster (spec.pausedUntil), or of its Cluster if that was paused directly"
	if r.Cluster == nil {
		if c := r.condition(r.Workload, "Paused"); c.True() && !r.blocks(r.Workload) {
			r.Block(r.Workload, c, ByPause).Remedy = remedy
		}
		return
	}
	if v := r.Cluster.Get("spec", "paused"); v.Text() == "true" {
		r.Block(r.Cluster, Condition{Message: "spec.paused stops the reconciliation of all its machines", Value: v}, ByPause).Remedy = remedy
	}
}

// blockedBySelector finds Machines that a MachineSet owns but does not count, because
// its selector misses them. It creates others in their place.
func (r *Report) blockedBySelector(set Set) {
	if len(set.Machines) <= set.Counted {
		return
	}
	at := set.Object.Get("spec", "selector")
	selector, err := readSelector(at)
	if err != nil {
		return // the API server does not store such a selector
	}
	missed := lists.Filter(set.Machines, func(m *checks.Object) bool { return !selector.Matches(labelsOf(m)) })
	if len(missed) > 0 {
		message := fmt.Sprintf("selector %s does not match %d of the %d Machines that this MachineSet owns, such as %s", selector, len(missed), len(set.Machines), missed[0].Name)
		r.Block(set.Object, Condition{Reason: "SelectorMismatch", Message: message, Value: at}, BySelector).decisive = true
	}
}

func labelsOf(o *checks.Object) labels.Set { return stringMap(o.Get("metadata", "labels")) }

func readSelector(v checks.Value) (labels.Selector, error) {
	return metav1.LabelSelectorAsSelector(&metav1.LabelSelector{
		MatchLabels: stringMap(v.Get("matchLabels")),
		MatchExpressions: lists.Map(v.Get("matchExpressions").Items(), func(e checks.Value) metav1.LabelSelectorRequirement {
			return metav1.LabelSelectorRequirement{
				Key: e.Get("key").Text(), Operator: metav1.LabelSelectorOperator(e.Get("operator").Text()),
				Values: lists.Map(e.Get("values").Items(), checks.Value.Text),
			}
		}),
	})
}

func stringMap(v checks.Value) map[string]string {
	out := map[string]string{}
	for key, value := range v.Fields() {
		out[key] = value.Text()
	}
	return out
}
