package health

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

func subject(o *checks.Object) string { return o.Kind + "/" + o.Name }

func created(o *checks.Object) time.Time { return o.Find("metadata", "creationTimestamp").Time() }

func deleted(o *checks.Object) time.Time { return o.Find("metadata", "deletionTimestamp").Time() }

func deleting(o *checks.Object) bool { return o.Find("metadata", "deletionTimestamp").Exists() }

func isMachine(o *checks.Object) bool { return o.Kind == "Machine" }

func hasNode(m *checks.Object) bool { return m.Find("status", "nodeRef", "name").Exists() }

// joined reports whether a Machine has had a node.
func joined(m *checks.Object) bool {
	return hasNode(m) || m.Find("status", "phase").Text() == "Running"
}

// present drops nil and repeated entries from a short list.
func present(objects ...*checks.Object) []*checks.Object {
	var out []*checks.Object
	for _, o := range objects {
		if o != nil && !slices.Contains(out, o) {
			out = append(out, o)
		}
	}
	return out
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
