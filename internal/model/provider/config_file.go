package provider

import (
	"maps"
	"slices"
	"strings"

	"github.com/go-openapi/jsonpointer"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

// configFile is what the user's patches set in a configuration file of a machine, such as its
// KubeletConfiguration. The file that they apply to is generated later and is unknown, so the content
// starts empty, and a patch creates the parent fields that it needs.
type configFile struct {
	content Object
	// patches hold the result of each patch alone, which shows the field that an argument comes from.
	patches []appliedPatch
	// replacedKeys are the keys for which a drop-in file discards what the provider wrote.
	replacedKeys map[string]bool
}

type appliedPatch struct {
	// field is where the manifest has the patch, such as files[0].content.
	field   string
	content Object
}

// argumentsAt returns the flags in one field of the file. So that a finding points at the right part of
// the manifest, each is attributed to the last patch that sets it.
func (patched *configFile) argumentsAt(source ArgumentSource, component kubeflags.Component) []kubeflags.Argument {
	found := source.decode(source.contentIn(patched.content), component)
	if len(found) == 0 {
		return nil
	}

	origins := map[kubeflags.Argument]string{}
	for _, patch := range patched.patches {
		for _, a := range source.decode(source.contentIn(patch.content), component) {
			origins[a] = patch.field
		}
	}
	for i, a := range found {
		found[i].Field = origins[a]
	}
	return found
}

func (s ArgumentSource) contentIn(document Object) any {
	if s.Field == "" {
		return document
	}
	return valueAt(document, s.Field)
}

// add applies a map as a merge patch, and a list as a JSON patch.
func (patched *configFile) add(field string, patch any) {
	patchAlone := Object{}
	applyPatch(patchAlone, patch)
	patched.patches = append(patched.patches, appliedPatch{field, patchAlone})

	applyPatch(patched.content, patch)
}

// addDropIn merges a file of config.yaml.d as pkg/configfilearg of k3s does: kubelet-arg replaces the
// earlier list, and kubelet-arg+ appends to it. If a file has both, they are assumed to be in that order.
func (patched *configFile) addDropIn(field string, dropIn Object) {
	patchAlone := Object{}
	for _, written := range slices.Sorted(maps.Keys(dropIn)) {
		key, appends := strings.CutSuffix(written, "+")
		if !appends {
			patched.replacedKeys[key] = true
			delete(patched.content, key)
		}

		items := itemsOf(dropIn[written])
		earlier, _ := patched.content[key].([]any)
		inPatch, _ := patchAlone[key].([]any)
		patched.content[key] = slices.Concat(earlier, items)
		patchAlone[key] = slices.Concat(inPatch, items)
	}
	patched.patches = append(patched.patches, appliedPatch{field, patchAlone})
}

func applyPatch(target Object, patch any) {
	switch patch := patch.(type) {
	case Object:
		mergeInto(target, patch)
	case []any:
		for _, operation := range patch {
			applyOperation(target, operation)
		}
	}
}

// mergeInto applies a merge patch. Lists are replaced, as the argument lists of all supported documents are.
func mergeInto(target, patch Object) {
	for key, value := range patch {
		fields, isMap := value.(Object)
		switch {
		case key == "$patch": // a directive of a strategic merge patch, read with the parent
		case value == nil, fields["$patch"] == "delete":
			delete(target, key)
		case isMap:
			child, exists := target[key].(Object)
			if !exists || fields["$patch"] == "replace" {
				child = Object{}
			}
			mergeInto(child, fields)
			target[key] = child
		default:
			target[key] = clone(value)
		}
	}
}

// applyOperation applies one operation of a JSON patch. It leaves the items of lists alone.
func applyOperation(target Object, operation any) {
	op := stringAt(operation, "op")
	if op != "add" && op != "replace" && op != "remove" {
		return
	}

	steps := strings.Split(strings.TrimPrefix(stringAt(operation, "path"), "/"), "/")
	for _, step := range steps[:len(steps)-1] {
		key := jsonpointer.Unescape(step)
		if target[key] == nil {
			target[key] = Object{}
		}
		child, isMap := target[key].(Object)
		if !isMap {
			return
		}
		target = child
	}

	key := jsonpointer.Unescape(steps[len(steps)-1])
	if op == "remove" {
		delete(target, key)
		return
	}
	target[key] = clone(valueAt(operation, "value"))
}
