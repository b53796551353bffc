package desired

import (
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// keyPlace is what stands for a hidden key, with the path of its map. A checksum alone is too short to identify
// a key. The digest of a token is long enough, and so has anyParent.
type keyPlace struct{ parent, hidden string }

// anyParent is the path of no map.
const anyParent = "\x00any"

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

func tokenKeysOf(objects ...*model.Object) keyIndex {
	index := keyIndex{}
	for _, o := range objects {
		format.Keys(o.Node(), func(_ string, key *yaml.Node) {
			if digest := mask.DigestTokens(key.Value); digest != key.Value {
				index[keyPlace{anyParent, digest}] = key.Value
			}
		})
	}
	return index
}

// restoreKeys puts back the hidden keys that the index has. Any other stays, and so compares as a new key.
func (c *editedCopy) restoreKeys(index keyIndex) {
	format.Keys(c.root, func(parent string, key *yaml.Node) {
		original, found := index[keyPlace{parent, key.Value}]
		if !found {
			original, found = index[keyPlace{anyParent, key.Value}]
		}
		if found {
			key.Value = original
			c.restored = true
		}
	})
}

// withTokenKeys restores the keys that have tokens. Unlike a checksum, a matching digest proves that the key
// is unchanged, so Restore does not list these objects.
func withTokenKeys(wanted, base *model.Snapshot) *model.Snapshot {
	objects := lists.Filter(wanted.All(), func(o *model.Object) bool { return o.Mentions(mask.TokenDigestPrefix) })
	if len(objects) == 0 {
		return wanted
	}
	index := tokenKeysOf(base.All()...)
	return wanted.With(lists.Map(objects, func(o *model.Object) *model.Object {
		c := editedCopy{original: o, root: o.Node()}
		c.restoreKeys(index)
		edited := model.NewObject(c.root, o.Origin)
		edited.Namespace = o.Namespace
		return edited
	})...)
}
