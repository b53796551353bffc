package tree

import "sync"

// keyIndex speeds up the lookup of keys in large maps, whose comparison would otherwise be quadratic.
// Only the YAML parser produces such maps, since the scanners stop at maxKeys.
type keyIndex struct {
	mu sync.Mutex
	// values has the node index of each value, by the node index of its map and by its key.
	values map[int]map[string]int
}

// forMap returns the index of one map, and builds it on first use.
func (x *keyIndex) forMap(t *Tree, i int) map[string]int {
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

// forCopy returns an empty index for a copy of the tree, whose nodes may be renumbered.
func (x *keyIndex) forCopy() *keyIndex {
	if x == nil {
		return nil
	}
	return new(keyIndex)
}
