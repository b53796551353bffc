package tree

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// HealthChecksOf lists the MachineHealthChecks that select a Machine.
func (t *Tree) HealthChecksOf(m *Object) []*Object {
	var selecting []*Object
	for _, check := range t.healthChecks {
		selector, err := check.Selector()
		if err == nil && selector.Matches(m.Labels()) {
			selecting = append(selecting, check)
		}
	}
	return selecting
}

// LacksHealthCheck reports whether the input has the MachineHealthChecks of a Machine's cluster, and none selects it.
func (t *Tree) LacksHealthCheck(m *Object) bool {
	if m.Condition("HealthCheckSucceeded").Type != "" {
		return false
	}
	return len(t.healthChecks) > 0 && len(t.HealthChecksOf(m)) == 0
}

// Labels returns metadata.labels.
func (o *Object) Labels() labels.Set { return o.Find("metadata", "labels").TextMap() }

// Selector reads spec.selector.
func (o *Object) Selector() (labels.Selector, error) {
	v := o.Find("spec", "selector")
	selector := metav1.LabelSelector{MatchLabels: v.Find("matchLabels").TextMap()}

	for _, e := range v.Find("matchExpressions").Items() {
		selector.MatchExpressions = append(selector.MatchExpressions, metav1.LabelSelectorRequirement{
			Key:      e.Find("key").Text(),
			Operator: metav1.LabelSelectorOperator(e.Find("operator").Text()),
			Values:   lists.Map(e.Find("values").Items(), model.Value.Text),
		})
	}
	return metav1.LabelSelectorAsSelector(&selector)
}
