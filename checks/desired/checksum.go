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

// checksum returns the stand-in for a value that may be secret. It shows whether the value changed, but
// at two bytes is too short to reveal it.
func checksum(path, text string) string {
	sum := sha256.Sum256([]byte(path + "\x00" + text))
	return format.ChecksumPrefix + hex.EncodeToString(sum[:2])
}

// pathNode is a YAML node with its place in the manifest. For the value in
//
//	spec: {env: [{name: PASSWORD, value: example}]}
//
// path is "spec.env[0].value", and keys is [spec env PASSWORD value].
type pathNode struct {
	*yaml.Node
	// path goes into the checksum.
	path string
	// keys decide whether the value looks secret, so they include the name of a name-value pair.
	keys []string
}

// isPrivate reports whether a scalar of o may be secret, and so must be replaced by a checksum.
func (p pathNode) isPrivate(o *model.Object) bool {
	switch tag := p.ShortTag(); {
	case strings.HasPrefix(p.Value, format.ChecksumPrefix):
		return false
	case tag == "!!binary":
		return true
	case isNumber(tag):
		parent, name := p.parentAndName()
		return mask.CredentialNumber(parent, name, p.Value)
	case tag != "!!str":
		return false
	case p.keys[0] == "data": // a ConfigMap with files for a NodePool's nodes
		return true
	}
	return mask.Field{Group: o.Group(), Kind: o.Kind, Path: p.keys, Text: p.Value}.Private()
}

func isNumber(tag string) bool { return tag == "!!int" || tag == "!!float" }

// parentAndName returns the last two keys other than "value".
func (p pathNode) parentAndName() (parent, name string) {
	for _, key := range p.keys {
		if key != "value" {
			parent = name
			name = key
		}
	}
	return parent, name
}

func (p pathNode) replaceWithChecksum() { p.SetString(checksum(p.path, p.Value)) }

func (p pathNode) forEachScalar(visit func(pathNode)) {
	switch p.Kind {
	case yaml.ScalarNode:
		visit(p)
	case yaml.SequenceNode:
		for i, item := range p.Content {
			pathNode{item, p.path + "[" + strconv.Itoa(i) + "]", p.keys}.forEachScalar(visit)
		}
	case yaml.MappingNode:
		for field := range slices.Chunk(p.Content, 2) {
			key := field[0].Value
			keys := slices.Concat(p.keys, p.siblingNames(key), []string{key})
			pathNode{Node: field[1], path: tree.Join(p.path, key), keys: keys}.forEachScalar(visit)
		}
	}
}

// siblingNames returns the name, key or path fields beside a map's "value" or "values" field.
func (p pathNode) siblingNames(key string) []string {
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

// LeaveOut replaces the strings in spec for which secret returns true by checksums. It is for secrets
// that only other objects reveal, and must run before Reduce.
func LeaveOut(o *model.Object, secret func(text string) bool) *model.Object {
	root := o.Node()
	edited := false
	pathNode{Node: root}.forEachScalar(func(p pathNode) {
		isSpecString := strings.HasPrefix(p.path, "spec.") && p.ShortTag() == "!!str"
		if isSpecString && !strings.HasPrefix(p.Value, format.ChecksumPrefix) && secret(p.Value) {
			p.replaceWithChecksum()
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
