package workloadcluster

import (
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
)

// Budget is a PodDisruptionBudget with the pods that it selects.
type Budget struct {
	Namespace  string
	Name       string
	Labels     map[string]string
	OwnerKinds []string
	Generation int64
	Spec       policyv1.PodDisruptionBudgetSpec
	Status     policyv1.PodDisruptionBudgetStatus

	Pods []*Pod
}

func (b *Budget) String() string { return b.Namespace + "/" + b.Name }

func trimBudget(budget *policyv1.PodDisruptionBudget) *Budget {
	b := &Budget{
		Namespace:  budget.Namespace,
		Name:       budget.Name,
		Labels:     budget.Labels,
		Generation: budget.Generation,
		Spec:       budget.Spec,
		Status:     budget.Status,
	}
	for _, owner := range budget.OwnerReferences {
		b.OwnerKinds = append(b.OwnerKinds, owner.Kind)
	}
	return b
}

func linkBudgets(budgets []*Budget, pods []*Pod) {
	index := NewPodIndex(pods)
	for _, budget := range budgets {
		selector, err := metav1.LabelSelectorAsSelector(budget.Spec.Selector)
		if err != nil {
			continue // as the eviction API does
		}

		budget.Pods = index.Select(budget.Namespace, selector)
		for _, pod := range budget.Pods {
			pod.Budgets = append(pod.Budgets, budget)
		}
	}
}

// PodIndex finds pods by label, so that many selectors in one namespace cost no more than their
// matches. It is not safe for concurrent use.
type PodIndex struct {
	byNamespace map[string][]*Pod
	// byValue is filled for a key when a selector first uses it.
	byValue map[labelKey]map[string][]*Pod
}

type labelKey struct{ namespace, key string }

// NewPodIndex indexes the pods.
func NewPodIndex(pods []*Pod) *PodIndex {
	index := &PodIndex{byNamespace: map[string][]*Pod{}, byValue: map[labelKey]map[string][]*Pod{}}
	for _, pod := range pods {
		index.byNamespace[pod.Namespace] = append(index.byNamespace[pod.Namespace], pod)
	}
	return index
}

// Select returns the pods of a namespace that match.
func (x *PodIndex) Select(namespace string, selector labels.Selector) []*Pod {
	requirements, selectable := selector.Requirements()
	if !selectable {
		return nil
	}

	candidates := [][]*Pod{x.byNamespace[namespace]}
	fewest := len(candidates[0])
	for _, requirement := range requirements {
		if requirement.Operator() != selection.Equals && requirement.Operator() != selection.In {
			continue
		}
		if groups, count := x.podsWithLabelValues(labelKey{namespace, requirement.Key()}, requirement.Values().List()); count < fewest {
			candidates = groups
			fewest = count
		}
	}

	var selected []*Pod
	for _, group := range candidates {
		for _, pod := range group {
			if selector.Matches(labels.Set(pod.Labels)) {
				selected = append(selected, pod)
			}
		}
	}
	return selected
}

func (x *PodIndex) podsWithLabelValues(label labelKey, values []string) (groups [][]*Pod, count int) {
	byValue, indexed := x.byValue[label]
	if !indexed {
		byValue = map[string][]*Pod{}
		for _, pod := range x.byNamespace[label.namespace] {
			if value, found := pod.Labels[label.key]; found {
				byValue[value] = append(byValue[value], pod)
			}
		}
		x.byValue[label] = byValue
	}

	for _, value := range values {
		groups = append(groups, byValue[value])
		count += len(byValue[value])
	}
	return groups, count
}
