// Package partial evaluates the templates of a Helm chart whose inputs are partly unknown.
//
// An unknown value has a stand-in, a concrete value that is used in the output, and an id, which is
// a digest of how the value is computed. Both sides of a branch on such a value are evaluated. So if
// a field has the same ids in two revisions, its real value is the same in both, whatever the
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

const (
	// Assumed values are probably right, but values that cannot be read may override them.
	Assumed Source = 1 << iota
	// Encrypted values have a stand-in of their type.
	Encrypted
	// EncryptedBranch marks what depends on a branch on an encrypted value.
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
	// Calls has a bit for each entry of Evaluator.Unanswered. All further entries share the last bit.
	Calls uint64
	// carried has a bit for each placeholder of a loop that the value depends on.
	carried uint64
	actions actionSet
}

// Has reports whether one of the sources is among the causes.
func (c Causes) Has(sources Source) bool { return c.Sources&sources != 0 }

// With joins causes.
func (c Causes) With(other Causes) Causes {
	return Causes{c.Sources | other.Sources, c.Calls | other.Calls, c.carried | other.carried, c.actions | other.actions}
}

// withoutActions returns the causes for something that depends on a value, but contains none of its text.
func (c Causes) withoutActions() Causes {
	c.actions = 0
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
	// arbitraryStandIn is true if no probable value could be computed.
	arbitraryStandIn bool
	// typeKnown is true if the real value has the type of its stand-in.
	typeKnown, nonEmpty bool
	// optional is true for the entry of a map that may lack the key.
	optional bool
	// rawInput is true for a hidden chart value, or a part of one, that no template has transformed.
	rawInput bool
	// possibleTexts, if set, are the visible texts that the value may be or contain; see selection.go.
	possibleTexts []string
	shape         shape
	// aliases tracks the maps that the value may refer to. It is nil if it holds no map or list.
	aliases *aliasNode
	// edits is the digest of the writes to those maps that id already includes.
	edits string
}

// choice is one of two values, depending on an unknown condition. size counts the nested alternatives.
type choice struct {
	when            condition
	then, otherwise any
	size            int
}

// missing is the entry of a map that lacks the key.
type missing struct{}

// unknownEntriesKey is the key under which a map holds the unknown value for all its other entries.
const unknownEntriesKey = "\x00rest"

// fillerText is the stand-in of a text that has no probable value.
const fillerText = "hidden"

// Assume returns an unknown value that is probably the given one. id names what may override it.
func Assume(id string, value any, source Source) any {
	summary := new(Evaluator).summarize(value)
	if source == Capability { // it is the same cluster, whatever its stand-in is
		summary = &unknown{standIn: value}
	}
	return &unknown{
		id: hash("assumed", id, summary.id), causes: summary.causes.With(Causes{Sources: source}), standIn: summary.standIn,
		rawInput: source == Assumed && summary.causes.Sources == 0, aliases: newAliasNode(0),
	}
}

