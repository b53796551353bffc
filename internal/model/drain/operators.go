package drain

import (
	_ "embed"
	"fmt"
	"path"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// operator is an entry of operators.yaml: a Kubernetes operator that blocks evictions on purpose, and
// allows them once it has moved its workload.
//
// For example, CloudNativePG's budget allows no eviction of a database's primary. When that pod's Node
// is drained, the operator switches over to a replica, and the budget no longer selects the pod.
type operator struct {
	Name string `json:"name"`
	// Source cites the operator's code that the entry describes.
	Source string `json:"source"`
	// Budgets recognize the operator's PodDisruptionBudgets; one must match.
	Budgets []budgetPattern `json:"budgets"`
	// Pods are those whose eviction its webhook refuses, even without a budget.
	Pods *selector `json:"pods"`
	// OneCause is true if its budgets, one per Node or pod, are reported as one finding.
	OneCause bool `json:"oneCause"`
	// Rebalances is true if it can make up for pods that never come back.
	Rebalances bool `json:"rebalances"`
	// Until completes the sentence "allows no eviction until OPERATOR", as in "has switched over".
	Until string `json:"until"`
	Fix   string `json:"fix"`

	// The remaining fields are requirements without which the operator never allows an eviction.
	Standby *standbyRule `json:"standby"`
	Helper  *helperRule  `json:"helper"`
	Roles   *rolesRule   `json:"roles"`
}

// budgetPattern matches a budget if all of its fields do.
type budgetPattern struct {
	// Selector matches the labels that the budget selects, and Labels the budget's own.
	Selector *selector `json:"selector"`
	Labels   *selector `json:"labels"`
	// Owner is the kind of an owner.
	Owner string `json:"owner"`
	// Name is a glob.
	Name string `json:"name"`
}

// standbyRule requires a replica to switch over to: one of Pods with the same GroupBy label, ready and
// on a schedulable Node.
type standbyRule struct {
	GroupBy string   `json:"groupBy"`
	Pods    selector `json:"pods"`
	Fix     string   `json:"fix"`
}

// helperRule requires that one of Pods runs in any namespace, if the budget can never allow a disruption.
// Strimzi, for example, then needs its Drain Cleaner.
type helperRule struct {
	Name string     `json:"name"`
	Pods []selector `json:"pods"`
	Fix  string     `json:"fix"`
}

// rolesRule requires that no role has exactly one pod, if Budget selects several pods.
// ECK, for example, never lets the only master of an Elasticsearch cluster go.
type rolesRule struct {
	Budget budgetPattern       `json:"budget"`
	Pods   map[string]selector `json:"pods"`
	Fix    string              `json:"fix"`
}

// selector is a label selector in kubectl's syntax.
type selector struct{ parsed labels.Selector }

func (s *selector) UnmarshalText(text []byte) (err error) {
	s.parsed, err = labels.Parse(string(text))
	return err
}

func (s *selector) matches(set map[string]string) bool { return s.parsed.Matches(labels.Set(set)) }

func (s *selector) count(pods []*pod) int {
	count := 0
	for _, p := range pods {
		if !p.Finished() && s.matches(p.Labels) {
			count++
		}
	}
	return count
}

//go:embed operators.yaml
var operatorsYAML []byte

var operators = sync.OnceValue(func() []*operator {
	var list []*operator
	if err := yaml.UnmarshalStrict(operatorsYAML, &list); err != nil {
		panic(fmt.Errorf("operators.yaml: %w", err))
	}
	return embedded.MustHaveEntries("operators.yaml", list)
})

func (p budgetPattern) matches(b *budget) bool {
	switch {
	case p.Selector != nil && !p.Selector.matches(selectedLabels(b)):
		return false
	case p.Labels != nil && !p.Labels.matches(b.Labels):
		return false
	case p.Owner != "" && !slices.Contains(b.OwnerKinds, p.Owner):
		return false
	}
	named, _ := path.Match(p.Name, b.Name)
	return named || p.Name == ""
}

func selectedLabels(b *budget) map[string]string {
	// After an error, the result still has the labels before the first expression that is not an equality.
	selected, _ := metav1.LabelSelectorAsMap(b.Spec.Selector)
	return selected
}

func operatorOfBudget(b *budget) *operator {
	for _, op := range operators() {
		for _, pattern := range op.Budgets {
			if pattern.matches(b) {
				return op
			}
		}
	}
	return nil
}

// operatorOfPod returns the operator whose webhook protects the pod, unless its budget already does, or nil.
func operatorOfPod(p *pod) *operator {
	if ignoresBudgets(p) {
		return nil
	}
	for _, op := range operators() {
		if op.Pods == nil || !op.Pods.matches(p.Labels) {
			continue
		}
		if !slices.ContainsFunc(p.Budgets, op.keepsAtZero) {
			return op
		}
	}
	return nil
}

func (op *operator) keepsAtZero(b *budget) bool {
	return b.Status.DisruptionsAllowed <= 0 && operatorOfBudget(b) == op
}
