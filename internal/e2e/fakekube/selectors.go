package fakekube

import (
	"errors"
	"net/http"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// selected returns the objects that match the label selector and the field selector of a request.
func selected(objects []Object, r *http.Request) ([]Object, error) {
	byLabel, labelErr := labels.Parse(r.URL.Query().Get("labelSelector"))
	byField, fieldErr := fieldSelector(r)
	if err := errors.Join(labelErr, fieldErr); err != nil {
		return nil, err
	}
	return lists.Filter(objects, func(o Object) bool {
		values := fields.Set{}
		for _, requirement := range byField.Requirements() {
			values[requirement.Field], _, _ = unstructured.NestedString(o, strings.Split(requirement.Field, ".")...)
		}
		return byField.Matches(values) && (byLabel.Empty() || byLabel.Matches(labelsOf(o)))
	}), nil
}

func fieldSelector(r *http.Request) (fields.Selector, error) {
	return fields.ParseSelector(r.URL.Query().Get("fieldSelector"))
}

func labelsOf(o Object) labels.Set {
	set := labels.Set{}
	all, _ := meta(o)["labels"].(Object)
	for key, value := range all {
		set[key], _ = value.(string)
	}
	return set
}
