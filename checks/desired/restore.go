package desired

import (
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
)

// Restore puts the texts that were left out back where the base still has them. What it
// has no longer stays a checksum, which differs from everything.
func Restore(wanted, base *model.Snapshot) *model.Snapshot {
	restored, _ := RestoreMatching(wanted, base)
	return restored
}

// RestoreMatching is Restore, and also lists the objects in which a checksum matched. A
// checksum is too short to prove that their texts are unchanged.
func RestoreMatching(wanted, base *model.Snapshot) (*model.Snapshot, []*model.ObjectRef) {
	var copies []*editedCopy
	elsewhere := map[kindIn]gaps{}
	for _, o := range wanted.All() {
		if !o.Mentions(mark) {
			continue
		}
		c := &editedCopy{of: o, root: o.Node()}
		copies = append(copies, c)

		open := c.gaps()
		if same, found := base.Get(o.GroupKind(), o.Namespace, o.Name); found {
			open.fillFrom(same)
		}
		siblings := kindIn{o.GroupKind(), o.Namespace}
		if elsewhere[siblings] == nil {
			elsewhere[siblings] = gaps{}
		}
		elsewhere[siblings].addAll(open)
	}
	if len(copies) == 0 {
		return wanted, nil
	}

	// A template may have another name now. Each object of the base is read once for all of them.
	for siblings, open := range elsewhere {
		others := base.List(siblings.kind, siblings.namespace)
		if len(others) > 0 {
			open.fillEmpty()
		}
		for _, other := range others {
			open.fillFrom(other)
		}
	}

	var whole []*model.Object
	var matched []*model.ObjectRef
	for _, c := range copies {
		whole = append(whole, model.NewObject(c.root, c.of.Origin))
		if c.restored {
			matched = append(matched, c.of.Ref())
		}
	}
	return wanted.With(whole...), matched
}

type kindIn struct {
	kind      model.GroupKind
	namespace string
}

// editedCopy is an object whose checksums are being replaced.
type editedCopy struct {
	of       *model.Object
	root     *yaml.Node
	restored bool
}

// gap is a scalar that holds a checksum.
type gap struct {
	node *yaml.Node
	in   *editedCopy
}

// gaps are listed by their path, and then by their checksum.
type gaps map[string]map[string][]gap

func (c *editedCopy) gaps() gaps {
	found := gaps{}
	format.Scalars(c.root, func(path string, n *yaml.Node) {
		if strings.HasPrefix(n.Value, mark) {
			found.add(path, gap{n, c})
		}
	})
	return found
}

func (g gaps) add(path string, one gap) {
	if g[path] == nil {
		g[path] = map[string][]gap{}
	}
	g[path][one.node.Value] = append(g[path][one.node.Value], one)
}

func (g gaps) addAll(more gaps) {
	for path, sums := range more {
		for _, list := range sums {
			for _, one := range list {
				g.add(path, one)
			}
		}
	}
}

// fillFrom closes the gaps whose texts an object has at the same paths.
func (g gaps) fillFrom(o *model.Object) {
	if len(g) == 0 {
		return
	}
	format.Scalars(o.Node(), func(path string, original *yaml.Node) {
		if g[path] != nil && original.ShortTag() != "!!null" {
			g.fill(path, original)
		}
	})
}

// fillEmpty closes the gaps of empty texts, which the base may not store.
func (g gaps) fillEmpty() {
	for path := range g {
		g.fill(path, text(""))
	}
}

func (g gaps) fill(path string, original *yaml.Node) {
	sum := checksum(path, original.Value)
	for _, one := range g[path][sum] {
		one.node.Value = original.Value
		if tag := original.ShortTag(); isNumber(tag) {
			one.node.Tag = tag
			one.node.Style = 0
		}
		one.in.restored = true
	}

	delete(g[path], sum)
	if len(g[path]) == 0 {
		delete(g, path)
	}
}
