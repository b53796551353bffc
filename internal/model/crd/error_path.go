package crd

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// ToValuePath converts a path in an API server error to the format of model.Value.Path. The API server
// does not quote keys that contain dots, so only the object shows where a key ends:
//
//	spec.nodeLabels.example.com/role  becomes  spec.nodeLabels["example.com/role"]
//
// If the object lacks a parent of the field, the path is returned unchanged.
func ToValuePath(o *model.Object, path string) string {
	v := o.Value
	rest := strings.TrimPrefix(path, "<nil>") // how field.Path prints the root
	rest = strings.TrimPrefix(rest, ".")
	for rest != "" {
		segment, child := firstSegment(v, rest)
		if !child.Present() {
			if strings.ContainsAny(rest, ".[") {
				return path
			}
			return tree.Join(v.Path(), rest)
		}
		v = child
		rest = strings.TrimPrefix(rest[len(segment):], ".")
	}
	return v.Path()
}

// firstSegment returns the list index or the longest key of v with which a path begins, and its value.
func firstSegment(v model.Value, path string) (segment string, child model.Value) {
	if index := listIndex.FindString(path); v.IsList() && index != "" && strings.HasPrefix(path, index) {
		return index, v.Follow(index)
	}
	for key, field := range v.Fields() {
		for _, form := range []string{key, "[" + key + "]"} {
			if len(form) > len(segment) && model.IsAtOrBelow(path, form) {
				segment, child = form, field
			}
		}
	}
	return segment, child
}

var listIndex = regexp.MustCompile(`\[\d+\]`)
