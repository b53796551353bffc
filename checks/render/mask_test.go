package render

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEmbeddedDocumentsAreMaskedAsIfTheyStoodAlone(t *testing.T) {
	for text, secret := range map[string]bool{
		"kind: MachineConfig\nspec: {config: {storage: {files: [{contents: {source: 'data:,abc'}}]}}}":   true,
		"kind: MachineConfig\nspec: {config: {systemd: {units: [{contents: abc}]}}}":                     true,
		"{{ if .a }}\nsource: data:;base64,YWJj":                                                         true,
		"kind: List\nitems: [{apiVersion: v1, kind: Pod}, {apiVersion: v1, kind: Secret, data: {a: b}}]": true,
		"kind: KubeletConfig\nspec: {kubeletConfig: {maxPods: 250}}":                                     false,
		"one line": false,
	} {
		assert.Equal(t, secret, embedsSecret(text), text)
	}

	docs, err := ParseRender("", []byte("kind: ManifestWork\nmanifests: [{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {b: c}}]\nfrom: {apiVersion: v1, kind: Secret, name: a}"))
	require.NoError(t, err)
	entries := Flatten(docs[0].Root, Options{})
	mask(entries, docs[0].Root, nil)
	var masked []string
	for _, e := range entries {
		if e.Masked {
			masked = append(masked, e.Path)
		}
	}
	assert.Equal(t, []string{"/manifests/0/data/b"}, masked)
}
