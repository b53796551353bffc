package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// VersionOf is the Kubernetes version that an object asks for.
func VersionOf(o *model.Object) model.Value {
	if v := o.Get("spec", "template", "spec", "version"); v.Exists() {
		return v
	}
	return o.Get("spec", "version")
}

// ParseVersion is zero for a value that is no version.
func ParseVersion(v model.Value) version.Version { return version.Read(v.Text()) }

const (
	deferAnnotation = "topology.cluster.x-k8s.io/defer-upgrade"
	holdAnnotation  = "topology.cluster.x-k8s.io/hold-upgrade-sequence"
)

// hold finds the pools that do not follow the version of the topology: those that
// a pin or an annotation keeps, and on the old side those that have not arrived.
func (t *topology) hold() {
	t.runs = map[madeKey]string{}
	t.released = map[madeKey]bool{}
	t.waits = map[madeKey]Answer{}
	if t.old != nil {
		held := deferred(t.new)
		before := deferred(t.old)
		for key, e := range entries(t.old) {
			known := cmp.Or(t.running(key), t.pin(e))
			mayLag := known == "" && before[key]
			if mayLag && !held[key] {
				t.released[key] = true
			}
			t.runs[key] = cmp.Or(known, topologyVersion(t.old))
			if t.runs[key] != topologyVersion(t.old) {
				t.before.versions[key.String()] = t.runs[key]
			}
			if held[key] && t.pin(e) == "" {
				t.waits[key] = t.behind(key, mayLag)
			}
		}
	}
	t.after.versions = t.kept(t.new)
}

// behind reports whether a deferred pool has an upgrade to come. The topology controller
// does not touch it before that, whatever else changes. One that was deferred before and
// was not observed may run any version up to that of the topology.
func (t *topology) behind(key madeKey, hidden bool) Answer {
	switch {
	case t.runs[key] != topologyVersion(t.new):
		return Yes
	case hidden:
		return Unknown
	}
	return No
}

// kept are the versions of the pools of a new side that do not follow its topology.
func (t *topology) kept(c *model.Object) map[string]string {
	out := map[string]string{}
	held := map[madeKey]bool(nil)
	if len(t.runs) > 0 {
		held = deferred(c)
	}

	for key, e := range entries(c) {
		version := t.pin(e)
		if version == "" && held[key] {
			version = t.runs[key]
		}
		if version != "" && version != topologyVersion(c) {
			out[key.String()] = version
		}
	}
	return out
}

// version is what a side asks of a pool.
func (v *view) version(key madeKey) string {
	return cmp.Or(v.versions[key.String()], topologyVersion(v.cluster))
}

// String is the key of the versions that the engine takes.
func (k madeKey) String() string {
	if k.pool == "" {
		return "ControlPlane"
	}
	return k.kind + "/" + k.pool
}

// running is the version that the observed object of a pool asks for.
func (t *topology) running(key madeKey) string {
	o := t.madeObjects[ownedKey{t.new.Namespace, t.new.Name, key}]
	if o == nil {
		return ""
	}
	return engine.WithV(o.Get("spec", "template", "spec", "version").Text())
}

// runningPlane is the version that the observed control plane asks for, empty for
// pools and where none was observed.
func (p *pool) runningPlane() string {
	if p.Pool != "" || p.seen == nil {
		return ""
	}
	return engine.WithV(p.seen.Get("spec", "version").Text())
}

// pin is the version of the entry itself, where pins are known.
func (t *topology) pin(entry model.Value) string {
	if !t.Pins {
		return ""
	}
	return engine.WithV(entry.Get("version").Text())
}

func topologyVersion(c *model.Object) string {
	return engine.WithV(c.Get("spec", "topology", "version").Text())
}

// deferred are the pools that an annotation keeps from a new version: their own,
// or that of a pool at which the sequence holds.
func deferred(c *model.Object) map[madeKey]bool {
	out := map[madeKey]bool{}
	for _, lane := range lanes {
		holds := false
		for _, e := range c.Get("spec", "topology", "workers", lane.list).Items() {
			annotations := e.Find("metadata", "annotations")
			holds = holds || annotations.Find(holdAnnotation).Present()
			out[madeKey{lane.kind.Kind, e.Get("name").Text()}] = holds || annotations.Find(deferAnnotation).Present()
		}
	}
	return out
}
