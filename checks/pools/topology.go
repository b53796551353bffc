package pools

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// findPendingVersion records an upgrade that the Cluster's topology requests and that has not reached
// the pool. It adds the upgrade to p.Why, the causes of the pool's rollout.
func (p *Pool) findPendingVersion() {
	if !p.inTopology() {
		return
	}

	wanted := p.cluster.Get("spec", "topology", "version")
	if pin := p.versionPin(); pin.Exists() {
		wanted = pin
	}

	from := version.ParseOrZero(p.Versions.Wanted)
	to := version.ParseOrZero(wanted.Text())
	if !version.Older(from, to, version.BuildTags) || from.IsZero() {
		return
	}

	p.pendingVersion = &Cause{
		Cause: rollout.Cause{Path: wanted.Path(), From: p.Versions.Wanted, To: withVPrefix(wanted.Text()), Position: p.cluster.At(wanted)},
		By:    lastEditor(p.cluster, wanted.Path()),
	}
	p.Versions.Wanted = p.pendingVersion.To
	p.Why = append(p.Why, *p.pendingVersion)
}

// versionPin returns the pool's own version in the Cluster's topology. It is absent if the controllers
// are known to ignore that field.
func (p *Pool) versionPin() model.Value {
	pin := p.topologyEntry().Get("version")
	if !pin.Exists() {
		return pin
	}

	release := install.Release{Version: version.ParseOrZero(p.fleet.Controllers)}
	if release.Version.IsZero() {
		release, _ = install.CoreReleases(p.fleet.Snapshot)
	}
	if release.IgnoresPins() {
		return model.Value{}
	}
	return pin
}

// inTopology reports whether the topology controller manages the pool. A Cluster with
// a topology can have other workers too.
func (p *Pool) inTopology() bool {
	if p.cluster == nil || !p.cluster.Get("spec", "topology").Exists() {
		return false
	}
	if p.topologyListField() == "" {
		return true
	}

	_, owned := p.Object.Label(wellknown.TopologyOwnedLabel)
	return p.Entry != "" || owned
}

func withVPrefix(text string) string { return "v" + strings.TrimPrefix(text, "v") }

// topologyListField returns the list in spec.topology.workers that has the pool, or "" for a control
// plane.
func (p *Pool) topologyListField() string {
	switch p.Object.GroupKind() {
	case MachineDeploymentKind:
		return "machineDeployments"
	case MachinePoolKind:
		return "machinePools"
	}
	return ""
}

func (p *Pool) topologyEntry() model.Value {
	for _, e := range p.cluster.Get("spec", "topology", "workers", p.topologyListField()).Items() {
		if p.Entry != "" && e.Get("name").Text() == p.Entry {
			return e
		}
	}
	return model.Value{}
}

// addWaitReasons adds to WaitingFor why the controllers wait by design. ForChain means that the upgrade
// goes one minor version at a time, and that another pool must finish a step first.
func (p *Pool) addWaitReasons() {
	if p.Rollout.How == rollout.OnDelete && p.outdatedCount() > 0 {
		p.WaitingFor = append(p.WaitingFor, ForDeletion)
	}
	if p.pendingVersion == nil {
		return
	}
	if isControlPlane := p.topologyListField() == ""; isControlPlane {
		if p.workersLagControlPlane() {
			p.WaitingFor = append(p.WaitingFor, ForChain)
		}
		return
	}

	byAnnotations := p.annotationWaitReasons()
	p.WaitingFor = append(p.WaitingFor, byAnnotations...)
	p.WaitingFor = append(p.WaitingFor, p.controlPlaneWaitReasons()...)
	if len(p.WaitingFor) == 0 && p.atUpgradeConcurrencyLimit() {
		p.WaitingFor = append(p.WaitingFor, ForConcurrency)
	}
}

