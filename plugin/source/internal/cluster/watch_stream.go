package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

type streamEventKind int

const (
	objectChanged streamEventKind = iota
	objectDeleted
	// watchInterrupted is the end of a watch that worked. The list is read again at once.
	watchInterrupted
	// watchFailed is the end of a watch that had just begun, or keeps ending. The list is read at the
	// next poll.
	watchFailed
)

// streamEvent has no object if it is the end of the watch.
type streamEvent struct {
	stream *watchStream
	kind   streamEventKind
	object *model.Object
}

func (e streamEvent) getKey() getKey {
	return getKey{e.stream, e.object.Namespace, e.object.Name}
}

const (
	metadataItem = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
	// firstWatchTimeout is the timeout of the first watch request. The reflector sets later ones.
	firstWatchTimeout = 5 * time.Minute
	// steadyTime is how long a watch must last to count as working.
	steadyTime = time.Minute
	// maxThrottleTime is how long a watch is retried while the server answers with 429.
	maxThrottleTime = 2 * time.Minute
	// anyVersion starts a watch at whatever the server's cache has. Without a version, the server
	// first waits for that cache to be current, which times out on old releases of etcd.
	anyVersion = "0"
)

// startWatch keeps a cached list current from a resource version on. It opens the first request itself,
// to learn at once whether the watch is allowed; if not, the list is polled instead. client-go's
// reflector then takes over that request, and renews it when it times out. When the reflector gives up,
// an event tells the cache to list again.
//
// The watch outlives roundCtx, which covers only the command's current round of reads.
func (w *watchCache) startWatch(roundCtx context.Context, s *watchStream, version string) {
	w.mu.Lock()
	forbidden := w.forbidden[s.key]
	w.mu.Unlock()
	if forbidden {
		return
	}
	// The end of the round cancels only the opening of the watch.
	ctx, stop := context.WithCancel(logr.NewContext(context.WithoutCancel(roundCtx), logr.Discard()))
	detachFromRound := context.AfterFunc(roundCtx, stop)
	first, err := w.open(ctx, s, version, firstWatchTimeout)
	detachFromRound()

	// After a 429, the reflector can retry at the version of the list. A watch that only invalidates
	// cached gets has no list and so no version, and would miss a deletion in the meantime.
	resumable := apierrors.IsTooManyRequests(err) && !s.key.invalidatesGets
	if err != nil && !resumable {
		stop()
		w.recordOpenError(s.key, err)
		return
	}

	s.stop = stop
	w.running.Go(func() {
		if first != nil {
			defer first.Stop()
		}
		begun := time.Now()
		// The next list either recovers from the error or reports it.
		_ = cache.NewReflector(w.listWatch(s, version, first), &watchedObject{}, eventStore{w, s}, 0).ListAndWatchWithContext(ctx)
		if ctx.Err() == nil {
			w.queue(streamEvent{stream: s, kind: w.recordEnd(s, time.Since(begun))})
		}
	})
}

func (w *watchCache) recordOpenError(key streamKey, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.lastErrors[key] = err
	if apierrors.IsForbidden(err) || apierrors.IsMethodNotSupported(err) {
		w.forbidden[key] = true
	} else {
		w.failures[key]++
	}
}

// recordEnd records the end of a watch, and returns watchInterrupted or watchFailed.
func (w *watchCache) recordEnd(s *watchStream, lasted time.Duration) streamEventKind {
	w.mu.Lock()
	defer w.mu.Unlock()

	key := s.key
	delete(w.lastErrors, key)
	if answer := s.serverError.Load(); answer != nil {
		w.lastErrors[key] = *answer
	}

	if lasted >= steadyTime {
		delete(w.failures, key)
		return watchInterrupted
	}

	w.failures[key]++
	if lasted < time.Second || w.failures[key] >= maxFailures {
		return watchFailed
	}
	return watchInterrupted
}

