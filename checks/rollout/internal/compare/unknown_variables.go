package compare

import (
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// variableEntry matches the start of a path that leads into a variable's value, override or definition.
var variableEntry = regexp.MustCompile(`^.*?\.variables(\.overrides)?\[\d+\]`)

// unknownVariables names the variables of the changed Cluster whose real value the manifests do not show.
// For example, a patch with `semver .osVersion` fails on the text ${OS_VERSION}, but works in the cluster.
func (t *topology) unknownVariables() (names []string) {
	objects := []*model.Object{t.new}
	if t.after.hasClass() {
		objects = append(objects, t.after.blueprint.classAndTemplates...) // the class has the defaults
	}

	for _, o := range objects {
		for _, path := range pathsOfUnknownValues(o) {
			if entry := variableEntry.FindString(path); entry != "" {
				names = append(names, o.Follow(entry).Find("name").Text())
			} else if o == t.new {
				names = append(names, "builtin") // patches see the other fields of a Cluster under this name
			}
		}
	}
	return names
}

// pathsOfUnknownValues lists the fields that have an unset variable, ciphertext or another placeholder.
func pathsOfUnknownValues(o *model.Object) []string {
	paths := pathsOfUnknownText(o.Get("spec"))
	for _, p := range o.Placeholders {
		if p.Use == model.Unsubstituted || p.Use == model.ReplacedByName || p.Use == model.FieldDropped {
			paths = append(paths, p.Field)
		}
	}
	return paths
}

func pathsOfUnknownText(v model.Value) (paths []string) {
	for _, field := range v.Walk() {
		if field.IsScalar() && poolspec.IsUnknownText(field.Text()) {
			paths = append(paths, field.Path())
		}
	}
	return paths
}
