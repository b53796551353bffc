package fetch

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/repo/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

func chartArchive(t *testing.T, version string) []byte {
	dir := t.TempDir()
	write(t, dir+"/Chart.yaml", "apiVersion: v2\nname: pool\nversion: "+version)
	data, err := packageFolder(t.Context(), dir)
	require.NoError(t, err)
	return data
}

// chartHost is a chart repository or a registry, behind a handler that tests can wrap.
type chartHost struct {
	scheme  string
	handler http.HandlerFunc
	publish func(version string)
	login   func(t *testing.T, s *server, password string)
}

func (h chartHost) url(s *server) string { return h.scheme + "://" + Host(s.URL) + "/charts" }

// onContent lets another handler answer the requests for archives and blobs.
func (h chartHost) onContent(other http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".tgz") || strings.Contains(r.URL.Path, "/blobs/") {
			other(w, r)
		} else {
			h.handler(w, r)
		}
	}
}

func (h chartHost) damaged(damage func([]byte) []byte) http.HandlerFunc {
	return h.onContent(func(w http.ResponseWriter, r *http.Request) {
		answer := httptest.NewRecorder()
		h.handler(answer, r)
		maps.Copy(w.Header(), answer.Header())
		if answer.Body.Len() > 0 {
			_, _ = w.Write(damage(answer.Body.Bytes()))
		}
	})
}

func chartRepository(t *testing.T) chartHost {
	dir := t.TempDir()
	return chartHost{
		scheme:  "http",
		handler: http.StripPrefix("/charts", http.FileServer(http.Dir(dir))).ServeHTTP,
		publish: func(version string) {
			write(t, dir+"/pool-"+version+".tgz", string(chartArchive(t, version)))
			index, err := repo.IndexDirectory(dir, "")
			require.NoError(t, err)
			require.NoError(t, index.WriteFile(dir+"/index.yaml", 0o600))
		},
		login: func(t *testing.T, s *server, password string) {
			write(t, os.Getenv("HELM_REPOSITORY_CONFIG"), fmt.Sprintf("repositories: [{name: r, url: '%s/charts/', username: ci, password: %s}]", s.URL, password))
		},
	}
}

func registryLogin(s *server, password string) string {
	return fmt.Sprintf(`{"auths": {%q: {"auth": %q}}}`, Host(s.URL), base64.StdEncoding.EncodeToString([]byte("ci:"+password)))
}

func chartRegistry(t *testing.T) chartHost {
	address, err := url.Parse(realtest.Registry(t))
	require.NoError(t, err)
	return chartHost{
		scheme:  "oci",
		handler: httputil.NewSingleHostReverseProxy(address).ServeHTTP,
		publish: func(version string) {
			file := filepath.Join(t.TempDir(), "pool.tgz")
			write(t, file, string(chartArchive(t, version)))
			out, err := exec.Command(realtest.Helm(t), "push", "--plain-http", file, "oci://"+address.Host+"/charts").CombinedOutput()
			require.NoError(t, err, string(out))
		},
		login: func(t *testing.T, s *server, password string) {
			write(t, os.Getenv("HELM_REGISTRY_CONFIG"), registryLogin(s, password))
		},
	}
}

func assertChart(t *testing.T, c *Client, url, requested, want string) {
	t.Helper()
	data, err := c.Chart(t.Context(), url, "pool", requested)
	if assert.NoError(t, err) {
		assert.Equal(t, chartArchive(t, want), data)
	}
}

func chartError(t *testing.T, c *Client, url, version string) error {
	t.Helper()
	_, err := c.Chart(t.Context(), url, "pool", version)
	require.Error(t, err)
	return err
}

func TestChartRepository(t *testing.T)     { testChartHost(t, chartRepository(t)) }
func TestIntegrationRegistry(t *testing.T) { testChartHost(t, chartRegistry(t)) }

