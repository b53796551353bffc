package cluster

import (
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Watch reads one cluster for a long time, in rounds. What a round lists or gets is kept and
// watched, so that later rounds cost the server nothing. What may not be watched is read
// again at each poll. Begin, Wait and Reset are called by one goroutine, between the rounds.
type Watch struct {
	name   string
	access func() Getter
	pause  func(begun time.Time) time.Duration
	// wake has a value if an event has come since the round began.
	wake chan struct{}

	// cache is nil while there is no connection.
	cache *watchCache
	// apis outlive a connection, because a server that is starting lists only some.
	apis watchedAPIs
	// begun is the start of the latest round, and polled that of the latest one that polled.
	begun, polled time.Time
	// nextPoll is zero until the round that polled has ended.
	nextPoll time.Time
	polls    int
}

// Change tells that an object came, changed or went. Without a Name it stands for all objects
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

// NewWatch prepares the access to the cluster of a context. Access is called for every
// connection, and should load the kubeconfig again. Pause is the time from the end of a poll
// to the next.
func NewWatch(name string, access func() Getter, pause func(begun time.Time) time.Duration) *Watch {
	return &Watch{name: name, access: access, pause: pause, wake: make(chan struct{}, 1)}
}

// Begin starts a round, and says what has changed since the one before. Until the next round,
// the cluster answers as of now. After an error here or in the round, call Reset.
func (w *Watch) Begin(ctx context.Context) (*Cluster, []Change, error) {
	w.forgetWake()
	w.begun = time.Now()
	if w.cache != nil && w.cache.overflowed() {
		w.Reset()
	}
	if w.cache == nil {
		return w.connect()
	}
	changes, broken := w.cache.applyEvents()
	if broken || !w.begun.Before(w.nextPoll) {
		w.polled, w.nextPoll = w.begun, time.Time{}
		if err := w.cache.probe(ctx, w.begun); err != nil {
			return nil, nil, err
		}
		changes = append(changes, w.cache.expire(ctx, w.begun)...)
		if w.polls++; w.polls%pollsPerDiscovery == 0 {
			differ, err := w.apis.renew(w.cache.cluster, w.begun)
			if err != nil {
				return nil, nil, err
			}
			if differ {
				changes = append(changes, Change{})
			}
		}
	}
	return w.cache.cluster, changes, nil
}

func (w *Watch) connect() (*Cluster, []Change, error) {
	w.polled, w.nextPoll = w.begun, time.Time{}
	cfg, err := w.access().ToRESTConfig()
	if err != nil {
		return nil, nil, unreachable(err)
	}
	c, err := NewCluster(direct{cfg}, w.name)
	if err != nil {
		return nil, nil, err
	}
	if _, err := w.apis.renew(c, w.begun); err != nil {
		return nil, nil, err
	}
	if w.cache, err = newWatchCache(c, cfg, w.wake); err != nil {
		return nil, nil, err
	}
	return c, []Change{{}}, nil
}

// Wait returns after an event, or when the next poll is due. It is false if the context has ended.
func (w *Watch) Wait(ctx context.Context) bool {
	if w.nextPoll.IsZero() {
		w.nextPoll = time.Now().Add(w.pause(w.polled))
	}
	// Under a steady stream of events, long rounds get longer pauses.
	pause := min(max(4*time.Since(w.begun), shortestPause), longestPause)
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
	w.forgetWake() // or a round that always fails would list everything again without a pause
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
	return w.cache.unwatched()
}

// Failure is why the kinds of Unwatched cannot be watched. It prefers any other error to a
// refusal, and is nil if the watches end without one.
func (w *Watch) Failure() error {
	if w.cache == nil {
		return nil
	}
	return w.cache.failure()
}

// Throttled names the kinds whose watch the server had answered with 429 for at least some time
// when the round began, sorted. Their objects may be out of date.
func (w *Watch) Throttled(atLeast time.Duration) []string {
	if w.cache == nil {
		return nil
	}
	return w.cache.throttledBefore(w.begun.Add(-atLeast))
}
