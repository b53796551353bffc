package manifests

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// decoded is an object, or a part of one, as JSON decodes it.
type decoded = map[string]any

// StatusEdit changes the status of one of Cluster API's own objects, as a later release might write it.
type StatusEdit struct {
	Name string
	// apply gets the whole status, and the part of it that has the conditions of v1beta2.
	apply func(status, current decoded)
}

// NewerReleaseEdits lists what a later release of Cluster API may change without a change of its API version.
func NewerReleaseEdits() []StatusEdit {
	return []StatusEdit{
		{Name: "other words", apply: func(_, current decoded) {
			for _, c := range conditionsIn(current) {
				if c["message"] != nil && c["message"] != "" {
					c["message"] = "Said in other words."
				}
			}
		}},
		{Name: "a new reason", apply: func(_, current decoded) {
			for _, c := range conditionsIn(current) {
				if c["type"] == "RollingOut" && c["status"] == "True" {
					c["reason"] = "SomethingNew"
				}
			}
		}},
		{Name: "a new condition", apply: func(_, current decoded) {
			if list, _ := current["conditions"].([]any); len(list) > 0 {
				current["conditions"] = append(list, decoded{"type": "Hibernated", "status": "False", "reason": "NotHibernated", "lastTransitionTime": "2020-01-01T00:00:00Z"})
			}
		}},
		{Name: "no deprecated status", apply: func(status, _ decoded) { delete(status, "deprecated") }},
	}
}

func conditionsIn(status decoded) []decoded {
	list, _ := status["conditions"].([]any)
	var out []decoded
	for _, item := range list {
		if c, isMap := item.(decoded); isMap {
			out = append(out, c)
		}
	}
	return out
}

// HasCurrentConditions reports whether one of Cluster API's own objects has conditions in the form of v1beta2.
func HasCurrentConditions(objects []*model.Object) bool {
	return slices.ContainsFunc(objects, func(o *model.Object) bool {
		hasForm := o.Version() == "v1beta2" || o.Find("status", "v1beta2").Exists()
		return isClusterAPIObject(o) && hasForm && len(conditions.Of(o)) > 0
	})
}

func isClusterAPIObject(o *model.Object) bool {
	return o.Group() == model.ClusterKind.Group || o.Kind == "KubeadmControlPlane"
}

// Stream returns the objects after the edit, as a stream of documents. The zero edit changes nothing.
func (e StatusEdit) Stream(objects []*model.Object) (string, error) {
	var documents []string
	for _, o := range objects {
		content := poolspec.DecodeObject(o)
		if status, hasStatus := content["status"].(decoded); hasStatus && e.apply != nil && isClusterAPIObject(o) {
			current := status
			if o.Version() != "v1beta2" {
				current, _ = status["v1beta2"].(decoded)
			}
			e.apply(status, current)
		}

		text, err := json.Marshal(content)
		if err != nil {
			return "", err
		}
		documents = append(documents, string(text))
	}
	return strings.Join(documents, "\n---\n"), nil
}