// listWatch returns the source for client-go's reflector. Its list is empty, because the cache has
// already read the real one. first is the watch that is already open, or nil.
func (w *watchCache) listWatch(s *watchStream, version string, first watch.Interface) cache.ListerWatcher {
	r := &watchOpener{cache: w, stream: s, first: first}
	return withoutWatchList{&cache.ListWatch{
		ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
			return &metav1.List{ListMeta: metav1.ListMeta{ResourceVersion: version}}, nil
		},
		WatchFuncWithContext: r.next,
	}}
}

// watchOpener opens the successive watch requests of a stream.
type watchOpener struct {
	cache  *watchCache
	stream *watchStream
	first  watch.Interface
}

func (r *watchOpener) next(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	if open := r.first; open != nil {
		r.first = nil
		return open, nil
	}

	// Give up after throttling: the reflector would back off for ever while the objects go stale.
	// Without a version to resume at, it could also miss a deletion.
	if since := r.stream.throttledSince.Load(); since != nil {
		if time.Since(*since) >= maxThrottleTime || options.ResourceVersion == anyVersion {
			return nil, errThrottled
		}
	}

	next, err := r.cache.open(ctx, r.stream, options.ResourceVersion, time.Duration(*options.TimeoutSeconds)*time.Second)
	if err == nil || apierrors.IsTooManyRequests(err) {
		return next, err // after 429, the reflector backs off and resumes at the same version
	}
	// Drop the error's type, so that the reflector ends instead of retrying.
	return nil, errors.New(err.Error())
}

var errThrottled = errors.New("the server keeps answering the watch with 429")

// recordServerError stores the error of a request or of an error event, and tracks throttling.
func (s *watchStream) recordServerError(err error) {
	s.serverError.Store(&err)
	if !apierrors.IsTooManyRequests(err) {
		s.throttledSince.Store(nil)
		return
	}
	now := time.Now()
	s.throttledSince.CompareAndSwap(nil, &now)
}

type withoutWatchList struct{ *cache.ListWatch }

// IsWatchListSemanticsUnSupported keeps the reflector from streaming the list again.
func (withoutWatchList) IsWatchListSemanticsUnSupported() bool { return true }

// open makes one watch request. The request timeout applies only until the server answers.
func (w *watchCache) open(ctx context.Context, s *watchStream, version string, limit time.Duration) (watch.Interface, error) {
	ctx, cancel := context.WithTimeout(ctx, limit+time.Minute) // a connection can die without a sign
	if w.requestTimeout > 0 {
		defer time.AfterFunc(w.requestTimeout, cancel).Stop()
	}
	req := withSelectors(w.watcher.Get().AbsPath(resourcePath(s.resource, s.key.namespace)), s.resource).
		Param("watch", "true").Param("allowWatchBookmarks", "true").Param("timeoutSeconds", strconv.Itoa(int(limit.Seconds()))).
		SetHeader("Accept", "application/json")
	if s.resource.Metadata {
		req.SetHeader("Accept", metadataItem)
	}
	req.Param("resourceVersion", cmp.Or(version, anyVersion))
	body, err := req.Stream(ctx)
	if err != nil {
		cancel()
		s.recordServerError(err)
		return nil, err
	}
	decoder := &eventDecoder{cluster: w.cluster, stream: s, body: body, json: json.NewDecoder(body), cancel: cancel}
	return watch.NewStreamWatcherWithLogger(logr.Discard(), decoder, apierrors.NewClientErrorReporter(http.StatusInternalServerError, "GET", "ClientWatchDecoding")), nil
}

// eventStore is the reflector's store. It only queues, and ignores the empty list.
type eventStore struct {
	cache  *watchCache
	stream *watchStream
}

func (s eventStore) Add(o any) error             { return s.queue(objectChanged, o) }
func (s eventStore) Update(o any) error          { return s.queue(objectChanged, o) }
func (s eventStore) Delete(o any) error          { return s.queue(objectDeleted, o) }
func (s eventStore) Replace([]any, string) error { return nil }
func (s eventStore) Resync() error               { return nil }

func (s eventStore) queue(kind streamEventKind, o any) error {
	watched, ok := o.(*watchedObject)
	if !ok {
		return fmt.Errorf("unexpected %T in a watch", o)
	}
	s.cache.queue(streamEvent{s.stream, kind, watched.object})
	return nil
}
