package tree

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// Path returns the dotted path from the root to node i, with list items as [i].
func (t *Tree) Path(i int) string {
	var path strings.Builder
	path.WriteString(t.Root())
	for at := 0; at != i; {
		child, childPosition := at+1, 0
		for t.Next(child) <= i {
			child = t.Next(child)
			childPosition++
		}
		switch {
		case t.nodes[at].kind == List:
			path.WriteString("[" + strconv.Itoa(childPosition) + "]")
		case childPosition%2 == 1: // a value, whose key is the node before it
			join(&path, t.Text(child-1))
		case child == i:
			join(&path, t.Text(i)) // a key
			return path.String()
		}
		at = child
	}
	return path.String()
}

// Join adds a key to a path.
func Join(path, key string) string {
	var b strings.Builder
	b.WriteString(path)
	join(&b, key)
	return b.String()
}

func join(path *strings.Builder, key string) {
	if strings.ContainsAny(key, ".[]/") {
		path.WriteString("[" + unicode17.Quote(key) + "]")
		return
	}
	if path.Len() > 0 {
		path.WriteByte('.')
	}
	path.WriteString(key)
}
