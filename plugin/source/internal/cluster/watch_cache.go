package cluster

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	// longestRetry limits the pause before a forbidden request is retried. The pause grows with the age
	// of the connection, because a starting server refuses everything.
	longestRetry = 5 * time.Minute
	// maxEvents bounds the memory while the reader is blocked, for example on its output.
	maxEvents = 50_000
	// maxNamespaceWatches limits the watches for single objects of one kind. Beyond it, one
	// cluster-wide watch serves the other namespaces.
	maxNamespaceWatches = 8
	// maxFailures is after how many failures in a row a watch counts as impossible.
	maxFailures = 3
)

// watchCache holds the lists (streams) and the objects read by name (singles) of one connection, and
// keeps them current with watches. The caller reads the cache in rounds. Events are queued during a
// round and applied between rounds; wake signals that one is waiting.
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

func (s *watchStream) end() {
	if s.stop != nil {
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

// applyEvents brings the objects up to date. Broken is true if a watch that worked has ended.
func (w *watchCache) applyEvents() (changes []Change, broken bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, e := range w.events {
		switch {
		case e.kind == watchInterrupted:
			broken = broken || e.stream.stop != nil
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
	return changes, broken
}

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

func isRefusal(err error) bool { return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) }

// expire drops the entries that no watch keeps current or that were unused for leaseTime, and returns
// them as changes, so that they are read again if needed. A refusal stays cached until the next retry.
func (w *watchCache) expire(ctx context.Context, now time.Time) []Change {
	retry := !now.Before(w.nextRetry)
	if retry {
		w.nextRetry = now.Add(min(now.Sub(w.openedAt), longestRetry))
		clear(w.forbidden)
	}
	var changes []Change
	for key, s := range w.streams {
		isWatched := s.stop != nil
		keep := isWatched || key.forSingles && w.forbidden[key]
		if isRefusal(s.err) {
			keep = !retry || w.stillRefused(ctx, s)
		}
		if keep && now.Sub(s.lastUsed) < leaseTime {
			continue
		}
		s.end()
		delete(w.streams, key)
		if !key.forSingles {
			changes = append(changes, Change{Reference: model.Reference{GroupKind: s.resource.GroupKind(), Namespace: key.namespace}})
		}
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	for key, single := range w.singles {
		keep := single.err == nil && key.stream.stop != nil
		if isRefusal(single.err) {
			keep = !retry && w.streams[key.stream.key] == key.stream
		}
		if !keep || now.Sub(single.lastUsed) >= leaseTime {
			delete(w.singles, key)
			changes = append(changes, Change{model.Reference{GroupKind: key.stream.resource.GroupKind(), Namespace: key.namespace, Name: key.name}, single.object})
		}
	}
	return changes
}

// stillRefused repeats a refused list with limit 1. That avoids reporting a change at each retry for a
// kind that the role omits on purpose.
func (w *watchCache) stillRefused(ctx context.Context, s *watchStream) bool {
	c := w.cluster
	_, err := c.read(ctx, s.resource, withSelectors(c.request(s.resource, s.key.namespace), s.resource).Param("limit", "1"))
	return isRefusal(err)
}

func (w *watchCache) unwatchedResources() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return resourceNames(w.unwatchedKeys())
}

// watchError returns why a watch is impossible. Any other error takes precedence over Forbidden.
func (w *watchCache) watchError() error {
	w.mu.Lock()
	defer w.mu.Unlock()

	keys := w.unwatchedKeys()
	slices.SortFunc(keys, func(a, b streamKey) int { return cmp.Compare(a.resource, b.resource) })

	var refusal error
	for _, key := range keys {
		switch err := w.lastErrors[key]; {
		case apierrors.IsForbidden(err):
			refusal = err
		case err != nil:
			return err
		}
	}
	return refusal
}

// unwatchedKeys returns the watches that are forbidden or keep failing. The caller holds the lock.
func (w *watchCache) unwatchedKeys() []streamKey {
	var keys []streamKey
	for key := range w.forbidden {
		if !key.forSingles {
			keys = append(keys, key)
		}
	}
	for key, single := range w.singles {
		// A forbidden object is not polled. Core kinds do not count, since our roles omit that watch on
		// purpose.
		if stream := key.stream.key; w.forbidden[stream] && single.err == nil && stream.group != "" {
			keys = append(keys, stream)
		}
	}
	for key, failures := range w.failures {
		if failures >= maxFailures {
			keys = append(keys, key)
		}
	}
	return keys
}

func (w *watchCache) resourcesThrottledBefore(at time.Time) []string {
	w.mu.Lock()
	defer w.mu.Unlock()

	var keys []streamKey
	for key, s := range w.streams {
		if since := s.throttledSince.Load(); since != nil && since.Before(at) {
			keys = append(keys, key)
		}
	}
	return resourceNames(keys)
}

func resourceNames(keys []streamKey) []string {
	return lists.SortedUnique(lists.Map(keys, func(key streamKey) string { return Resource{Group: key.group, Name: key.resource}.String() }))
}
