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

// deferral says how the annotations defer-upgrade and hold-upgrade-sequence affect a worker pool. While
// a deferred pool runs an older version than its Cluster, Cluster API applies no change to it at all.
// Manifests do not show that version: a pool that was deferred long ago may have missed an upgrade.
// The zero value stands for a pool that they do not affect.
type deferral int

const (
	deferredAndCurrent  deferral = iota + 1 // it runs the Cluster's new version, so edits reach it
	deferredAndBehind                       // it runs another version, so no edit reaches it
	deferredMaybeBehind                     // it stays deferred, and the base does not show its version
	resumedMaybeBehind                      // its deferral ends, and the base does not show its version
)

// resolveVersions finds the version of each worker pool before and after the change. It differs from
// the topology's if the entry has a version of its own (a pin), if an annotation defers the upgrade, or
// if the base shows the pool at an older version, and the change releases or redirects its upgrade.
func (t *topology) resolveVersions() {
	t.runningVersions = map[poolKey]string{}
	t.deferrals = map[poolKey]deferral{}
	if t.hadTopology() {
		t.keepsRequestedVersion = t.poolsKeepingRequestedVersion()
		t.resolveExistingPools()
	}
	t.after.versionOverrides = t.versionOverrides(t.new)
}

func (t *topology) resolveExistingPools() {
	deferredBefore, deferredAfter := deferredPools(t.old), deferredPools(t.new)
	for key, entry := range workerEntries(t.old) {
		knownVersion := cmp.Or(t.observedVersion(key), t.pinnedVersion(entry))
		running := cmp.Or(knownVersion, topologyVersion(t.old))
		t.runningVersions[key] = running
		deferred := deferredAfter[key] && t.pinnedVersion(entry) == ""

		versionBefore := running
		if t.keepsRequestedVersion[key] && !deferred { // The pool gets that version without this change too.
			versionBefore = cmp.Or(t.pinnedVersion(entry), topologyVersion(t.old))
		}
		if versionBefore != topologyVersion(t.old) {
			t.before.versionOverrides[key.String()] = versionBefore
		}

		mayBeBehind := deferredBefore[key] && knownVersion == ""
		switch {
		case deferred && running != topologyVersion(t.new):
			t.deferrals[key] = deferredAndBehind
		case deferred && mayBeBehind:
			t.deferrals[key] = deferredMaybeBehind
		case deferred:
			t.deferrals[key] = deferredAndCurrent
		case mayBeBehind:
			t.deferrals[key] = resumedMaybeBehind
		}
	}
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

// version returns the version of a pool in this state.
func (state *topologyState) version(key poolKey) string {
	return cmp.Or(state.versionOverrides[key.String()], topologyVersion(state.cluster))
}

// keepsVersion reports whether a pool is generated with the same version before and after the change.
func (t *topology) keepsVersion(key poolKey) bool {
	return t.before.version(key) == t.after.version(key)
}

// observedVersion returns the version of the pool's object in the base, or "".
func (t *topology) observedVersion(key poolKey) string {
	o := t.observedPool(key)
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
	if !t.assessment.Pins {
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
	for _, workerKind := range model.WorkerLists {
		sequenceHeld := false
		for _, e := range c.Get("spec", "topology", "workers", workerKind.Field).Items() {
			annotations := e.Find("metadata", "annotations")
			sequenceHeld = sequenceHeld || annotations.Find(wellknown.HoldUpgradeSequenceAnnotation).Present()
			out[poolKey{workerKind.Kind.Kind, e.Get("name").Text()}] = sequenceHeld || annotations.Find(wellknown.DeferUpgradeAnnotation).Present()
		}
	}
	return out
}
