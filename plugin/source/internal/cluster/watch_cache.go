package cluster

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	// maxEvents bounds the memory while the reader is blocked, for example on its output.
	maxEvents = 50_000
	// maxNamespaceWatches limits the watches for single objects of one kind. Beyond it, one
	// cluster-wide watch serves the other namespaces.
	maxNamespaceWatches = 8
	// maxFailures is after how many failures in a row a watch counts as impossible.
	maxFailures = 3
)

// watchCache caches the reads of one connection, and keeps them current with watches. It has two kinds of
// entries:
//
//   - A watchStream is the result of a list. Each event of its watch updates its objects.
//   - A cachedGet is the result of a get. The objects of one kind share a metadata-only watch, whose
//     events drop them from the cache, so that the next get fetches them again.
//
// Events are queued, and applied only when Watch.Begin starts a round of reads. A value on wake signals
// that one is waiting.
type watchCache struct {
	cluster *Cluster
	// watcher is a client without a timeout. requestTimeout is that of other requests, or 0.
	watcher        *rest.RESTClient
	requestTimeout time.Duration
	wake           chan<- struct{}

	openedAt, nextRetry time.Time
	lastAliveAt         time.Time
	running             sync.WaitGroup

	// mu guards what the requests of a round share with each other, and with the watches.
	mu      sync.Mutex
	streams map[streamKey]*watchStream
	gets    map[getKey]*cachedGet
	// forbidden are the watches that were refused since the last retry.
	forbidden map[streamKey]bool
	// failures counts the watches in a row that could not be opened, or ended early.
	failures map[streamKey]int
	// lastErrors has the error with which each watch last failed, or nil if it ended without one.
	lastErrors map[streamKey]error
	// events wait for the next round, so that a round sees one state.
	events []streamEvent
}

type streamKey struct {
	group, version, resource  string
	namespace, labels, fields string
	metadata                  bool
	// invalidatesGets marks a stream that keeps no objects, and only drops the cachedGets that have changed.
	invalidatesGets bool
}

// watchStream is a list that a watch keeps current.
type watchStream struct {
	key       streamKey
	resource  Resource
	startOnce sync.Once
	// objects are sorted by namespace and name.
	objects []*model.Object
	// err is that of the list.
	err      error
	lastUsed time.Time
	// stop is nil unless a watch runs.
	stop context.CancelFunc
	// throttledSince is set while the server answers the watch with 429.
	throttledSince atomic.Pointer[time.Time]
	// serverError is the server's latest error. An event clears it.
	serverError atomic.Pointer[error]
}

type getKey struct {
	stream          *watchStream
	namespace, name string
}

// cachedGet is the result of a get. Its object is nil if it is absent or forbidden.
type cachedGet struct {
	fetchOnce sync.Once
	object    *model.Object
	err       error
	lastUsed  time.Time
}

func newWatchCache(c *Cluster, cfg *rest.Config, wake chan<- struct{}) (*watchCache, error) {
	unlimited := readerConfig(cfg)
	unlimited.Timeout = 0
	watcher, err := rest.UnversionedRESTClientFor(unlimited)
	if err != nil {
		return nil, connectionError(err)
	}
	c.cache = &watchCache{
		cluster: c, watcher: watcher, requestTimeout: cfg.Timeout, wake: wake, openedAt: time.Now(),
		streams: map[streamKey]*watchStream{}, gets: map[getKey]*cachedGet{}, forbidden: map[streamKey]bool{},
		failures: map[streamKey]int{}, lastErrors: map[streamKey]error{},
	}
	return c.cache, nil
}

func (w *watchCache) close() {
	for _, s := range w.streams {
		s.end()
	}
	w.running.Wait()
}

func (s *watchStream) isWatched() bool { return s.stop != nil }

func (s *watchStream) end() {
	if s.isWatched() {
		s.stop()
		s.stop = nil
	}
}

// getOrAddStream also marks the stream as used. The caller holds the lock.
func (w *watchCache) getOrAddStream(key streamKey, r Resource) *watchStream {
	s := w.streams[key]
	if s == nil {
		s = &watchStream{key: key, resource: r}
		w.streams[key] = s
	}
	s.lastUsed = time.Now()
	return s
}

// list asks the server only the first time. The result must not be changed.
func (w *watchCache) list(ctx context.Context, r Resource, namespace string) ([]*model.Object, error) {
	w.mu.Lock()
	s := w.getOrAddStream(streamKey{group: r.Group, version: r.Version, resource: r.Name, namespace: namespace, labels: r.Labels, fields: r.fields, metadata: r.Metadata}, r)
	w.mu.Unlock()
	s.startOnce.Do(func() {
		var version string
		if s.objects, version, s.err = w.cluster.listFromServer(ctx, r, namespace); s.err == nil {
			slices.SortFunc(s.objects, byName)
			w.startWatch(ctx, s, version)
		}
	})
	return s.objects, s.err
}

func byName(a, b *model.Object) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// get returns a single object, and fetches it again only after it has changed. A metadata watch of its
// kind detects that. The watch starts first, so that it misses no deletion.
func (w *watchCache) get(ctx context.Context, r Resource, namespace, name string) (*model.Object, error) {
	r.Metadata = true
	r.Labels, r.Suffices = "", "" // The watch is shared, so it selects neither by label nor by name.
	w.mu.Lock()
	s := w.getOrAddStream(w.streamKeyForGets(r, namespace), r)
	key := getKey{s, namespace, name}
	cached := w.gets[key]
	if cached == nil {
		cached = &cachedGet{}
		w.gets[key] = cached
	}
	cached.lastUsed = s.lastUsed
	w.mu.Unlock()
	s.startOnce.Do(func() { w.startWatch(ctx, s, anyVersion) })
	cached.fetchOnce.Do(func() { cached.object, cached.err = w.cluster.fetch(ctx, r, namespace, name) })
	return cached.object, cached.err
}

// streamKeyForGets chooses the stream for the single objects of a namespace. The caller holds the lock.
func (w *watchCache) streamKeyForGets(r Resource, namespace string) streamKey {
	clusterWide := streamKey{group: r.Group, version: r.Version, resource: r.Name, metadata: true, invalidatesGets: true}
	namespaced := clusterWide
	namespaced.namespace = namespace
	switch {
	case w.streams[namespaced] != nil:
		return namespaced
	case w.streams[clusterWide] != nil:
		return clusterWide
	}
	namespaceWatches := 0
	for key := range w.streams {
		key.namespace = ""
		if key == clusterWide {
			namespaceWatches++
		}
	}
	if namespaceWatches < maxNamespaceWatches {
		return namespaced
	}
	return clusterWide
}