func testChartHost(t *testing.T, h chartHost) {
	isolate(t)
	h.publish("1.0.0")
	h.publish("2.0.0+build")
	run := func(name string, test func(*testing.T)) {
		t.Run(name, func(t *testing.T) { isolate(t); test(t) })
	}

	run("no connection without permission", func(t *testing.T) {
		s := serve(t, h.handler)
		assert.ErrorIs(t, chartError(t, New(Options{Allowed: func(string) bool { return true }}), h.url(s), "1.0.0"), ErrDisabled)
		err := chartError(t, online(), h.url(s), "1.0.0")
		assert.ErrorIs(t, err, ErrHostNotAllowed)
		assert.ErrorContains(t, err, "--fetch-allow "+Host(s.URL))
		assert.Zero(t, s.connections.Load())
	})
	run("a range resolves once", func(t *testing.T) {
		s := serve(t, h.handler)
		c, progress := online(s), &bytes.Buffer{}
		c.options.Progress = progress
		assertChart(t, c, h.url(s), "1.x", "1.0.0")
		h.publish("1.1.0")
		assertChart(t, c, h.url(s)+"/", "1.x", "1.0.0")
		assert.Equal(t, "Fetching "+h.url(s)+"/pool 1.x\n", progress.String())
		assertChart(t, c, h.url(s), "2.0.0+build", "2.0.0+build")
		assert.Equal(t, []Resolution{{h.url(s) + "/pool", "1.x", "1.0.0", false, ""}}, c.Resolved())

		assertChart(t, online(s), h.url(s), "1.x", "1.1.0")
		_, err := New(Options{}).Chart(t.Context(), h.url(s), "pool", "1.x")
		require.ErrorIs(t, err, ErrDisabled, "the cached answer may be outdated")
		offline := New(Options{UseCacheInOutage: true})
		assertChart(t, offline, h.url(s), "1.x", "1.1.0")
		assertChart(t, offline, h.url(s), "1.1.0", "1.1.0")
		assert.Equal(t, []Resolution{{h.url(s) + "/pool", "1.x", "1.1.0", true, ""}}, offline.Resolved())
	})
	run("runs share a cache", func(t *testing.T) {
		s := serve(t, h.handler)
		var wg sync.WaitGroup
		for range 4 {
			wg.Go(func() { assertChart(t, online(s), h.url(s), "1.0.0", "1.0.0") })
		}
		wg.Wait()
		require.Len(t, cachedFiles(t), 2)
		write(t, cachedFiles(t)[0], "damaged")
		assert.ErrorIs(t, chartError(t, New(Options{}), h.url(s), "1.0.0"), ErrDisabled)
		assertChart(t, online(s), h.url(s), "1.0.0", "1.0.0")
		s.Close()
		assertChart(t, online(s), h.url(s), "1.0.0", "1.0.0")
	})
	run("credentials stay with their host", func(t *testing.T) {
		storage := serve(t, func(w http.ResponseWriter, r *http.Request) {
			assert.Empty(t, r.Header.Get("Authorization"))
			h.handler(w, r)
		})
		s := serve(t, withLogin(h.onContent(func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, storage.URL+r.URL.Path, http.StatusTemporaryRedirect)
		})))
		assert.ErrorContains(t, chartError(t, online(s), h.url(s), "1.0.0"), "`helm re")
		h.login(t, s, "mistyped")
		assert.NotContains(t, chartError(t, online(s), h.url(s), "1.0.0").Error(), "mistyped")
		h.login(t, s, password)
		assert.ErrorContains(t, chartError(t, online(s), h.url(s), "1.0.0"), "--fetch-allow "+Host(storage.URL))
		assert.Zero(t, storage.connections.Load())
		assertChart(t, online(s, storage), h.url(s), "1.0.0", "1.0.0")
		assertPasswordNotCached(t)
	})
	run("429 is retried", func(t *testing.T) {
		var requests atomic.Int32
		s := serve(t, func(w http.ResponseWriter, r *http.Request) {
			if requests.Add(1) == 1 {
				w.WriteHeader(http.StatusTooManyRequests)
				return
			}
			h.handler(w, r)
		})
		assertChart(t, online(s), h.url(s), "1.0.0", "1.0.0")
		assert.ErrorContains(t, chartError(t, online(s), h.url(s), "9.0.0"), "no such")
	})
	run("cancelled", func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		s := serve(t, func(_ http.ResponseWriter, r *http.Request) { cancel(); <-r.Context().Done() })
		_, err := online(s).Chart(ctx, h.url(s), "pool", "1.0.0")
		assert.ErrorIs(t, err, context.Canceled)
	})
	for want, handler := range map[string]http.HandlerFunc{
		"404 Not Found": http.NotFound,
		"429 Too Many":  func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTooManyRequests) },
		"100 MiB":       func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Length", "999999999") },
		"redirects":     func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, r.URL.Path, http.StatusFound) },
		"truncated":     h.damaged(func(b []byte) []byte { return b[:len(b)/2] }),
		"digest":        h.damaged(func(b []byte) []byte { b[4]++; return b }),
	} {
		run(want, func(t *testing.T) {
			s := serve(t, handler)
			err := chartError(t, online(s), strings.Replace(h.url(s), "://", "://ci:"+password+"@", 1), "1.0.0")
			assert.ErrorContains(t, err, want)
			assert.NotContains(t, err.Error(), password)
			assert.Empty(t, cachedFiles(t))
		})
	}
}

