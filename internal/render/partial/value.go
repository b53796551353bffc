// Package partial evaluates the templates of a Helm chart whose inputs are partly unknown.
//
// An unknown value has a stand-in, which gives the output, and an id, which is a digest of
// how the value is computed. Both sides of a branch on such a value are evaluated. So if a
// field has the same ids in two revisions, its real value is the same in both, whatever the
// unknown inputs are.
//
// # Lookups
//
// These sources answer Helm's lookup:
//
//   - "--lookup FILE", or the setting lookup: calls for its objects and for lists of their kinds. A
//     list also shows which names do not exist.
//   - "--base live", or a preflight: every call that RBAC allows.
//   - Objects that the repository delivers to the same cluster: calls for one object by name, without
//     status or server-set metadata.
//
// # Limits
//
// Removing a release is unknown if its hidden values may add a pool.
//
//   - check can miss a side effect of a template whose name is hidden. In "{{ include
//     .Values.secretName . }}", that template could call set .Values.pool "image" "new". Such a write
//     is followed only if the values hold at most 200 maps.
package partial

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"helm.sh/helm/v4/pkg/chart/common"
)

// Source is a set of the reasons why a value is not known.
type Source uint8

// The reasons.
const (
	// Assumed values are probably right, but values that cannot be read may override them.
	Assumed Source = 1 << iota
	// Encrypted values have a stand-in of their type.
	Encrypted
	// EncryptedBranch is the choice that a template makes by an encrypted value.
	EncryptedBranch
	// Capability is a version or an API of the cluster.
	Capability
	// Lookup is the result of a call that has no answer.
	Lookup
	// Random values differ on every render. The caller finds them by evaluating twice.
	Random
)

// Causes say what an unknown value depends on.
type Causes struct {
	Sources Source
	// Calls has a bit for each entry of Evaluator.Unanswered. The last bit serves the rest.
	Calls uint64
	// carried has a bit for each placeholder of a loop that the value depends on.
	carried uint64
	code    code
}

// Has reports whether one of the sources is among the causes.
func (c Causes) Has(sources Source) bool { return c.Sources&sources != 0 }

// With joins causes.
func (c Causes) With(other Causes) Causes {
	return Causes{c.Sources | other.Sources, c.Calls | other.Calls, c.carried | other.carried, c.code | other.code}
}

// withoutCode gives the causes of what depends on a value, but holds none of its text.
func (c Causes) withoutCode() Causes {
	c.code = 0
	return c
}

// shape is what is known of the type of a value.
type shape uint8

const (
	anyShape shape = iota
	// noMapShape may be a list, which may hold maps.
	noMapShape
	scalarShape
)

// shapeOf is the shape of a visible value. What overrides it is taken to have the same.
func shapeOf(v any) shape {
	switch v.(type) {
	case string, bool, float64, int, int64:
		return scalarShape
	case []any:
		return noMapShape
	}
	return anyShape
}

// unknown is a value of which only a stand-in is known.
type unknown struct {
	id      string
	causes  Causes
	standIn any
	// invented is true if computing the stand-in failed.
	invented bool
	// typed is true if the value has the type of its stand-in, and filled if it is not empty.
	typed, filled bool
	// optional is true for the entry of a map that may lack the key.
	optional bool
	// verbatim is true for a value, or a part of one, as a wholly hidden source may give it.
	verbatim bool
	// among, if set, are the visible texts that a part of such a value, or of a known one, may be or hold.
	among []string
	shape shape
	// contents are nil if the value holds no map or list.
	contents *contents
	// edits is the digest of the writes to the contents that the id covers.
	edits string
}

// choice is one of two values. It keeps maps apart, so that their entries stay known.
type choice struct {
	when            condition
	then, otherwise any
	size            int
}

// missing is the entry of a map that lacks the key.
type missing struct{}

// restKey is the entry that stands for the further entries that a map may have.
const restKey = "\x00rest"

// filler is the stand-in of a text.
const filler = "hidden"

