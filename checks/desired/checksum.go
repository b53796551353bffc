package desired

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// mark begins the checksum of a text that is left out.
const mark = format.ChecksumPrefix

// checksum tells whether a text is still the same. It is so short that many texts have it:
// nobody learns from it which one it was.
func checksum(path, text string) string {
	sum := sha256.Sum256([]byte(path + "\x00" + text))
	return mark + hex.EncodeToString(sum[:2])
}

// part is a node with its place.
type part struct {
	*yaml.Node
	path string
	// keys lead to it, without the indexes of lists. The name of a pair such as {name: a, value: b}
	// precedes "value".
	keys []string
}

// private reports whether a scalar of an object is left out.
func (p part) private(o *model.Object) bool {
	switch tag := p.ShortTag(); {
	case strings.HasPrefix(p.Value, mark):
		return false
	case tag == "!!binary":
		return true
	case isNumber(tag):
		parent, name := p.names()
		return mask.CredentialNumber(parent, name, p.Value)
	case tag != "!!str":
		return false
	case p.keys[0] == "data": // the files of a NodePool
		return true
	}
	return mask.Field{Group: o.Group(), Kind: o.Kind, Path: p.keys, Text: p.Value}.Private()
}

func isNumber(tag string) bool { return tag == "!!int" || tag == "!!float" }

// names are those of the map around the scalar, and of the scalar: its key, or the name beside it.
func (p part) names() (parent, name string) {
	for _, key := range p.keys {
		if key != "value" {
			parent = name
			name = key
		}
	}
	return parent, name
}

// leaveOut puts a checksum in the place of the scalar.
func (p part) leaveOut() { p.SetString(checksum(p.path, p.Value)) }

// each visits the scalars of a tree.
func (p part) each(visit func(part)) {
	switch p.Kind {
	case yaml.ScalarNode:
		visit(p)
	case yaml.SequenceNode:
		for i, item := range p.Content {
			part{item, p.path + "[" + strconv.Itoa(i) + "]", p.keys}.each(visit)
		}
	case yaml.MappingNode:
		for field := range slices.Chunk(p.Content, 2) {
			key := field[0].Value
			part{field[1], tree.Join(p.path, key), slices.Concat(p.keys, p.namesOf(key), []string{key})}.each(visit)
		}
	}
}

// namesOf lists the texts of a map that say what one of its fields holds.
func (p part) namesOf(key string) []string {
	if key != "value" && key != "values" {
		return nil
	}
	var names []string
	for field := range slices.Chunk(p.Content, 2) {
		if slices.Contains([]string{"name", "key", "path"}, field[0].Value) {
			names = append(names, field[1].Value)
		}
	}
	return names
}

// LeaveOut puts checksums in the place of the texts for which secret is true. It is for
// secrets that only other objects give away, and comes before Reduce.
func LeaveOut(o *model.Object, secret func(text string) bool) *model.Object {
	root, edited := o.Node(), false
	part{Node: root}.each(func(p part) {
		if strings.HasPrefix(p.path, "spec.") && p.ShortTag() == "!!str" && !strings.HasPrefix(p.Value, mark) && secret(p.Value) {
			p.leaveOut()
			edited = true
		}
	})
	if !edited {
		return o
	}
	out := model.NewObject(root, o.Origin)
	out.Namespace = o.Namespace
	return out
}
