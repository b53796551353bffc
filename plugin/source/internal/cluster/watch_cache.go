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
	// longestRetry bounds the pause before a refused request is tried again. The pause is the
	// age of the connection, because a server that is starting refuses everything.
	longestRetry = 5 * time.Minute
	// maxEvents bounds the memory while the reader is blocked, for example on its output.
	maxEvents = 50_000
	// maxNamespaceWatches is in how many namespaces single objects of a kind are watched,
	// before one watch of the whole cluster serves the others.
	maxNamespaceWatches = 8
	// maxFailures is after how many failures in a row a watch counts as impossible.
	maxFailures = 3
)

// watchCache has what was read over one connection.
type watchCache struct {
	cluster *Cluster
	// watcher has no timeout for whole requests. Patience is that of the others, 0 for none.
	watcher  *rest.RESTClient
	patience time.Duration
	wake     chan<- struct{}

	opened, nextRetry time.Time
	// probed is when the server last showed that it is alive.
	probed  time.Time
	running sync.WaitGroup

	// mu guards what the requests of a round share with each other, and with the watches.
	mu      sync.Mutex
	streams map[streamKey]*watchStream
	singles map[singleKey]*single
	// forbidden are the watches that were refused since the last retry.
	forbidden map[streamKey]bool
	// failures counts the watches in a row that could not be opened, or ended early.
	failures map[streamKey]int
	// causes has the error with which each watch last failed, nil if it just ended.
	causes map[streamKey]error
	// events wait for the next round, so that a round sees one state.
	events []streamEvent
}

type streamKey struct {
	group, version, resource string
	namespace, labels, name  string
	metadata                 bool
	// singles is true for a stream that keeps no objects, and only outdates single ones.
	singles bool
}

// watchStream is a list that a watch keeps current.
type watchStream struct {
	key      streamKey
	resource Resource
	start    sync.Once
	// objects are sorted by namespace and name.
	objects []*model.Object
	// err is that of the list.
	err  error
	used time.Time
	// stop is nil unless a watch runs.
	stop context.CancelFunc
	// throttled is since when the server has answered the watch with 429, nil if it does not.
	throttled atomic.Pointer[time.Time]
	// answer has the last error of the server, which an event clears.
	answer atomic.Pointer[error]
}

type singleKey struct {
	stream          *watchStream
	namespace, name string
}

// single is an object that was asked for by name. It is nil if absent or refused.
type single struct {
	start  sync.Once
	object *model.Object
	err    error
	used   time.Time
}

