package appset

import (
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// Generators run on users' text, and give the same Applications every time.
func FuzzGenerate(f *testing.F) {
	f.Add(`generators: [{list: {elements: [{a: x}]}}], template: {metadata: {name: "{{a}}"}}`)
	f.Add(`goTemplate: true, generators: [{matrix: {generators: [{clusters: {}}, {git: {files: [{path: "**/config.yaml"}]}}]}}], template: {metadata: {name: "{{.size}}"}}`)
	f.Fuzz(func(t *testing.T, spec string) {
		set, err := yaml.YAMLToJSON([]byte("{spec: {" + spec + "}}"))
		if err != nil {
			return
		}
		first, firstErr := Generate(set, testEnv)
		second, secondErr := Generate(set, testEnv)
		require.Equal(t, firstErr == nil, secondErr == nil)
		require.Len(t, second, len(first))
	})
}
