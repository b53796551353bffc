// Package memo remembers recent results of pure functions. The pools of a fleet have mostly the
// same messages, field names and versions.
package memo

import (
	"hash/maphash"
	"strings"
	"sync/atomic"
)

// These bound the memory of a command that watches.
const (
	slots           = 512
	maxCachedLength = 1024
)

type entry[V any] struct {
	text   string
	result V
}

// Cache holds recent results of one function. The zero value is ready for concurrent use.
type Cache[V any] struct {
	entries [slots]atomic.Pointer[entry[V]]
}

var seed = maphash.MakeSeed()

// Get returns compute(text). Callers share the result, and must not change it.
func (c *Cache[V]) Get(text string, compute func(string) V) V {
	if len(text) > maxCachedLength {
		return compute(text)
	}

	slot := &c.entries[maphash.String(seed, text)%slots]
	if cached := slot.Load(); cached != nil && cached.text == text {
		return cached.result
	}

	// The text may be a part of a large document, which must not stay in memory.
	text = strings.Clone(text)
	computed := &entry[V]{text, compute(text)}
	slot.Store(computed)
	return computed.result
}
