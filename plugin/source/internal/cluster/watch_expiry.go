package cluster

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// longestRetry limits the pause before a forbidden request is retried. The pause grows with the age of
// the connection, because a starting server refuses everything.
const longestRetry = 5 * time.Minute

func isRefusal(err error) bool { return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) }

// expire runs at each poll. It drops cache entries, and returns them as changes, so that the command
// reads them again if it still needs them:
//
//	The cached list or get             is dropped
//	was unused for leaseTime           now
//	was refused by the server          when refusals are retried; a list only if the refusal has ended
//	has no running watch               now, which is how it gets polled
//	is in use and watched              never
func (w *watchCache) expire(ctx context.Context, now time.Time) []Change {
	retryRefusals := !now.Before(w.nextRetry)
	if retryRefusals {
		w.nextRetry = now.Add(min(now.Sub(w.openedAt), longestRetry))
		clear(w.forbidden)
	}

	// Streams come first, because a get expires with the stream that watches its object.
	changes := w.expireStreams(ctx, now, retryRefusals)
	return append(changes, w.expireGets(now, retryRefusals)...)
}

// expireStreams drops streams, and ends their watches. A stream is either a cached list, or a watch
// without objects that only invalidates cached gets.
func (w *watchCache) expireStreams(ctx context.Context, now time.Time, retryRefusals bool) []Change {
	var changes []Change
	for key, s := range w.streams {
		if w.isStreamValid(ctx, s, retryRefusals) && now.Sub(s.lastUsed) < leaseTime {
			continue
		}
		s.end()
		delete(w.streams, key)
		if !key.invalidatesGets {
			wholeList := model.Reference{GroupKind: s.resource.GroupKind(), Namespace: key.namespace}
			changes = append(changes, Change{Reference: wholeList})
		}
	}
	return changes
}

func (w *watchCache) isStreamValid(ctx context.Context, s *watchStream, retryRefusals bool) bool {
	switch {
	case isRefusal(s.err):
		return !retryRefusals || w.stillRefused(ctx, s)
	case s.isWatched():
		return true
	}
	// If this stream went, its refused gets would go with it, and be requested again at every poll.
	return s.key.invalidatesGets && w.forbidden[s.key]
}

// expireGets drops cached objects that were read by name.
func (w *watchCache) expireGets(now time.Time, retryRefusals bool) []Change {
	w.mu.Lock()
	defer w.mu.Unlock()

	var changes []Change
	for key, get := range w.gets {
		if w.isGetValid(get, key.stream, retryRefusals) && now.Sub(get.lastUsed) < leaseTime {
			continue
		}
		delete(w.gets, key)
		ref := model.Reference{GroupKind: key.stream.resource.GroupKind(), Namespace: key.namespace, Name: key.name}
		changes = append(changes, Change{Reference: ref, Object: get.object})
	}
	return changes
}

func (w *watchCache) isGetValid(get *cachedGet, stream *watchStream, retryRefusals bool) bool {
	if isRefusal(get.err) {
		streamIsCached := w.streams[stream.key] == stream
		return streamIsCached && !retryRefusals
	}
	return get.err == nil && stream.isWatched()
}

// stillRefused repeats a refused list with limit 1. That avoids reporting a change at each retry for a
// kind that the role omits on purpose.
func (w *watchCache) stillRefused(ctx context.Context, s *watchStream) bool {
	c := w.cluster
	_, err := c.read(ctx, s.resource, withSelectors(c.request(s.resource, s.key.namespace), s.resource).Param("limit", "1"))
	return isRefusal(err)
}
