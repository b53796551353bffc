package sandbox

import (
	"reflect"
	"strings"
)

// Encode charges what encoding or copying a value costs, and returns the value.
func (b *Budget) Encode(value any) any {
	e := b.checkExpandedSize(reflect.ValueOf(value))
	b.checkNodes(e.nodes)
	b.Allocate(e.bytes)
	return value
}

// expandedSize is the size of a value with every shared part expanded, as printing it would.
type expandedSize struct{ bytes, nodes int }

// checkExpandedSize returns the total size of the values. It ends the render if they are too large or
// cyclic.
func (b *Budget) checkExpandedSize(values ...reflect.Value) expandedSize {
	var e expandedSize
	for _, v := range values {
		b.addSize(&e, v, 0)
	}
	return e
}

func (b *Budget) addSize(e *expandedSize, v reflect.Value, depth int) {
	if depth > maxValueDepth {
		b.Exceed("a value contains itself or exceeds the limit of %d levels", maxValueDepth)
	}
	v = reflect.Indirect(unwrapInterface(v))
	e.nodes++
	switch v.Kind() {
	case reflect.String:
		e.bytes += v.Len()
		if depth > 0 {
			e.bytes += 2 * depth * strings.Count(v.String(), "\n") // indentation
		}
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			e.bytes += v.Len()
			break
		}
		for i := range v.Len() {
			e.bytes += elementBytes
			b.addSize(e, v.Index(i), depth+1)
		}
	case reflect.Map:
		if m, ok := reflect.TypeAssert[map[string]any](v); ok { // Reflection would copy each entry.
			for key, entry := range m {
				e.bytes += 2*elementBytes + len(key)
				b.addSize(e, reflect.ValueOf(entry), depth+1)
			}
			break
		}
		for entry := v.MapRange(); entry.Next(); {
			e.bytes += 2*elementBytes + shallowSize(entry.Key())
			b.addSize(e, entry.Value(), depth+1)
		}
	default:
		e.bytes += 8
	}
	b.CheckSize(float64(e.bytes))
}

func unwrapInterface(v reflect.Value) reflect.Value {
	if v.Kind() == reflect.Interface {
		return v.Elem()
	}
	return v
}

// shallowSize estimates the bytes of a value without those of its elements.
func shallowSize(v reflect.Value) int {
	switch v = unwrapInterface(v); v.Kind() {
	case reflect.String:
		return v.Len()
	case reflect.Slice:
		return v.Len() * int(v.Type().Elem().Size())
	case reflect.Map:
		const minEntries = 8
		return max(v.Len(), minEntries) * mapEntryBytes
	default:
		return 0
	}
}

// elementBytes is the size of an interface value in a list or a map.
const elementBytes = 16

const mapEntryBytes = 3 * elementBytes
