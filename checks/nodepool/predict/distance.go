package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// distance is how many minors a pool is behind its HostedCluster, now and after
// the change; ok is false when a version is missing.
type distance struct {
	pool, cluster version.Version
	// behind is negative when the pool is on a higher minor.
	behind int
	above  bool
	// upgrade is true when it is the change that takes the cluster there.
	upgrade bool
}

func (p *pool) distance() (distance, bool) {
	v := nodepool.Version(p.version.Value)
	if v.IsZero() || p.cluster.version.IsZero() {
		return distance{}, false
	}

	d := between(v, p.cluster.version)
	next := p.cluster.next
	upgrades := !next.IsZero() && version.Newer(next, p.cluster.version, version.Plain)
	if upgrades && !d.above {
		d = between(v, next)
		d.upgrade = true
	}
	return d, true
}

func between(pool, cluster version.Version) distance {
	behind := nodepool.Minor(cluster) - nodepool.Minor(pool)
	aboveByPatch := behind == 0 && newerPatch(pool, cluster)
	return distance{pool: pool, cluster: cluster, behind: behind, above: behind < 0 || aboveByPatch}
}

// newerPatch compares patch and pre-release of releases of one level.
func newerPatch(a, b version.Version) bool {
	if a.Patch() != b.Patch() {
		return a.Patch() > b.Patch()
	}
	return version.Newer(nodepool.Version("0.0.0"+suffix(a)), nodepool.Version("0.0.0"+suffix(b)), version.Plain)
}

func suffix(v version.Version) string {
	if v.Pre() == "" {
		return ""
	}
	return "-" + v.Pre()
}

// where names the HostedCluster's version in a sentence.
func (d distance) where() string {
	if d.upgrade {
		return d.cluster.String() + ", to which this change upgrades it"
	}
	return d.cluster.String()
}
