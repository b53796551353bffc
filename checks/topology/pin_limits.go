package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinNotInClass = Rule{Meta: model.Meta{
	ID: "pin/not-in-class-versions", Severity: model.Error,
	Title:  "The class does not list a pin",
	Why:    "When a ClusterClass lists kubernetesVersions, a pin must match one exactly.",
	Fix:    "Use a version from the list, or add this one to the ClusterClass first.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  update(cluster("v1.32.1", "md-0@v1.31.9"), cluster("v1.32.1", "md-0@v1.31.4"), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
	Passes: update(cluster("v1.32.1", "md-0@v1.32.1"), cluster("v1.32.1", "md-0@v1.31.4"), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
}, Check: func(c *Change, out *model.Sink) {
	if c.pinned() {
		c.skipClass(out)
	}
	if c.class == nil {
		return
	}

	for _, p := range c.Pools {
		if !p.pinned() || c.class.lists(p.pin.String()) {
			continue
		}
		f := c.findPin(p, "the pin %s of %s is not among the kubernetesVersions of ClusterClass %s (%s)", p.pin, p, c.class.Name, names(c.class.versions))
		out.Report(fix(f, "use a version that the class lists"))
	}
}}

var pinAboveControlPlane = Rule{Meta: model.Meta{
	ID: "pin/above-control-plane", Severity: model.Error,
	Title: "A pin is above the control plane",
	Why: "A kubelet must never be newer than the API server. The limit is the lowest of the topology version before and after, and the control plane's " +
		"desired and running versions: a pool that is raised together with the topology would start before the control plane does. The whole version counts, with patch and pre-release.",
	Fix:    "Pin the pools that must not roll, raise the topology version, and raise this pin once the control plane runs it.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  update(cluster("v1.32.0", "md-0@v1.33.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: update(cluster("v1.32.4", "md-0@v1.32.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL: eachPinned("p.above",
		"'the pin ' + p.pin + ' is above the control plane, which goes through ' + variables.ceilings.join(', ') + ': pin the pools that must not roll, raise the topology version, and raise this pin once the control plane runs it'"),
}, Check: func(c *Change, out *model.Sink) {
	if c.Kind == Update && c.pinned() {
		c.skipControlPlane(out)
	}
	for _, p := range c.Pools {
		if !p.pinned() {
			continue
		}
		if limit, ok := c.exceededCeiling(p); ok {
			out.Report(c.above(p, limit))
		}
	}
}}

// exceededCeiling finds the lowest version that the pin is above.
func (c *Change) exceededCeiling(p *Pool) (limit version.Version, ok bool) {
	for _, v := range c.ceilings() {
		if version.Newer(p.pin, v, c.ceilingMode()) {
			limit, ok = version.Lowest(limit, v), true
		}
	}
	return limit, ok
}

func (c *Change) above(p *Pool, limit version.Version) model.Finding {
	f := c.findPin(p, "the pin %s of %s is above the control plane, whose lowest version during the change is %s", p.pin, p, limit)
	if version.SameRelease(limit, p.pin) || version.Compare(limit, p.pin, version.CoreOnly) == version.Equal {
		f.Message += "; only the pre-release or the build differs"
	}
	observed := []version.Version{c.To(), c.controlPlane.spec, c.controlPlane.lowest}
	if c.git && !slices.ContainsFunc(observed, func(v version.Version) bool { return !v.IsZero() && version.Newer(p.pin, v, c.ceilingMode()) }) {
		f = assume(f, "the cluster matches the base")
	}
	followers := c.named(func(other *Pool) bool { return other.kept() && !other.pinned() })
	if len(followers) > 0 && version.Newer(p.pin, c.To(), version.BuildTags) {
		return fix(f, "pin %s first, or they roll too; then raise the topology version to at least %s, and this pin once the control plane runs it", names(followers), p.pin)
	}
	return fix(f, "raise the topology version to at least %s first, and the pin once the control plane runs it", p.pin)
}

var maxMinorSkew = Rule{Meta: model.Meta{
	ID: "pin/max-minor-skew", Severity: model.Error,
	Title:  "A pinned or deferred pool is further behind than --max-minor-skew allows",
	Why:    "--max-minor-skew sets a stricter limit than the three minor versions that Kubernetes allows. With 0, only the patch version may differ.",
	Fix:    "Raise the pin or remove the annotation, or leave the topology where it is.",
	Source: "Cluster API issue 12466",
	Fails:  flagged(update(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.32.1", "md-0@v1.31.4")), "--max-minor-skew 0"),
	Passes: flagged(update(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.32.1", "md-0@v1.31.4")), "--max-minor-skew 1"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.MaxMinorSkew == nil || c.To().IsZero() {
		return
	}
	at := c.heldAt(p)
	if !c.behind(p) || version.Skew(c.To(), at) <= *c.MaxMinorSkew {
		return
	}
	f := c.findHeld(p, "%s is held at %s, %d minors behind %s; --max-minor-skew allows %d", p, at, version.Skew(c.To(), at), c.To(), *c.MaxMinorSkew)
	out.Report(fix(f, "%s", p.catchUp(version.MinorOf(c.To().Major(), c.To().Minor()-*c.MaxMinorSkew))))
})}

var annotationConflict = Rule{Meta: model.Meta{
	ID: "pin/annotation-conflict", Severity: model.Error,
	Title:  "A pinned pool also has a defer or hold annotation",
	Why:    "defer-upgrade and hold-upgrade-sequence apply to unpinned pools; the draft implementation refuses them on a pinned one. A hold on an earlier entry without a pin is fine and does not hold a pinned pool.",
	Fix:    "Remove the annotation from the pinned entry.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  update(cluster("v1.34.0", "md-0@v1.33.0+"+deferAnnotation), cluster("v1.34.0", "md-0@v1.33.0")),
	Passes: update(cluster("v1.34.0", "md-0@v1.33.0"), cluster("v1.34.0", "md-0@v1.33.0")),
	CEL:    eachPinned("p.pin != '' && p.keeper != ''", "'it is pinned to ' + p.pin + ' and carries ' + p.keeper + ': they cannot be combined'"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !p.pinned() || !p.New.defersOrHolds() {
		return
	}
	v, key := p.New.keeper()
	out.Report(fix(c.findEntry(p, v, "%s is pinned to %s and carries the annotation %s: they cannot be combined", p, p.pin, key), "remove the annotation"))
})}
