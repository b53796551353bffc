package desired

import (
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
)

// Restore undoes Reduce, which replaced possibly secret values by checksums. It takes the values from
// base, the existing objects. If a stored template has a checksum in place of a script, and the existing
// template has a script with that checksum at the same path, the script is put back. A checksum without
// a match stays, and so compares as changed.
//
// It also lists the objects in which a checksum matched, which is too short to prove that their texts are unchanged.
func Restore(wanted, base *model.Snapshot) (*model.Snapshot, []*model.ObjectRef) {
	wanted = withTokenKeys(wanted, base)

	var copies []*editedCopy
	unresolvedByKind := map[kindInNamespace]checksumIndex{}
	keysByKind := map[kindInNamespace]keyIndex{}
	for _, o := range wanted.All() {
		lacksKeys := o.Mentions(format.KeyChecksumPrefix)
		if !lacksKeys && !o.Mentions(format.ChecksumPrefix) {
			continue
		}
		c := &editedCopy{original: o, root: o.Node()}
		copies = append(copies, c)

		same, inBase := base.Get(o.GroupKind(), o.Namespace, o.Name)
		siblings := kindInNamespace{o.GroupKind(), o.Namespace}
		if lacksKeys { // Keys come first, because the checksum of a value covers its original path.
			if inBase {
				c.restoreKeys(keysOf(same))
			}
			if keysByKind[siblings] == nil {
				keysByKind[siblings] = keysOf(base.List(siblings.kind, siblings.namespace)...)
			}
			c.restoreKeys(keysByKind[siblings])
		}

		unresolved := c.checksumFields()
		if inBase {
			unresolved.fillFrom(same)
		}
		if unresolvedByKind[siblings] == nil {
			unresolvedByKind[siblings] = checksumIndex{}
		}
		unresolvedByKind[siblings].addAll(unresolved)
	}
	if len(copies) == 0 {
		return wanted, nil
	}

	// A template may have been renamed, so try the other objects of its kind too. Each is read only
	// once.
	for siblings, unresolved := range unresolvedByKind {
		others := base.List(siblings.kind, siblings.namespace)
		if len(others) > 0 {
			unresolved.fillEmpty()
		}
		for _, other := range others {
			unresolved.fillFrom(other)
		}
	}

	var restoredObjects []*model.Object
	var matched []*model.ObjectRef
	for _, c := range copies {
		restoredObjects = append(restoredObjects, model.NewObject(c.root, c.original.Origin))
		if c.restored {
			matched = append(matched, c.original.Ref())
		}
	}
	return wanted.With(restoredObjects...), matched
}

type kindInNamespace struct {
	kind      model.GroupKind
	namespace string
}

// editedCopy is an object whose checksums are being replaced.
type editedCopy struct {
	original *model.Object
	root     *yaml.Node
	restored bool
}

// checksumField is a scalar that has a checksum instead of its value.
type checksumField struct {
	node  *yaml.Node
	owner *editedCopy
}

// checksumIndex has the unresolved fields by path and then by checksum.
type checksumIndex map[string]map[string][]checksumField

func (c *editedCopy) checksumFields() checksumIndex {
	found := checksumIndex{}
	format.Scalars(c.root, func(path string, n *yaml.Node) {
		if strings.HasPrefix(n.Value, format.ChecksumPrefix) {
			found.add(path, checksumField{n, c})
		}
	})
	return found
}

func (index checksumIndex) add(path string, field checksumField) {
	if index[path] == nil {
		index[path] = map[string][]checksumField{}
	}
	index[path][field.node.Value] = append(index[path][field.node.Value], field)
}

func (index checksumIndex) addAll(more checksumIndex) {
	for path, sums := range more {
		for _, list := range sums {
			for _, field := range list {
				index.add(path, field)
			}
		}
	}
}

// fillFrom restores the fields for which o has a value with the same path and checksum.
func (index checksumIndex) fillFrom(o *model.Object) {
	if len(index) == 0 {
		return
	}
	format.Scalars(o.Node(), func(path string, original *yaml.Node) {
		if index[path] != nil && original.ShortTag() != "!!null" {
			index.fill(path, original)
		}
	})
}

// fillEmpty restores empty strings, which the base may not store.
func (index checksumIndex) fillEmpty() {
	for path := range index {
		index.fill(path, stringNode(""))
	}
}

func (index checksumIndex) fill(path string, original *yaml.Node) {
	sum := checksum(path, original.Value)
	for _, field := range index[path][sum] {
		field.node.Value = original.Value
		if tag := original.ShortTag(); isNumber(tag) {
			field.node.Tag = tag
			field.node.Style = 0
		}
		field.owner.restored = true
	}

	delete(index[path], sum)
	if len(index[path]) == 0 {
		delete(index, path)
	}
}
