package cluster

import (
	"maps"
	"time"

	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

// removalDelay is how long an API must be missing to count as removed. A server that is
// starting lists only some, and the pools of the others would seem to be deleted.
const removalDelay = time.Minute

// watchedAPIs tracks which APIs a cluster serves.
type watchedAPIs struct {
	known *apiDiscovery
	// missingSince is zero while the server lists everything that is known.
	missingSince time.Time
}

// refresh repeats discovery, and reports whether the APIs changed. The cluster keeps the known APIs
// until a missing one has been gone for removalDelay.
func (a *watchedAPIs) refresh(c *Cluster, now time.Time) (changed bool, err error) {
	if a.known == nil {
		a.known = c.apis
		return false, nil
	}

	// c may be a new connection. It gets the known APIs, with its own client for further lookups.
	a.known.client = c.apis.client
	c.apis = a.known
	fresh, err := a.known.rediscover()
	if err != nil {
		a.missingSince = time.Time{} // The server may be restarting, so the delay begins anew.
		return false, err
	}
	before, after := a.known.names(), fresh.names()
	if !containsAll(after, before) {
		if a.missingSince.IsZero() {
			a.missingSince = now
		}
		if now.Sub(a.missingSince) < removalDelay {
			return false, nil
		}
	}
	a.known, c.apis = fresh, fresh
	a.missingSince = time.Time{}
	return !maps.Equal(before, after), nil
}

func containsAll(set, part map[string]bool) bool {
	for name := range part {
		if !set[name] {
			return false
		}
	}
	return true
}

// rediscover fetches the group versions again that d has fetched.
func (d *apiDiscovery) rediscover() (*apiDiscovery, error) {
	fresh := &apiDiscovery{client: d.client}
	for name, old := range d.groups {
		g, err := fresh.group(name)
		if err != nil {
			return nil, err
		}
		if g == nil {
			continue
		}
		for version := range old.resources {
			if _, err := fresh.resources(name, version, g); err != nil {
				return nil, err
			}
		}
	}
	return fresh, nil
}

// names returns every "group/version", and "group/version/resource" for the fetched versions.
func (d *apiDiscovery) names() map[string]bool {
	out := map[string]bool{}
	for name, g := range d.groups {
		for _, version := range g.versions {
			out[name+"/"+version] = true
			for _, r := range g.resources[version] {
				out[name+"/"+version+"/"+r.Name] = true
			}
		}
	}
	return out
}

// uncachedGetter is a Getter whose discovery has no cache on disk.
type uncachedGetter struct{ cfg *rest.Config }

func (d uncachedGetter) ToRESTConfig() (*rest.Config, error) { return d.cfg, nil }

func (d uncachedGetter) ToDiscoveryClient() (discovery.CachedDiscoveryInterface, error) {
	client, err := discovery.NewDiscoveryClientForConfig(readerConfig(d.cfg))
	if err != nil {
		return nil, err
	}
	client.UseLegacyDiscovery = true // a few groups are wanted, and the aggregated answer has all
	return uncached{client}, nil
}

type uncached struct{ discovery.DiscoveryInterface }

func (uncached) Fresh() bool { return true }
func (uncached) Invalidate() {}
