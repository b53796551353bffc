// Package ownership tells which fields of a stored object an apply removes when the
// manifest omits them, and which it leaves alone.
package ownership

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Fields says which fields at and below one path of an object are owned by its applier, the tool that
// applies its manifests.
type Fields struct {
	// ownershipRecords say what the applier wrote at this path: parts of the last-applied annotation,
	// and of managedFields. Without any record, the ownership is unknown, and every field counts as owned.
	ownershipRecords []model.Value
	// Certain is false if the object does not show who applies it. Then whatever any manager wrote
	// counts as owned, and everything does if no manager is recorded.
	Certain bool
}

// patchingAppliers compute a three-way patch themselves, so the server records their
// applies as updates.
var patchingAppliers = []string{"kubectl-client-side-apply", "argocd-controller", "argocd-application-controller", "helm", "helm-controller", "terraform-provider-helm"}

// Of returns the ownership of an object from a cluster. It is unknown if the records have another API
// version than the object. convert, which may be nil, can convert the last applied manifest.
func Of(stored *model.Object, convert func(applied, like *model.Object) *model.Object) Fields {
	var f Fields
	if applied := lastApplied(stored); applied != nil {
		if convert != nil {
			applied = convert(applied, stored)
		}
		if applied.APIVersion != stored.APIVersion {
			return Fields{}
		}
		f.ownershipRecords = append(f.ownershipRecords, applied.Value)
	}

	managers := stored.Find("metadata", "managedFields").Items()
	owners := appliers(managers)
	if stored.Kind == "Cluster" {
		// The topology controller applies only two references of a Cluster.
		owners = lists.Filter(owners, func(m model.Value) bool { return managerName(m) != "capi-topology" })
	}
	if len(f.ownershipRecords) > 0 {
		// The last-applied annotation is more precise than this manager's entry.
		owners = lists.Filter(owners, func(m model.Value) bool { return managerName(m) != "kubectl-client-side-apply" })
	}

	f.Certain = len(owners)+len(f.ownershipRecords) > 0
	if !f.Certain {
		owners = lists.Filter(managers, writesSpec)
	}
	for _, m := range owners {
		if m.Find("apiVersion").Text() != stored.APIVersion {
			return Fields{}
		}
		f.ownershipRecords = append(f.ownershipRecords, m.Find("fieldsV1"))
	}
	return f
}

func lastApplied(o *model.Object) *model.Object {
	var node yaml.Node
	text, _ := o.Annotation(model.LastApplied)
	if text == "" || docsize.Check([]byte(text)) != nil || yaml.Unmarshal([]byte(text), &node) != nil {
		return nil
	}
	return model.NewObject(&node, o.Origin)
}

func managerName(manager model.Value) string { return manager.Find("manager").Text() }

func writesSpec(manager model.Value) bool { return manager.Find("fieldsV1", "f:spec").Present() }

// appliers returns the managers that apply manifests. Flux takes over the fields that kubectl wrote, so
// under Flux those managers count too.
func appliers(managers []model.Value) []model.Value {
	hasFlux := slices.ContainsFunc(managers, func(m model.Value) bool { return managerName(m) == "kustomize-controller" })
	return lists.Filter(managers, func(m model.Value) bool {
		if m.Find("subresource").Exists() {
			return false
		}
		applies := m.Find("operation").Text() == "Apply" || slices.ContainsFunc(patchingAppliers, func(p string) bool { return strings.HasPrefix(managerName(m), p) })
		takenOverByFlux := hasFlux && (strings.HasPrefix(managerName(m), "kubectl") || managerName(m) == "before-first-apply")
		return (applies && writesSpec(m)) || takenOverByFlux
	})
}

// ServerSideManager names the manager that applies the object server-side, "" if none does.
func ServerSideManager(stored *model.Object) string {
	for _, m := range appliers(stored.Find("metadata", "managedFields").Items()) {
		if m.Find("operation").Text() == "Apply" {
			return managerName(m)
		}
	}
	return ""
}

// None returns an ownership of no fields, so that every omitted field is retained.
func None() Fields { return Fields{ownershipRecords: []model.Value{{}}} } // one record, in which nothing is present

// Get returns the ownership of a nested field.
func (f Fields) Get(keys ...string) Fields {
	for _, key := range keys {
		f.ownershipRecords = lists.Map(f.ownershipRecords, func(r model.Value) model.Value {
			if field := r.Find(key); field.Present() {
				return field
			}
			if r.IsMap() && r.Blank() && strings.Contains(r.Path(), "fieldsV1") {
				return r // An empty field set means that the whole atomic map is owned.
			}
			return r.Find("f:" + key)
		})
	}
	return f
}

// Owned reports whether an apply that omits the field removes it.
func (f Fields) Owned() bool {
	return len(f.ownershipRecords) == 0 || slices.ContainsFunc(f.ownershipRecords, model.Value.Present)
}

// item returns the ownership of a list item. keyed is true if the API server merges the list by key,
// and false if an apply replaces the list.
func (f Fields) item(i int, stored, desired model.Value) (_ Fields, keyed bool) {
	f.ownershipRecords = lists.FilterMap(f.ownershipRecords, func(r model.Value) (model.Value, bool) {
		for key, set := range r.Fields() {
			if keyNamesItem(key, stored) && keyNamesItem(key, desired) {
				keyed = true
				return set, true
			}
		}
		entry := r.Follow(fmt.Sprintf("[%d]", i))
		return entry, entry.Present()
	})
	return f, keyed
}

// keyNamesItem reports whether a fieldsV1 key such as k:{"name":"a"} names the entry.
func keyNamesItem(key string, entry model.Value) bool {
	var fields map[string]any
	if text, ok := strings.CutPrefix(key, "k:"); !ok || json.Unmarshal([]byte(text), &fields) != nil {
		return false
	}
	for name, value := range fields {
		if entry.Find(name).Text() != fmt.Sprint(value) {
			return false
		}
	}
	return true
}

// Field is a stored field that the manifest omits and the applier never set.
type Field struct {
	model.Value
	// InAtomicList is true inside a list that an apply replaces. Such a field survives only if it is a default.
	InAtomicList bool
}

// Unowned lists the fields of stored that desired omits and the applier does not own.
func (f Fields) Unowned(stored, desired model.Value) []Field {
	if len(f.ownershipRecords) == 0 {
		return nil
	}
	var out []Field
	for key, v := range stored.Fields() {
		switch desiredField := desired.Find(key); {
		case desiredField.IsMap() || desiredField.IsList():
			out = append(out, f.Get(key).Unowned(v, desiredField)...)
		case !desiredField.Present() && !f.Get(key).Owned():
			out = append(out, Field{Value: v})
		}
	}

	// Items are compared by index, which is reliable only if the length does not change.
	storedItems, desiredItems := stored.Items(), desired.Items()
	for i := 0; i < len(storedItems) && len(storedItems) == len(desiredItems); i++ {
		entry, keyed := f.item(i, storedItems[i], desiredItems[i])
		for _, field := range entry.Unowned(storedItems[i], desiredItems[i]) {
			field.InAtomicList = field.InAtomicList || !keyed
			out = append(out, field)
		}
	}
	return out
}
