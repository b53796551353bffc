package rollout

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
)

// orderRemedy says how to avoid a rollout that only the order of arguments causes. It is
// empty for any other rollout.
type orderRemedy string

const (
	sortByName orderRemedy = "sort them by name, as the conversion from v1beta1 does"
	keepOrder  orderRemedy = "keep the order of the base"
)

// argumentOrder explains the most common rollout of a move to v1beta2.
var argumentOrder = Rule{Meta: checks.Meta{
	ID: "rollout/argument-order", Severity: checks.Info,
	Title:  "Only the order of extraArgs replaces machines",
	Why:    "In v1beta1, extraArgs and kubeletExtraArgs are maps, which Cluster API converts to lists sorted by name. A v1beta2 list in any other order is a different configuration.",
	Fix:    "Sort the arguments by name when you move to v1beta2, and keep their order afterwards.",
	Source: "the conversion of kubeadm's types in Cluster API " + ClusterAPI,
	Fails:  update([]string{planeWithArguments("v", "profiling")}, []string{planeWithArguments("profiling", "v")}),
	Passes: update([]string{planeWithArguments("profiling", "v")}, []string{planeWithArguments("profiling", "v")}),
}, Check: func(m *model, out *checks.Sink) {
	for _, p := range m.pools {
		if p.reordered == "" || p.Rolls != Yes {
			continue
		}
		f := p.finding(p.new.Get("spec"), "only the order of extraArgs replaces the machines of "+p.title()+": "+string(p.reordered))
		if len(p.Because) > 0 {
			f.Field, f.Position = p.Because[0].Path, p.Because[0].Position
		}
		out.Report(f)
	}
	for _, r := range m.refusals {
		if remedy := m.refusedOrderRemedy(r.object); remedy != "" {
			f := r.finding()
			f.Message = r.object.Kind + " " + r.object.Name + " is refused only for the order of extraArgs: " + string(remedy)
			out.Report(f)
		}
	}
}}

func planeWithArguments(first, second string) string {
	return plane{config: `{clusterConfiguration: {scheduler: {extraArgs: [{name: ` + first + `, value: "0"}, {name: ` + second + `, value: "0"}]}}}`}.yaml()
}

// findOrderRemedy tries two sides that differ with sorted arguments.
func findOrderRemedy[T any](old, changed T, sorted func(T) (T, bool), alike func(old, changed T) bool) orderRemedy {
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
func (q *question) orderRemedy(p *pool) orderRemedy {
	if p.Rolls != Yes || p.Kind != kubeadmPlaneKind.Kind || len(p.Because) == 0 {
		return ""
	}
	old, _ := object(q.old) // it was compared before
	return findOrderRemedy(old, q.changed(), withSortedArguments, func(old, changed engine.Object) bool {
		reasons, err := q.judge.Replaces(old, changed, engine.Observed{}, q.now)
		return err == nil && reasons.Replace == ""
	})
}

func (p *pool) generatedOrderRemedy(before, after engine.Made) orderRemedy {
	return findOrderRemedy(before, after, madeWithSortedArguments, func(before, after engine.Made) bool {
		c, err := p.replaces(before, after)
		return err == nil && c.Replace == ""
	})
}

// refusedOrderRemedy is for the template of a control plane, which cannot be edited.
func (m *model) refusedOrderRemedy(o *checks.Object) orderRemedy {
	old, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !exists || o.Kind != kubeadmPlaneKind.Kind+"Template" {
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
		sorted.Templates[path], moved = content, moved || changed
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
