package tree

// arena allocates small trees and texts from shared chunks, which is cheaper than one allocation each.
// A chunk is freed with the last tree that uses it. A nil arena allocates each separately.
type arena struct {
	trees []Tree
	text  []byte
}

const (
	treesPerChunk = 32
	textChunkSize = 32 << 10
)

func (r *arena) newTree() *Tree {
	if r == nil {
		return new(Tree)
	}
	if len(r.trees) == 0 {
		r.trees = make([]Tree, treesPerChunk)
	}
	t := &r.trees[0]
	r.trees = r.trees[1:]
	return t
}

// newBuffer returns an empty slice with the given capacity.
func (r *arena) newBuffer(size int) []byte {
	if r == nil || size > textChunkSize/8 {
		return make([]byte, 0, size)
	}
	if size > cap(r.text) {
		r.text = make([]byte, 0, textChunkSize)
	}
	out := r.text[:0:size]
	r.text = r.text[size:size]
	return out
}
