package pipeline

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Rules find a controller such as Cluster API without any reference to it, so a scope
// must not see that of another management cluster. Where it is not known whether two targets
// are one cluster, the controller stays visible: its upgrade may roll the other's pools.

// site is what a target shows about its management cluster.
type site struct {
	key target.Key
	// hasMachines is true if it has clusters, pools or templates.
	hasMachines bool
	hasFlux     bool
	// controllers and roots are the names of its controllers and root units.
	controllers map[string]bool
	roots       map[render.ID]bool
}

// isOtherCluster reports whether two targets both have what a cluster has once: the same
// controller, a Flux installation, or a root unit of one name.
func (s *site) isOtherCluster(other *site) bool {
	switch {
	case s == other:
		return false
	case overlap(s.controllers, other.controllers):
		return true
	case s.key.Destination != other.key.Destination:
		return false // one installation or root unit can reach a cluster under two names
	case s.hasFlux && other.hasFlux:
		return true
	}
	return overlap(s.roots, other.roots)
}

// mayRun reports whether a controller that some target installs may manage the machines of this one.
func (s *site) mayRun(controller string, installer *site) bool {
	if installer.key.Contains(s.key) {
		return !s.controllers[controller] // an environment inherits those that it lacks
	}
	return !s.isOtherCluster(installer)
}

func overlap[K comparable](a, b map[K]bool) bool {
	for key := range a {
		if b[key] {
			return true
		}
	}
	return false
}

// sites describes the targets that have machines or controllers.
type sites struct {
	byKey map[target.Key]*site
	// withMachines and withControllers are in the order of the outcomes.
	withMachines, withControllers []*site
	// controllers names the controller that the objects of a name install.
	controllers map[model.Reference]string
}

func findSites(outcomes []*apply.Outcome, units *target.Comparison) *sites {
	all := &sites{byKey: map[target.Key]*site{}, controllers: map[model.Reference]string{}}
	for _, o := range outcomes {
		all.add(o)
	}

	for _, u := range target.Awake(slices.Concat(units.Head, units.Base)) {
		s := all.of(u.Target)
		if u.Bootstrap {
			s.hasFlux = true
		}
		if root := u.Root(); root != nil {
			s.roots[root.ID] = true
		}
	}
	return all
}

func (all *sites) of(key target.Key) *site {
	if all.byKey[key] == nil {
		all.byKey[key] = &site{key: key, controllers: map[string]bool{}, roots: map[render.ID]bool{}}
	}
	return all.byKey[key]
}

func (all *sites) add(o *apply.Outcome) {
	s := all.of(o.Target)
	if !s.hasMachines && kinds.Describes(o.GroupKind) {
		s.hasMachines = true
		all.withMachines = append(all.withMachines, s)
	}

	controller := installedBy(o)
	if controller == "" {
		return
	}
	if len(s.controllers) == 0 {
		all.withControllers = append(all.withControllers, s)
	}
	s.controllers[controller] = true
	all.controllers[o.Reference] = controller
}

// installedBy names the controller that an object installs on either side, "" if none. The CRD
// that shows the release of Cluster API counts as one, under its own name.
func installedBy(o *apply.Outcome) string {
	for _, object := range slices.Concat(o.Desired, o.Old) {
		if in := install.Of(object); in != nil {
			return in.Controller.Name
		}
		if o.GroupKind == manifest.CRD && !install.CoreRelease(object).Version.IsZero() {
			return o.Name
		}
	}
	return ""
}

// separateClusters lists each target with machines that is another cluster than one with
// controllers, and the reverse.
func (all *sites) separateClusters() []target.Key {
	var keys []target.Key
	for _, s := range all.withMachines {
		if slices.ContainsFunc(all.withControllers, s.isOtherCluster) {
			keys = append(keys, s.key)
		}
	}
	for _, s := range all.withControllers {
		if slices.ContainsFunc(all.withMachines, s.isOtherCluster) {
			keys = append(keys, s.key)
		}
	}
	return keys
}

// visibleController picks the copy of a controller that a scope is judged by, nil for none:
// its own, else one that may manage its machines.
func (p *partition) visibleController(copies namesakes, scope target.Key) *apply.Outcome {
	own := lists.Filter(copies, func(o *apply.Outcome) bool { return p.keys.of(o.Target) == scope })
	if len(own) > 0 {
		return changedOrFirst(own)
	}

	possible := lists.Filter(copies, func(o *apply.Outcome) bool { return p.mayManage(o, scope) })
	if len(possible) == 0 {
		return nil
	}
	return cmp.Or(nearestCopyAbove(possible, scope), changedOrFirst(possible))
}

// mayManage reports whether a controller from outside of a scope may manage any machines in it.
func (p *partition) mayManage(o *apply.Outcome, scope target.Key) bool {
	if p.apartByNames(o.Target, scope) {
		return false
	}

	controller := p.sites.controllers[o.Reference]
	installer := p.sites.of(o.Target)
	return slices.ContainsFunc(p.machineSites[scope], func(s *site) bool { return s.mayRun(controller, installer) })
}

// apartByNames reports whether contested names put two targets into different environments.
func (p *partition) apartByNames(a, b target.Key) bool {
	a = p.keysByNames.of(a)
	b = p.keysByNames.of(b)
	if a == outermost || b == outermost {
		return false
	}
	return a != b
}

// changedOrFirst keeps an unchanged copy from hiding an upgrade.
func changedOrFirst(copies namesakes) *apply.Outcome {
	if i := slices.IndexFunc(copies, (*apply.Outcome).Changes); i >= 0 {
		return copies[i]
	}
	return copies[0]
}
