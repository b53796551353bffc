package arrival

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// splitAtTopologyEntry lets a pool in a Cluster's topology be treated like one with its own manifest:
//
//	Field                                                    entryPath           rest
//	spec.topology.workers.machineDeployments[md-0].replicas  up to [md-0]        replicas
//	spec.topology.controlPlane.replicas                      up to controlPlane  replicas
//	spec.replicas                                            nil                 replicas
func (f field) splitAtTopologyEntry() (entryPath diff.Path, rest string) {
	text := f.path.String()
	for _, prefix := range []struct {
		text  string
		steps int // up to the entry, as in spec.topology.workers.machineDeployments[0]
	}{{"spec.topology.workers.", 5}, {"spec.topology.controlPlane.", 3}} {
		if strings.HasPrefix(text, prefix.text) && len(f.path) > prefix.steps {
			return f.path[:prefix.steps], f.path[prefix.steps:].String()
		}
	}
	return nil, strings.TrimPrefix(text, "spec.")
}

func (f field) isReplicas() bool {
	_, rest := f.splitAtTopologyEntry()
	return rest == "replicas"
}

func (f field) isAutoscaledIn(o *model.Object) bool {
	entryPath, _ := f.splitAtTopologyEntry()
	return poolspec.SizeIn(entryPath.In(o.Value)).Autoscaled()
}

// scalesOrUpgrades reports whether the edit sets the size or the version of a pool. That is worth
// waiting for even if it is no rollout, as for a deferred or empty pool, or a hosted control plane.
func (e *edit) scalesOrUpgrades(p *Pool) bool {
	if e == nil {
		return false
	}
	for _, f := range e.fields {
		entryPath, rest := f.splitAtTopologyEntry()
		switch {
		case entryPath != nil && !p.hasEntryAt(entryPath): // a field of another pool
		case rest == "replicas", strings.HasPrefix(rest, "autoScaling."):
			return true
		case f.isVersion():
			return true
		}
	}
	return false
}

func (f field) isVersion() bool {
	_, rest := f.splitAtTopologyEntry()
	return rest == "version" || rest == "topology.version" || rest == "template.spec.version"
}

// versionEdit finds the edited Kubernetes version in the pool's own object, or in its Cluster's topology.
func (p *Pool) versionEdit() (_ field, found bool) {
	for _, e := range p.edits {
		for _, f := range e.fields {
			entryPath, _ := f.splitAtTopologyEntry()
			if e.ref == p.Definition && f.isVersion() && (entryPath == nil || p.hasEntryAt(entryPath)) {
				return f, true
			}
		}
	}
	return field{}, false
}

// keepsMachines reports whether the change neither edits the version of a pool, nor may start a rollout.
func (p *Pool) keepsMachines() bool {
	_, editsVersion := p.versionEdit()
	return (p.Effect == Changed || p.Effect == Unblocked) && !editsVersion && !p.mayRoll
}

// hasEntryAt reports whether a path may lead to the pool's entry in a topology. An index may be that of any worker.
func (p *Pool) hasEntryAt(entryPath diff.Path) bool {
	last := entryPath[len(entryPath)-1]
	if p.Entry == "" { // It is the control plane.
		return last.Name == "controlPlane"
	}
	list := entryPath[len(entryPath)-2].Name
	return strings.EqualFold(list, p.Kind+"s") && (last.Kind == diff.ByIndex || last.Value == p.Entry)
}
