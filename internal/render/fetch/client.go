package fetch

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"helm.sh/helm/v4/pkg/repo/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// The reasons why a source was not downloaded. Errors wrap them.
var (
	ErrDisabled       = errors.New("not in the cache; run with --fetch, or give a local copy with --source URL=PATH")
	ErrHostNotAllowed = errors.New("host not allowed")
)

const (
	downloadTimeout = 5 * time.Minute
	// ParallelDownloads is how many downloads run at a time.
	ParallelDownloads = 8
)

// Options configures a Client.
type Options struct {
	// Enabled permits connections. Local copies and the cache are used without it.
	Enabled bool
	// Allowed is called before every connection, first with the host and port, then with the host
	// alone. Nil allows no host.
	Allowed func(host string) bool
	// Strict refuses the other hosts to which an allowed host sends the client. Otherwise its
	// redirects, token service and index URLs are followed, over HTTPS and to public addresses.
	Strict bool
	// Public, if set, admits further hosts. Strict overrides it.
	Public *PublicHosts
	// CacheDir defaults to $ROLLOUT_PIN_CACHE, then to rollout-pin/sources in the user's cache.
	CacheDir string
	// Local maps URLs to the paths of local copies.
	Local map[string]string
	// Progress, if set, gets a line when a download starts.
	Progress io.Writer
	// OnSlowDownload, if set, is given the URL and version of each download that takes several seconds.
	OnSlowDownload func(source string)
	// Outages may be shared with other clients. By default, the client has its own.
	Outages *Outages
	// UseCacheInOutage answers a version range or a branch from the cache if its server is down, or downloads are off.
	UseCacheInOutage bool
}

// Resolution records what a version range, a branch or a movable tag stood for.
type Resolution struct {
	Source, Requested, Resolved string
	// Cached is set if an earlier run resolved it, so that it may be out of date.
	Cached bool
	// Outage is the server's error, if that is why the cache was used.
	Outage string
}

// Client fetches remote sources. It returns the same result for the same request for as long as it
// lives, and is safe for concurrent use.
type Client struct {
	options Options
	// localCopies is options.Local, by normalized URL.
	localCopies   map[string]string
	cache         cache
	network       network
	downloadSlots chan struct{}
	// offline returns a client with the same options that opens no connection.
	offline func() *Client

	// These remember results, also errors, so that both revisions of a comparison see the same content.
	contents     memo[request, []byte]
	revisions    memo[request, gitRevision]
	indexes      memo[string, *repo.IndexFile]
	localIndexes memo[string, *repo.IndexFile]
	clones       memo[string, *clone]
	chartTags    memo[chartInClone, taggedVersions]
	registryTags memo[string, []string]
	refs         memo[string, gitRefs]

	mu           sync.Mutex
	resolved     []Resolution
	refusedHosts []string
	failures     []*Failure
	// admittedHosts were not allowed when they supplied content.
	admittedHosts []string
	// availableFiles are the URLs for which File has succeeded.
	availableFiles []string
}

// request identifies a version of a source. It contains no credentials.
type request struct {
	kind, source, version string
	// variant is whatever else selects the content. It is not shown.
	variant string
}

func (r request) String() string { return strings.TrimSpace(r.source + " " + r.version) }

// New returns a client. It opens no file and no connection.
func New(options Options) *Client {
	c := &Client{options: options, localCopies: map[string]string{}, cache: newCache(options.CacheDir), downloadSlots: make(chan struct{}, ParallelDownloads)}
	c.options.Outages = cmp.Or(options.Outages, new(Outages))
	c.network = systemNetwork()
	c.offline = sync.OnceValue(c.newOffline)
	for url, path := range options.Local {
		c.localCopies[NormalizeURL(url)] = path
	}
	return c
}

// Resolved lists the ranges and branches that were resolved so far, in a fixed order.
func (c *Client) Resolved() []Resolution {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.SortedFunc(slices.Values(c.resolved), func(a, b Resolution) int {
		return cmp.Or(cmp.Compare(a.Source, b.Source), cmp.Compare(a.Requested, b.Requested))
	})
}

// Refused lists the hosts that were not allowed so far, sorted.
func (c *Client) Refused() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Compact(slices.Sorted(slices.Values(c.refusedHosts)))
}

func (c *Client) noteRefusal(err error) {
	if refusal, ok := errors.AsType[*hostError](err); ok {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.refusedHosts = append(c.refusedHosts, printable(refusal.host))
	}
}

func (c *Client) recordResolution(r request, e cacheEntry, cached bool) {
	c.addResolution(r, e, Resolution{Cached: cached})
}

// addResolution completes a resolution with its request and result, and records it.
func (c *Client) addResolution(r request, e cacheEntry, resolution Resolution) {
	if !e.isMutable() {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	resolution.Source = r.source
	resolution.Requested = cmp.Or(r.version, "(unversioned)")
	resolution.Resolved = e.Resolved
	c.resolved = append(c.resolved, resolution)
}

func (c *Client) allows(host string) bool {
	if c.options.Allowed == nil {
		return false
	}
	if c.options.Allowed(host) {
		return true
	}
	name, _, err := net.SplitHostPort(host)
	return err == nil && c.options.Allowed(name)
}

var errNoHost = errors.New("the URL has no valid host")

// hostError refuses a host. reason completes a sentence that begins with the host.
type hostError struct{ host, reason string }

const (
	notAllowed = "is not allowed"
	needsLogin = "needs a login, and credentials are sent only to hosts that you allow"
)

func (e *hostError) Unwrap() error { return ErrHostNotAllowed }

func (e *hostError) Error() string {
	return fmt.Sprintf("the host %s %s; if you trust it, add %s", e.host, e.reason, shell.Command("--fetch-allow %s", e.host))
}

// sourceError is an error whose text is safe to print.
type sourceError struct {
	message string
	cause   error
}

func (e *sourceError) Error() string { return e.message }
func (e *sourceError) Unwrap() error { return e.cause }

// wrap prefixes an error with the request, and removes credentials from its text.
func (r request) wrap(err error) error {
	if err == nil {
		return nil
	}
	if refused, ok := errors.AsType[*hostError](err); ok {
		err = refused
	}
	return &sourceError{printable(r.kind + " " + r.String() + ": " + err.Error()), err}
}

// memo computes the value of each key once.
type memo[K comparable, V any] struct{ calls sync.Map }

func (m *memo[K, V]) get(key K, compute func() (V, error)) (V, error) {
	call, _ := m.calls.LoadOrStore(key, sync.OnceValues(compute))
	return call.(func() (V, error))()
}
