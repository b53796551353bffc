package fetch

import (
	"context"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestInternalAddresses(t *testing.T) {
	for _, text := range []string{
		"127.0.0.1", "0.0.0.0", "0.1.2.3", "10.0.0.1", "172.16.0.1", "192.168.0.1", "169.254.0.1", "100.64.0.1", "198.18.0.1", "224.0.0.1", "255.255.255.255",
		"::1", "::", "fe80::1", "fe80::1%eth0", "fd00::1", "fec0::1", "::ffff:10.0.0.1", "::10.0.0.1", "64:ff9b::10.0.0.1", "64:ff9b:1::1", "2002:a00:1::", "2001::1",
	} {
		assert.True(t, isInternal(netip.MustParseAddr(text)), text)
	}
	for _, text := range []string{"11.0.0.1", "172.32.0.1", "100.128.0.1", "::ffff:11.0.0.1", "64:ff9b::11.0.0.1", "2600::1"} {
		assert.False(t, isInternal(netip.MustParseAddr(text)), text)
	}
}

// The addresses that the resolver of an internet gives. Nothing ever connects to them.
const (
	publicAddress  = "11.0.0.1"
	privateAddress = "10.0.0.1"
)

// internet serves all of *.example.com from one TLS server on loopback. Its dialer notes the
// address that it is asked for, and connects to that server or to the proxy.
type internet struct {
	hosts  map[string]http.HandlerFunc
	server *httptest.Server
	proxy  *httptest.Server

	mu                sync.Mutex
	dialled, requests []string
	resolve           func(host string) []string
}

func newInternet(t *testing.T, hosts map[string]http.HandlerFunc) *internet {
	isolate(t)
	n := &internet{hosts: hosts, resolve: func(string) []string { return []string{publicAddress} }}
	n.server = httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n.note(&n.requests, r.Host+" "+r.Header.Get("Authorization"))
		n.hosts[strings.TrimSuffix(r.Host, ".example.com")](w, r)
	}))
	t.Cleanup(n.server.Close)
	return n
}

func (n *internet) note(list *[]string, text string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	*list = append(*list, text)
}

func (n *internet) useProxy(t *testing.T) {
	n.proxy = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n.note(&n.dialled, "CONNECT "+r.Host)
		server, err := net.Dial("tcp", n.server.Listener.Addr().String())
		if !assert.NoError(t, err) {
			return
		}
		defer func() { _ = server.Close() }()
		client, _, err := http.NewResponseController(w).Hijack()
		if !assert.NoError(t, err) {
			return
		}
		defer func() { _ = client.Close() }()
		fmt.Fprint(client, "HTTP/1.1 200 OK\r\n\r\n")
		go func() { _, _ = io.Copy(client, server) }()
		_, _ = io.Copy(server, client)
	}))
	t.Cleanup(n.proxy.Close)
}

// client has a cache of its own, and may contact the named hosts of example.com.
func (n *internet) client(t *testing.T, allowed ...string) *Client {
	c := New(Options{Enabled: true, CacheDir: t.TempDir(), Allowed: func(host string) bool {
		return slices.Contains(allowed, strings.TrimSuffix(host, ".example.com"))
	}})
	c.network = network{roots: x509.NewCertPool(), resolve: n.lookUp, dial: n.dial, proxy: func(*http.Request) (*url.URL, error) {
		if n.proxy == nil {
			return nil, nil
		}
		return url.Parse(n.proxy.URL)
	}}
	c.network.roots.AddCert(n.server.Certificate())
	return c
}

func (n *internet) lookUp(_ context.Context, host string) ([]netip.Addr, error) {
	var addresses []netip.Addr
	for _, text := range n.resolve(host) {
		addresses = append(addresses, netip.MustParseAddr(text))
	}
	if addresses == nil {
		return nil, &net.DNSError{Name: host, IsNotFound: true}
	}
	return addresses, nil
}

func (n *internet) dial(_ context.Context, _, address string) (net.Conn, error) {
	if n.proxy != nil {
		return net.Dial("tcp", n.proxy.Listener.Addr().String())
	}
	n.note(&n.dialled, address)
	return net.Dial("tcp", n.server.Listener.Addr().String())
}

func redirectTo(origin string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, origin+r.URL.Path+"?signature=secret", http.StatusTemporaryRedirect)
	}
}

const pages = "https://pages.example.com/charts"

// pagesInternet has an index that names an archive on a second host, which redirects to storage.
func pagesInternet(t *testing.T, storage string) *internet {
	archive := chartArchive(t, "1.0.0")
	return newInternet(t, map[string]http.HandlerFunc{
		"pages": func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprint(w, "{apiVersion: v1, entries: {pool: [{apiVersion: v2, name: pool, version: 1.0.0, urls: ['https://releases.example.com/pool.tgz']}]}}")
		},
		"releases": redirectTo(storage),
		"storage":  func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(archive) },
	})
}

func TestIndexAndRedirectsAreFollowed(t *testing.T) {
	n := pagesInternet(t, "https://storage.example.com")
	write(t, os.Getenv("HELM_REPOSITORY_CONFIG"), "repositories: [{name: r, url: '"+pages+"', username: a, password: b}]")
	assertChart(t, n.client(t, "pages"), pages, "1.0.0", "1.0.0")
	assert.Equal(t, []string{"pages.example.com Basic YTpi", "releases.example.com ", "storage.example.com "}, n.requests)
	assert.Equal(t, []string{"pages.example.com:443", publicAddress + ":443", publicAddress + ":443"}, n.dialled, "the checked address is dialled, not the name")

	c := n.client(t, "pages")
	assertChart(t, c, pages, "1.0.0", "1.0.0")
	assert.ErrorIs(t, chartError(t, c, "https://storage.example.com", "1.0.0"), ErrHostNotAllowed, "a followed host is no source")
}

