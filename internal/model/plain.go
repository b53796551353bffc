package model

import (
	"fmt"
	"strconv"
	"strings"
)

// Plain returns the value as Go data in the shape that Kubernetes' converters
// take: map[string]any, []any, string, bool, int64, float64 and nil. An absent
// value is nil. It fails for keys and scalars that JSON cannot hold.
func (v Value) Plain() (any, error) {
	switch {
	case v.IsMap():
		out := map[string]any{}
		for key, field := range v.Fields() {
			child, err := field.Plain()
			if err != nil {
				return nil, err
			}
			out[key] = child
		}
		return out, nil
	case v.IsList():
		items := v.Items()
		out := make([]any, len(items))
		for i, item := range items {
			child, err := item.Plain()
			if err != nil {
				return nil, err
			}
			out[i] = child
		}
		return out, nil
	}
	return v.plainScalar()
}

// plainScalar keeps what Kubernetes reads as a string: times, binary data and
// everything else that is no number, boolean or null. Its YAML has more words for
// booleans than that of today.
func (v Value) plainScalar() (any, error) {
	switch v.Tag() {
	case "", "!!null":
		return nil, nil
	case "!!bool":
		return plainAs[bool](v)
	case "!!int":
		if n, ok := decimal(v.Written()); ok {
			return n, nil
		}
		return plainAs[int64](v)
	case "!!float":
		// YAML takes a leading zero before an 8 or 9 for a float, which JSON writes as an integer.
		if n, err := strconv.ParseInt(v.Written(), 10, 64); err == nil {
			return n, nil
		}
		if text := v.Written(); strings.Trim(text, "+-0123456789") == "" {
			return nil, fmt.Errorf("line %d: %s is too large for a number", v.Line(), text)
		}
		return plainAs[float64](v)
	}
	switch text := v.Written(); text {
	case "yes", "Yes", "YES", "on", "On", "ON":
		return orText(v.Ambiguous(), true, text), nil
	case "no", "No", "NO", "off", "Off", "OFF":
		return orText(v.Ambiguous(), false, text), nil
	default:
		return text, nil
	}
}

// decimal reads the usual form of an integer without a YAML decoder, which takes a
// leading zero for octal.
func decimal(text string) (int64, bool) {
	if text == "" || text[0] < '1' || text[0] > '9' {
		return 0, false
	}
	n, err := strconv.ParseInt(text, 10, 64)
	return n, err == nil
}

func orText(plain, value bool, text string) any {
	if plain {
		return value
	}
	return text
}

func plainAs[T any](v Value) (any, error) {
	var out T
	if err := v.decode(&out); err != nil {
		return nil, fmt.Errorf("line %d: %w", v.Line(), err)
	}
	return out, nil
}
