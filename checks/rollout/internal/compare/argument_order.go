package compare

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// OrderRemedy says how to avoid a rollout that only the order of arguments causes. It is
// empty for any other rollout.
type OrderRemedy string

const (
	sortByName OrderRemedy = "sort them by name, as the conversion from v1beta1 does"
	keepOrder  OrderRemedy = "keep the order of the base"
)

// findOrderRemedy tries two sides that differ with sorted arguments.
func findOrderRemedy[T any](old, changed T, sorted func(T) (T, bool), alike func(old, changed T) bool) OrderRemedy {
	sortedOld, oldMoved := sorted(old)
	sortedNew, newMoved := sorted(changed)
	switch {
	case !oldMoved && !newMoved, !alike(sortedOld, sortedNew):
		return ""
	case oldMoved:
		return keepOrder
	}
	return sortByName
}

// orderRemedy is for a plain KubeadmControlPlane. A plain MachineDeployment compares no arguments.
func (q *question) orderRemedy(p *pool) OrderRemedy {
	rollsByEdit := p.Rolls == Yes && len(p.Because) > 0
	if !rollsByEdit || p.Kind != KubeadmPlaneKind.Kind {
		return ""
	}
	old, _ := object(q.old) // it was compared before
	return findOrderRemedy(old, q.changed(), withSortedArguments, func(old, changed engine.Object) bool {
		reasons, err := q.judge.Replaces(old, changed, engine.Observed{}, q.now)
		return err == nil && reasons.Replace == ""
	})
}

func (p *pool) generatedOrderRemedy(before, after engine.Made) OrderRemedy {
	return findOrderRemedy(before, after, madeWithSortedArguments, func(before, after engine.Made) bool {
		c, err := p.replaces(before, after)
		return err == nil && c.Replace == ""
	})
}

// refusedOrderRemedy is for the template of a control plane, which cannot be edited.
func (m *assessment) refusedOrderRemedy(o *model.Object) OrderRemedy {
	old, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !exists || o.Kind != KubeadmPlaneKind.Kind+"Template" {
		return ""
	}
	return findOrderRemedy(m.before.data(old), m.after.data(o), withSortedArguments, func(old, changed engine.Object) bool {
		refused, err := engine.Hooks()[o.Kind](old, changed)
		return err == nil && len(refused) == 0
	})
}

func madeWithSortedArguments(made engine.Made) (sorted engine.Made, moved bool) {
	sorted = made
	sorted.Object, moved = withSortedArguments(made.Object)
	sorted.Templates = map[string]engine.Object{}
	for path, template := range made.Templates {
		content, changed := withSortedArguments(template)
		sorted.Templates[path] = content
		moved = moved || changed
	}
	return sorted, moved
}

// withSortedArguments returns a copy if the order of any arguments changes.
func withSortedArguments(o engine.Object) (sorted engine.Object, moved bool) {
	if len(unsortedArguments(o)) == 0 {
		return o, false
	}
	sorted = runtime.DeepCopyJSON(o)
	for _, list := range unsortedArguments(sorted) {
		slices.SortStableFunc(list, byName)
	}
	return sorted, true
}

func unsortedArguments(o engine.Object) [][]any {
	var out [][]any
	for key, field := range o {
		switch field := field.(type) {
		case engine.Object:
			out = append(out, unsortedArguments(field)...)
		case []any:
			if strings.HasSuffix(strings.ToLower(key), "extraargs") && !slices.IsSortedFunc(field, byName) {
				out = append(out, field)
			}
		}
	}
	return out
}

func byName(a, b any) int { return cmp.Compare(argumentName(a), argumentName(b)) }

func argumentName(argument any) string {
	fields, _ := argument.(engine.Object)
	name, _ := fields["name"].(string)
	return name
}
