package jsonscan

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"

func (r *Reader) value(depth int) error {
	first := r.space()
	if depth > r.max {
		return r.fail(r.pos, tree.TooDeep(r.max))
	}
	switch {
	case first == '{':
		return r.object(depth)
	case first == '[':
		return r.elements(depth, func() (int, bool) { return 0, false })
	case first == '"':
		return r.text()
	case first == '-' || isDigit(first):
		return r.number()
	}
	return r.literal()
}

// object reads a map from its "{" on.
func (r *Reader) object(depth int) error {
	self := r.Open(tree.Map, r.pos, tree.Flow)
	r.pos++
	if r.space() == '}' {
		r.pos++
		r.Close(self)
		return nil
	}
	for {
		if r.space() != '"' {
			return r.unexpected("a key in quotes")
		}
		if depth >= r.max {
			return r.fail(r.pos, tree.TooDeep(r.max))
		}
		start := r.pos
		if err := r.text(); err != nil {
			return err
		}
		r.twice = r.twice || !r.Fresh(self, r.data)
		key := string(r.data[start+1 : r.pos-1])
		if r.space() != ':' {
			return r.unexpected("a colon")
		}
		r.pos++
		if err := r.entry(key, depth); err != nil {
			return err
		}
		if done, err := r.more('}', "a comma or the end of the map"); done || err != nil {
			r.Close(self)
			return err
		}
	}
}

// entry reads the value of a key. The items of a list of objects can be left
// out one by one.
func (r *Reader) entry(key string, depth int) error {
	if depth != 1 || key != "items" || r.drop == nil || r.space() != '[' {
		return r.value(depth + 1)
	}
	return r.elements(depth+1, r.skippable)
}

// elements reads a list from its "[" on.
func (r *Reader) elements(depth int, skip func() (int, bool)) error {
	self := r.Open(tree.List, r.pos, tree.Flow)
	r.pos++
	if r.space() == ']' {
		r.pos++
		r.Close(self)
		return nil
	}
	for {
		r.space()
		if end, ok := skip(); ok {
			r.Cut(r.pos, end)
			r.pos = end
			r.items++
		} else if err := r.value(depth + 1); err != nil {
			return err
		}
		if done, err := r.more(']', "a comma or the end of the list"); done || err != nil {
			r.Close(self)
			return err
		}
	}
}

// more steps over a comma, or over the end of a map or list.
func (r *Reader) more(end byte, want string) (done bool, err error) {
	switch r.space() {
	case end:
		r.pos++
		return true, nil
	case ',':
		r.pos++
		return false, nil
	}
	return false, r.unexpected(want)
}
