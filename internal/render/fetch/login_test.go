package fetch

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLoginReachesEverySpellingOfItsHost(t *testing.T) {
	for _, tc := range []struct {
		name, host string
		wantLogin  bool
	}{
		{name: "the default port", host: "pages.example.com:443", wantLogin: true},
		{name: "capitals", host: "PAGES.example.com", wantLogin: true},
		{name: "another port", host: "pages.example.com:8443"},
		{name: "another host", host: "storage.example.com"},
	} {
		t.Run("an index with "+tc.name, func(t *testing.T) {
			archive := func(w http.ResponseWriter, r *http.Request) {
				_, _, hasLogin := r.BasicAuth()
				assert.Equal(t, tc.wantLogin, hasLogin)
				_, _ = w.Write(chartArchive(t, "1.0.0"))
			}
			index := withLogin(func(w http.ResponseWriter, _ *http.Request) {
				fmt.Fprintf(w, "{apiVersion: v1, entries: {pool: [{apiVersion: v2, name: pool, version: 1.0.0, urls: ['https://%s/pool.tgz']}]}}", tc.host)
			})
			n := newInternet(t, map[string]http.HandlerFunc{"pages": index, strings.TrimSuffix(tc.host, ".example.com"): archive})
			write(t, os.Getenv("HELM_REPOSITORY_CONFIG"), fmt.Sprintf("repositories: [{name: r, url: '%s', username: ci, password: %s}]", pages, password))

			assertChart(t, n.client(t, "pages", "storage"), pages, "1.0.0", "1.0.0")
		})

		for _, stored := range []string{"pages.example.com", "pages.example.com:443"} {
			t.Run("a registry with "+tc.name+" and a login for "+stored, func(t *testing.T) {
				isolate(t)
				write(t, os.Getenv("HELM_REGISTRY_CONFIG"), fmt.Sprintf(`{"auths": {%q: {"username": "ci", "password": %q}}}`, stored, password))
				loginFor, err := registryLogins()
				require.NoError(t, err)

				login, err := loginFor(t.Context(), tc.host)

				require.NoError(t, err)
				assert.Equal(t, tc.wantLogin, login.Password == password)
			})
		}
	}
}

func TestPlainHTTPIsAnotherOrigin(t *testing.T) {
	assert.False(t, isSameOrigin("https://charts.example.com", "http://charts.example.com/pool.tgz"))
}
