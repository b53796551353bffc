package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// VersionOf is the Kubernetes version that an object asks for.
func VersionOf(o *model.Object) model.Value {
	if v := o.Get("spec", "template", "spec", "version"); v.Exists() {
		return v
	}
	return o.Get("spec", "version")
}

// ParseVersion is zero for a value that is no version.
func ParseVersion(v model.Value) version.Version { return version.ParseOrZero(v.Text()) }

// resolveVersions finds the pools whose version differs from the topology's: those with a version of
// their own (a pin), those whose upgrade an annotation defers, and those that the base (the old state)
// shows at an older version.
func (t *topology) resolveVersions() {
	t.runningVersions = map[poolKey]string{}
	t.deferralEnded = map[poolKey]bool{}
	t.deferredAndBehind = map[poolKey]Answer{}
	if t.old != nil {
		deferredAfter := deferredPools(t.new)
		deferredBefore := deferredPools(t.old)
		for key, e := range workerEntries(t.old) {
			knownVersion := cmp.Or(t.observedVersion(key), t.pinnedVersion(e))
			// A pool that was deferred, and whose version the base does not show, may run any older version.
			mayLag := knownVersion == "" && deferredBefore[key]
			if mayLag && !deferredAfter[key] {
				t.deferralEnded[key] = true
			}
			t.runningVersions[key] = cmp.Or(knownVersion, topologyVersion(t.old))
			if t.runningVersions[key] != topologyVersion(t.old) {
				t.before.versionOverrides[key.String()] = t.runningVersions[key]
			}
			if deferredAfter[key] && t.pinnedVersion(e) == "" {
				t.deferredAndBehind[key] = t.isBehind(key, mayLag)
			}
		}
	}
	t.after.versionOverrides = t.versionOverrides(t.new)
}

// isBehind says whether a deferred pool still has to be upgraded. mayLag is true if the pool was
// already deferred and the base does not show its version, which may then be any older one.
func (t *topology) isBehind(key poolKey, mayLag bool) Answer {
	switch {
	case t.runningVersions[key] != topologyVersion(t.new):
		return Yes
	case mayLag:
		return Unknown
	}
	return No
}

// versionOverrides returns the versions of the pinned and deferred pools of c, a Cluster after the
// change, where they differ from the topology's. A deferred pool keeps the version that it runs.
func (t *topology) versionOverrides(c *model.Object) map[string]string {
	out := map[string]string{}
	isDeferred := map[poolKey]bool(nil)
	if len(t.runningVersions) > 0 {
		isDeferred = deferredPools(c)
	}

	for key, e := range workerEntries(c) {
		version := t.pinnedVersion(e)
		if version == "" && isDeferred[key] {
			version = t.runningVersions[key]
		}
		if version != "" && version != topologyVersion(c) {
			out[key.String()] = version
		}
	}
	return out
}

// version returns the version of a pool on this side.
func (side *topologySide) version(key poolKey) string {
	return cmp.Or(side.versionOverrides[key.String()], topologyVersion(side.cluster))
}

// String returns the pool's key in the versions map of package engine.
func (k poolKey) String() string {
	if k.isControlPlane() {
		return "ControlPlane"
	}
	return k.kind + "/" + k.pool
}

// observedVersion returns the version of the pool's object in the base, or "".
func (t *topology) observedVersion(key poolKey) string {
	o := t.observedPools[clusterPoolKey{t.new.Namespace, t.new.Name, key}]
	if o == nil {
		return ""
	}
	return engine.WithV(o.Get("spec", "template", "spec", "version").Text())
}

// observedControlPlaneVersion returns "" for worker pools, and if the base lacks the control plane.
func (p *pool) observedControlPlaneVersion() string {
	if p.isWorkerEntry() || p.observed == nil {
		return ""
	}
	return engine.WithV(p.observed.Get("spec", "version").Text())
}

// pinnedVersion returns the entry's own version, if pins are supported.
func (t *topology) pinnedVersion(entry model.Value) string {
	if !t.Pins {
		return ""
	}
	return engine.WithV(entry.Get("version").Text())
}

func topologyVersion(c *model.Object) string {
	return engine.WithV(c.Get("spec", "topology", "version").Text())
}

// deferredPools reports for each pool whether its upgrade is deferred: by its own annotation, or by a
// hold on it or on an earlier pool.
func deferredPools(c *model.Object) map[poolKey]bool {
	out := map[poolKey]bool{}
	for _, workerKind := range workerKinds {
		sequenceHeld := false
		for _, e := range c.Get("spec", "topology", "workers", workerKind.listField).Items() {
			annotations := e.Find("metadata", "annotations")
			sequenceHeld = sequenceHeld || annotations.Find(wellknown.HoldUpgradeSequenceAnnotation).Present()
			out[poolKey{workerKind.kind.Kind, e.Get("name").Text()}] = sequenceHeld || annotations.Find(wellknown.DeferUpgradeAnnotation).Present()
		}
	}
	return out
}
