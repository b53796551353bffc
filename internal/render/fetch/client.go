// Package fetch provides remote charts, artifacts, files and git revisions: from a local
// copy, from the cache or, if that is enabled, from the hosts that are allowed.
//
// Up to eight downloads run at a time.
//
// An OCIRepository follows Flux's rules: a range also matches tags that begin with v, and semverFilter
// and layerSelector.mediaType apply. Without a selector, the chart layer or else the first layer is
// used. If the artifact is built from this repository, the work tree is used instead, unless the source
// names an exact version or a digest.
//
// # Charts from the tags of a clone
//
// The version that a tag supplies depends on its Chart.yaml:
//
//   - If it has a real version, the tag supplies that version. If several tags have it, the one named
//     after it counts. Without such a tag, all must have the same chart.
//   - If it has 0.0.0, or the same 0.1.0 or 0.0.x at every tag, the tag supplies the version in the
//     tag's name, unless that name is for another chart.
//
// The second case needs a sign that the chart is not a vendored copy: it is at the top of the
// repository, a tag has its name, or it changes between tags outside a folder such as vendor or
// third_party. The publisher then sets the version when packaging, and so does check. It also sets that
// of file:// dependencies with the same placeholder, and an appVersion such as main. Other dependencies
// come from --source, the cache or --fetch, and the report names one that is missing.
//
// An exact version is found quickly if a tag is named after it, however many tags the clone has. A
// range, a version that may be a placeholder, and one without such a tag need a look at every tag. That
// is done once for all charts of the clone.
package fetch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"helm.sh/helm/v4/pkg/repo/v1"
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
	// CacheDir defaults to $ROLLOUT_PIN_CACHE, then to rollout-pin/sources in the user's cache.
	CacheDir string
	// Local maps URLs to the paths of local copies.
	Local map[string]string
	// Progress, if set, gets a line when a download starts.
	Progress io.Writer
}

// Resolution records what a version range, a branch or a movable tag stood for.
type Resolution struct {
	Source, Requested, Resolved string
	// Cached is set if an earlier run resolved it, so that it may be out of date.
	Cached bool
}

// Client fetches remote sources. It returns the same result for the same request for as long as it
// lives, and is safe for concurrent use.
type Client struct {
	options       Options
	localCopies   map[string]string
	cache         cache
	network       network
	downloadSlots chan struct{}
	offline       func() *Client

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
	if e.Resolved == "" {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.resolved = append(c.resolved, Resolution{Source: r.source, Requested: cmp.Or(r.version, "(unversioned)"), Resolved: e.Resolved, Cached: cached})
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

func (c *Client) checkHost(host string) error {
	switch {
	case !c.options.Enabled:
		return ErrDisabled
	case host == "":
		return errNoHost
	case !c.allows(host):
		return &hostError{host, notAllowed}
	}
	return nil
}

var errNoHost = errors.New("the URL has no valid host")

// hostError refuses a host. reason completes a sentence that begins with the host.
type hostError struct{ host, reason string }

const notAllowed = "is not allowed"

func (e *hostError) Unwrap() error { return ErrHostNotAllowed }

func (e *hostError) Error() string {
	return fmt.Sprintf("the host %s %s; if you trust it, add --fetch-allow %[1]s", e.host, e.reason)
}

// cachedOrDownloaded returns the digest of a request's content, which is in the cache afterwards. intact verifies
// cached content, and download stores new content. A mutable reference is resolved again if downloads are enabled.
func (c *Client) cachedOrDownloaded(ctx context.Context, r request, intact func(digest string) bool, download func(context.Context) (cacheEntry, error)) (_ string, err error) {
	defer func() { c.noteRefusal(err) }()

	if e, ok := c.cache.lookup(r); ok && (e.Resolved == "" || !c.options.Enabled) && intact(e.Digest) {
		c.recordResolution(r, e, true)
		return e.Digest, nil
	}

	if err := c.checkHost(Host(r.source)); err != nil {
		return "", err
	}

	c.downloadSlots <- struct{}{}
	defer func() { <-c.downloadSlots }()
	if c.options.Progress != nil {
		c.mu.Lock()
		fmt.Fprintln(c.options.Progress, printable("Fetching "+r.String()))
		c.mu.Unlock()
	}

	ctx, cancel := context.WithTimeout(ctx, downloadTimeout)
	defer cancel()
	e, err := download(ctx)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() != nil {
		return "", fmt.Errorf("the download did not finish in time (the limit is %s): %w", downloadTimeout, ctx.Err())
	}
	if err != nil {
		return "", err
	}
	c.recordResolution(r, e, false)
	return e.Digest, c.cache.storeEntry(r, e)
}

// cachedOrDownloadedContent is cachedOrDownloaded for content that is one file. For a mutable
// reference, download also returns what it resolved to.
func (c *Client) cachedOrDownloadedContent(ctx context.Context, r request, download func(context.Context) (data []byte, resolved string, err error)) ([]byte, error) {
	var data []byte
	intact := func(digest string) bool {
		data = c.cache.content(digest)
		return data != nil
	}
	_, err := c.cachedOrDownloaded(ctx, r, intact, func(ctx context.Context) (e cacheEntry, err error) {
		if data, e.Resolved, err = download(ctx); err == nil {
			e.Digest, err = c.cache.storeContent(data)
		}
		return e, err
	})
	if err != nil {
		return nil, err
	}
	return data, nil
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
