package rules

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

// An argument in a manifest is not always what the machine gets. An unresolved variable such as
// ${MAX_PODS} is read as a placeholder that is made from its name, and a bootstrap script may rewrite a
// value. Such an argument must not be reported as invalid.

// namedAfterVariable reports whether a flag's name is only the placeholder of an unresolved variable.
func namedAfterVariable(o *model.Object, at model.Value, name string) bool {
	return slices.ContainsFunc(o.Placeholders, func(v model.Placeholder) bool {
		namesField := v.Use == model.ReplacedByName && v.Field == at.Path()
		return namesField && strings.Contains(name, model.NameForVariable(v.Name))
	})
}

// valueFromVariable reports whether a refused value may be only the placeholder of an unresolved variable.
func valueFromVariable(p compare.Pool, c argumentConflict) bool {
	for _, o := range []*model.Object{p.Object, p.Class(), p.BootstrapTemplate(), p.After().Bootstrap.Manifest} {
		if o == nil {
			continue
		}
		for _, v := range o.Placeholders {
			if v.Use == model.ReplacedByName && c.ValueHas(model.NameForVariable(v.Name)) {
				return true
			}
		}
	}
	return false
}

// valueFromScript reports whether a bootstrap command replaces a word of the refused value with sed.
func valueFromScript(c argumentConflict) bool {
	return c.Rule == kubeflags.RefusedValueRule && slices.ContainsFunc(toProviderMachine(c.step.machine).SedReplacedWords(), c.ValueHas)
}
