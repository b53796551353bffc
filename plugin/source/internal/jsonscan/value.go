package jsonscan

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"

func (r *Reader) readValue(depth int) error {
	first := r.skipSpace()
	if depth > r.maxDepth {
		return r.errorAt(r.pos, tree.TooDeep(r.maxDepth))
	}
	switch {
	case first == '{':
		return r.readObject(depth)
	case first == '[':
		return r.readArray(depth, skipNothing)
	case first == '"':
		return r.readString()
	case first == '-' || isDigit(first):
		return r.readNumber()
	}
	return r.readLiteral()
}

// readObject reads a JSON object from its "{" on. Open and Close add its node to the tree being built.
func (r *Reader) readObject(depth int) error {
	self := r.Open(tree.Map, r.pos, tree.Flow)
	r.pos++
	if r.skipSpace() == '}' {
		r.pos++
		r.Close(self)
		return nil
	}
	for {
		if r.skipSpace() != '"' {
			return r.unexpected("a key in quotes")
		}
		if depth >= r.maxDepth {
			return r.errorAt(r.pos, tree.TooDeep(r.maxDepth))
		}
		start := r.pos
		if err := r.readString(); err != nil {
			return err
		}
		r.mayRepeatKeys = r.mayRepeatKeys || !r.Fresh(self, r.data) // Fresh: the key is certainly new in this map
		key := string(r.data[start+1 : r.pos-1])
		if r.skipSpace() != ':' {
			return r.unexpected("a colon")
		}
		r.pos++
		if err := r.readFieldValue(key, depth); err != nil {
			return err
		}
		if done, err := r.readSeparator('}', "a comma or the end of the map"); done || err != nil {
			r.Close(self)
			return err
		}
	}
}

// readFieldValue reads the value of a key. Unwanted items of a top-level list are skipped.
func (r *Reader) readFieldValue(key string, depth int) error {
	if depth != 1 || key != "items" || r.drop == nil || r.skipSpace() != '[' {
		return r.readValue(depth + 1)
	}
	return r.readArray(depth+1, r.skippable)
}

func skipNothing() (end int, skip bool) { return 0, false }

// readArray reads an array from its "[" on, without the elements that skip selects.
func (r *Reader) readArray(depth int, skip func() (end int, skip bool)) error {
	self := r.Open(tree.List, r.pos, tree.Flow)
	r.pos++
	if r.skipSpace() == ']' {
		r.pos++
		r.Close(self)
		return nil
	}
	for {
		r.skipSpace()
		if end, ok := skip(); ok {
			r.Cut(r.pos, end)
			r.pos = end
			r.droppedItems++
		} else if err := r.readValue(depth + 1); err != nil {
			return err
		}
		if done, err := r.readSeparator(']', "a comma or the end of the list"); done || err != nil {
			r.Close(self)
			return err
		}
	}
}

// readSeparator consumes a comma, or the closing byte end.
func (r *Reader) readSeparator(end byte, want string) (done bool, err error) {
	switch r.skipSpace() {
	case end:
		r.pos++
		return true, nil
	case ',':
		r.pos++
		return false, nil
	}
	return false, r.unexpected(want)
}
