package model

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// Canonical serializes the value so that equal values give equal text, whatever their YAML style and
// order of keys. It omits the fields for which skip is true, at any depth, and the top-level keys in
// except. skip may be nil.
func (v Value) Canonical(skip func(key string, field Value) bool, except ...string) string {
	return string(v.appendCanonical(make([]byte, 0, 256), skip, except))
}

func (v Value) appendCanonical(b []byte, skip func(string, Value) bool, except []string) []byte {
	switch {
	case v.IsMap():
		return v.appendFields(b, skip, except)
	case v.IsList():
		b = append(b, '[')
		for _, item := range v.Items() {
			b = append(item.appendCanonical(b, skip, nil), ',')
		}
		return append(b, ']')
	}
	return appendQuoted(append(b, v.Tag()...), v.Text())
}

func (v Value) appendFields(b []byte, skip func(string, Value) bool, except []string) []byte {
	type field struct {
		key   string
		value Value
	}
	fields := make([]field, 0, 8)
	for key, value := range v.Fields() {
		if (skip == nil || !skip(key, value)) && !slices.Contains(except, key) {
			fields = append(fields, field{key, value})
		}
	}
	slices.SortStableFunc(fields, func(a, b field) int { return strings.Compare(a.key, b.key) })
	b = append(b, '{')
	for i, f := range fields {
		if i+1 < len(fields) && fields[i+1].key == f.key {
			continue // Of duplicate keys, the last one counts.
		}
		b = append(appendQuoted(b, f.key), ':')
		b = append(f.value.appendCanonical(b, skip, nil), ',')
	}
	return append(b, '}')
}

// appendQuoted is unicode17.Quote, and faster for text that needs no escapes.
func appendQuoted(b []byte, text string) []byte {
	for _, c := range []byte(text) {
		if c < ' ' || c > '~' || c == '"' || c == '\\' {
			return append(b, unicode17.Quote(text)...)
		}
	}
	return append(append(append(b, '"'), text...), '"')
}