// annotationWaitReasons returns ForHold if this or an earlier entry of the topology has the hold
// annotation, and ForDefer if this entry has the defer annotation.
func (p *Pool) annotationWaitReasons() []string {
	var entryAnnotations []plan.Mark
	for _, e := range p.cluster.Get("spec", "topology", "workers", p.topologyListField()).Items() {
		annotation := func(key string) bool { return e.Get("metadata", "annotations", key).Present() }
		entryAnnotations = append(entryAnnotations, plan.Mark{Defer: annotation(wellknown.DeferUpgradeAnnotation), Hold: annotation(wellknown.HoldUpgradeSequenceAnnotation)})
		if e.Get("name").Text() != p.Entry {
			continue
		}

		ownAnnotations := entryAnnotations[len(entryAnnotations)-1]
		// KeepBack returns for each entry whether it must wait. Clear the pool's own defer annotation,
		// so that only holds count.
		entryAnnotations[len(entryAnnotations)-1].Defer = false
		var out []string
		if heldEntries := plan.KeepBack(entryAnnotations); heldEntries[len(entryAnnotations)-1] {
			out = append(out, ForHold)
		}
		if ownAnnotations.Defer {
			out = append(out, ForDefer)
		}
		return out
	}
	return nil
}

// controlPlaneWaitReasons returns ForControlPlane if the control plane must upgrade first, and also
// ForChain if that takes several minor versions.
func (p *Pool) controlPlaneWaitReasons() []string {
	controlPlane := p.controlPlane()
	if controlPlane == nil {
		return nil
	}

	wanted := version.ParseOrZero(p.pendingVersion.To)
	specVersion := version.ParseOrZero(controlPlane.Get("spec", "version").Text())
	runningVersion := version.ParseOrZero(controlPlane.Get("status", "version").Text())
	switch {
	case version.Older(specVersion, wanted, version.IgnoreBuild):
		out := []string{ForControlPlane}
		if wanted.Minor()-version.ParseOrZero(p.pendingVersion.From).Minor() > 1 {
			out = append(out, ForChain)
		}
		return out
	case !runningVersion.IsZero() && version.Older(runningVersion, wanted, version.IgnoreBuild):
		return []string{ForControlPlane}
	}
	return nil
}

func (p *Pool) controlPlane() *model.Object {
	return p.resolveRef(p.cluster.Get("spec", "controlPlaneRef"))
}

// workers are the MachineDeployments of the Cluster.
func (p *Pool) workers() []*model.Object {
	return p.fleet.deploymentsByCluster[model.Reference{GroupKind: ClusterKind, Namespace: p.Namespace, Name: p.Cluster}]
}

// workersLagControlPlane reports whether workers have to follow before the control plane
// takes its next step.
func (p *Pool) workersLagControlPlane() bool {
	controlPlaneVersion := version.ParseOrZero(p.Object.Get("spec", "version").Text())
	return slices.ContainsFunc(p.workers(), func(o *model.Object) bool {
		return version.Older(version.ParseOrZero(o.Get("spec", "template", "spec", "version").Text()), controlPlaneVersion, version.IgnoreBuild) || p.fleet.isUpgrading(o)
	})
}

func (p *Pool) atUpgradeConcurrencyLimit() bool {
	text, _ := p.cluster.Annotation(wellknown.UpgradeConcurrencyAnnotation)
	limit, err := strconv.Atoi(text)
	if err != nil || limit < 1 {
		limit = 1
	}
	return len(p.otherUpgradingWorkers()) >= limit
}

func (p *Pool) otherUpgradingWorkers() []*model.Object {
	return lists.Filter(p.workers(), func(o *model.Object) bool { return o != p.Object && p.fleet.isUpgrading(o) })
}

// isUpgrading reports whether a MachineDeployment has machines of another version than its spec.
func (f *fleet) isUpgrading(md *model.Object) bool {
	wanted := md.Get("spec", "template", "spec", "version").Text()
	return slices.ContainsFunc(f.children(machineSetKind, md), func(set *model.Object) bool {
		return reportedReplicas(set) > 0 && set.Get("spec", "template", "spec", "version").Text() != wanted
	})
}
