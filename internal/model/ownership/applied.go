package ownership

import (
	"encoding/json"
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
	// Doubtful has the paths of fields whose applied value cannot be told: the stored one may be a default
	// or somebody else's edit. Manifest assumes that the next apply does not change them.
	Doubtful []string
}

// AppliedTo reconstructs the manifest that was last applied to a stored object, so that it can be compared
// with next, the manifest about to be applied. The stored object itself would differ in every default.
//
// It uses kubectl's last-applied annotation, or else managedFields. There, the applier is the manager that
// owns the given annotation. With server-side apply:
//
//	Stored      Applier owns  next    Result
//	a: 1, b: 2  a             a: 1    a: 1        b is a default
//	a: 1, b: 2  a, b          a: 1    a: 1, b: 2  next removes b
//	a: 500m     a             a: 0.5  a: 0.5      the API server has only normalized a
//
// next may be absent.
func AppliedTo(stored *model.Object, annotation string, next model.Value) Applied {
	owners, serverSide := splitManagedFields(stored, annotation)
	if last := lastApplied(stored); last != nil && !serverSide {
		return Applied{Manifest: plain(last.Value)}
	}

	r := &recovery{serverSide: serverSide, storedVerbatim: stored.Kind == "ConfigMap"}
	manifest := r.recoverMap(stored.Value, next, owners)
	return Applied{Manifest: manifest, Doubtful: r.doubtful}
}

// splitManagedFields separates the applier's field sets from those of other managers. Ownership is unknown
// if no manager owns the annotation.
func splitManagedFields(stored *model.Object, annotation string) (owners fieldOwners, serverSide bool) {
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
	owners.unknown = len(owners.applier) == 0
	return owners, serverSide
}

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

	// A stored field that next lacks is being removed only if the last manifest had it.
	for key, storedField := range stored.Fields() {
		if next.Get(key).Present() {
			continue
		}
		switch r.originOf(storedField, owners.field(key)) {
		case setByManifest:
			out[key] = plain(storedField)
		case setByManifestOrDefault:
			r.doubtful = append(r.doubtful, storedField.Path())
		case setByOthers: // left out
		}
	}
	return out
}

// recoverList leaves out the items that other managers have added, and pairs the rest with those of
// next by position.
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
	if len(owners.applier) > 0 { // The applier owns it.
		return true
	}
	switch asJSON(desired) {
	case "null", "{}", "[]":
		return true
	case `""`, "0", "false":
		if r.storedVerbatim {
			return false
		}
		// Server-side apply would have recorded the applier as the owner, even of an omitted value.
		certainlyNew := r.serverSide && owners.notOwnedByApplier()
		return !certainlyNew
	}
	return false
}

// fieldOrigin says where a stored field comes from.
type fieldOrigin int

const (
	setByOthers fieldOrigin = iota
	setByManifest
	setByManifestOrDefault
)

func (r *recovery) originOf(storedField model.Value, owners fieldOwners) fieldOrigin {
	path := storedField.Path()
	isMetadata := strings.HasPrefix(path, "metadata.")
	switch {
	case owners.notOwnedByApplier(), path == "status":
		return setByOthers
	case isMetadata && owners.unknown:
		return setByOthers // any controller may add labels and annotations
	case isMetadata, r.storedVerbatim:
		return setByManifest // these have no defaults
	case r.serverSide && !owners.unknown: // Inside an atomic list or map, single fields have no known owner.
		return setByManifest
	}
	return setByManifestOrDefault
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
