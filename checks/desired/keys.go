package desired

import (
	"cmp"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// digestTokenKeys replaces the tokens that a manifest uses as keys by their digests.
func digestTokenKeys(manifest *yaml.Node) {
	for _, key := range keysBelow(manifest) {
		key.Value = mask.DigestTokens(key.Value)
	}
}

// restoreTokenKeys undoes digestTokenKeys for the keys that base has too. Any other digest stays, and so
// compares as a new key.
func restoreTokenKeys(wanted, base *model.Snapshot) *model.Snapshot {
	originals := sync.OnceValue(func() map[string]string { return tokenKeysByDigest(base) })
	var restored []*model.Object
	for _, o := range wanted.All() {
		if !o.Mentions(mask.TokenDigestPrefix) {
			continue
		}
		root := o.Node()
		for _, key := range keysBelow(root) {
			key.Value = cmp.Or(originals()[key.Value], key.Value)
		}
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
		for _, key := range keysBelow(o.Node()) {
			if digest := mask.DigestTokens(key.Value); digest != key.Value {
				originals[digest] = key.Value
			}
		}
	}
	return originals
}

func keysBelow(n *yaml.Node) []*yaml.Node {
	var keys []*yaml.Node
	for i, child := range n.Content {
		if n.Kind == yaml.MappingNode && i%2 == 0 {
			keys = append(keys, child)
		} else {
			keys = append(keys, keysBelow(child)...)
		}
	}
	return keys
}
