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

// Fields is what the applier owns at one place of an object.
type Fields struct {
	// records are parts of the last applied manifest, or of fieldsV1 sets.
	records []model.Value
	// Certain is false when the object does not show who applies it. Then whatever any
	// manager wrote counts as owned, and everything does if no manager is recorded.
	Certain bool
}

// patchingAppliers compute a three-way patch themselves, so the server records their
// applies as updates.
var patchingAppliers = []string{"kubectl-client-side-apply", "argocd-controller", "argocd-application-controller", "helm", "helm-controller", "terraform-provider-helm"}

// Of reads the ownership of a stored object. Records of another API version are useless,
// unless convert, which may be nil, brings the last applied manifest to the object's.
func Of(stored *model.Object, convert func(applied, like *model.Object) *model.Object) Fields {
	var f Fields
	if applied := lastApplied(stored); applied != nil {
		if convert != nil {
			applied = convert(applied, stored)
		}
		if applied.APIVersion != stored.APIVersion {
			return Fields{}
		}
		f.records = append(f.records, applied.Value)
	}
	managers := stored.Find("metadata", "managedFields").Items()
	owners := appliers(managers)
	if stored.Kind == "Cluster" { // the topology controller applies only its two references
		owners = lists.Filter(owners, func(m model.Value) bool { return name(m) != "capi-topology" })
	}
	if len(f.records) > 0 { // the annotation says the same more precisely
		owners = lists.Filter(owners, func(m model.Value) bool { return name(m) != "kubectl-client-side-apply" })
	}
	if f.Certain = len(owners)+len(f.records) > 0; !f.Certain {
		owners = lists.Filter(managers, writesSpec)
	}
	for _, m := range owners {
		if m.Find("apiVersion").Text() != stored.APIVersion {
			return Fields{}
		}
		f.records = append(f.records, m.Find("fieldsV1"))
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

func name(manager model.Value) string { return manager.Find("manager").Text() }

func writesSpec(manager model.Value) bool { return manager.Find("fieldsV1", "f:spec").Present() }

// appliers selects the managers that deliver manifests. Flux takes over what kubectl
// wrote, so it removes that too.
func appliers(managers []model.Value) []model.Value {
	flux := slices.ContainsFunc(managers, func(m model.Value) bool { return name(m) == "kustomize-controller" })
	return lists.Filter(managers, func(m model.Value) bool {
		if m.Find("subresource").Exists() {
			return false
		}
		applies := m.Find("operation").Text() == "Apply" || slices.ContainsFunc(patchingAppliers, func(p string) bool { return strings.HasPrefix(name(m), p) })
		return applies && writesSpec(m) || flux && (strings.HasPrefix(name(m), "kubectl") || name(m) == "before-first-apply")
	})
}

// ServerSideManager names the manager that applies the object server-side, "" if none does.
func ServerSideManager(stored *model.Object) string {
	for _, m := range appliers(stored.Find("metadata", "managedFields").Items()) {
		if m.Find("operation").Text() == "Apply" {
			return name(m)
		}
	}
	return ""
}

// None owns nothing: every omitted field is retained.
func None() Fields { return Fields{records: []model.Value{{}}} }

// Get descends into a field.
func (f Fields) Get(keys ...string) Fields {
	for _, key := range keys {
		f.records = lists.Map(f.records, func(r model.Value) model.Value {
			if field := r.Find(key); field.Present() {
				return field
			}
			if r.IsMap() && r.Blank() && strings.Contains(r.Path(), "fieldsV1") {
				return r // a leaf of a field set stands for an atomic map as a whole
			}
			return r.Find("f:" + key)
		})
	}
	return f
}

// Owned reports whether an apply that omits the field removes it.
func (f Fields) Owned() bool {
	return len(f.records) == 0 || slices.ContainsFunc(f.records, model.Value.Present)
}

// item descends into an entry of a list. keyed is true when the server merges the list by
// key; otherwise an apply replaces it.
func (f Fields) item(i int, stored, desired model.Value) (_ Fields, keyed bool) {
	f.records = lists.Pick(f.records, func(r model.Value) (model.Value, bool) {
		for key, set := range r.Fields() {
			if identifies(key, stored) && identifies(key, desired) {
				keyed = true
				return set, true
			}
		}
		entry := r.Follow(fmt.Sprintf("[%d]", i))
		return entry, entry.Present()
	})
	return f, keyed
}

// identifies reports whether a fieldsV1 key such as k:{"name":"a"} names the entry.
func identifies(key string, entry model.Value) bool {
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
	// InAtomicList is true inside a list that an apply replaces: the field only comes back
	// if it is a default.
	InAtomicList bool
}

// Unowned lists the fields of stored that desired omits and the applier does not own.
func (f Fields) Unowned(stored, desired model.Value) []Field {
	if len(f.records) == 0 {
		return nil
	}
	var out []Field
	for key, v := range stored.Fields() {
		switch now := desired.Find(key); {
		case now.IsMap() || now.IsList():
			out = append(out, f.Get(key).Unowned(v, now)...)
		case !now.Present() && !f.Get(key).Owned():
			out = append(out, Field{Value: v})
		}
	}
	was, now := stored.Items(), desired.Items()
	for i := 0; i < len(was) && len(was) == len(now); i++ {
		entry, keyed := f.item(i, was[i], now[i])
		for _, field := range entry.Unowned(was[i], now[i]) {
			field.InAtomicList = field.InAtomicList || !keyed
			out = append(out, field)
		}
	}
	return out
}
