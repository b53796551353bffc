package compare

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// In v1beta1, kubeadm's extraArgs are a map. In v1beta2 they are a list, which the conversion sorts by
// name. A user who migrates a manifest by hand and keeps the map's order gets another list, so Cluster API
// replaces the machines although no argument changes. This file recognizes that by sorting the old and
// the new arguments, and comparing again.

// OrderRemedy is the advice for avoiding such a rollout. It is empty for any other rollout.
type OrderRemedy string

const (
	sortByName OrderRemedy = "sort the arguments by name, as the conversion from v1beta1 does"
	keepOrder  OrderRemedy = "keep the order that the arguments had before the change"
)

// findOrderRemedy returns advice if the old and the changed object differ only in the order of their
// extraArgs. sortArguments sorts them, and reports whether that changed the order.
func findOrderRemedy[T any](old, changed T, sortArguments func(T) (T, bool), equivalent func(old, changed T) bool) OrderRemedy {
	sortedOld, oldReordered := sortArguments(old)
	sortedNew, newReordered := sortArguments(changed)
	switch {
	case !oldReordered && !newReordered:
		return "" // both were sorted already
	case !equivalent(sortedOld, sortedNew):
		return "" // more than the order changes
	case oldReordered:
		return keepOrder
	}
	return sortByName
}

// orderRemedy returns the remedy for a KubeadmControlPlane without a topology. A MachineDeployment
// needs none, because editing its bootstrap template in place replaces no machine.
func (change *standaloneChange) orderRemedy(result outcome) OrderRemedy {
	rollsByEdit := result.rolls == Yes && len(result.causes) > 0
	if !rollsByEdit || change.new.Kind != model.KubeadmControlPlaneKind.Kind {
		return ""
	}
	old, _ := objectData(change.old) // the comparison has already decoded it
	return findOrderRemedy(old, change.newData(), withSortedArguments, func(old, changed engine.Object) bool {
		reasons, err := change.rolloutLogic.Replaces(old, changed, engine.Observed{}, change.now)
		return err == nil && reasons.Replace == ""
	})
}

// generatedOrderRemedy returns the remedy for a pool that a topology generates.
func (p *pool) generatedOrderRemedy(before, after engine.Made) OrderRemedy {
	return findOrderRemedy(before, after, generatedWithSortedArguments, func(before, after engine.Made) bool {
		c, err := p.compareGenerated(before, after)
		return err == nil && !c.replaces
	})
}

// refusedOrderRemedy returns the remedy for a KubeadmControlPlaneTemplate, which is immutable, so that
// reordering its arguments is refused.
func (m *assessment) refusedOrderRemedy(o *model.Object) OrderRemedy {
	old, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !exists || o.Kind != model.KubeadmControlPlaneKind.Kind+"Template" {
		return ""
	}
	return findOrderRemedy(m.oldStore.data(old), m.newStore.data(o), withSortedArguments, func(old, changed engine.Object) bool {
		refusals, err := engine.Hooks()[o.Kind](old, changed)
		return err == nil && len(refusals) == 0
	})
}

func generatedWithSortedArguments(generated engine.Made) (sorted engine.Made, reordered bool) {
	sorted = generated
	sorted.Object, reordered = withSortedArguments(generated.Object)
	sorted.Templates = map[string]engine.Object{}
	for path, template := range generated.Templates {
		content, changed := withSortedArguments(template)
		sorted.Templates[path] = content
		reordered = reordered || changed
	}
	return sorted, reordered
}

// withSortedArguments returns a copy if the order of any arguments changes.
func withSortedArguments(o engine.Object) (sorted engine.Object, reordered bool) {
	if len(unsortedArguments(o)) == 0 {
		return o, false
	}
	sorted = runtime.DeepCopyJSON(o)
	for _, list := range unsortedArguments(sorted) {
		slices.SortStableFunc(list, byName)
	}
	return sorted, true
}

// unsortedArguments returns the extraArgs lists in o that are not sorted by name.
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
