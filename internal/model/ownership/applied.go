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

// Applied is the manifest that was last applied to a stored object, as far as the object tells.
type Applied struct {
	// Manifest is in the shape of model.Value.Plain.
	Manifest any
	// Doubtful are the paths of fields that differ from the next manifest, and that may be defaults
	// or the edits of others. Manifest has them as the next one does.
	Doubtful []string
}

// AppliedTo recovers the manifest of whoever wrote an annotation of a stored object. Where the API
// server has only normalized a value of next, which may be absent, the result has that value.
func AppliedTo(stored *model.Object, annotation string, next model.Value) Applied {
	var at owners
	serverSide := false
	for _, m := range stored.Find("metadata", "managedFields").Items() {
		fields := m.Find("fieldsV1")
		switch {
		case m.Find("apiVersion").Text() != stored.APIVersion: // its paths mean other fields
		case fields.Find("f:metadata", "f:annotations", "f:"+annotation).Present():
			at.applier = append(at.applier, fields)
			serverSide = serverSide || m.Find("operation").Text() == "Apply"
		default:
			at.others = append(at.others, fields)
		}
	}

	if last := lastApplied(stored); last != nil && !serverSide {
		return Applied{Manifest: plain(last.Value)}
	}

	r := &recovery{serverSide: serverSide, verbatim: stored.Kind == "ConfigMap"}
	at.unknown = len(at.applier) == 0
	manifest := r.mapping(stored.Value, next, at)
	return Applied{Manifest: manifest, Doubtful: r.doubtful}
}

// owners are the parts of fieldsV1 sets at one place of an object.
type owners struct {
	applier, others []model.Value
	// unknown is true where no set tells single fields apart: without managedFields, and inside
	// a list or map that is owned as a whole.
	unknown bool
}

// enter descends to the member of each set that matches.
func (o owners) enter(matches func(member string) bool) owners {
	if o.unknown {
		return o
	}
	if slices.ContainsFunc(o.applier, model.Value.Blank) {
		return owners{unknown: true}
	}
	return owners{applier: members(o.applier, matches), others: members(o.others, matches)}
}

func members(sets []model.Value, matches func(string) bool) []model.Value {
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

func (o owners) field(key string) owners {
	want := "f:" + key
	return o.enter(func(member string) bool { return member == want })
}

func (o owners) item(stored model.Value) owners {
	return o.enter(func(member string) bool { return member == "v:"+asJSON(stored) || identifies(member, stored) })
}

// foreign reports whether the applier certainly does not own the place.
func (o owners) foreign() bool { return !o.unknown && len(o.applier) == 0 }

// recovery walks a stored object beside the next manifest.
type recovery struct {
	// serverSide is true if the applier owns only what it wrote. One that creates and patches
	// also owns the defaults.
	serverSide bool
	// verbatim is true for a kind that has no defaults, and whose values are stored as they are.
	verbatim bool
	doubtful []string
}

func (r *recovery) value(stored, next model.Value, at owners) any {
	switch {
	case stored.IsMap() && next.IsMap():
		return r.mapping(stored, next, at)
	case r.sameValue(stored, next):
		return plain(next)
	case at.foreign() && len(at.others) > 0:
		// Somebody has taken the field over, so the applied value is lost.
		r.doubtful = append(r.doubtful, stored.Path())
		return plain(next)
	case stored.IsList() && next.IsList():
		return r.list(stored, next, at)
	}
	return plain(stored)
}

func (r *recovery) mapping(stored, next model.Value, at owners) map[string]any {
	out := map[string]any{}
	for key, wanted := range next.Fields() {
		if have := stored.Get(key); have.Present() {
			out[key] = r.value(have, wanted, at.field(key))
		} else if r.dropped(wanted, at.field(key)) {
			out[key] = plain(wanted)
		}
	}

	for key, have := range stored.Fields() {
		if !next.Get(key).Present() && r.wasApplied(have, at.field(key)) {
			out[key] = plain(have)
		}
	}
	return out
}

// list leaves out the items that others have added.
func (r *recovery) list(stored, next model.Value, at owners) []any {
	wanted := next.Items()
	out := []any{}
	for _, have := range stored.Items() {
		item := at.item(have)
		switch {
		case item.foreign():
		case len(out) < len(wanted):
			out = append(out, r.value(have, wanted[len(out)], item))
		default:
			out = append(out, plain(have))
		}
	}
	return out
}

// dropped reports whether the API server may have left out a field that was applied.
func (r *recovery) dropped(wanted model.Value, at owners) bool {
	if len(at.applier) > 0 {
		return true
	}
	switch asJSON(wanted) {
	case "null", "{}", "[]":
		return true
	case `""`, "0", "false":
		certainlyNew := r.serverSide && at.foreign()
		return !r.verbatim && !certainlyNew
	}
	return false
}

// wasApplied reports whether a stored field that the next manifest lacks was certainly in the last.
func (r *recovery) wasApplied(have model.Value, at owners) bool {
	path := have.Path()
	switch {
	case at.foreign(), path == "status":
		return false
	case strings.HasPrefix(path, "metadata."): // it has no defaults, but anybody adds to it
		return !at.unknown
	case r.verbatim, r.serverSide && !at.unknown:
		return true
	}
	r.doubtful = append(r.doubtful, path)
	return false
}

// sameValue also accepts the canonical form of a quantity or a duration.
func (r *recovery) sameValue(stored, next model.Value) bool {
	if asJSON(stored) == asJSON(next) {
		return true
	}
	if r.verbatim || !next.IsScalar() {
		return false
	}
	if quantity, err := resource.ParseQuantity(next.Text()); err == nil && quantity.String() == stored.Text() {
		return true
	}
	duration, err := time.ParseDuration(next.Text())
	return err == nil && duration.String() == stored.Text()
}

func plain(v model.Value) any {
	data, _ := poolspec.Plain(v) // admission reports what JSON cannot hold
	return data
}

func asJSON(v model.Value) string {
	text, _ := json.Marshal(plain(v)) // plain data always encodes
	return string(text)
}