// Assume returns a value that is probably the given one. The id says what may override it.
func Assume(id string, value any, source Source) any {
	given := new(Evaluator).summarize(value)
	if source == Capability { // it is the same cluster, whatever its stand-in is
		given = &unknown{standIn: value}
	}
	return &unknown{
		id: hash("assumed", id, given.id), causes: given.causes.With(Causes{Sources: source}), standIn: given.standIn,
		verbatim: source == Assumed && given.causes.Sources == 0, contents: newContents(0),
	}
}

// Ciphertext returns the value that SOPS encrypted. SOPS leaves empty texts as they are.
func Ciphertext(text string, standIn any, typed bool) any {
	_, isText := standIn.(string)
	return &unknown{id: hash("encrypted", text), causes: Causes{Sources: Encrypted}, standIn: standIn, typed: typed, filled: typed && isText, shape: scalarShape}
}

func hash(parts ...string) string {
	data := make([]byte, 0, 128)
	for _, part := range parts {
		data = append(binary.AppendUvarint(data, uint64(len(part))), part...)
	}
	sum := sha256.Sum256(data)
	return string(sum[:16])
}

// plainID identifies a value that holds nothing unknown.
func plainID(v any) string {
	switch v := v.(type) {
	case string:
		return "string " + v
	case fmt.Stringer:
		return fmt.Sprintf("%T %v", v, v)
	}
	if text, err := json.Marshal(v); err == nil {
		return fmt.Sprintf("%T %s", v, text)
	}
	return fmt.Sprintf("%T %v", v, v)
}

func asMap(v any) (map[string]any, bool) {
	switch v := v.(type) {
	case map[string]any:
		return v, true
	case common.Values:
		return v, true
	}
	return nil, false
}

func plainList[T any](items []T) []any {
	list := make([]any, len(items))
	for i, item := range items {
		list[i] = item
	}
	return list
}

// uncertain reports whether a value itself, as opposed to what it holds, is unknown.
func uncertain(v any) bool {
	switch v.(type) {
	case *unknown, *choice, Text, missing:
		return true
	}
	return false
}

// maxDepth ends the walk of a value that contains itself.
const maxDepth = 200

// visit charges one value of a walk.
func (e *Evaluator) visit(depth int) {
	if e.budget == nil {
		return
	}
	if depth > maxDepth {
		e.budget.Exceed("a value contains itself or exceeds the limit of %d levels", maxDepth)
	}
	e.budget.Allocate(8)
}

// known reports whether a value holds nothing unknown.
func (e *Evaluator) known(v any) bool { return e.knownAt(v, 0) }

func (e *Evaluator) knownAt(v any, depth int) bool {
	e.visit(depth)
	if m, ok := asMap(v); ok {
		if m[restKey] != nil {
			return false
		}
		for _, entry := range m {
			if !e.knownAt(entry, depth+1) {
				return false
			}
		}
	}
	list, _ := v.([]any)
	for _, item := range list {
		if !e.knownAt(item, depth+1) {
			return false
		}
	}
	return !uncertain(v)
}

// summarize describes any value as one unknown value. The result must not be modified.
func (e *Evaluator) summarize(v any) *unknown { return e.summarizeAt(v, 0) }

