package model

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
)

// PlainJSON encodes decoded data with sorted keys. Only NaN and infinities fail, which no API accepts.
func PlainJSON[T any](data T) string {
	text, _ := json.Marshal(data)
	return string(text)
}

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

// plainScalar converts a scalar as Kubernetes does. Timestamps and binary data stay strings, and the
// unquoted words yes, no, on and off are booleans, as in YAML 1.1.
func (v Value) plainScalar() (any, error) {
	switch v.Tag() {
	case "", "!!null":
		return nil, nil
	case "!!bool":
		return decodeAs[bool](v)
	case "!!int":
		if n, ok := parseDecimal(v.Written()); ok {
			return n, nil
		}
		return decodeAs[int64](v)
	case "!!float":
		// YAML takes a leading zero before an 8 or 9 for a float, which JSON writes as an integer.
		if n, err := strconv.ParseInt(v.Written(), 10, 64); err == nil {
			return n, nil
		}
		if text := v.Written(); strings.Trim(text, "+-0123456789") == "" {
			return nil, fmt.Errorf("line %d: %s is too large for a number", v.Line(), text)
		}
		return decodeAs[float64](v)
	}
	switch text := v.Written(); text {
	case "yes", "Yes", "YES", "on", "On", "ON":
		return boolIfUnquoted(v.Ambiguous(), true, text), nil
	case "no", "No", "NO", "off", "Off", "OFF":
		return boolIfUnquoted(v.Ambiguous(), false, text), nil
	default:
		return text, nil
	}
}

// parseDecimal parses an ordinary integer without the slow YAML decoder. It rejects a leading zero,
// which means octal in YAML.
func parseDecimal(text string) (int64, bool) {
	if text == "" || text[0] < '1' || text[0] > '9' {
		return 0, false
	}
	n, err := strconv.ParseInt(text, 10, 64)
	return n, err == nil
}

func boolIfUnquoted(isUnquoted, value bool, text string) any {
	if isUnquoted {
		return value
	}
	return text
}

func decodeAs[T any](v Value) (any, error) {
	var out T
	if err := v.decode(&out); err != nil {
		return nil, fmt.Errorf("line %d: %w", v.Line(), err)
	}
	return out, nil
}
