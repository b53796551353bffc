package tree

import "slices"

// Shapes interns the node lists of trees. Documents from one program differ in their values, but often
// have the same layout.
type Shapes map[uint64][]node

// intern returns a shared copy of the node list.
func (s *Shapes) intern(nodes []node) []node {
	sum := uint64(len(nodes))
	for _, n := range nodes {
		sum = (sum ^ uint64(n.offset)<<32 ^ uint64(n.length)) * 0x9e3779b97f4a7c15
		sum ^= sum>>29 ^ uint64(n.subtreeSize)<<16 ^ uint64(n.kind)<<8 ^ uint64(n.style)
	}
	if same := (*s)[sum]; slices.Equal(same, nodes) {
		return same
	}
	if *s == nil || len(*s) > maxCacheEntries {
		*s = Shapes{}
	}
	same := slices.Clone(nodes)
	(*s)[sum] = same
	return same
}
