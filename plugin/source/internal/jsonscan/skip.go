package jsonscan

import "bytes"

// skippable reports whether the object at start is certainly unwanted, and where it ends. It does not
// parse the object.
func (r *Reader) skippable(start int) (end int, ok bool) {
	if r.drop == nil || start >= len(r.data) || r.data[start] != '{' {
		return 0, false
	}
	var s skimmer
	end = s.skim(r.data, start)
	return end, end > 0 && s.apiVersion != "" && s.kind != "" && r.drop(s.apiVersion, s.kind, r.data[start:end])
}

// skimmer finds the end of an object, and its apiVersion and kind where
// each appears once, without escapes.
type skimmer struct{ apiVersion, kind string }

// skim returns the offset after the object that begins at start. It returns 0 if the object is
// unterminated, or its apiVersion or kind is ambiguous.
func (s *skimmer) skim(data []byte, start int) int {
	depth := 0
	for i := start; i < len(data); {
		switch data[i] {
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth == 0 {
				return i + 1
			}
		case '"':
			end, plain := stringEnd(data, i)
			if end == 0 || depth == 1 && !plain {
				return 0
			}
			if depth == 1 {
				var ok bool
				if end, ok = s.readTypeField(data, i, end); !ok {
					return 0
				}
			}
			i = end
			continue
		}
		i++
	}
	return 0
}

// stringEnd returns the offset after the string that begins at start, 0 if it
// has none, and whether it is free of escapes.
func stringEnd(data []byte, start int) (end int, plain bool) {
	plain = true
	for i := start + 1; i < len(data); i++ {
		switch data[i] {
		case '"':
			return i + 1, plain
		case '\\':
			plain = false
			i++
		}
	}
	return 0, false
}

// readTypeField examines a top-level string of the object. If it is the key apiVersion or kind, it
// stores the value. ok is false for a repeated key, or a value that is not a string without escapes.
func (s *skimmer) readTypeField(data []byte, start, end int) (next int, ok bool) {
	var field *string
	switch string(data[start:end]) {
	case `"apiVersion"`:
		field = &s.apiVersion
	case `"kind"`:
		field = &s.kind
	default:
		return end, true
	}
	i := skipBlanks(data, end)
	if i >= len(data) || data[i] != ':' {
		// The string is a value, not a key.
		return end, true
	}
	i = skipBlanks(data, i+1)
	if *field != "" || i >= len(data) || data[i] != '"' {
		return 0, false
	}
	after, plain := stringEnd(data, i)
	if after == 0 || !plain {
		return 0, false
	}
	*field = string(data[i+1 : after-1])
	return after, true
}

func skipBlanks(data []byte, i int) int {
	for i < len(data) && (data[i] == ' ' || data[i] == '\n' || data[i] == '\t' || data[i] == '\r') {
		i++
	}
	return i
}

// WithoutManagedFields empties the managedFields lists in an API server's compact JSON, in place. They
// are often most of the text, which a tree would keep in memory. The key cannot match inside a string,
// where its quotes are escaped.
func WithoutManagedFields(data []byte) []byte {
	key := []byte(`,"managedFields":[`)
	out := data[:0]
	for {
		i := bytes.Index(data, key)
		if i < 0 {
			return append(out, data...)
		}
		open := i + len(key) - 1
		end := new(skimmer).skim(data, open)
		if end == 0 {
			return append(out, data...)
		}
		out = append(out, data[:open+1]...)
		data = data[end-1:]
	}
}
