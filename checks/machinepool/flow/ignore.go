package flow

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// withoutPath returns a copy of v in which the value at path is untainted, as ignore_changes makes it.
func withoutPath(v *Value, path []string) *Value {
	if len(path) == 0 {
		return untainted
	}
	out := *v
	name := path[0]
	if f := v.fields[name]; f != nil {
		out.fields = withField(v.fields, name, withoutPath(f, path[1:]))
		return &out
	}

	if v.isTuple() && !isListIndex(name) {
		// A path may omit the index of a block that occurs once.
		out.fields = make(map[string]*Value, len(v.fields))
		for k, f := range v.fields {
			out.fields[k] = withoutPath(f, path)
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

func isListIndex(name string) bool {
	return name != "" && strings.Trim(name, "0123456789") == ""
}

// Ignores reports whether ignore_changes covers an argument.
func (n *Node) Ignores(path string) bool {
	if n.resource.Lifecycle.IgnoreAll {
		return true
	}
	names := splitPath(path)
	return slices.ContainsFunc(n.resource.Lifecycle.Ignore, func(ignored module.IgnoredPath) bool {
		return isPathPrefix(withoutIndexes(traversalNames(ignored.Traversal)), names)
	})
}

func isPathPrefix(ignored, path []string) bool {
	return len(ignored) <= len(path) && slices.Equal(ignored, path[:len(ignored)])
}

func withoutIndexes(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), isListIndex)
}
