package revision_test

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"errors"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// No member of an archive gets a name outside of it.
func FuzzArchive(f *testing.F) {
	files := fstest.MapFS{"a/b.yaml": {Data: []byte("kind: A")}}
	var tarred, zipped bytes.Buffer
	tarWriter, zipWriter := tar.NewWriter(&tarred), zip.NewWriter(&zipped)
	require.NoError(f, errors.Join(tarWriter.AddFS(files), tarWriter.Close(), zipWriter.AddFS(files), zipWriter.Close()))
	f.Add(tarred.Bytes())
	f.Add(zipped.Bytes())
	f.Fuzz(func(t *testing.T, data []byte) {
		content, err := revision.Archive(data)
		if err != nil {
			return
		}
		for _, name := range content.Files(".") {
			require.True(t, filepath.IsLocal(name), name)
		}
	})
}
