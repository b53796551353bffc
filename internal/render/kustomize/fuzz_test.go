package kustomize_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// A plan reads only files of its revision, and a build ends with objects or an error.
func FuzzKustomization(f *testing.F) {
	f.Add("resources: [../base]\nnamePrefix: a-")
	f.Add("resources: [.]\npatches: [{patch: '[{op: remove, path: /spec}]', target: {kind: MachineDeployment}}]")
	f.Fuzz(func(t *testing.T, text string) {
		plan := load(base + text)
		for _, name := range plan.Inputs {
			require.True(t, filepath.IsLocal(name), name)
		}
		if built, err := plan.Build(nil); err != nil {
			require.NotEmpty(t, err.Problem)
		} else {
			require.NotContains(t, built.Objects, nil)
		}
	})
}
