package tree

import "slices"

// Shapes are lists of places that trees share: documents that one program wrote
// differ in their texts, but seldom in where these stand.
type Shapes map[uint64][]node

// share returns a list like the given one, which may be reused.
func (s *Shapes) share(nodes []node) []node {
	sum := uint64(len(nodes))
	for _, n := range nodes {
		sum = (sum ^ uint64(n.at)<<32 ^ uint64(n.length)) * 0x9e3779b97f4a7c15
		sum ^= sum>>29 ^ uint64(n.size)<<16 ^ uint64(n.kind)<<8 ^ uint64(n.style)
	}
	if same := (*s)[sum]; slices.Equal(same, nodes) {
		return same
	}
	if *s == nil || len(*s) > maxShared {
		*s = Shapes{}
	}
	same := slices.Clone(nodes)
	(*s)[sum] = same
	return same
}
