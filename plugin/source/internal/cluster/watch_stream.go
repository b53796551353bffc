package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

type streamEventKind int

const (
	objectChanged streamEventKind = iota
	objectDeleted
	// watchBroke is the end of a watch that worked: the list is read again at once.
	watchBroke
	// watchFailed is the end of one that had just begun, or keeps ending: the list is read at the next poll.
	watchFailed
)

// streamEvent has no object if it is the end of the watch.
type streamEvent struct {
	stream *watchStream
	kind   streamEventKind
	object *model.Object
}

func (e streamEvent) single() singleKey {
	return singleKey{e.stream, e.object.Namespace, e.object.Name}
}

const (
	metadataItem = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
	// watchTime is after how long the server ends the first request. The reflector sets that of later ones.
	watchTime = 5 * time.Minute
	// steadyTime is how long a watch must last to count as working.
	steadyTime = time.Minute
	// throttleTime is how long the objects may grow old while the server answers with 429.
	throttleTime = 2 * time.Minute
	// anyVersion starts a watch at whatever the server's cache has. Without a version, the server
	// first waits for that cache to be current, which times out on old releases of etcd.
	anyVersion = "0"
)

// watch follows a stream from a resource version on. If that fails, the stream is polled.
func (w *watchCache) watch(round context.Context, s *watchStream, version string) {
	w.mu.Lock()
	forbidden := w.forbidden[s.key]
	w.mu.Unlock()
	if forbidden {
		return
	}
	ctx, stop := context.WithCancel(logr.NewContext(context.WithoutCancel(round), logr.Discard()))
	interrupt := context.AfterFunc(round, stop)
	first, err := w.open(ctx, s, version, watchTime)
	interrupt()

	// A list can be resumed at its version. Single objects have none, so a deletion could be missed.
	resumable := apierrors.IsTooManyRequests(err) && !s.key.singles
	if err != nil && !resumable {
		stop()
		w.noteRefusal(s.key, err)
		return
	}

	s.stop = stop
	w.running.Go(func() {
		if first != nil {
			defer first.Stop()
		}
		begun := time.Now()
		// Whatever ended the watch, the next list either cures it or reports it.
		_ = cache.NewReflector(w.listWatch(s, version, first), &watchedObject{}, eventStore{w, s}, 0).ListAndWatchWithContext(ctx)
		if ctx.Err() == nil {
			w.queue(streamEvent{stream: s, kind: w.noteEnd(s, time.Since(begun))})
		}
	})
}

// noteRefusal records a watch that could not be opened.
func (w *watchCache) noteRefusal(key streamKey, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.causes[key] = err
	if apierrors.IsForbidden(err) || apierrors.IsMethodNotSupported(err) {
		w.forbidden[key] = true
	} else {
		w.failures[key]++
	}
}

// noteEnd records the end of a watch, and says what sort of end it is.
func (w *watchCache) noteEnd(s *watchStream, lasted time.Duration) streamEventKind {
	w.mu.Lock()
	defer w.mu.Unlock()

	key := s.key
	delete(w.causes, key)
	if answer := s.answer.Load(); answer != nil {
		w.causes[key] = *answer
	}

	if lasted >= steadyTime {
		delete(w.failures, key)
		return watchBroke
	}

	w.failures[key]++
	if lasted < time.Second || w.failures[key] >= maxFailures {
		return watchFailed
	}
	return watchBroke
}

// listWatch gives the reflector a list that was read already, since its errors belong to the
// round. The first watch is open already, unless it is nil.
func (w *watchCache) listWatch(s *watchStream, version string, first watch.Interface) cache.ListerWatcher {
	r := &renewal{cache: w, stream: s, first: first}
	return listedFirst{&cache.ListWatch{
		ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
			return &metav1.List{ListMeta: metav1.ListMeta{ResourceVersion: version}}, nil
		},
		WatchFuncWithContext: r.next,
	}}
}

// renewal opens the successive watch requests of a stream.
type renewal struct {
	cache  *watchCache
	stream *watchStream
	first  watch.Interface
}

