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
//   - A singleObject is the result of a get. The objects of one kind share a metadata-only watch, whose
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
	singles map[singleKey]*singleObject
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
	group, version, resource string
	namespace, labels, name  string
	metadata                 bool
	// forSingles marks a stream that keeps no objects, and only invalidates single objects.
	forSingles bool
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

type singleKey struct {
	stream          *watchStream
	namespace, name string
}

// singleObject is the result of a get. Its object is nil if it is absent or forbidden.
type singleObject struct {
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
		streams: map[streamKey]*watchStream{}, singles: map[singleKey]*singleObject{}, forbidden: map[streamKey]bool{},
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
	s := w.getOrAddStream(streamKey{group: r.Group, version: r.Version, resource: r.Name, namespace: namespace, labels: r.Labels, name: r.Suffices, metadata: r.Metadata}, r)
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
	r.Metadata, r.Labels, r.Suffices = true, "", ""
	w.mu.Lock()
	s := w.getOrAddStream(w.singlesKey(r, namespace), r)
	key := singleKey{s, namespace, name}
	single := w.singles[key]
	if single == nil {
		single = &singleObject{}
		w.singles[key] = single
	}
	single.lastUsed = s.lastUsed
	w.mu.Unlock()
	s.startOnce.Do(func() { w.startWatch(ctx, s, anyVersion) })
	single.fetchOnce.Do(func() { single.object, single.err = w.cluster.fetch(ctx, r, namespace, name) })
	return single.object, single.err
}

// singlesKey chooses the stream for the single objects of a namespace. The caller holds the lock.
func (w *watchCache) singlesKey(r Resource, namespace string) streamKey {
	clusterWide := streamKey{group: r.Group, version: r.Version, resource: r.Name, metadata: true, forSingles: true}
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

// queue keeps an event for the next round.
func (w *watchCache) queue(e streamEvent) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if e.stream.key.forSingles && e.object != nil && w.singles[e.singleKey()] == nil {
		return
	}
	if len(w.events) < maxEvents {
		w.events = append(w.events, e)
	}
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

func (w *watchCache) overflowed() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.events) == maxEvents
}

// applyEvents brings the objects up to date. interrupted is true if a watch that worked has ended.
func (w *watchCache) applyEvents() (changes []Change, interrupted bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, e := range w.events {
		switch {
		case e.kind == watchInterrupted:
			interrupted = interrupted || e.stream.isWatched()
			e.stream.end()
		case e.kind == watchFailed:
			e.stream.end()
		case e.stream.key.forSingles:
			changes = append(changes, w.invalidateSingle(e)...)
		default:
			changes = append(changes, e.stream.apply(e)...)
		}
	}
	w.events = nil
	return changes, interrupted
}

// apply updates the list, and returns a change for the new version of the object and one for the old.
func (s *watchStream) apply(e streamEvent) []Change {
	changes := []Change{{e.object.Reference(), e.object}}
	i, found := slices.BinarySearchFunc(s.objects, e.object, byName)
	if found {
		changes = append(changes, Change{e.object.Reference(), s.objects[i]})
	}
	switch {
	case found && e.kind == objectDeleted:
		s.objects = slices.Delete(s.objects, i, i+1)
	case found:
		s.objects[i] = e.object
	case e.kind != objectDeleted:
		s.objects = slices.Insert(s.objects, i, e.object)
	}
	return changes
}

// invalidateSingle drops the cached object of an event, unless the cache already has that state.
func (w *watchCache) invalidateSingle(e streamEvent) []Change {
	single := w.singles[e.singleKey()]
	switch {
	case single == nil, single.err != nil:
		return nil
	case e.kind == objectDeleted && single.object == nil: // already known to be absent
		return nil
	case e.kind != objectDeleted && single.object != nil && resourceVersion(single.object) == resourceVersion(e.object):
		return nil
	}
	delete(w.singles, e.singleKey())
	return []Change{{e.object.Reference(), e.object}}
}

func resourceVersion(o *model.Object) string { return o.Get("metadata", "resourceVersion").Text() }