// Ciphertext returns the unknown value for a text that SOPS encrypted. It is not empty, since SOPS
// leaves empty texts as they are.
func Ciphertext(text string, standIn any, typeKnown bool) any {
	_, isText := standIn.(string)
	return &unknown{id: hash("encrypted", text), causes: Causes{Sources: Encrypted}, standIn: standIn, typeKnown: typeKnown, nonEmpty: typeKnown && isText, shape: scalarShape}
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

// isSymbolic reports whether a value itself is not concrete. A map with unknown entries is concrete.
func isSymbolic(v any) bool {
	switch v.(type) {
	case *unknown, *choice, Text, missing:
		return true
	}
	return false
}

// maxDepth ends the walk of a value that contains itself.
const maxDepth = 200

// chargeVisit charges the budget for one value of a recursive walk.
func (e *Evaluator) chargeVisit(depth int) {
	if e.budget == nil {
		return
	}
	if depth > maxDepth {
		e.budget.Exceed("a value contains itself or exceeds the limit of %d levels", maxDepth)
	}
	e.budget.Allocate(8)
}

func (e *Evaluator) isFullyKnown(v any) bool { return e.isFullyKnownAt(v, 0) }

func (e *Evaluator) isFullyKnownAt(v any, depth int) bool {
	e.chargeVisit(depth)
	if m, ok := asMap(v); ok {
		if m[unknownEntriesKey] != nil {
			return false
		}
		for _, entry := range m {
			if !e.isFullyKnownAt(entry, depth+1) {
				return false
			}
		}
	}
	list, _ := v.([]any)
	for _, item := range list {
		if !e.isFullyKnownAt(item, depth+1) {
			return false
		}
	}
	return !isSymbolic(v)
}

// summarize describes any value as one unknown value. The result must not be modified.
func (e *Evaluator) summarize(v any) *unknown { return e.summarizeAt(v, 0) }

func (e *Evaluator) summarizeAt(v any, depth int) *unknown {
	e.chargeVisit(depth)
	v = e.narrowToBranch(v)
	if m, ok := asMap(v); ok {
		return e.summarizeMap(m, depth)
	}
	switch v := v.(type) {
	case *unknown:
		return e.withCurrentEdits(v)
	case Text:
		return v.summary()
	case missing:
		return &unknown{id: "missing", standIn: v, optional: true, shape: scalarShape}
	case *choice:
		then, otherwise := bothSides(e, v, func(side any) *unknown { return e.summarizeAt(side, depth+1) })
		chosen, other := otherwise, then
		if v.when.holdsForStandIns() {
			chosen, other = then, otherwise
		}
		causes := v.when.causes.With(then.causes).With(otherwise.causes)
		causes.actions |= other.causes.actions.derived()
		return &unknown{
			id: hash("choice", v.when.key(), then.id, otherwise.id), causes: causes,
			standIn: chosen.standIn, arbitraryStandIn: chosen.arbitraryStandIn, optional: then.optional || otherwise.optional,
			shape: min(then.shape, otherwise.shape),
		}
	case []any:
		u := &unknown{typeKnown: true, shape: noMapShape}
		ids := []string{"list"}
		items := make([]any, len(v))
		for i, item := range v {
			part := e.summarizeAt(item, depth+1)
			ids = append(ids, part.id)
			items[i] = part.standIn
			u.causes = u.causes.With(part.causes)
			u.arbitraryStandIn = u.arbitraryStandIn || part.arbitraryStandIn
		}
		u.id, u.standIn = hash(ids...), items
		return u
	}
	return &unknown{id: hash(plainID(v)), causes: Causes{actions: actionsIn(reflect.ValueOf(v))}, standIn: v, typeKnown: true, shape: shapeOf(v)}
}

func (e *Evaluator) summarizeMap(m map[string]any, depth int) *unknown {
	u := &unknown{typeKnown: true}
	ids := []string{"map"}
	entries := make(map[string]any, len(m))
	for _, key := range slices.Sorted(maps.Keys(m)) {
		part := e.summarizeAt(m[key], depth+1)
		ids = append(ids, key, part.id)
		u.causes = u.causes.With(part.causes)
		u.causes.actions |= actionsInText(key)
		if key != unknownEntriesKey && !isMissing(part.standIn) {
			entries[key] = part.standIn
			u.arbitraryStandIn = u.arbitraryStandIn || part.arbitraryStandIn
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
	return &unknown{id: hash(append(operation, from.id)...), causes: from.causes, arbitraryStandIn: from.arbitraryStandIn}
}

// derivePart is derive for an entry or element, through which a template can modify the container.
func derivePart(container *unknown, aliases *aliasNode, operation ...string) *unknown {
	u := derive(container, operation...)
	u.aliases, u.rawInput, u.possibleTexts = aliases, container.rawInput, container.possibleTexts
	return withEditsAtRead(u)
}

// same reports whether two values are certainly the same. Maps must be the same map.
func same(a, b any) bool {
	if x, ok := a.(*unknown); ok {
		y, ok := b.(*unknown)
		return ok && x.id == y.id && x.optional == y.optional && x.aliases == y.aliases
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

// deepCopy copies the maps and lists of a value.
func (e *Evaluator) deepCopy(v any) any { return e.cloneAt(v, false, 0) }

// copyAsJSON is deepCopy, but numbers get the type that encoding and decoding them gives.
func (e *Evaluator) copyAsJSON(v any) any { return e.cloneAt(v, true, 0) }

func (e *Evaluator) cloneAt(v any, asJSON bool, depth int) any {
	e.chargeVisit(depth)
	if m, ok := asMap(v); ok {
		out := make(map[string]any, len(m))
		for key, entry := range m {
			out[key] = e.cloneAt(entry, asJSON, depth+1)
		}
		return e.trackNewMap(out)
	}
	switch v := v.(type) {
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = e.cloneAt(item, asJSON, depth+1)
		}
		return out
	case *choice:
		return &choice{v.when, e.cloneAt(v.then, asJSON, depth+1), e.cloneAt(v.otherwise, asJSON, depth+1), v.size}
	case *unknown:
		out := *e.withCurrentEdits(v)
		out.standIn = e.cloneAt(v.standIn, asJSON, depth+1)
		if v.aliases != nil {
			out.aliases, out.edits = newAliasNode(e.nextTimestamp()), ""
		}
		return &out
	case []string:
		if asJSON && v != nil {
			return plainList(v)
		}
		return e.trackNewValue(slices.Clone(v))
	case int, int64:
		if asJSON {
			return float64(reflect.ValueOf(v).Int())
		}
	}
	return v
}
