package capacity

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Selector is a machine template's choice of bare metal hosts. It matches a host if any of its terms does.
type Selector []labels.Selector

// ReadSelector reads the field with which a machine template selects hosts of a kind, as JSON decodes it.
// An absent one selects every host.
func ReadSelector(kind model.GroupKind, data any) (_ Selector, valid bool) {
	terms := []any{data}
	if kind == HardwareKind {
		terms = requiredTerms(data)
	}

	var out Selector
	for _, term := range terms {
		selector, valid := labelSelector(term)
		if !valid {
			return nil, false
		}
		out = append(out, selector)
	}
	return out, true
}

// requiredTerms lists the label selectors of a hardwareAffinity. Preferred terms exclude nothing.
func requiredTerms(affinity any) []any {
	fields, _ := affinity.(map[string]any)
	required, _ := fields["required"].([]any)
	if len(required) == 0 {
		return []any{nil}
	}
	return lists.Map(required, func(item any) any {
		term, _ := item.(map[string]any)
		return term["labelSelector"]
	})
}

// Matches reports whether a machine may take a host.
func (s Selector) Matches(host *Host) bool {
	return slices.ContainsFunc(s, func(term labels.Selector) bool { return term.Matches(host.Labels) })
}

func (s Selector) String() string { return strings.Join(lists.Map(s, labels.Selector.String), " or ") }

// labelSelector parses the hostSelector of Metal3 and Hetzner, or a LabelSelector, whose operators are spelled differently.
func labelSelector(data any) (_ labels.Selector, valid bool) {
	fields, _ := data.(map[string]any)
	var requirements []labels.Requirement

	matchLabels, _ := fields["matchLabels"].(map[string]any)
	for key, value := range matchLabels {
		r, ok := requirement(key, string(selection.Equals), []any{value})
		if !ok {
			return nil, false
		}
		requirements = append(requirements, r)
	}

	expressions, _ := fields["matchExpressions"].([]any)
	for _, item := range expressions {
		expression, _ := item.(map[string]any)
		key, _ := expression["key"].(string)
		operator, _ := expression["operator"].(string)
		values, _ := expression["values"].([]any)
		r, ok := requirement(key, operator, values)
		if !ok {
			return nil, false
		}
		requirements = append(requirements, r)
	}
	return labels.NewSelector().Add(requirements...), true
}

func requirement(key, operator string, values []any) (_ labels.Requirement, valid bool) {
	var texts []string
	for _, value := range values {
		text, ok := value.(string)
		if !ok {
			return labels.Requirement{}, false
		}
		texts = append(texts, text)
	}

	op := selection.Operator(strings.ToLower(operator))
	if operator == "DoesNotExist" {
		op = selection.DoesNotExist
	}

	r, err := labels.NewRequirement(key, op, texts)
	if err != nil {
		return labels.Requirement{}, false
	}
	return *r, true
}
