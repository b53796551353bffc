package model

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func objectInFile(t *testing.T, text string) *Object {
	t.Helper()
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	return NewObject(&node, Origin{File: "pool.yaml"})
}

func TestProvenanceOfAFile(t *testing.T) {
	for _, tc := range []struct {
		name, text string
		want       Provenance
	}{
		{"no status", `{metadata: {name: web}}`, Manifest},
		{"a generator's zeros", `{metadata: {creationTimestamp: null}, status: {replicas: 0, ready: false}}`, Manifest},
		{"nested zeros", `{status: {endpoint: {host: "", port: 0}, conditions: [], history: [{}]}}`, Manifest},
		{"a nested value", `{status: {version: {history: [{version: 4.20.1}]}}}`, Abridged},
		{"zeros with a creation time", `{metadata: {creationTimestamp: "2026-01-02T03:04:05Z"}, status: {replicas: 0}}`, Abridged},
		{"a real pool without machines", `{metadata: {resourceVersion: "7"}, status: {replicas: 0}}`, Stored},
	} {
		t.Run(tc.name, func(t *testing.T) {
			o := objectInFile(t, tc.text).WithoutEmptyStatus()
			assert.Equal(t, tc.want, o.Provenance())
			assert.Equal(t, tc.want != Manifest, o.Find("status").Present())
			assert.Equal(t, tc.want != Manifest, o.AsManifest().IsExport())
		})
	}
}

func TestAsManifestKeepsPositionsAndTheOriginal(t *testing.T) {
	export := objectInFile(t, "metadata:\n  uid: a1\n  resourceVersion: '7'\n  name: web\nstatus: {replicas: 1}\nspec: {replicas: 5}\n")

	o := export.AsManifest()

	assert.Equal(t, Manifest, o.Provenance())
	assert.False(t, o.Find("metadata", "uid").Present())
	assert.Equal(t, Position{File: "pool.yaml", Line: 6, Column: 18}, o.At(o.Get("spec", "replicas")))
	assert.Same(t, export, o.AsRead())
	assert.Equal(t, Stored, export.Provenance())
}
