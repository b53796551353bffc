package format

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// KeyChecksumPrefix begins the checksum that replaces a secret key. Unlike ChecksumPrefix, it is valid in the
// key of a ConfigMap.
const KeyChecksumPrefix = "redacted-key-"

// KeyChecksum returns the stand-in for a secret key. At two bytes, it is too short to reveal a weak password.
func KeyChecksum(key string) string {
	sum := sha256.Sum256([]byte(mask.DigestTokens(key)))
	return KeyChecksumPrefix + hex.EncodeToString(sum[:2])
}

// HideKeys replaces the secret keys of a manifest by checksums, and the tokens in other keys by digests.
func HideKeys(manifest *yaml.Node) {
	Keys(manifest, func(_ string, key *yaml.Node) {
		if mask.KeyHasCredential(key.Value) {
			key.SetString(KeyChecksum(key.Value))
		} else {
			key.Value = mask.DigestTokens(key.Value)
		}
	})
}

// Keys visits each key of a manifest with the path of its map. If visit edits a key, the paths below have the new one.
func Keys(manifest *yaml.Node, visit func(parent string, key *yaml.Node)) {
	keysBelow("", manifest, visit)
}

func keysBelow(path string, n *yaml.Node, visit func(string, *yaml.Node)) {
	switch n.Kind {
	case yaml.SequenceNode:
		for i, item := range n.Content {
			keysBelow(path+"["+strconv.Itoa(i)+"]", item, visit)
		}
	case yaml.MappingNode:
		for field := range slices.Chunk(n.Content, 2) {
			visit(path, field[0])
			keysBelow(tree.Join(path, field[0].Value), field[1], visit)
		}
	}
}