func TestStrictFollowsOnlyNamedHosts(t *testing.T) {
	n := pagesInternet(t, "https://storage.example.com")
	strict := func(allowed ...string) *Client {
		c := n.client(t, allowed...)
		c.options.Strict = true
		return c
	}
	c := strict("pages")
	assert.ErrorContains(t, chartError(t, c, pages, "1.0.0"), "--fetch-allow releases.example.com")
	assert.ErrorIs(t, chartError(t, c, "oci://another.example.com", "1.0.0"), ErrHostNotAllowed)
	assert.Equal(t, []string{"another.example.com", "releases.example.com"}, c.Refused())
	assert.Equal(t, []string{"pages.example.com:443"}, n.dialled)
	assertChart(t, strict("pages", "releases", "storage"), pages, "1.0.0", "1.0.0")
}

func TestFollowedHostsMustBePublic(t *testing.T) {
	for name, test := range map[string]struct {
		storage   string
		addresses []string
		want      string
	}{
		"private":      {"https://storage.example.com", []string{privateAddress}, "storage.example.com has an address that is not public"},
		"partly so":    {"https://storage.example.com", []string{publicAddress, "::1"}, "storage.example.com has an address that is not public"},
		"a literal":    {"https://127.0.0.1", []string{publicAddress}, "127.0.0.1 has an address that is not public"},
		"unresolvable": {"https://storage.example.com", nil, "storage.example.com cannot be resolved"},
		"plain HTTP":   {"http://storage.example.com", []string{publicAddress}, "from HTTPS to HTTP"},
	} {
		for _, proxied := range []bool{false, true} {
			t.Run(fmt.Sprint(name, " proxied=", proxied), func(t *testing.T) {
				n := pagesInternet(t, test.storage)
				if proxied {
					n.useProxy(t)
				}
				n.resolve = func(host string) []string {
					if host == "storage.example.com" {
						return test.addresses
					}
					return []string{publicAddress}
				}
				err := chartError(t, n.client(t, "pages"), pages, "1.0.0")
				assert.ErrorContains(t, err, test.want)
				assert.NotContains(t, err.Error(), "secret")
				assert.Len(t, n.dialled, 2, "only pages and releases")
				if test.storage == "https://storage.example.com" {
					assertChart(t, n.client(t, "pages", "storage"), pages, "1.0.0", "1.0.0")
				}
			})
		}
	}
}

func TestIndexCannotLeadToPlainHTTP(t *testing.T) {
	n := pagesInternet(t, "")
	n.hosts["pages"] = func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, "{apiVersion: v1, entries: {pool: [{apiVersion: v2, name: pool, version: 1.0.0, urls: ['http://storage.example.com/pool.tgz']}]}}")
	}
	assert.ErrorContains(t, chartError(t, n.client(t, "pages"), pages, "1.0.0"), "storage.example.com does not use HTTPS")
	assert.Len(t, n.dialled, 1)
}

const registryURL = "oci://registry.example.com/charts"

// registryInternet has a registry with a token service and storage on other hosts.
func registryInternet(t *testing.T) *internet {
	r := fakeRegistry{"1.0.0": {{helmLayer, chartArchive(t, "1.0.0")}}}
	n := newInternet(t, map[string]http.HandlerFunc{
		"registry": func(w http.ResponseWriter, req *http.Request) {
			switch {
			case req.Header.Get("Authorization") != "Bearer granted":
				w.Header().Set("WWW-Authenticate", `Bearer realm="https://auth.example.com/token"`)
				w.WriteHeader(http.StatusUnauthorized)
			case strings.Contains(req.URL.Path, "/blobs/"):
				redirectTo("https://storage.example.com")(w, req)
			default:
				r.ServeHTTP(w, req)
			}
		},
		"auth":    func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"token": "granted"}`) },
		"storage": r.ServeHTTP,
	})
	write(t, os.Getenv("HELM_REGISTRY_CONFIG"), `{"auths": {"registry.example.com": {"auth": "YTpi"}}}`)
	return n
}

func TestRegistryWithTokenServiceAndStorage(t *testing.T) {
	n := registryInternet(t)
	assertChart(t, n.client(t, "registry"), registryURL, "1.0.0", "1.0.0")
	assert.Equal(t,
		[]string{"auth.example.com Basic YTpi", "registry.example.com ", "registry.example.com Bearer granted", "storage.example.com "},
		slices.Compact(slices.Sorted(slices.Values(n.requests))))
}

func TestStorageCannotAskForTheLogin(t *testing.T) {
	n := registryInternet(t)
	n.hosts["other"] = n.hosts["auth"]
	n.hosts["storage"] = func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("WWW-Authenticate", `Bearer realm="https://other.example.com/token",scope="repository:other:pull"`)
		w.WriteHeader(http.StatusUnauthorized)
	}
	require.ErrorContains(t, chartError(t, n.client(t, "registry"), registryURL, "1.0.0"), "denied access")
	assert.NotContains(t, strings.Join(n.requests, "\n"), "other.example.com")
}

func TestRegistryInAnIndexGetsNoLogin(t *testing.T) {
	n := registryInternet(t)
	n.hosts["pages"] = func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, "{apiVersion: v1, entries: {pool: [{apiVersion: v2, name: pool, version: 1.0.0, urls: ['"+registryURL+"/pool:1.0.0']}]}}")
	}
	assertChart(t, n.client(t, "pages"), pages, "1.0.0", "1.0.0")
	assert.NotContains(t, strings.Join(n.requests, "\n"), "Basic")
	assertChart(t, n.client(t, "pages", "registry"), pages, "1.0.0", "1.0.0")
	assert.Contains(t, n.requests, "auth.example.com Basic YTpi")
}
