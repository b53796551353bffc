package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var newPoolBehind = Rule{Meta: model.Meta{
	ID: "pin/new-pool-behind", Severity: model.Warning,
	Title:  "A new pool starts behind the control plane",
	Why:    "The draft implementation accepts a new pool within the skew; the proposal does not cover this case, and its Machines must be able to join a newer control plane.",
	Fix:    "Start the pool at the topology version, unless it must be older.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  creation(cluster("v1.34.0", "md-0@v1.33.0")),
	Passes: creation(cluster("v1.34.0", "md-0@v1.34.0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.pinEdit() == addedWithPin && version.Older(p.pin, c.To(), version.BuildTags) {
		f := c.findPin(p, "the new %s starts at %s, behind the topology at %s", p, p.pin, c.To())
		out.Report(fix(f, "start the pool at %s, unless it must be older", c.To()))
	}
})}

var stalePoolRemoved = Rule{Meta: model.Meta{
	ID: "pin/stale-pool-removed", Severity: model.Info,
	Title:  "A pinned pool is deleted",
	Why:    "Removing an entry deletes the pool with its Machines; it does not unpin it.",
	Fix:    "None if you want to delete the pool. To unpin it, keep the entry and remove its version.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  update(cluster("v1.32.1", "md-1"), cluster("v1.32.1", "md-0@v1.31.4", "md-1")),
	Passes: update(cluster("v1.32.1", "md-0@v1.31.4", "md-1"), cluster("v1.32.1", "md-0@v1.31.4", "md-1")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.New == nil && p.wasPinned() {
		f := c.findPin(p, "%s, pinned to %s, is deleted with its Machines; it is not unpinned", p, p.oldPin)
		out.Report(fix(f, "to unpin the pool instead, keep the entry and remove its version"))
	}
})}

var poolReplaced = Rule{Meta: model.Meta{
	ID: "pin/pool-replaced", Severity: model.Warning,
	Title:  "A pinned pool is renamed, which replaces it",
	Why:    "Entries are matched by name: under a new name a new pool is created and the old one is deleted, with all its nodes.",
	Fix:    "Keep the name.",
	Source: "API types and webhooks of Cluster API",
	Fails:  update(cluster("v1.31.4", "md-new@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
	Passes: update(cluster("v1.31.4", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
}, Check: func(c *Change, out *model.Sink) {
	removed := map[string][]*Pool{}
	for _, p := range c.Pools {
		if p.New == nil && p.wasPinned() {
			key := p.likeness()
			removed[key] = append(removed[key], p)
		}
	}
	for _, p := range c.Pools {
		if p.pinEdit() != addedWithPin || len(removed) == 0 {
			continue
		}
		key := p.likeness()
		if len(removed[key]) == 0 {
			continue
		}
		old := removed[key][0]
		removed[key] = removed[key][1:]
		f := c.findPin(p, "%s is %s under another name: it is created, and %s is deleted with its Machines", p, old, old)
		out.Report(fix(f, "keep the name %s", old.Name))
	}
}}

// likeness is everything about an entry but its name.
func (p *Pool) likeness() string { return p.Lane.String() + canonical(p.entry().Value, "name") }

var classVersionRemoved = Rule{Meta: model.Meta{
	ID: "pin/class-version-removed", Severity: model.Error,
	Title:  "A class drops a version that a Cluster pins",
	Why:    "The ClusterClass webhook of the draft implementation refuses to remove a version that a Cluster of the class uses; without it the Cluster could not be edited any more.",
	Fix:    "Raise the pins first, then remove the version from the class.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  example(sampleArgs, []string{classYAML(sampleClass, "v1.32.1", "v1.33.0")}, cluster("v1.32.1", "md-0@v1.31.4").persisted(), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
	Passes: example(sampleArgs, []string{classYAML(sampleClass, "v1.31.4", "v1.32.1", "v1.33.0")}, cluster("v1.32.1", "md-0@v1.31.4").persisted(), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !p.kept() || !p.pinned() {
		return
	}
	if !c.classDrops(p.pin) {
		return
	}
	f := c.atClass(c.findPin(p, "ClusterClass %s no longer lists %s, to which %s of this Cluster is pinned", c.class.Name, p.pin, p))
	out.Report(fix(f, "raise the pin first, then remove %s from the class", p.pin))
})}

// classDrops reports whether the change takes a version out of the class that a persisted Cluster keeps.
func (c *Change) classDrops(v version.Version) bool {
	if c.class == nil || c.oldClass == nil {
		return false
	}
	if !c.classChanges || !c.Old.class.same(c.New.class) {
		return false
	}
	return c.oldClass.lists(v.String()) && !c.class.lists(v.String())
}