func newWatchCache(c *Cluster, cfg *rest.Config, wake chan<- struct{}) (*watchCache, error) {
	unlimited := readerConfig(cfg)
	unlimited.Timeout = 0
	watcher, err := rest.UnversionedRESTClientFor(unlimited)
	if err != nil {
		return nil, unreachable(err)
	}
	c.cache = &watchCache{
		cluster: c, watcher: watcher, patience: cfg.Timeout, wake: wake, opened: time.Now(),
		streams: map[streamKey]*watchStream{}, singles: map[singleKey]*single{}, forbidden: map[streamKey]bool{},
		failures: map[streamKey]int{}, causes: map[streamKey]error{},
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

// stream finds or adds one. The caller holds the lock.
func (w *watchCache) stream(key streamKey, r Resource) *watchStream {
	s := w.streams[key]
	if s == nil {
		s = &watchStream{key: key, resource: r}
		w.streams[key] = s
	}
	s.used = time.Now()
	return s
}

// list asks the server only the first time. The result must not be changed.
func (w *watchCache) list(ctx context.Context, r Resource, namespace string) ([]*model.Object, error) {
	w.mu.Lock()
	s := w.stream(streamKey{group: r.Group, version: r.Version, resource: r.Name, namespace: namespace, labels: r.Labels, name: r.Suffices, metadata: r.Metadata}, r)
	w.mu.Unlock()
	s.start.Do(func() {
		var version string
		if s.objects, version, s.err = w.cluster.listed(ctx, r, namespace); s.err == nil {
			slices.SortFunc(s.objects, byName)
			w.watch(ctx, s, version)
		}
	})
	return s.objects, s.err
}

func byName(a, b *model.Object) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// get asks the server again only after the object has changed. A watch of the metadata of
// its kind tells that. It starts first, so that it misses no deletion.
func (w *watchCache) get(ctx context.Context, r Resource, namespace, name string) (*model.Object, error) {
	r.Metadata, r.Labels, r.Suffices = true, "", ""
	w.mu.Lock()
	s := w.stream(w.singlesKey(r, namespace), r)
	key := singleKey{s, namespace, name}
	one := w.singles[key]
	if one == nil {
		one = &single{}
		w.singles[key] = one
	}
	one.used = s.used
	w.mu.Unlock()
	s.start.Do(func() { w.watch(ctx, s, anyVersion) })
	one.start.Do(func() { one.object, one.err = w.cluster.fetch(ctx, r, namespace, name) })
	return one.object, one.err
}

// singlesKey chooses the stream for the single objects of a namespace. The caller holds the lock.
func (w *watchCache) singlesKey(r Resource, namespace string) streamKey {
	everywhere := streamKey{group: r.Group, version: r.Version, resource: r.Name, metadata: true, singles: true}
	own := everywhere
	own.namespace = namespace
	switch {
	case w.streams[own] != nil:
		return own
	case w.streams[everywhere] != nil:
		return everywhere
	}
	others := 0
	for key := range w.streams {
		if key.namespace = ""; key == everywhere {
			others++
		}
	}
	if others < maxNamespaceWatches {
		return own
	}
	return everywhere
}

// queue keeps an event for the next round.
func (w *watchCache) queue(e streamEvent) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if e.stream.key.singles && e.object != nil && w.singles[e.single()] == nil {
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
		case e.kind == watchBroke:
			broken = broken || e.stream.stop != nil
			e.stream.end()
		case e.kind == watchFailed:
			e.stream.end()
		case e.stream.key.singles:
			changes = append(changes, w.outdate(e)...)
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

// outdate forgets a single object, unless the event tells what is known already.
func (w *watchCache) outdate(e streamEvent) []Change {
	one := w.singles[e.single()]
	switch {
	case one == nil, one.err != nil:
		return nil
	case e.kind == objectDeleted && one.object == nil:
		return nil
	case e.kind != objectDeleted && one.object != nil && resourceVersion(one.object) == resourceVersion(e.object):
		return nil
	}
	delete(w.singles, e.single())
	return []Change{{e.object.Reference(), e.object}}
}

func resourceVersion(o *model.Object) string { return o.Get("metadata", "resourceVersion").Text() }

func isRefusal(err error) bool { return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) }

// expire forgets what no watch keeps current, and what nobody asks for any more.
func (w *watchCache) expire(ctx context.Context, now time.Time) []Change {
	retry := !now.Before(w.nextRetry)
	if retry {
		w.nextRetry = now.Add(min(now.Sub(w.opened), longestRetry))
		clear(w.forbidden)
	}
	var changes []Change
	for key, s := range w.streams {
		keep := s.stop != nil || key.singles && w.forbidden[key]
		if isRefusal(s.err) {
			keep = !retry || w.stillRefused(ctx, s)
		}
		if keep && now.Sub(s.used) < leaseTime {
			continue
		}
		s.end()
		delete(w.streams, key)
		if !key.singles {
			changes = append(changes, Change{Reference: model.Reference{GroupKind: s.resource.GroupKind(), Namespace: key.namespace}})
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for key, one := range w.singles {
		keep := one.err == nil && key.stream.stop != nil
		if isRefusal(one.err) {
			keep = !retry && w.streams[key.stream.key] == key.stream
		}
		if !keep || now.Sub(one.used) >= leaseTime {
			delete(w.singles, key)
			changes = append(changes, Change{model.Reference{GroupKind: key.stream.resource.GroupKind(), Namespace: key.namespace, Name: key.name}, one.object})
		}
	}
	return changes
}

// stillRefused spares the reader a change for a kind that its role leaves out on purpose.
func (w *watchCache) stillRefused(ctx context.Context, s *watchStream) bool {
	c := w.cluster
	_, err := c.read(ctx, s.resource, selected(c.request(s.resource, s.key.namespace), s.resource).Param("limit", "1"))
	return isRefusal(err)
}

func (w *watchCache) unwatched() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return resourceNames(w.unwatchedKeys())
}

func (w *watchCache) failure() error {
	w.mu.Lock()
	defer w.mu.Unlock()

	keys := w.unwatchedKeys()
	slices.SortFunc(keys, func(a, b streamKey) int { return cmp.Compare(a.resource, b.resource) })

	var refusal error
	for _, key := range keys {
		switch err := w.causes[key]; {
		case apierrors.IsForbidden(err):
			refusal = err
		case err != nil:
			return err
		}
	}
	return refusal
}

// unwatchedKeys needs the lock.
func (w *watchCache) unwatchedKeys() []streamKey {
	var keys []streamKey
	for key := range w.forbidden {
		if !key.singles {
			keys = append(keys, key)
		}
	}
	for key, one := range w.singles {
		// A refused object is not polled. The core group has the kinds that no shipped role may watch.
		if stream := key.stream.key; w.forbidden[stream] && one.err == nil && stream.group != "" {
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

func (w *watchCache) throttledBefore(at time.Time) []string {
	w.mu.Lock()
	defer w.mu.Unlock()

	var keys []streamKey
	for key, s := range w.streams {
		if since := s.throttled.Load(); since != nil && since.Before(at) {
			keys = append(keys, key)
		}
	}
	return resourceNames(keys)
}

func resourceNames(keys []streamKey) []string {
	return lists.Set(lists.Map(keys, func(key streamKey) string { return Resource{Group: key.group, Name: key.resource}.String() }))
}
