// Package sourcetest publishes files in every way in which the plugin can download them.
package sourcetest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/cgi"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

// Handler serves packages, each of which maps paths to texts. A package NAME has the version 1.0.0, and is:
//
//	a chart in /index.yaml, if it has NAME/Chart.yaml
//	the OCI artifact NAME
//	the git repository /git/NAME.git, with the branch main
//	the files below /raw/NAME.git
func Handler(t *testing.T, packages map[string]map[string]string) http.Handler {
	t.Helper()
	root := t.TempDir()
	mux := http.NewServeMux()
	index := "apiVersion: v1\nentries:\n"
	for name, texts := range packages {
		files := fstest.MapFS{}
		for path, text := range texts {
			files[path] = &fstest.MapFile{Data: []byte(text), Mode: 0o644}
		}
		commit(t, filepath.Join(root, name+".git"), files)

		archive := Pack(t, files)
		addArtifact(mux, name, archive)
		if files[name+"/Chart.yaml"] != nil {
			mux.Handle("/"+name+".tgz", content("application/gzip", archive))
			index += fmt.Sprintf("  %s: [{apiVersion: v2, name: %[1]s, version: 1.0.0, urls: [%[1]s.tgz]}]\n", name)
		}
	}
	mux.Handle("/index.yaml", content("text/yaml", []byte(index)))
	mux.Handle("/raw/", http.StripPrefix("/raw/", http.FileServer(http.Dir(root))))
	mux.Handle("/git/", &cgi.Handler{
		Root: "/git", Path: realtest.Program(t, "git"), Args: []string{"http-backend"},
		Env: []string{"GIT_PROJECT_ROOT=" + root, "GIT_HTTP_EXPORT_ALL=1"},
	})
	return mux
}

// RequireLogin answers 401 unless a request has the password.
func RequireLogin(password string, next http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if _, given, _ := r.BasicAuth(); given != password {
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	}
}

func commit(t *testing.T, dir string, files fstest.MapFS) {
	t.Helper()
	require.NoError(t, os.CopyFS(dir, files))
	for _, args := range [][]string{
		{"init", "-q", "-b", "main"},
		{"add", "."},
		{"-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-qm", "all"},
	} {
		_, err := git.Run(t.Context(), dir, args...)
		require.NoError(t, err)
	}
}

func addArtifact(mux *http.ServeMux, name string, archive []byte) {
	const manifestType = "application/vnd.oci.image.manifest.v1+json"
	digest := fmt.Sprintf("sha256:%x", sha256.Sum256(archive))
	manifest := fmt.Appendf(nil, `{"mediaType": %q, "layers": [{"mediaType": "application/gzip", "digest": %q, "size": %d}]}`, manifestType, digest, len(archive))

	mux.Handle("/v2/"+name+"/tags/list", content("application/json", []byte(`{"tags": ["1.0.0"]}`)))
	mux.Handle("/v2/"+name+"/manifests/1.0.0", content(manifestType, manifest))
	mux.Handle("/v2/"+name+"/blobs/"+digest, content("application/gzip", archive))
}

func content(mediaType string, data []byte) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", mediaType)
		w.Header().Set("Content-Length", strconv.Itoa(len(data)))
		_, _ = w.Write(data) // The client reports a failure.
	}
}

// Pack returns a gzipped tar archive.
func Pack(t *testing.T, files fstest.MapFS) []byte {
	t.Helper()
	var archive bytes.Buffer
	zipped := gzip.NewWriter(&archive)
	packed := tar.NewWriter(zipped)
	require.NoError(t, packed.AddFS(files))
	require.NoError(t, packed.Close())
	require.NoError(t, zipped.Close())
	return archive.Bytes()
}
