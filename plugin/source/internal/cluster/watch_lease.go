package cluster

import "time"

// leaseTime is how long something is kept after it was last asked for, or its lease renewed.
const leaseTime = 5 * time.Minute

// Lease lists the entries of a Watch's cache from which a result was computed: lists (streams) and
// objects read by name (gets). While it is renewed, they stay watched even if nothing reads them.
type Lease struct {
	cache   *watchCache
	streams []streamKey
	gets    []getKey
	renewed time.Time
}

// Lease returns a lease on the entries used since a time in the current round. It ends with the
// connection.
func (w *Watch) Lease(since time.Time) *Lease {
	l := &Lease{cache: w.cache}
	w.cache.mu.Lock()
	defer w.cache.mu.Unlock()
	for key, s := range w.cache.streams {
		if !s.lastUsed.Before(since) {
			l.streams = append(l.streams, key)
		}
	}
	for key, cached := range w.cache.gets {
		if !cached.lastUsed.Before(since) {
			l.gets = append(l.gets, key)
		}
	}
	return l
}

// Renew marks the entries as used. Call it before Begin. Results can share a lease: further calls with
// the same time do nothing.
func (l *Lease) Renew(now time.Time) {
	if l.renewed.Equal(now) {
		return
	}
	l.renewed = now
	l.cache.mu.Lock()
	defer l.cache.mu.Unlock()
	for _, key := range l.streams {
		if s := l.cache.streams[key]; s != nil {
			s.lastUsed = now
		}
	}
	for _, key := range l.gets {
		if cached := l.cache.gets[key]; cached != nil {
			cached.lastUsed = now
		}
	}
}
