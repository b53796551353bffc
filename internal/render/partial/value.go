package partial

import (
	"crypto/sha256"
	"encoding/binary"
	"reflect"
	"slices"

	"helm.sh/helm/v4/pkg/chart/common"
)

// unknown is a template value that cannot be computed here, such as a password that SOPS encrypted,
// or `b64enc` of that password. The chart is rendered with a stand-in for it, while its id shows whether
// the real value may differ between two revisions.
type unknown struct {
	// id is a digest of how the value is computed. Equal ids in two revisions mean equal real values.
	id     string
	causes Causes
	// standIn is the concrete value that is rendered in its place: the probable value, if there is one.
	standIn any
	// standInIsFiller is true if there is no probable value, so that the stand-in is arbitrary, like fillerText.
	standInIsFiller bool

	// typeKnown is true if the real value has the type of its stand-in.
	typeKnown bool
	// nonEmpty is true if `if` certainly takes the real value as true.
	nonEmpty bool
	// mayBeMissing is true for the entry of a map that may lack the key.
	mayBeMissing bool
	// isRawChartValue is true for a hidden chart value, or a part of one, that no template has transformed.
	isRawChartValue bool
	// possibleTexts, if set, are the visible texts that the value may be or contain; see selection.go.
	possibleTexts []string
	shape         shape

	// aliases tracks the maps that `set` or `merge` on this value may modify. It is nil if the value holds
	// no map or list.
	aliases *aliasNode
	// A write to one of those maps changes this value, and so must change its id. includedWrites is the digest
	// of the writes that id already accounts for.
	includedWrites string
}

// choice is one of two values, depending on an unknown condition. size counts the nested alternatives.
type choice struct {
	when            condition
	then, otherwise any
	size            int
}

// missing is the entry of a map that lacks the key.
type missing struct{}

func isMissing(v any) bool {
	_, ok := v.(missing)
	return ok
}

// unknownEntriesKey is the key under which a map holds the unknown value for all its other entries.
const unknownEntriesKey = "\x00rest"

// fillerText is the stand-in of a text that has no probable value.
const fillerText = "hidden"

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
	// Calls has a bit for each `lookup` call in Evaluator.Unanswered. If the bits run out, the rest share the last bit.
	Calls uint64
	// loopPlaceholders has a bit for each value from an earlier loop iteration that this one depends on.
	loopPlaceholders uint64
	// tplActions says which {{ actions }} the value's text may contain, should it be passed to `tpl`.
	tplActions actionSet
}

// Has reports whether one of the sources is among the causes.
func (c Causes) Has(sources Source) bool { return c.Sources&sources != 0 }

// lackProbableValue reports whether the stand-in of a value with these causes says nothing about the real one.
func (c Causes) lackProbableValue() bool { return c.Has(Encrypted | Lookup) }

// With joins causes.
func (c Causes) With(other Causes) Causes {
	return Causes{c.Sources | other.Sources, c.Calls | other.Calls, c.loopPlaceholders | other.loopPlaceholders, c.tplActions | other.tplActions}
}

// withoutActions returns the causes for something that depends on a value, but contains none of its text.
func (c Causes) withoutActions() Causes {
	c.tplActions = 0
	return c
}

// shape is what is known of the type of a value.
type shape uint8

const (
	anyShape    shape = iota // a map, a list or a scalar
	noMapShape               // a scalar, or a list, which may hold maps
	scalarShape              // a text, a number or a boolean
)

// shapeOf returns the shape of a readable value. A hidden value that overrides it is assumed to have that shape too.
func shapeOf(v any) shape {
	switch v.(type) {
	case string, bool, float64, int, int64:
		return scalarShape
	case []any:
		return noMapShape
	}
	return anyShape
}

// Assume returns an unknown value that is probably the given one, such as a chart's default that an unreadable
// values file may override. id names what may override it.
func Assume(id string, value any, source Source) any {
	// The value may itself have unknown parts. summarize gives it one id, with the causes of all parts.
	probable := new(Evaluator).summarize(value)
	if source == Capability {
		// Both revisions go to the same cluster, so our guess at its version must not enter the id.
		probable = &unknown{standIn: value}
	}
	hasUnknownParts := probable.causes.Sources != 0

	const createdBeforeRendering = 0
	return &unknown{
		id:              hash("assumed", id, probable.id),
		causes:          probable.causes.With(Causes{Sources: source}),
		standIn:         probable.standIn,
		isRawChartValue: source == Assumed && !hasUnknownParts,
		aliases:         newAliasNode(createdBeforeRendering),
	}
}

// Ciphertext returns the unknown value for a text that SOPS encrypted. It is not empty, since SOPS
// leaves empty texts as they are.
func Ciphertext(text string, standIn any, typeKnown bool) any {
	_, isText := standIn.(string)
	return &unknown{id: hash("encrypted", text), causes: Causes{Sources: Encrypted}, standIn: standIn, typeKnown: typeKnown, nonEmpty: typeKnown && isText, shape: scalarShape}
}

const idBytes = 16

func hash(parts ...string) string {
	sum := hashToArray(parts...)
	return string(sum[:])
}

func hashToArray(parts ...string) [idBytes]byte {
	data := make([]byte, 0, 128)
	size := 0
	for _, part := range parts {
		size += len(part) + 2
	}
	data = slices.Grow(data, size)
	for _, part := range parts {
		data = append(binary.AppendUvarint(data, uint64(len(part))), part...)
	}
	sum := sha256.Sum256(data)
	return [idBytes]byte(sum[:])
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

// deriveUnknown returns the result of an operation on an unknown value. The words that describe the operation
// only go into the id. The caller sets the stand-in.
func deriveUnknown(from *unknown, operation ...string) *unknown {
	parts := append(make([]string, 0, 4), operation...)
	return &unknown{id: hash(append(parts, from.id)...), causes: from.causes, standInIsFiller: from.standInIsFiller}
}

// derivePart is deriveUnknown for an entry of a map or list. A `set` on such a part also modifies the container,
// which aliases keeps track of.
func derivePart(container *unknown, aliases *aliasNode, operation ...string) *unknown {
	u := deriveUnknown(container, operation...)
	u.aliases, u.isRawChartValue, u.possibleTexts = aliases, container.isRawChartValue, container.possibleTexts
	return withWritesAtRead(u)
}

// same reports whether two values are certainly the same. Maps must be the same map.
func same(a, b any) bool {
	if x, ok := a.(*unknown); ok {
		y, ok := b.(*unknown)
		return ok && x.id == y.id && x.mayBeMissing == y.mayBeMissing && x.aliases == y.aliases
	}
	switch a.(type) {
	case string, bool, missing, *choice:
		return a == b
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