func (e *Evaluator) summarizeAt(v any, depth int) *unknown {
	e.visit(depth)
	v = e.resolve(v)
	if m, ok := asMap(v); ok {
		return e.summarizeMap(m, depth)
	}
	switch v := v.(type) {
	case *unknown:
		return e.edited(v)
	case Text:
		return v.summary()
	case missing:
		return &unknown{id: "missing", standIn: v, optional: true, shape: scalarShape}
	case *choice:
		then, otherwise := bothSides(e, v, func(side any) *unknown { return e.summarizeAt(side, depth+1) })
		chosen, other := otherwise, then
		if v.when.likely() {
			chosen, other = then, otherwise
		}
		causes := v.when.causes.With(then.causes).With(otherwise.causes)
		causes.code |= other.causes.code.unseen()
		return &unknown{
			id: hash("choice", v.when.key(), then.id, otherwise.id), causes: causes,
			standIn: chosen.standIn, invented: chosen.invented, optional: then.optional || otherwise.optional,
			shape: min(then.shape, otherwise.shape),
		}
	case []any:
		u, ids, items := &unknown{typed: true, shape: noMapShape}, []string{"list"}, make([]any, len(v))
		for i, item := range v {
			part := e.summarizeAt(item, depth+1)
			ids, items[i] = append(ids, part.id), part.standIn
			u.causes, u.invented = u.causes.With(part.causes), u.invented || part.invented
		}
		u.id, u.standIn = hash(ids...), items
		return u
	}
	return &unknown{id: hash(plainID(v)), causes: Causes{code: codeOf(reflect.ValueOf(v))}, standIn: v, typed: true, shape: shapeOf(v)}
}

func (e *Evaluator) summarizeMap(m map[string]any, depth int) *unknown {
	u, ids, entries := &unknown{typed: true}, []string{"map"}, make(map[string]any, len(m))
	for _, key := range slices.Sorted(maps.Keys(m)) {
		part := e.summarizeAt(m[key], depth+1)
		ids, u.causes = append(ids, key, part.id), u.causes.With(part.causes)
		u.causes.code |= codeOfText(key)
		if key != restKey && !isMissing(part.standIn) {
			entries[key], u.invented = part.standIn, u.invented || part.invented
		}
	}
	u.id, u.standIn = hash(ids...), entries
	return u
}

func isMissing(v any) bool {
	_, ok := v.(missing)
	return ok
}

// derive makes the result of an operation on a value. The caller sets its stand-in.
func derive(from *unknown, operation ...string) *unknown {
	return &unknown{id: hash(append(operation, from.id)...), causes: from.causes, invented: from.invented}
}

// part is derive for what a value holds, which a template can modify through it.
func part(of *unknown, within *contents, operation ...string) *unknown {
	u := derive(of, operation...)
	u.contents, u.verbatim, u.among = within, of.verbatim, of.among
	return taken(u)
}

// same reports whether two values are certainly the same. Maps must be the same map.
func same(a, b any) bool {
	if x, ok := a.(*unknown); ok {
		y, ok := b.(*unknown)
		return ok && x.id == y.id && x.optional == y.optional && x.contents == y.contents
	}
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	switch {
	case !x.IsValid() || !y.IsValid():
		return x.IsValid() == y.IsValid()
	case x.Type() != y.Type():
		return false
	case x.Kind() == reflect.Map || x.Kind() == reflect.Slice:
		return x.Len() == y.Len() && x.Pointer() == y.Pointer()
	}
	return x.Comparable() && x.Equal(y)
}

// clone copies the maps and lists of a value. With asJSON, numbers get the type that
// encoding and decoding them gives.
func (e *Evaluator) clone(v any, asJSON bool, depth int) any {
	e.visit(depth)
	if m, ok := asMap(v); ok {
		out := make(map[string]any, len(m))
		for key, entry := range m {
			out[key] = e.clone(entry, asJSON, depth+1)
		}
		return e.created(out)
	}
	switch v := v.(type) {
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = e.clone(item, asJSON, depth+1)
		}
		return out
	case *choice:
		return &choice{v.when, e.clone(v.then, asJSON, depth+1), e.clone(v.otherwise, asJSON, depth+1), v.size}
	case *unknown:
		out := *e.edited(v)
		out.standIn = e.clone(v.standIn, asJSON, depth+1)
		if v.contents != nil {
			out.contents, out.edits = newContents(e.tick()), ""
		}
		return &out
	case []string:
		if asJSON && v != nil {
			return plainList(v)
		}
		return e.createdWithin(slices.Clone(v))
	case int, int64:
		if asJSON {
			return float64(reflect.ValueOf(v).Int())
		}
	}
	return v
}