func TestIntegrationRegistryWithDockerLoginTokenAndDigest(t *testing.T) {
	isolate(t)
	h := chartRegistry(t)
	h.publish("1.0.0")
	tokens := withLogin(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"token": "granted"}`) })
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/token":
			tokens(w, r)
		case r.Header.Get("Authorization") != "Bearer granted":
			w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+r.Host+`/token"`)
			w.WriteHeader(http.StatusUnauthorized)
		default:
			r.URL.Path = strings.Replace(r.URL.Path, "/stable", "/1.0.0", 1)
			h.handler(w, r)
		}
	})
	write(t, os.Getenv("DOCKER_CONFIG")+"/config.json", registryLogin(s, password))
	c := online(s)
	_, err := c.Chart(t.Context(), h.url(s)+"/pool", "", "stable")
	require.NoError(t, err)
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
	assertChart(t, online(s), Host(s.URL)+"/charts", "ignored@"+c.Resolved()[0].Resolved, "1.0.0")
}

func TestRepositoryWithItsOwnCA(t *testing.T) {
	isolate(t)
	h := chartRepository(t)
	h.publish("1.0.0")
	h.publish("2.0.0")
	plain := serve(t, h.handler)
	s := &server{Server: httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "2.0.0") {
			http.Redirect(w, r, plain.URL+r.URL.Path, http.StatusFound)
			return
		}
		h.handler(w, r)
	}))}
	defer s.Close()
	assert.ErrorContains(t, chartError(t, online(s), s.URL+"/charts", "1.0.0"), "certificate")

	ca := filepath.Join(t.TempDir(), "ca.pem")
	write(t, ca, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw})))
	write(t, os.Getenv("HELM_REPOSITORY_CONFIG"), fmt.Sprintf("repositories: [{name: internal, url: '%s/charts', caFile: '%s'}]", s.URL, ca))
	assertChart(t, online(s), "@internal", "1.0.0", "1.0.0")
	assert.ErrorContains(t, chartError(t, online(s, plain), "@internal", "2.0.0"), "from HTTPS to HTTP")
}

func TestLocalCharts(t *testing.T) {
	isolate(t)
	const url = "oci://charts.invalid/team"
	dir := t.TempDir()
	write(t, dir+"/old.tgz", string(chartArchive(t, "1.0.0")))
	write(t, dir+"/charts/pool/Chart.yaml", "name: pool\nversion: 2.0.0\ndependencies: [{name: sub, repository: 'file://../sub'}]")
	write(t, dir+"/charts/sub/Chart.yaml", "name: sub\nversion: 3.0.0")
	from := func(url, path string) *Client { return New(Options{Local: map[string]string{url: path}}) }

	assertChart(t, from(url, dir), url, "1.x", "1.0.0")
	assertChart(t, from(url+"/pool", dir+"/old.tgz"), url, "1.0.0", "1.0.0")
	for _, path := range []string{dir, dir + "/charts/pool"} {
		data, err := from(url, path).Chart(t.Context(), url+"/pool", "", "")
		require.NoError(t, err)
		chart, err := helm.LoadArchive(data)
		require.NoError(t, err)
		assert.Equal(t, "2.0.0", chart.Version())
	}
	assert.ErrorIs(t, chartError(t, from(url, dir+"/charts/pool"), url, "1.0.0"), ErrNotInCopy)
	assert.ErrorIs(t, chartError(t, from(url, dir+"/missing"), url, "1.0.0"), os.ErrNotExist)
}
