package kustomize

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"sync"

	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/resource"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Kustomize prints an object in three slow steps: from its nodes to YAML, from that to JSON, and to YAML again.
// For a ConfigMap with a dashboard or a picture, that takes longer than the build. This file takes the same
// steps, but only once for equal objects, and omits the last if nothing depends on it.

// printed is the output of a build, in pieces. Builds share the pieces of equal objects, so that a cache does not hold a
// large base once for each of its overlays.
type printed [][]byte

func (pieces printed) text() []byte { return bytes.Join(pieces, nil) }

var lineBreak, documentSeparator = []byte("\n"), []byte("---\n")

// printAsYAML returns what `kustomize build` prints.
func printAsYAML(built resmap.ResMap) (printed, error) {
	text, err := built.AsYaml()
	return printed{text}, err
}

// serialize returns the objects as lines of JSON. If there are variables such as ${REPLICAS}, it returns what
// AsYaml does: JSON would quote them, and so turn the substituted number into a string.
func (c *Cache) serialize(built resmap.ResMap) (printed, error) {
	documents := lists.Map(built.Resources(), c.documentOf)
	if slices.ContainsFunc(documents, func(d *document) bool { return d.err != nil }) {
		return printAsYAML(built) // This fails too, in kustomize's own words.
	}

	var pieces printed
	if !slices.ContainsFunc(documents, func(d *document) bool { return d.hasVariables }) {
		for _, d := range documents {
			pieces = append(pieces, d.json, lineBreak)
		}
		return pieces, nil
	}
	for i, d := range documents {
		asYAML, err := d.yaml()
		if err != nil {
			return printAsYAML(built)
		}
		if i > 0 {
			pieces = append(pieces, documentSeparator)
		}
		pieces = append(pieces, asYAML)
	}
	return pieces, nil
}

// document is one object as kustomize serializes it.
type document struct {
	json         []byte
	err          error
	hasVariables bool
	yaml         func() ([]byte, error)
}

func (c *Cache) documentOf(r *resource.Resource) *document {
	convert := func() *document {
		text, err := r.MarshalJSON()
		return &document{
			json: text, err: err, hasVariables: bytes.Contains(text, []byte("${")),
			yaml: sync.OnceValues(func() ([]byte, error) { return yaml.JSONToYAML(text) }),
		}
	}
	if c == nil || !shortcut.Allowed() {
		return convert()
	}
	return c.documents.Get(sha256.Sum256(appendNode(nil, r.YNode())), convert)
}

// nodeDigest is the hash of the result of appendNode.
type nodeDigest = [sha256.Size]byte

// appendNode encodes every field of a node that the YAML encoder reads. Of an alias, that is only its name.
func appendNode(out []byte, n *kyaml.Node) []byte {
	if n == nil {
		return append(out, 0)
	}
	out = append(out, 1)
	for _, number := range []int{int(n.Kind), int(n.Style), len(n.Content)} {
		out = binary.AppendVarint(out, int64(number))
	}
	for _, text := range []string{n.Tag, n.Value, n.Anchor, n.HeadComment, n.LineComment, n.FootComment} {
		out = append(binary.AppendVarint(out, int64(len(text))), text...)
	}
	for _, child := range n.Content {
		out = appendNode(out, child)
	}
	return out
}
