package ownership

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Applied is the manifest that was last applied to an object in a cluster, as far as it can be recovered.
type Applied struct {
	// Manifest is in the shape of model.Value.Plain.
	Manifest any
	// Doubtful has the paths of fields that differ from the next manifest (see AppliedTo), but may be
	// defaults or somebody else's edits. In Manifest, these fields have the next manifest's values.
	Doubtful []string
}

// AppliedTo reconstructs the manifest that was last applied to a stored object, from kubectl's
// last-applied annotation or else from managedFields. The applier is the field manager that owns the
// given annotation.
//
// next is the manifest that will be applied, and may be absent. Where the API server has only
// normalized one of its values, the result has next's spelling, so that it shows no change.
func AppliedTo(stored *model.Object, annotation string, next model.Value) Applied {
	var owners fieldOwners
	serverSide := false
	for _, m := range stored.Find("metadata", "managedFields").Items() {
		fields := m.Find("fieldsV1")
		switch {
		case m.Find("apiVersion").Text() != stored.APIVersion:
			// The paths of another API version may mean other fields.
		case fields.Find("f:metadata", "f:annotations", "f:"+annotation).Present():
			owners.applier = append(owners.applier, fields)
			serverSide = serverSide || m.Find("operation").Text() == "Apply"
		default:
			owners.others = append(owners.others, fields)
		}
	}

	if last := lastApplied(stored); last != nil && !serverSide {
		return Applied{Manifest: plain(last.Value)}
	}

	r := &recovery{serverSide: serverSide, storedVerbatim: stored.Kind == "ConfigMap"}
	owners.unknown = len(owners.applier) == 0
	manifest := r.recoverMap(stored.Value, next, owners)
	return Applied{Manifest: manifest, Doubtful: r.doubtful}
}

// fieldOwners has the parts of the managedFields sets (fieldsV1) that describe one field of an object,
// split into the applier's and those of other managers.
type fieldOwners struct {
	applier, others []model.Value
	// unknown is true if the sets do not show single fields: without managedFields, and inside an
	// atomic list or map.
	unknown bool
}

// descend returns the owners of a child, whose key in the sets (such as "f:spec") matches. If a set of
// the applier is empty, the applier owns the value as a whole, and the child's owners are unknown.
func (o fieldOwners) descend(matches func(member string) bool) fieldOwners {
	if o.unknown {
		return o
	}
	if slices.ContainsFunc(o.applier, model.Value.Blank) {
		return fieldOwners{unknown: true}
	}
	return fieldOwners{applier: matchingMembers(o.applier, matches), others: matchingMembers(o.others, matches)}
}

func matchingMembers(sets []model.Value, matches func(string) bool) []model.Value {
	var out []model.Value
	for _, set := range sets {
		for member, below := range set.Fields() {
			if matches(member) {
				out = append(out, below)
			}
		}
	}
	return out
}

func (o fieldOwners) field(key string) fieldOwners {
	want := "f:" + key
	return o.descend(func(member string) bool { return member == want })
}

func (o fieldOwners) item(stored model.Value) fieldOwners {
	return o.descend(func(member string) bool { return member == "v:"+asJSON(stored) || keyNamesItem(member, stored) })
}

func (o fieldOwners) notOwnedByApplier() bool { return !o.unknown && len(o.applier) == 0 }

// recovery rebuilds the applied manifest by walking the stored object and the next manifest together.
type recovery struct {
	// serverSide is true for server-side apply, where the applier owns only what it wrote. A manager
	// that creates and patches also owns the defaults.
	serverSide bool
	// storedVerbatim is true for a kind that has no defaults, and whose values are stored as they are.
	storedVerbatim bool
	doubtful       []string
}

func (r *recovery) recoverValue(stored, next model.Value, owners fieldOwners) any {
	switch {
	case stored.IsMap() && next.IsMap():
		return r.recoverMap(stored, next, owners)
	case r.sameValue(stored, next):
		return plain(next)
	case owners.notOwnedByApplier() && len(owners.others) > 0:
		// Somebody has taken the field over, so the applied value is lost.
		r.doubtful = append(r.doubtful, stored.Path())
		return plain(next)
	case stored.IsList() && next.IsList():
		return r.recoverList(stored, next, owners)
	}
	return plain(stored)
}

func (r *recovery) recoverMap(stored, next model.Value, owners fieldOwners) map[string]any {
	out := map[string]any{}
	for key, desired := range next.Fields() {
		if storedField := stored.Get(key); storedField.Present() {
			out[key] = r.recoverValue(storedField, desired, owners.field(key))
		} else if r.mayHaveBeenOmitted(desired, owners.field(key)) {
			out[key] = plain(desired)
		}
	}

	for key, storedField := range stored.Fields() {
		if !next.Get(key).Present() && r.wasApplied(storedField, owners.field(key)) {
			out[key] = plain(storedField)
		}
	}
	return out
}

// recoverList leaves out the items that other managers have added.
func (r *recovery) recoverList(stored, next model.Value, owners fieldOwners) []any {
	desired := next.Items()
	out := []any{}
	for _, storedField := range stored.Items() {
		item := owners.item(storedField)
		switch {
		case item.notOwnedByApplier(): // left out
		case len(out) < len(desired):
			out = append(out, r.recoverValue(storedField, desired[len(out)], item))
		default:
			out = append(out, plain(storedField))
		}
	}
	return out
}

// mayHaveBeenOmitted reports whether a field that the stored object lacks may have been applied all the
// same, because the API server omits empty values.
func (r *recovery) mayHaveBeenOmitted(desired model.Value, owners fieldOwners) bool {
	if len(owners.applier) > 0 {
		return true
	}
	switch asJSON(desired) {
	case "null", "{}", "[]":
		return true
	case `""`, "0", "false":
		certainlyNew := r.serverSide && owners.notOwnedByApplier()
		return !r.storedVerbatim && !certainlyNew
	}
	return false
}

// wasApplied reports whether a stored field that the next manifest lacks was certainly in the last
// manifest. It records the field as doubtful if that cannot be told.
func (r *recovery) wasApplied(storedField model.Value, owners fieldOwners) bool {
	path := storedField.Path()
	switch {
	case owners.notOwnedByApplier(), path == "status":
		return false
	case strings.HasPrefix(path, "metadata."):
		// Metadata has no defaults, but any controller may add to it.
		return !owners.unknown
	case r.storedVerbatim, r.serverSide && !owners.unknown:
		return true
	}
	r.doubtful = append(r.doubtful, path)
	return false
}

// sameValue reports whether stored equals next, or is its canonical form as a quantity or duration.
func (r *recovery) sameValue(stored, next model.Value) bool {
	if asJSON(stored) == asJSON(next) {
		return true
	}
	if r.storedVerbatim || !next.IsScalar() {
		return false
	}
	if quantity, err := resource.ParseQuantity(next.Text()); err == nil && quantity.String() == stored.Text() {
		return true
	}
	duration, err := time.ParseDuration(next.Text())
	return err == nil && duration.String() == stored.Text()
}

func plain(v model.Value) any {
	data, _ := poolspec.Decode(v) // The admission rules report values that JSON cannot hold.
	return data
}

func asJSON(v model.Value) string {
	text, _ := json.Marshal(plain(v)) // plain data always encodes
	return string(text)
}
