package flow

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// prune takes an ignored path out of the arguments.
func prune(v *Value, path []string) *Value {
	if len(path) == 0 {
		return clean
	}
	out := *v
	name := path[0]
	if f := v.fields[name]; f != nil {
		out.fields = withField(v.fields, name, prune(f, path[1:]))
		return &out
	}

	isTuple := v.list && v.elem == nil && len(v.fields) > 0
	if isTuple && !isPosition(name) {
		// A path may leave out the index of a block that stands once.
		out.fields = make(map[string]*Value, len(v.fields))
		for k, f := range v.fields {
			out.fields[k] = prune(f, path)
		}
		return &out
	}
	return v
}

func withField(fields map[string]*Value, name string, v *Value) map[string]*Value {
	out := maps.Clone(fields)
	out[name] = v
	return out
}

func isPosition(name string) bool {
	return name != "" && strings.Trim(name, "0123456789") == ""
}

// Ignores reports an argument that ignore_changes covers.
func (n *Node) Ignores(path string) bool {
	if n.resource.Lifecycle.IgnoreAll {
		return true
	}
	names := splitPath(path)
	return slices.ContainsFunc(n.resource.Lifecycle.Ignore, func(ignored module.IgnoredPath) bool {
		return covers(withoutPositions(traversalNames(ignored.Traversal)), names)
	})
}

func covers(ignored, path []string) bool {
	return len(ignored) <= len(path) && slices.Equal(ignored, path[:len(ignored)])
}

func withoutPositions(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), isPosition)
}
