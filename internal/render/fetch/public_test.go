package fetch

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// publicClient is a client of --fetch-public, whose commit has every text without the word password.
func (n *internet) publicClient(t *testing.T, allowed ...string) *Client {
	c := n.client(t, allowed...)
	c.options.Public = &PublicHosts{IsCommitted: func(text string) bool { return !strings.Contains(text, password) }}
	return c
}

func TestPublicChartRepositoryGetsNoStoredLogin(t *testing.T) {
	for name, entry := range map[string]string{
		"a password":             "url: '" + pages + "', username: a, password: b, pass_credentials_all: true",
		"a password in the URL":  "url: 'https://a:b@pages.example.com/charts'",
		"a client's certificate": "url: '" + pages + "', certFile: missing.crt, keyFile: missing.key", // Loading it would fail.
	} {
		t.Run(name, func(t *testing.T) {
			n := pagesInternet(t, "https://storage.example.com")
			write(t, os.Getenv("HELM_REPOSITORY_CONFIG"), "repositories: [{name: r, "+entry+"}]")
			c := n.publicClient(t)

			assertChart(t, c, pages, "1.0.0", "1.0.0")

			assert.Equal(t, []string{"pages.example.com ", "releases.example.com ", "storage.example.com "}, n.requests)
			assert.Equal(t, publicAddress+":443", n.dialled[0], "the checked address is dialled, not the name")
			assert.Equal(t, []string{"pages.example.com"}, c.Admitted())
		})
	}
}

func TestPublicRegistryAndItsTokenServiceGetNoStoredLogin(t *testing.T) {
	n := registryInternet(t)
	write(t, filepath.Join(os.Getenv("DOCKER_CONFIG"), "config.json"), `{"auths": {"registry.example.com": {"auth": "YTpi"}, "auth.example.com": {"auth": "YTpi"}}}`)

	assertChart(t, n.publicClient(t, "auth"), registryURL, "1.0.0", "1.0.0")

	assert.NotContains(t, strings.Join(n.requests, "\n"), "Basic")
}

func TestPublicRegistryGetsNoTokenOfAPrivateHost(t *testing.T) {
	n := registryInternet(t)
	n.resolve = func(host string) []string {
		if host == "auth.example.com" {
			return []string{privateAddress}
		}
		return []string{publicAddress}
	}
	c := n.publicClient(t, "auth")

	assert.ErrorContains(t, chartError(t, c, registryURL, "1.0.0"), "--fetch-allow registry.example.com")
	assert.Equal(t, []string{"registry.example.com "}, n.requests)
	assertChart(t, n.publicClient(t, "auth", "registry"), registryURL, "1.0.0", "1.0.0")
}

func TestPublicHostThatNeedsALoginMustBeAllowed(t *testing.T) {
	n := pagesInternet(t, "https://storage.example.com")
	n.hosts["pages"] = withLogin(n.hosts["pages"])
	write(t, os.Getenv("HELM_REPOSITORY_CONFIG"), fmt.Sprintf("repositories: [{name: r, url: '%s', username: ci, password: %s}]", pages, password))
	c := n.publicClient(t)

	assert.ErrorContains(t, chartError(t, c, pages, "1.0.0"), "needs a login, and credentials are sent only to hosts that you allow")
	assert.Empty(t, c.Admitted())
	assertChart(t, n.publicClient(t, "pages"), pages, "1.0.0", "1.0.0")
}

func TestPublicHostsAreRefused(t *testing.T) {
	const sendsNoLogin, sendsNoSecret = "sends no login", "that a committed file spells out"
	for _, tc := range []struct {
		name, url, version, resolvesTo string
		strict                         bool
		want                           string
	}{
		{name: "plain HTTP", url: "http://pages.example.com", want: "does not use HTTPS"},
		{name: "a private address", url: pages, resolvesTo: privateAddress, want: "not public"},
		{name: "a registry on loopback", url: "oci://127.0.0.1:5000/charts", want: "not public"},
		{name: "strict wins", url: pages, strict: true, want: "is not allowed; if"},
		{name: "a login in the URL", url: "https://a:b@pages.example.com", want: sendsNoLogin},
		{name: "a token as the user", url: "https://a@pages.example.com", want: sendsNoLogin},
		{name: "an alias for a URL with a login", url: "@stored", want: sendsNoLogin},
		{name: "a secret in the host", url: "https://" + password + ".example.com", want: sendsNoSecret},
		{name: "a secret in the query", url: pages + "?key=" + password, want: sendsNoSecret},
		{name: "a secret as the tag", url: registryURL, version: password, want: sendsNoSecret},
	} {
		for _, proxied := range []bool{false, true} {
			t.Run(fmt.Sprint(tc.name, " proxied=", proxied), func(t *testing.T) {
				n := pagesInternet(t, "https://storage.example.com")
				write(t, os.Getenv("HELM_REPOSITORY_CONFIG"), "repositories: [{name: stored, url: 'https://a:b@pages.example.com'}]")
				if proxied {
					n.useProxy(t)
				}
				n.resolve = func(host string) []string {
					assert.NotEmpty(t, tc.resolvesTo, "%s was resolved", host)
					return []string{privateAddress}
				}
				c := n.publicClient(t)
				c.options.Strict = tc.strict

				err := chartError(t, c, tc.url, tc.version)

				require.ErrorIs(t, err, ErrHostNotAllowed)
				assert.ErrorContains(t, err, tc.want)
				assert.Empty(t, n.dialled)
				assert.Empty(t, c.Admitted())
			})
		}
	}
}

func TestWhatRenderingAddsToAnAddressNeedNotBeCommitted(t *testing.T) {
	committed := "{repoURL: r.example.com/charts, chart: pool, semver: 1.x}"
	isCommitted := func(text string) bool { return strings.Contains(committed, text) }
	for version, want := range map[string]bool{"": true, "*": true, "latest": true, "semver:1.x": true, "semver:2.x": false, "1.0.0": false} {
		a := address{url: "oci://r.example.com/charts", name: "pool", version: version}
		assert.Equal(t, want, a.isSpelledOut(isCommitted), version)
	}
}

func TestGitNeedsAnAllowedHostEvenIfPublicOnesAreAdmitted(t *testing.T) {
	n := newInternet(t, nil)
	s := serve(t, http.NotFound)

	_, _, err := n.publicClient(t).Git(t.Context(), s.URL+"/fleet.git", "main")

	require.ErrorIs(t, err, ErrHostNotAllowed)
	assert.Zero(t, s.connections.Load())
}

func TestLimitsHoldForPublicHosts(t *testing.T) {
	n := newInternet(t, map[string]http.HandlerFunc{
		"large": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Length", strconv.Itoa(maxDownloadBytes+1))
		},
		"circle": redirectTo("https://circle.example.com"),
		"plain":  redirectTo("http://plain.example.com"),
	})
	for host, want := range map[string]string{"large": "exceeds the limit", "circle": "redirects", "plain": "from HTTPS to HTTP"} {
		_, err := n.publicClient(t).File(t.Context(), "https://"+host+".example.com/a.yaml")
		assert.ErrorContains(t, err, want)
	}
}

func TestCachedContentOfAPublicHostNamesThatHost(t *testing.T) {
	n := pagesInternet(t, "https://storage.example.com")
	first, second := n.publicClient(t), n.publicClient(t)
	second.cache = first.cache
	assertChart(t, first, pages, "1.0.0", "1.0.0")
	requests := len(n.requests)

	assertChart(t, second, pages, "1.0.0", "1.0.0")

	assert.Len(t, n.requests, requests)
	assert.Equal(t, []string{"pages.example.com"}, second.Admitted())
}
