package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// targetFacts is what the manifests for one folder or Argo CD destination show about their management
// cluster. No manifest says whether the folders eu and us are applied to one cluster or to two. But if
// both install Cluster API, they must be two, and an upgrade in eu cannot roll the pools of us.
type targetFacts struct {
	key target.Key
	// hasMachines is true if it has clusters, pools or templates.
	hasMachines bool
	hasFlux     bool
	// controllers are the names of those that it installs, such as Cluster API and its providers.
	controllers map[string]bool
	// roots are the Kustomizations and Applications that no other one applies, such as an app of apps.
	roots map[render.ID]bool
}

// isOtherCluster reports whether two targets must be different clusters, because both have something
// that a cluster has only once: the same controller, a Flux installation, or a root unit of one name.
func (facts *targetFacts) isOtherCluster(other *targetFacts) bool {
	switch {
	case facts == other:
		return false
	case shareKey(facts.controllers, other.controllers):
		return true
	case facts.key.Destination != other.key.Destination:
		return false // one installation or root unit can reach a cluster under two names
	case facts.hasFlux && other.hasFlux:
		return true
	}
	return shareKey(facts.roots, other.roots)
}

// mayBeManagedBy reports whether the controller that installer installs may manage the machines of this target.
func (facts *targetFacts) mayBeManagedBy(controller string, installer *targetFacts) bool {
	if installer.key.Contains(facts.key) {
		return !facts.controllers[controller] // a subfolder inherits the controllers that it does not install itself
	}
	return !facts.isOtherCluster(installer)
}

func shareKey[K comparable](a, b map[K]bool) bool {
	for key := range a {
		if b[key] {
			return true
		}
	}
	return false
}

// targetIndex has the facts of each target that has machines or controllers.
type targetIndex struct {
	byKey map[target.Key]*targetFacts
	// withMachines and withControllers are in the order of the outcomes.
	withMachines, withControllers []*targetFacts
	// controllerInstalledBy maps each object that installs a controller to that controller's name.
	controllerInstalledBy map[model.Reference]string
}

func indexTargets(outcomes []*apply.Outcome, units *target.Comparison) *targetIndex {
	index := &targetIndex{byKey: map[target.Key]*targetFacts{}, controllerInstalledBy: map[model.Reference]string{}}
	for _, o := range outcomes {
		index.add(o)
	}

	for _, u := range target.DeliveredUnits(slices.Concat(units.Head, units.Base)) {
		facts := index.factsOf(u.Target)
		if u.Bootstrap {
			facts.hasFlux = true
		}
		if root := u.Root(); root != nil {
			facts.roots[root.ID] = true
		}
	}
	return index
}

func (index *targetIndex) factsOf(key target.Key) *targetFacts {
	if index.byKey[key] == nil {
		index.byKey[key] = &targetFacts{key: key, controllers: map[string]bool{}, roots: map[render.ID]bool{}}
	}
	return index.byKey[key]
}

func (index *targetIndex) add(o *apply.Outcome) {
	facts := index.factsOf(o.Target)
	if !facts.hasMachines && kinds.DescribesMachines(o.GroupKind) {
		facts.hasMachines = true
		index.withMachines = append(index.withMachines, facts)
	}

	controller := installedController(o)
	if controller == "" {
		return
	}
	if len(facts.controllers) == 0 {
		index.withControllers = append(index.withControllers, facts)
	}
	facts.controllers[controller] = true
	index.controllerInstalledBy[o.Reference] = controller
}

// installedController returns the name of the controller that an object installs on either side, or "".
// The CRD that shows the release of Cluster API counts as a controller with the CRD's name.
func installedController(o *apply.Outcome) string {
	for _, object := range slices.Concat(o.Desired, o.Old) {
		if in := install.Of(object); in != nil {
			return in.SingletonName()
		}
		if o.GroupKind == model.CRDKind && !install.CoreRelease(object).Version.IsZero() {
			return o.Name
		}
	}
	return ""
}

// separateClusters lists the targets that must be evaluated apart, so that no pool is judged by the
// controller of another cluster. It has both the target with the pool and the one with the controller.
func (index *targetIndex) separateClusters() []target.Key {
	var keys []target.Key
	for _, facts := range index.withMachines {
		if slices.ContainsFunc(index.withControllers, facts.isOtherCluster) {
			keys = append(keys, facts.key)
		}
	}
	for _, facts := range index.withControllers {
		if slices.ContainsFunc(index.withMachines, facts.isOtherCluster) {
			keys = append(keys, facts.key)
		}
	}
	return keys
}
