package tree

// room is memory that short texts and their trees share: a piece for each would cost more
// than what is in it. A shared piece is freed with the last tree that needs it. Without a
// room every tree has its own.
type room struct {
	trees []Tree
	text  []byte
}

const (
	roomTrees = 32
	roomText  = 32 << 10
)

// tree is a place for a tree.
func (r *room) tree() *Tree {
	if r == nil {
		return new(Tree)
	}
	if len(r.trees) == 0 {
		r.trees = make([]Tree, roomTrees)
	}
	t := &r.trees[0]
	r.trees = r.trees[1:]
	return t
}

// bytes is an empty text that can grow to a size.
func (r *room) bytes(size int) []byte {
	if r == nil || size > roomText/8 {
		return make([]byte, 0, size)
	}
	if size > cap(r.text) {
		r.text = make([]byte, 0, roomText)
	}
	out := r.text[:0:size]
	r.text = r.text[size:size]
	return out
}
