// Package budgetoperator recognizes the PodDisruptionBudgets with which operators protect their data.
package budgetoperator

import (
	_ "embed"
	"fmt"
	"path"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Operator is an entry of operators.yaml: a Kubernetes operator that blocks evictions on purpose, and
// allows them once it has moved its workload.
//
// For example, CloudNativePG's budget allows no eviction of a database's primary. When that pod's Node
// is drained, the operator switches over to a replica, and the budget no longer selects the pod.
type Operator struct {
	Name string `json:"name"`
	// Source cites the operator's code that the entry describes.
	Source string `json:"source"`
	// Budgets recognize the operator's PodDisruptionBudgets; one must match.
	Budgets []BudgetPattern `json:"budgets"`
	// BudgetNames are globs for a budget that is known only from a message. They select advice, never a verdict.
	BudgetNames []string `json:"budgetNames"`
	// Pods are those whose eviction its webhook refuses, even without a budget.
	Pods *Selector `json:"pods"`
	// OneCause is true if its budgets, one per Node or pod, are reported as one finding.
	OneCause bool `json:"oneCause"`
	// Rebalances is true if it can make up for pods that never come back.
	Rebalances bool `json:"rebalances"`
	// Until completes the sentence "allows no eviction until OPERATOR", as in "has switched over".
	Until string `json:"until"`
	Fix   string `json:"fix"`

	// The remaining fields are requirements without which the operator never allows an eviction.
	Standby *StandbyRule `json:"standby"`
	Helper  *HelperRule  `json:"helper"`
	Roles   *RolesRule   `json:"roles"`
}

// BudgetPattern matches a budget if all of its fields do.
type BudgetPattern struct {
	// Selector matches the labels that the budget selects, and Labels the budget's own.
	Selector *Selector `json:"selector"`
	Labels   *Selector `json:"labels"`
	// Owner is the kind of an owner.
	Owner string `json:"owner"`
	// Name is a glob.
	Name string `json:"name"`
}

// StandbyRule requires a replica to switch over to: one of Pods with the same GroupBy label, ready and
// on a schedulable Node.
type StandbyRule struct {
	GroupBy string   `json:"groupBy"`
	Pods    Selector `json:"pods"`
	Fix     string   `json:"fix"`
}

// HelperRule requires that one of Pods runs in any namespace, if the budget can never allow a disruption.
// Strimzi, for example, then needs its Drain Cleaner.
type HelperRule struct {
	Name string     `json:"name"`
	Pods []Selector `json:"pods"`
	Fix  string     `json:"fix"`
}

// RolesRule requires that no role has exactly one pod, if Budget selects several pods.
// ECK, for example, never lets the only master of an Elasticsearch cluster go.
type RolesRule struct {
	Budget BudgetPattern       `json:"budget"`
	Pods   map[string]Selector `json:"pods"`
	Fix    string              `json:"fix"`
}

// Selector is a label selector in kubectl's syntax.
type Selector struct{ parsed labels.Selector }

// UnmarshalText parses the selector.
func (s *Selector) UnmarshalText(text []byte) (err error) {
	s.parsed, err = labels.Parse(string(text))
	return err
}

// Matches reports whether the labels satisfy the selector.
func (s *Selector) Matches(set map[string]string) bool { return s.parsed.Matches(labels.Set(set)) }

// Count returns how many unfinished pods match.
func (s *Selector) Count(pods []*workloadcluster.Pod) int {
	count := 0
	for _, p := range pods {
		if !p.Finished() && s.Matches(p.Labels) {
			count++
		}
	}
	return count
}

//go:embed operators.yaml
var operatorsYAML []byte

// All returns the entries of operators.yaml.
var All = sync.OnceValue(func() []*Operator {
	var list []*Operator
	if err := yaml.UnmarshalStrict(operatorsYAML, &list); err != nil {
		panic(fmt.Errorf("operators.yaml: %w", err))
	}
	return embedded.MustHaveEntries("operators.yaml", list)
})

// Matches reports whether the budget fits the pattern.
func (p BudgetPattern) Matches(b *workloadcluster.Budget) bool {
	switch {
	case p.Selector != nil && !p.Selector.Matches(selectedLabels(b)):
		return false
	case p.Labels != nil && !p.Labels.Matches(b.Labels):
		return false
	case p.Owner != "" && !slices.Contains(b.OwnerKinds, p.Owner):
		return false
	}
	named, _ := path.Match(p.Name, b.Name)
	return named || p.Name == ""
}

func selectedLabels(b *workloadcluster.Budget) map[string]string {
	// After an error, the result still has the labels before the first expression that is not an equality.
	selected, _ := metav1.LabelSelectorAsMap(b.Spec.Selector)
	return selected
}

// Of returns the operator that manages a budget, or nil.
func Of(b *workloadcluster.Budget) *Operator {
	for _, op := range All() {
		for _, pattern := range op.Budgets {
			if pattern.Matches(b) {
				return op
			}
		}
	}
	return nil
}

// ByBudgetName returns the operator that gives its budgets such a name, or nil.
func ByBudgetName(name string) *Operator {
	for _, op := range All() {
		for _, pattern := range op.BudgetNames {
			if named, _ := path.Match(pattern, name); named {
				return op
			}
		}
	}
	return nil
}
