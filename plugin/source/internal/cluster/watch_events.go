package cluster

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// queue is called by the goroutine of a watch. It keeps an event until applyEvents runs, so that the
// cache does not change while a command reads it, and it wakes that command.
func (w *watchCache) queue(e streamEvent) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if e.stream.key.invalidatesGets && e.object != nil && w.gets[e.getKey()] == nil {
		return // The watch covers the whole kind, but nobody has asked for this object.
	}
	if len(w.events) < maxEvents {
		w.events = append(w.events, e)
	}
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// overflowed reports whether events may have been lost, so that the cache must be discarded.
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
		case e.stream.key.invalidatesGets:
			changes = append(changes, w.invalidateGet(e)...)
		default:
			changes = append(changes, e.stream.apply(e)...)
		}
	}
	w.events = nil
	return changes, interrupted
}

// apply updates the list, and returns a change for the new version of the object and one for the old.
//
// Both matter, because an edit of its labels can move an object from one cluster to another.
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

// invalidateGet drops the cached object of an event, unless the cache already has that state.
func (w *watchCache) invalidateGet(e streamEvent) []Change {
	cached := w.gets[e.getKey()]
	switch {
	case cached == nil, cached.err != nil:
		return nil
	case e.kind == objectDeleted && cached.object == nil: // already known to be absent
		return nil
	case e.kind != objectDeleted && cached.object != nil && resourceVersion(cached.object) == resourceVersion(e.object):
		return nil
	}
	delete(w.gets, e.getKey())
	return []Change{{e.object.Reference(), e.object}}
}

func resourceVersion(o *model.Object) string { return o.Get("metadata", "resourceVersion").Text() }
