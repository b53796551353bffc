package pipelinetest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
)

// Archive packs files in txtar format as a .tgz.
func Archive(t testing.TB, files string) []byte {
	t.Helper()
	var data bytes.Buffer
	zipped := gzip.NewWriter(&data)
	archive := tar.NewWriter(zipped)
	tree := Tree(files)
	for _, name := range tree.Files(".") {
		text, err := tree.ReadFile(name)
		require.NoError(t, err)
		require.NoError(t, archive.WriteHeader(&tar.Header{Name: name, Size: int64(len(text)), Mode: 0o644}))
		_, err = archive.Write(text)
		require.NoError(t, err)
	}
	require.NoError(t, errors.Join(archive.Close(), zipped.Close()))
	return data.Bytes()
}

// Chart writes a chart with one template, in a folder of its name.
func Chart(name, template string) string {
	return "-- " + name + "/Chart.yaml --\n{apiVersion: v2, name: " + name + ", version: 1.0.0}\n-- " + name + "/templates/all.yaml --\n" + template + "\n"
}

// Published serves, at any URL and in any version, a chart for each name and template.
func Published(t testing.TB, templates map[string]string) *render.Remote {
	t.Helper()
	archives := map[string][]byte{}
	for name, template := range templates {
		archives[name] = Archive(t, Chart(name, template))
	}
	return &render.Remote{Chart: func(_ context.Context, _, name, _ string) ([]byte, error) {
		if archive, ok := archives[name]; ok {
			return archive, nil
		}
		return nil, fetch.ErrDisabled
	}}
}
