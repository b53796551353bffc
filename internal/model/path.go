package model

import (
	"strconv"
	"strings"
)

// Follow returns the value at a path in the format of Path, such as spec.list[0]["a.b/c"].version. The
// result is absent if the path is invalid or does not exist.
func (v Value) Follow(path string) Value {
	for path != "" {
		var ok bool
		if v, path, ok = v.followFirstSegment(path); !ok || !v.Present() {
			return Value{}
		}
	}
	return v
}

// followFirstSegment follows the first key or index of a path, and returns the rest of the path.
func (v Value) followFirstSegment(path string) (next Value, rest string, ok bool) {
	path = strings.TrimPrefix(path, ".")
	if inner, found := strings.CutPrefix(path, "["); found {
		if quoted, err := strconv.QuotedPrefix(inner); err == nil {
			key, err := strconv.Unquote(quoted)
			rest, closed := strings.CutPrefix(inner[len(quoted):], "]")
			return v.Get(key), rest, err == nil && closed
		}
		digits, rest, closed := strings.Cut(inner, "]")
		i, err := strconv.Atoi(digits)
		items := v.Items()
		if !closed || err != nil || i < 0 || i >= len(items) {
			return Value{}, "", false
		}
		return items[i], rest, true
	}
	end := strings.IndexAny(path, ".[")
	if end < 0 {
		end = len(path)
	}
	return v.Get(path[:end]), path[end:], end > 0
}

// ValuesAt returns the values that exist at a path, in which "*" stands for each item of a list.
func ValuesAt(v Value, path []string) []Value {
	return ValuesAtExcept(v, path, func(Value) bool { return false })
}

// ValuesAtExcept is like ValuesAt, but leaves out each skipped value with all that is below it.
func ValuesAtExcept(v Value, path []string, skip func(Value) bool) []Value {
	switch {
	case !v.Exists() || skip(v):
		return nil
	case len(path) == 0:
		return []Value{v}
	case path[0] != "*":
		return ValuesAtExcept(v.Find(path[0]), path[1:], skip)
	}

	var found []Value
	for _, item := range v.Items() {
		found = append(found, ValuesAtExcept(item, path[1:], skip)...)
	}
	return found
}

// IsAtOrBelow reports whether path is parent, or a field or list item inside it: spec.config is a parent of
// spec.config[0], but not of spec.configuration. The empty path is that of the whole object.
func IsAtOrBelow(path, parent string) bool {
	rest, ok := strings.CutPrefix(path, parent)
	return ok && (parent == "" || rest == "" || rest[0] == '.' || rest[0] == '[')
}
