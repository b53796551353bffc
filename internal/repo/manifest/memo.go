package manifest

import "sync"

// Memo computes the value of each key once. The zero value is ready for concurrent use.
type Memo[K comparable, V any] struct {
	mu    sync.Mutex
	cells map[K]*cell[V]
}

type cell[V any] struct {
	once  sync.Once
	value V
}

// Get returns the value of key, and calls compute if there is none yet.
func (m *Memo[K, V]) Get(key K, compute func() V) V {
	m.mu.Lock()
	c := m.cells[key]
	if c == nil {
		if m.cells == nil {
			m.cells = map[K]*cell[V]{}
		}
		c = new(cell[V])
		m.cells[key] = c
	}
	m.mu.Unlock()
	c.once.Do(func() { c.value = compute() })
	return c.value
}
