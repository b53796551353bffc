package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestOnlyARenewedLeaseKeepsAWatch(t *testing.T) {
	cache := &watchCache{streams: map[streamKey]*watchStream{}, gets: map[getKey]*cachedGet{}}
	ask := func(namespace string, at time.Time) {
		for _, gets := range []bool{false, true} {
			key := streamKey{namespace: namespace, invalidatesGets: gets}
			cache.streams[key] = &watchStream{key: key, lastUsed: at, stop: func() {}}
			if gets {
				cache.gets[getKey{cache.streams[key], namespace, "one"}] = &cachedGet{lastUsed: at}
			}
		}
	}
	expired := func(at time.Time) []string {
		return lists.Map(cache.expire(t.Context(), at), func(c Change) string { return c.Namespace + "/" + c.Name })
	}
	now := time.Now()
	ask("earlier", now.Add(-time.Second))
	ask("leased", now)
	lease := (&Watch{cache: cache}).Lease(now)
	assert.Empty(t, expired(now))

	now = now.Add(time.Hour)
	lease.Renew(now)
	assert.Equal(t, []string{"earlier/", "earlier/one"}, expired(now))
	assert.Equal(t, []string{"leased/", "leased/one"}, expired(now.Add(leaseTime)))
	lease.Renew(now.Add(time.Hour))
	assert.Empty(t, cache.streams)
}
