package fetch

import (
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const password = "correct-horse"

// isolate gives a test its own cache and its own Helm, Docker and git configuration.
func isolate(t *testing.T) {
	home := t.TempDir()
	for _, name := range []string{
		"HOME", "ROLLOUT_PIN_CACHE", "HELM_CONFIG_HOME", "HELM_CACHE_HOME", "HELM_REPOSITORY_CONFIG", "HELM_REGISTRY_CONFIG",
		"DOCKER_CONFIG", "GIT_CONFIG_GLOBAL", "GIT_CONFIG_SYSTEM",
	} {
		t.Setenv(name, filepath.Join(home, name))
	}
	t.Setenv("GIT_ASKPASS", "")
	// Without any entry, the registry client would ask the system's keychain.
	for _, file := range []string{os.Getenv("HELM_REGISTRY_CONFIG"), filepath.Join(os.Getenv("DOCKER_CONFIG"), "config.json")} {
		write(t, file, `{"auths": {"unused.invalid": {}}}`)
	}
}

func write(t *testing.T, path, text string) {
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
}

type server struct {
	*httptest.Server
	connections atomic.Int32
}

func serve(t *testing.T, handler http.HandlerFunc) *server {
	s := &server{Server: httptest.NewUnstartedServer(handler)}
	s.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			s.connections.Add(1)
		}
	}
	s.Start()
	t.Cleanup(s.Close)
	return s
}

// online returns a client that may contact only these servers.
func online(servers ...*server) *Client {
	return New(Options{Enabled: true, Allowed: func(host string) bool {
		return slices.ContainsFunc(servers, func(s *server) bool { return Host(s.URL) == host })
	}})
}

func withLogin(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if _, given, _ := r.BasicAuth(); given != password {
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			http.Error(w, `{"errors": [{"code": "DENIED", "message": "wrong password `+given+`"}]}`, http.StatusUnauthorized)
			return
		}
		next(w, r)
	}
}

func cachedFiles(t *testing.T) []string {
	var files []string
	_ = filepath.WalkDir(os.Getenv("ROLLOUT_PIN_CACHE"), func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			files = append(files, path)
		}
		return nil
	})
	return files
}

func assertPasswordNotCached(t *testing.T) {
	for _, file := range cachedFiles(t) {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.NotContains(t, file+string(data), password)
	}
}
