package cluster

import (
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Watch serves a command that reads one cluster repeatedly. One goroutine repeats these steps, which are
// called a round:
//
//  1. Begin applies the watch events that have arrived, and returns a Cluster.
//  2. The command lists and gets objects from that Cluster. Each result is cached and watched, so later
//     rounds send no request for it.
//  3. Wait blocks until an event arrives, or pollInterval has passed.
//
// Some results cannot be watched, as when a role grants list but not watch. So after each pollInterval,
// Begin also polls: it drops those results from the cache, and step 2 reads them from the server again.
type Watch struct {
	name           string
	loadKubeconfig func() Getter
	pollInterval   func(begun time.Time) time.Duration
	// wake has a value if an event has come since the round began.
	wake chan struct{}

	// cache is nil while there is no connection.
	cache *watchCache
	// apis outlive a connection, because a server that is starting lists only some.
	apis watchedAPIs
	// roundStart is the start of the latest round, and lastPoll of the latest round that polled, or
	// the time at which Begin failed.
	roundStart, lastPoll time.Time
	// nextPoll is zero until the round that polled has ended.
	nextPoll time.Time
	polls    int
}

// Change reports that an object was added, changed or deleted. Without a Name it stands for all objects
// of the kind in the namespace, and the zero value for everything.
type Change struct {
	model.Reference
	// Object is the version from before or after the change, nil if none is known.
	Object *model.Object
}

const (
	// pollsPerDiscovery sets how soon kinds that are installed later are found.
	pollsPerDiscovery = 3
	// A round follows an event after a pause, because one edit causes several events.
	shortestPause, longestPause = 250 * time.Millisecond, time.Second
)

// NewWatch returns a Watch for the kubeconfig context name. The access function is called for every
// connection, and should reload the kubeconfig. The pause function returns the time between polls.
func NewWatch(name string, access func() Getter, pause func(begun time.Time) time.Duration) *Watch {
	return &Watch{name: name, loadKubeconfig: access, pollInterval: pause, wake: make(chan struct{}, 1)}
}

// Begin starts a round, and returns what changed since the previous one. The Cluster shows one
// consistent state until the next round. After an error here or in the round, call Reset.
func (w *Watch) Begin(ctx context.Context) (*Cluster, []Change, error) {
	c, changes, err := w.beginRound(ctx)
	if err != nil {
		// Slow polls get longer pauses, but the wait for a server that cannot be reached must not delay the retry.
		w.lastPoll = time.Now()
	}
	return c, changes, err
}

func (w *Watch) beginRound(ctx context.Context) (*Cluster, []Change, error) {
	w.forgetWake()
	w.roundStart = time.Now()
	if w.cache != nil && w.cache.overflowed() {
		w.Reset()
	}
	if w.cache == nil {
		return w.connect()
	}

	changes, interrupted := w.cache.applyEvents()
	if !w.roundStart.Before(w.nextPoll) || interrupted {
		possibleChanges, err := w.poll(ctx)
		if err != nil {
			return nil, nil, err
		}
		changes = append(changes, possibleChanges...)
	}
	return w.cache.cluster, changes, nil
}

// poll checks the connection, and returns what may have changed without a watch event.
func (w *Watch) poll(ctx context.Context) ([]Change, error) {
	w.lastPoll, w.nextPoll = w.roundStart, time.Time{}
	if err := w.cache.probe(ctx, w.roundStart); err != nil {
		return nil, err
	}
	changes := w.cache.expire(ctx, w.roundStart)

	w.polls++
	if w.polls%pollsPerDiscovery != 0 {
		return changes, nil
	}
	apisChanged, err := w.apis.refresh(w.cache.cluster, w.roundStart)
	if err != nil {
		return nil, err
	}
	if apisChanged {
		changes = append(changes, Change{}) // anything may have changed
	}
	return changes, nil
}

func (w *Watch) connect() (*Cluster, []Change, error) {
	w.lastPoll, w.nextPoll = w.roundStart, time.Time{}
	cfg, err := w.loadKubeconfig().ToRESTConfig()
	if err != nil {
		return nil, nil, connectionError(err)
	}
	c, err := NewCluster(uncachedGetter{cfg}, w.name)
	if err != nil {
		return nil, nil, err
	}
	if _, err := w.apis.refresh(c, w.roundStart); err != nil {
		return nil, nil, err
	}
	if w.cache, err = newWatchCache(c, cfg, w.wake); err != nil {
		return nil, nil, err
	}
	return c, []Change{{}}, nil // everything is new
}

// Wait returns after an event, or when the next poll is due. It is false if the context has ended.
func (w *Watch) Wait(ctx context.Context) bool {
	if w.nextPoll.IsZero() {
		w.nextPoll = time.Now().Add(w.pollInterval(w.lastPoll))
	}
	// Under a steady stream of events, long rounds get longer pauses.
	pause := min(max(4*time.Since(w.roundStart), shortestPause), longestPause)
	poll := time.NewTimer(time.Until(w.nextPoll))
	defer poll.Stop()
	select {
	case <-ctx.Done():
	case <-poll.C:
	case <-w.wake:
		select {
		case <-ctx.Done():
		case <-poll.C:
		case <-time.After(pause):
		}
	}
	return ctx.Err() == nil
}

// Reset ends the watches and forgets the objects. The next round connects and reads again.
func (w *Watch) Reset() {
	if w.cache != nil {
		w.cache.close()
		w.cache = nil
	}
	w.forgetWake() // otherwise a round that always fails would repeat without a pause
}

func (w *Watch) forgetWake() {
	select {
	case <-w.wake:
	default:
	}
}

// Unwatched names the kinds that are polled because their watch is forbidden or keeps failing, sorted.
func (w *Watch) Unwatched() []string {
	if w.cache == nil {
		return nil
	}
	return w.cache.unwatchedResources()
}

// Failure returns why the kinds of Unwatched cannot be watched. It prefers other errors to Forbidden,
// and is nil if the watches ended without an error.
func (w *Watch) Failure() error {
	if w.cache == nil {
		return nil
	}
	return w.cache.watchError()
}

// Throttled names the kinds whose watch the server had answered with 429 for at least some time
// when the round began, sorted. Their objects may be out of date.
func (w *Watch) Throttled(atLeast time.Duration) []string {
	if w.cache == nil {
		return nil
	}
	return w.cache.resourcesThrottledBefore(w.roundStart.Add(-atLeast))
}
