package pools

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// findPendingTopologyUpgrade returns an upgrade that the Cluster's topology requests, and that the topology
// controller has not written to the pool's spec yet. It returns nil if there is none.
func (p *Pool) findPendingTopologyUpgrade() *Cause {
	if !p.inTopology() {
		return nil
	}

	wanted := p.cluster.Get("spec", "topology", "version")
	if pin := p.versionPin(); pin.Exists() {
		wanted = pin
	}

	from := version.ParseOrZero(p.Versions.Wanted)
	to := version.ParseOrZero(wanted.Text())
	if !version.Older(from, to, version.BuildTags) || from.IsZero() {
		return nil
	}

	return &Cause{
		Cause: rollout.Cause{Path: wanted.Path(), From: p.Versions.Wanted, To: withVPrefix(wanted.Text()), Position: p.cluster.At(wanted)},
		By:    lastEditor(p.cluster, wanted.Path()),
	}
}

// versionPin returns the pool's own version in the Cluster's topology.
func (p *Pool) versionPin() model.Value {
	return p.pinOf(p.topologyEntry(p.workerList().Field, p.Entry))
}

// isUnpinnedWorker reports whether a MachineDeployment of the pool's Cluster has no version of its own in the topology.
func (p *Pool) isUnpinnedWorker(md *model.Object) bool {
	name, _ := md.Label(wellknown.TopologyDeploymentNameLabel)
	return !p.pinOf(p.topologyEntry("machineDeployments", name)).Exists()
}

// pinOf returns the version in an entry of the topology. It is absent if the controllers are known to
// ignore that field.
func (p *Pool) pinOf(entry model.Value) model.Value {
	pin := entry.Get("version")
	if !pin.Exists() {
		return pin
	}

	release := install.Release{Version: version.ParseOrZero(p.input.Controllers)}
	if release.Version.IsZero() {
		release, _ = install.CoreReleases(p.input.Snapshot)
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
	if p.isControlPlane() {
		return true
	}

	_, owned := p.Object.Label(wellknown.TopologyOwnedLabel)
	return p.Entry != "" || owned
}

func withVPrefix(text string) string { return "v" + strings.TrimPrefix(text, "v") }

// workerList returns the list in spec.topology.workers that has the pool. It is zero for a control plane.
func (p *Pool) workerList() model.WorkerList {
	list, _ := lists.Find(model.WorkerLists, func(list model.WorkerList) bool { return list.Kind == p.Object.GroupKind() })
	return list
}

func (p *Pool) isControlPlane() bool { return p.workerList().Field == "" }

func (p *Pool) topologyEntry(listField, name string) model.Value {
	if name == "" {
		return model.Value{}
	}
	return p.cluster.Get("spec", "topology", "workers", listField).ItemWith("name", name)
}

func (p *Pool) controlPlane() *model.Object {
	return p.resolveRef(p.cluster.Get("spec", "controlPlaneRef"))
}

// workers are the MachineDeployments of the Cluster.
func (p *Pool) workers() []*model.Object {
	return p.input.deploymentsByCluster[model.Reference{GroupKind: model.ClusterKind, Namespace: p.Namespace, Name: p.Cluster}]
}
