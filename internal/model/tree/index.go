package tree

import "sync"

// keyIndex finds the keys of large maps. Without it, comparing two maps takes the square of their
// size. Only the YAML parser gives such maps, since the scanners stop at maxKeys.
type keyIndex struct {
	mu sync.Mutex
	// values has the places of the values by the place of their map, and their key.
	values map[int]map[string]int
}

// of indexes a map when it is first searched.
func (x *keyIndex) of(t *Tree, i int) map[string]int {
	x.mu.Lock()
	defer x.mu.Unlock()
	if values, ok := x.values[i]; ok {
		return values
	}

	values := map[string]int{}
	for k, end := i+1, t.Next(i); k < end; k = t.Next(k + 1) {
		if _, repeated := values[t.Text(k)]; !repeated {
			values[t.Text(k)] = k + 1
		}
	}
	if x.values == nil {
		x.values = map[int]map[string]int{}
	}
	x.values[i] = values
	return values
}

// forCopy gives a tree whose places have other numbers an index of its own.
func (x *keyIndex) forCopy() *keyIndex {
	if x == nil {
		return nil
	}
	return new(keyIndex)
}
