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

// expire drops the entries that no watch keeps current or that were unused for leaseTime, and returns
// them as changes, so that they are read again if needed. A refusal stays cached until the next retry.
func (w *watchCache) expire(ctx context.Context, now time.Time) []Change {
	retryRefusals := !now.Before(w.nextRetry)
	if retryRefusals {
		w.nextRetry = now.Add(min(now.Sub(w.openedAt), longestRetry))
		clear(w.forbidden)
	}

	// Streams come first, because a single object expires with the stream that watches it.
	changes := w.expireStreams(ctx, now, retryRefusals)
	return append(changes, w.expireSingles(now, retryRefusals)...)
}

// expireStreams drops cached lists, and ends their watches.
func (w *watchCache) expireStreams(ctx context.Context, now time.Time, retryRefusals bool) []Change {
	var changes []Change
	for key, s := range w.streams {
		// A forbidden stream for single objects stays, so that their cached refusals do too.
		keep := s.isWatched() || key.forSingles && w.forbidden[key]
		if isRefusal(s.err) {
			keep = !retryRefusals || w.stillRefused(ctx, s)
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
	return changes
}

// expireSingles drops cached objects that were read by name.
func (w *watchCache) expireSingles(now time.Time, retryRefusals bool) []Change {
	w.mu.Lock()
	defer w.mu.Unlock()

	var changes []Change
	for key, single := range w.singles {
		keep := single.err == nil && key.stream.isWatched()
		if isRefusal(single.err) {
			streamIsCached := w.streams[key.stream.key] == key.stream
			keep = streamIsCached && !retryRefusals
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
