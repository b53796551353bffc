package cluster

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// unwatchedResources names the resources that have to be polled, for a warning to the user.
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
//
// A watch serves one of two purposes. It keeps a cached list up to date, or it only says when an object
// that was read by name must be read again (invalidatesGets).
func (w *watchCache) unwatchedKeys() []streamKey {
	var keys []streamKey

	// A list whose watch is forbidden is always polled.
	for key := range w.forbidden {
		if !key.invalidatesGets { // It serves a list.
			keys = append(keys, key)
		}
	}

	// An object that was read by name is polled only if the get succeeded. Core kinds cause no warning,
	// since the roles that we ship omit the watch of ConfigMaps on purpose.
	for object, get := range w.gets {
		stream := object.stream.key
		isPolled := w.forbidden[stream] && get.err == nil
		if isPolled && stream.group != corev1.GroupName {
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
