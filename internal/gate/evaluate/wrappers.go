package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A wrapper is an object that embeds manifests, such as an ExternalSecret or a Job's script.
// Where and when they are applied is not known, so they never get a verdict. This file finds
// the changes that are harmless even if they are applied.

// contents says what a change does to the manifests in a wrapper.
type contents int

const (
	// unknownContents may roll machines.
	unknownContents contents = iota
	// poolTemplates are all that the wrapper embeds, and only pools use them.
	poolTemplates
	// unaffectedPools are all that changes in the wrapper, and the rules say that they do not roll.
	unaffectedPools
)

func (a *accountant) judgeContents(s *scope, c *objectChange) contents {
	switch {
	case c.doubt != "":
		return unknownContents
	case a.embedsOnlyPoolTemplates(s, c):
		return poolTemplates
	case c.action == updated && s.keepsMachines(c):
		return unaffectedPools
	}
	return unknownContents
}

func (a *accountant) embedsOnlyPoolTemplates(s *scope, c *objectChange) bool {
	use := s.templateUse()
	for _, wrapper := range []*checks.Object{c.old, c.new} {
		if wrapper == nil {
			continue
		}
		for _, link := range kinds.Embedded(wrapper) {
			switch {
			case !kinds.IsTemplate(checks.GroupKind{Group: link.Group, Kind: link.Kind}):
				return false
			case !slices.ContainsFunc(use.ofPools, link.Names):
				return false // its users are elsewhere, and may be classes
			case wrapper == c.old && !use.embedded[link]:
				return false // it may be deleted under its pool
			case slices.ContainsFunc(a.scopes, func(other *scope) bool { return other.templateUse().classMayUse(link) }):
				return false
			}
		}
	}
	return true
}

// templateUse says who uses and embeds the templates of a scope.
type templateUse struct {
	// ofPools are the templates of pools and control planes after the change, and ofClasses
	// those of ClusterClasses and their topologies on either side.
	ofPools, ofClasses []checks.Reference
	// unseenClass is true if there is a ClusterClass whose templates are not known.
	unseenClass bool
	// embedded are the manifests in wrappers after the change.
	embedded map[kinds.Link]bool
}

func (u *templateUse) classMayUse(template kinds.Link) bool {
	return u.unseenClass || slices.ContainsFunc(u.ofClasses, template.Names)
}

func (s *scope) templateUse() *templateUse {
	if s.templates != nil {
		return s.templates
	}
	u := &templateUse{embedded: map[kinds.Link]bool{}}
	for _, side := range []*checks.Snapshot{s.desired, s.base} {
		if side == nil {
			continue
		}
		for _, o := range side.All() {
			_, owned := o.Label(ownedLabel)
			switch {
			case owned, o.GroupKind() == manifest.ClusterClass:
				u.ofClasses = append(u.ofClasses, manifest.References(o)...)
			case s.lacksClassOf(o):
				u.unseenClass = true
			case side != s.desired:
			case kinds.HasVerdict(o.GroupKind()):
				u.ofPools = append(u.ofPools, manifest.References(o)...)
			case !kinds.InAPI(o.Group()):
				u.addWrapper(o)
			}
		}
	}
	for _, o := range s.Outcomes() { // the sides lack the Clusters that are not reported
		if slices.ContainsFunc(o.Desired, s.lacksClassOf) {
			u.unseenClass = true
		}
	}
	for _, unit := range s.change.Units.Head {
		if unit.Pending && !unit.IsAddOn() && unit.Content.Has(manifest.Clusters|manifest.Machines) {
			u.unseenClass = true
		}
	}
	s.templates = u
	return u
}

func (s *scope) lacksClassOf(o *checks.Object) bool {
	class := checks.ClassOf(o)
	return class.Name != "" && find(class, s.desired, s.base) == nil
}

func (u *templateUse) addWrapper(o *checks.Object) {
	for _, link := range kinds.Embedded(o) {
		u.embedded[link] = true
		u.unseenClass = u.unseenClass || link.HasKind(manifest.ClusterClass)
	}
}

// goneForGood lists the classes and templates that leave, except the templates of pools that
// move into a wrapper.
func (s *scope) goneForGood() []*checks.Object {
	if len(s.Gone) == 0 {
		return nil
	}
	use := s.templateUse()
	return slices.DeleteFunc(slices.Clone(s.Gone), func(o *checks.Object) bool {
		link := kinds.Link{Group: o.Group(), Kind: o.Kind, Name: o.Name}
		return kinds.IsTemplate(o.GroupKind()) && use.embedded[link] && !use.classMayUse(link)
	})
}

// keepsMachines applies the ordinary rules to the manifests in both versions of a wrapper.
func (s *scope) keepsMachines(c *objectChange) bool {
	for _, f := range c.fields {
		if f.path[0] == "metadata" && c.mayAct(f) {
			return false
		}
	}
	old, oldIsPlain := unwrap(c.old)
	changed, isPlain := unwrap(c.new)
	if !oldIsPlain || !isPlain || old.shell != changed.shell {
		return false
	}
	before, after := checks.NewBuilder(), checks.NewBuilder()
	for i, o := range changed.manifests {
		if !editsPoolOnly(old.manifests[i], o) {
			return false
		}
		if !kinds.InAPI(o.Group()) {
			continue
		}
		if find(o.Reference(), s.desired, s.base) != nil {
			return false // applying it again may undo what the other definition says
		}
		before.Add(old.manifests[i])
		after.Add(o)
	}
	change, err := pipeline.Compare(&pipeline.Side{Plain: after.Snapshot()}, &pipeline.Side{Plain: before.Snapshot()}, pipeline.Mode{})
	if err != nil {
		return false
	}
	everything := func(*checks.Object) bool { return true }
	result, err := Run(change, Options{Settings: s.Settings, Selects: everything, Now: s.Now, Store: s.Store})
	return err == nil && result.keepsEveryMachine()
}

// editsPoolOnly is false for the edit of an object that pools outside the wrapper may depend on.
func editsPoolOnly(old, changed *checks.Object) bool {
	nothing := func(string, checks.Value) bool { return false }
	if old.Canonical(nothing) == changed.Canonical(nothing) {
		return true
	}
	roles := []kinds.Role{kinds.Pool, kinds.ControlPlane, kinds.Auxiliary}
	if !slices.Contains(roles, kinds.RoleOf(changed.GroupKind())) || old.APIVersion != changed.APIVersion {
		return false
	}
	// The manifest may be a patch, in which a field that is left out does not have its default.
	for _, f := range changedFields(old, changed) {
		inBoth := f.old.Exists() && f.new.Exists()
		if !inBoth && f.path[0] != "metadata" {
			return false
		}
	}
	return true
}

func (r *Result) keepsEveryMachine() bool {
	for i := range r.Rollouts {
		if pool := &r.Rollouts[i]; pool.Rolls != rollout.No || pool.ScaledDown > 0 {
			return false
		}
	}
	for i := range r.NodePools {
		if pool := &r.NodePools[i]; pool.Rolls != nodepool.No || pool.ScaledDown > 0 {
			return false
		}
	}
	for _, f := range r.Findings {
		if f.Severity == checks.Error || f.Rule == scaleDownRule {
			return false
		}
	}
	return !slices.ContainsFunc(r.Changes, func(c Change) bool { return c.Disposition == Unaccounted })
}

const scaleDownRule = "rollout/scale-down"