func (r *renewal) next(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	if open := r.first; open != nil {
		r.first = nil
		return open, nil
	}

	// The reflector would back off for ever, while the objects grow old. Without a version to
	// resume at, it could also miss a deletion.
	if since := r.stream.throttled.Load(); since != nil {
		if time.Since(*since) >= throttleTime || options.ResourceVersion == anyVersion {
			return nil, errThrottled
		}
	}

	next, err := r.cache.open(ctx, r.stream, options.ResourceVersion, time.Duration(*options.TimeoutSeconds)*time.Second)
	if err == nil || apierrors.IsTooManyRequests(err) {
		return next, err // after 429, the reflector backs off and resumes at the same version
	}
	// Without its type, the error ends the reflector.
	return nil, errors.New(err.Error())
}

var errThrottled = errors.New("the server keeps answering the watch with 429")

// noteAnswer records the server's error, and whether it throttles the watch. It can say so as
// the status of the request, or as an event.
func (s *watchStream) noteAnswer(err error) {
	s.answer.Store(&err)
	if !apierrors.IsTooManyRequests(err) {
		s.throttled.Store(nil)
		return
	}
	now := time.Now()
	s.throttled.CompareAndSwap(nil, &now)
}

type listedFirst struct{ *cache.ListWatch }

// IsWatchListSemanticsUnSupported keeps the reflector from streaming the list again.
func (listedFirst) IsWatchListSemanticsUnSupported() bool { return true }

// open makes one watch request. The request timeout applies only until the server answers.
func (w *watchCache) open(ctx context.Context, s *watchStream, version string, limit time.Duration) (watch.Interface, error) {
	ctx, cancel := context.WithTimeout(ctx, limit+time.Minute) // a connection can die without a sign
	if w.patience > 0 {
		defer time.AfterFunc(w.patience, cancel).Stop()
	}
	req := selected(w.watcher.Get().AbsPath(resourcePath(s.resource, s.key.namespace)), s.resource).
		Param("watch", "true").Param("allowWatchBookmarks", "true").Param("timeoutSeconds", strconv.Itoa(int(limit.Seconds()))).
		SetHeader("Accept", "application/json")
	if s.resource.Metadata {
		req.SetHeader("Accept", metadataItem)
	}
	req.Param("resourceVersion", cmp.Or(version, anyVersion))
	body, err := req.Stream(ctx)
	if err != nil {
		cancel()
		s.noteAnswer(err)
		return nil, err
	}
	decoder := &eventDecoder{cluster: w.cluster, stream: s, body: body, json: json.NewDecoder(body), cancel: cancel}
	return watch.NewStreamWatcherWithLogger(logr.Discard(), decoder, apierrors.NewClientErrorReporter(http.StatusInternalServerError, "GET", "ClientWatchDecoding")), nil
}

// watchedObject shows the reflector the resource version of a trimmed object.
type watchedObject struct {
	metav1.PartialObjectMetadata
	object *model.Object
}

// eventDecoder trims the objects of events as those of lists are.
type eventDecoder struct {
	cluster *Cluster
	stream  *watchStream
	shapes  tree.Shapes
	body    io.Closer
	json    *json.Decoder
	cancel  context.CancelFunc
}

func (d *eventDecoder) Decode() (watch.EventType, runtime.Object, error) {
	var event struct {
		Type   watch.EventType `json:"type"`
		Object json.RawMessage `json:"object"`
	}
	if err := d.json.Decode(&event); err != nil {
		return "", nil, err
	}
	switch event.Type {
	case watch.Error:
		status := &metav1.Status{}
		err := json.Unmarshal(event.Object, status)
		d.stream.noteAnswer(apierrors.FromObject(status))
		return event.Type, status, err
	case watch.Added, watch.Modified, watch.Deleted, watch.Bookmark:
		d.stream.noteAnswer(nil)
		v, err := parseAnswer(d.stream.resource, event.Object)
		if err != nil {
			return "", nil, err
		}
		out := &watchedObject{object: d.cluster.object(d.stream.resource, v, &d.shapes)}
		out.ResourceVersion = resourceVersion(out.object)
		return event.Type, out, nil
	}
	return "", nil, fmt.Errorf("unknown type of event %q", event.Type)
}

func (d *eventDecoder) Close() {
	d.cancel()
	_ = d.body.Close() // nothing more is read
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
