package partial

import (
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// maxMemoBytes bounds the texts that one memo holds.
const maxMemoBytes = 1 << 20

// memoize remembers the recent results of a function that depends on nothing but its text. One check
// evaluates a chart a dozen times, and each pass of a loop parses and encodes the same texts again.
//
// Callers must not modify a result. They charge the budget for every call, so that no counted limit
// depends on what is remembered.
func memoize[T any](compute func(string) (T, error)) func(string) (T, error) {
	type result struct {
		value T
		err   error
	}
	var mu sync.Mutex
	results, size := map[string]result{}, 0

	return func(text string) (T, error) {
		if len(text) > maxMemoBytes/8 || !shortcut.Allowed() {
			return compute(text)
		}
		mu.Lock()
		r, found := results[text]
		mu.Unlock()
		if found {
			return r.value, r.err
		}

		text = strings.Clone(text) // It may be a small part of a large text, which must not stay in memory.
		r.value, r.err = compute(text)
		mu.Lock()
		defer mu.Unlock()
		if size > maxMemoBytes {
			results, size = map[string]result{}, 0
		}
		const bytesPerEntry = 64
		results[text] = r
		size += len(text) + bytesPerEntry
		return r.value, r.err
	}
}
