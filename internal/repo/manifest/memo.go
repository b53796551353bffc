package manifest

import "sync"

// Memo computes the value of each key once. The zero value is ready for concurrent use.
type Memo[K comparable, V any] struct {
	mu    sync.Mutex
	cells map[K]*cell[V]
}

type cell[V any] struct {
	mu    sync.Mutex
	isSet bool
	value V
}

// Get returns the value of key, and calls compute if there is none yet. If compute panics, the key keeps
// no value. With sync.Once, the next caller would take the zero value for the result.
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

	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.isSet {
		c.value, c.isSet = compute(), true
	}
	return c.value
}

// Values returns the computed values, in no order. No call of Get may be running.
func (m *Memo[K, V]) Values() (values []V) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, c := range m.cells {
		if c.isSet {
			values = append(values, c.value)
		}
	}
	return values
}

// DeleteFunc forgets some values. No call of Get may be running.
func (m *Memo[K, V]) DeleteFunc(forget func(V) bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for key, c := range m.cells {
		if c.isSet && forget(c.value) {
			delete(m.cells, key)
		}
	}
}
