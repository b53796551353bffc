package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// versionSkew compares the release of a pool with that of its HostedCluster.
type versionSkew struct {
	pool, cluster version.Version
	// minorsBehind is negative when the pool is on a higher minor.
	minorsBehind int
	poolIsNewer  bool
	// afterUpgrade is true if cluster is the version to which the change upgrades it.
	afterUpgrade bool
}

// skew returns the pool's version skew after the change, or false if a version is unknown.
func (p *pool) skew() (versionSkew, bool) {
	v := nodepool.Version(p.newVersion.Value)
	if v.IsZero() || p.cluster.version.IsZero() {
		return versionSkew{}, false
	}

	atRest := p.cluster.versionAtRest(p.cluster.after)
	d := skewBetween(v, atRest)
	d.afterUpgrade = p.cluster.changesRelease() && version.Newer(atRest, p.cluster.version, version.IgnoreBuild)
	return d, true
}

// isReleaseNoWorseThanBase reports whether a refused release was refused before, or else whether the skew
// is at most as wide as it was.
func (p *pool) isReleaseNoWorseThanBase() bool {
	if p.releases().Refusal() != "" {
		return p.keepsRefusedRelease()
	}
	now, known := p.skew()
	base := p.releasesInBase()
	switch {
	case !known, p.cluster.before == nil, base.Wanted.IsZero(), base.Cluster.IsZero():
		return false
	case now.poolIsNewer:
		return !version.Newer(now.pool, base.Wanted, version.IgnoreBuild) && !version.Older(now.cluster, base.Cluster, version.IgnoreBuild)
	}
	return now.minorsBehind <= skewBetween(base.Wanted, base.Cluster).minorsBehind
}

func skewBetween(pool, cluster version.Version) versionSkew {
	behind := nodepool.Minor(cluster) - nodepool.Minor(pool)
	aboveByPatch := behind == 0 && newerPatch(pool, cluster)
	return versionSkew{pool: pool, cluster: cluster, minorsBehind: behind, poolIsNewer: behind < 0 || aboveByPatch}
}

// newerPatch reports whether a is newer than b by patch and pre-release alone.
func newerPatch(a, b version.Version) bool {
	if a.Patch() != b.Patch() {
		return a.Patch() > b.Patch()
	}
	return version.Newer(nodepool.Version("0.0.0"+preReleaseSuffix(a)), nodepool.Version("0.0.0"+preReleaseSuffix(b)), version.IgnoreBuild)
}

func preReleaseSuffix(v version.Version) string {
	if v.Pre() == "" {
		return ""
	}
	return "-" + v.Pre()
}

func (d versionSkew) clusterVersionText() string {
	if d.afterUpgrade {
		return d.cluster.String() + " after this change"
	}
	return d.cluster.String()
}
