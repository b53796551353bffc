package desired

import (
	"cmp"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
)

// restoreTokenKeys puts back the tokens that base has as keys too. Any other digest stays, and so
// compares as a new key.
func restoreTokenKeys(wanted, base *model.Snapshot) *model.Snapshot {
	originals := sync.OnceValue(func() map[string]string { return tokenKeysByDigest(base) })
	var restored []*model.Object
	for _, o := range wanted.All() {
		if !o.Mentions(mask.TokenDigestPrefix) {
			continue
		}
		root := o.Node()
		format.Keys(root, func(_ string, key *yaml.Node) { key.Value = cmp.Or(originals()[key.Value], key.Value) })
		edited := model.NewObject(root, o.Origin)
		edited.Namespace = o.Namespace
		restored = append(restored, edited)
	}
	if len(restored) == 0 {
		return wanted
	}
	return wanted.With(restored...)
}

func tokenKeysByDigest(s *model.Snapshot) map[string]string {
	originals := map[string]string{}
	for _, o := range s.All() {
		format.Keys(o.Node(), func(_ string, key *yaml.Node) {
			if digest := mask.DigestTokens(key.Value); digest != key.Value {
				originals[digest] = key.Value
			}
		})
	}
	return originals
}

// keyPlace is the checksum of a key, with the path of its map. The checksum alone is too short to identify a key.
type keyPlace struct{ parent, checksum string }

// keyIndex has the keys of some objects of the base.
type keyIndex map[keyPlace]string

func keysOf(objects ...*model.Object) keyIndex {
	index := keyIndex{}
	for _, o := range objects {
		format.Keys(o.Node(), func(parent string, key *yaml.Node) {
			index[keyPlace{parent, format.KeyChecksum(key.Value)}] = key.Value
		})
	}
	return index
}

// restoreKeys replaces the checksums of keys by the keys that the index has at the same place.
func (c *editedCopy) restoreKeys(index keyIndex) {
	format.Keys(c.root, func(parent string, key *yaml.Node) {
		if original, found := index[keyPlace{parent, key.Value}]; found {
			key.Value = original
			c.restored = true
		}
	})
}
