package manifest

import (
	"slices"
	"strconv"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Files are parsed as kustomize reads them. This file gives an object the values that another tool reads; see
// model.Dispute. Each function returns its argument if that has no disputes, as nearly all objects do.

// BuiltByKustomize returns an object that is known to pass through kustomize, so that nothing is in dispute.
func BuiltByKustomize(o *model.Object) *model.Object { return model.WithDisputes(o, nil) }

// AsKubectlReads returns an object as kubectl, Helm and Argo CD read it.
func AsKubectlReads(o *model.Object) *model.Object {
	return withValues(o, model.Disputes(o), func(d model.Dispute) model.Value { return d.Kubectl })
}

// AsKustomizeReads undoes AsKubectlReads, for a digest that users store.
func AsKustomizeReads(o *model.Object) *model.Object {
	return withValues(o, model.Disputes(o), func(d model.Dispute) model.Value { return d.Kustomize })
}

// MergeDisputes lists the disputes of an object, which may be nil, that a merge key causes.
func MergeDisputes(o *model.Object) []model.Dispute { return OfMergeKeys(model.Disputes(o)) }

// OfMergeKeys returns the disputes that a merge key causes.
func OfMergeKeys(disputes []model.Dispute) []model.Dispute {
	return lists.Filter(disputes, func(d model.Dispute) bool { return !d.IsFinalNewline() })
}

// MergedAsKubectlDoes is AsKubectlReads for the disputes about merge keys alone.
func MergedAsKubectlDoes(o *model.Object) *model.Object {
	return withValues(o, MergeDisputes(o), func(d model.Dispute) model.Value { return d.Kubectl })
}

// KubectlDigest identifies a disputed field and the value that kubectl reads for it.
func KubectlDigest(d model.Dispute) string { return Hash(Hash(d.Keys...), Canonical(d.Kubectl)) }

// FieldIn returns a field of o as another reading of o has it. A value that is no part of o stays as it is.
func FieldIn(reading, o *model.Object, field model.Value) model.Value {
	if reading == o || o.Follow(field.Path()) != field {
		return field
	}
	return reading.Follow(field.Path())
}

func withValues(o *model.Object, disputes []model.Dispute, valueOf func(model.Dispute) model.Value) *model.Object {
	differing := lists.Filter(disputes, func(d model.Dispute) bool {
		current := ValueAt(o.Value, d.Keys)
		return current.Present() && Canonical(current) != Canonical(valueOf(d)) // A status, for example, may have been dropped.
	})
	if len(differing) == 0 {
		return o
	}
	root := o.Node()
	for _, d := range differing {
		SetAt(root, d.Keys, valueOf(d).Node())
	}
	return withRoot(o, root)
}

// identityFields say which object a manifest is for.
var identityFields = [][]string{{"apiVersion"}, {"kind"}, {"metadata", "namespace"}, {"metadata", "name"}}

// withRoot returns a copy of an object with other content. If that content is for another object, it is too
// late to pair it with that one. The field then counts as a duplicate key, which is an error.
func withRoot(o *model.Object, root *yaml.Node) *model.Object {
	out := *o
	out.Value = model.NewValue(root)
	for _, keys := range identityFields {
		if own, merged := o.Get(keys...), out.Get(keys...); own.Text() != merged.Text() {
			out.Duplicates = append(slices.Clip(out.Duplicates), model.DuplicateKey{Path: own.Path(), First: out.At(merged), Second: o.At(own)})
		}
	}
	return &out
}

// AsEitherReads returns two versions of an object whose tool is unknown. They differ in each field whose edit
// either decoder sees. If both see one, the field has the values of kustomize.
func AsEitherReads(before, after *model.Object) (_, _ *model.Object) {
	if len(model.Disputes(before))+len(model.Disputes(after)) == 0 {
		return before, after
	}
	roots := editedRoots{before: before.Node(), after: after.Node()}
	roots.addEditsOfKubectl(nil, nil, edit{before.Value, after.Value}, edit{AsKubectlReads(before).Value, AsKubectlReads(after).Value})
	if !roots.isEdited {
		return before, after
	}
	return withRoot(before, roots.before), withRoot(after, roots.after)
}

// edit is one field in two versions of an object.
type edit struct{ before, after model.Value }

func (e edit) isEmpty() bool         { return Canonical(e.before) == Canonical(e.after) }
func (e edit) isOfMap() bool         { return e.before.IsMap() && e.after.IsMap() }
func (e edit) isOfList() bool        { return e.before.IsList() && e.after.IsList() }
func (e edit) field(key string) edit { return edit{e.before.Find(key), e.after.Find(key)} }

// editedRoots are two versions of an object, which start out as kustomize reads them.
type editedRoots struct {
	before, after *yaml.Node
	isEdited      bool
}

// addEditsOfKubectl copies the edits within one field that only kubectl sees. The field has a path in each
// version, because an item of a list may have moved.
func (r *editedRoots) addEditsOfKubectl(beforeKeys, afterKeys []string, kustomize, kubectl edit) {
	switch {
	case kubectl.isEmpty():
		return
	case kustomize.isOfMap() && kubectl.isOfMap():
		for _, key := range model.Keys(kubectl.before, kubectl.after) {
			r.addEditsOfKubectl(append(beforeKeys, key), append(afterKeys, key), kustomize.field(key), kubectl.field(key))
		}
	case kustomize.isEmpty():
		SetAt(r.before, beforeKeys, kubectl.before.Node())
		SetAt(r.after, afterKeys, kubectl.after.Node())
		r.isEdited = true
	case kustomize.isOfList() && kubectl.isOfList():
		r.addEditsOfItems(beforeKeys, afterKeys, kustomize, kubectl)
	}
}

// addEditsOfItems pairs the items of a list by their names, or else by their indexes.
func (r *editedRoots) addEditsOfItems(beforeKeys, afterKeys []string, kustomize, kubectl edit) {
	before, after := kustomize.before.Items(), kustomize.after.Items()
	kubectlBefore, kubectlAfter := kubectl.before.Items(), kubectl.after.Items()
	if len(kubectlBefore) != len(before) || len(kubectlAfter) != len(after) {
		return // A merge key replaces the whole list, and both decoders see an edit of it.
	}
	for j, item := range after {
		i := j
		if name := item.Find("name").Text(); name != "" {
			i = slices.IndexFunc(before, func(v model.Value) bool { return v.Find("name").Text() == name })
		}
		if 0 <= i && i < len(before) {
			r.addEditsOfKubectl(append(beforeKeys, strconv.Itoa(i)), append(afterKeys, strconv.Itoa(j)), edit{before[i], item}, edit{kubectlBefore[i], kubectlAfter[j]})
		}
	}
}
