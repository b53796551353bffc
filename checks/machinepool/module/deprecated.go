package module

import (
	"path"
	"slices"

	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/zclconf/go-cty/cty"
)

// Roots lists the directories of the modules that no other module of the tree calls.
//
// Deprecated: Use [Load] on [Tree.Directories], and follow Module.Calls.
func Roots(t *Tree, runtime Runtime) ([]string, error) {
	dirs, called := slices.Clone(t.Directories()), map[string]bool{}
	for _, dir := range dirs {
		m, err := readDirectory(t, dir, RuntimeOf(t, dir, runtime))
		if err != nil {
			return nil, err
		}
		for _, c := range m.Calls {
			if callee := path.Join(dir, c.Source); isLocal(c.Source) && callee != dir {
				called[callee] = true
			}
		}
	}
	return slices.DeleteFunc(dirs, func(dir string) bool { return called[dir] }), nil
}

// VariableType reads a type constraint; an absent or unreadable one is "any".
//
// Deprecated: Use [typeexpr.TypeConstraintWithDefaults] on Variable.Type.
func VariableType(v *Variable) (cty.Type, *typeexpr.Defaults) { return parseTypeConstraint(v.Type) }
