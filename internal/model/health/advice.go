package health

// advice says what ends a blocker.
var advice = map[string]string{
	ByDrain:          "the drain continues once the pods can be evicted: add replicas or relax the PodDisruptionBudget",
	ByInfrastructure: "the provider has not provisioned the machine: check the infrastructure object and the provider's logs",
	ByBootstrap:      "the machine is waiting for bootstrap data: check its bootstrap config",
	ByNode:           "the machine has no healthy node: check its console and kubelet logs",
	ByPreflight:      "no machine is added or removed until the preflight check passes",
	ByRemediation:    "the unhealthy machine is replaced first",
	ByHook:           "the hook's owner must remove its annotation from the Machine",
	ByUpdate:         "the update extension failed or is blocking the rollout: check its logs and those of Cluster API",
	ByQuota:          "raise the quota or free up capacity; the provider retries automatically",
	ByPause:          "remove the annotation " + PausedAnnotation + " to let the controller continue",
	BySelector:       "the MachineSet keeps creating replacements for Machines that it does not select: restore their labels, and stop whatever changes them",
	byTime:           "fix what the condition reports; the controllers retry automatically",
	ByTopology:       "fix the error in the Cluster's TopologyReconciled condition; the topology controller retries automatically",
}

const (
	providerHookAdvice = "the control plane provider removes its own hook once the member has left the cluster: check etcd and the provider's logs"
	providerIDAdvice   = "if the node has joined, compare its spec.providerID with the Machine's: the cloud controller manager or the kubelet sets it"
	volumeAdvice       = "deletion continues once the volumes are detached: check the node's VolumeAttachments and the CSI driver"
)

// WaitsForVolumes tells the blockers of reason ByDrain whose pods are already gone.
func (b Blocker) WaitsForVolumes() bool { return b.Remedy == volumeAdvice }

// IsDrain tells the blockers of reason ByDrain that still wait for pods.
func (b Blocker) IsDrain() bool { return b.Reason == ByDrain && !b.WaitsForVolumes() }

func (r *Report) advice(b Blocker) string {
	switch {
	case b.WaitsForVolumes():
		return volumeAdvice + "; to limit the wait, set " + r.timeoutField("nodeVolumeDetachTimeout")
	case b.IsDrain():
		return advice[ByDrain] + "; to limit the wait, set " + r.timeoutField("nodeDrainTimeout")
	case b.Reason == byTime && deleting(b.Object):
		return "read the logs of the controller that owns the finalizer; removing a finalizer by hand can leave an instance running"
	case b.Condition.Reason == "RemediationLoop":
		return "read the console and bootstrap logs of the newest machine before it is deleted; if machines are merely slow, raise the health check's node startup timeout"
	case b.Reason == byTime && b.Condition.Reason == "NoProgress":
		return "check that the controllers of Cluster API, the provider and HyperShift are running, and read their logs"
	case b.final && isMachine(b.Object):
		return "the failure is terminal: fix the cause, then delete the Machine so that it is replaced"
	case b.final:
		return "the failure is terminal: fix the cause, then check the controller's logs"
	case b.Remedy != "":
		return b.Remedy
	case b.Reason == ByInfrastructure && deleting(b.Object):
		return "the provider has not deleted the machine: check the infrastructure object and the provider's logs"
	}
	return advice[b.Reason]
}

// Advice says what ends the blockers, each piece once.
func (r *Report) Advice() []string {
	out := []string{}
	said := map[string]bool{}
	for _, b := range r.Blockers {
		if !said[r.advice(b)] {
			said[r.advice(b)] = true
			out = append(out, b.Subject()+": "+r.advice(b))
		}
	}
	return out
}

// timeoutField is the place of a deletion timeout in the pool's own API version.
func (r *Report) timeoutField(name string) string {
	o := r.Pool
	if o.Kind == "NodePool" {
		return "spec." + name
	}
	_, inTopology := o.Label("topology.cluster.x-k8s.io/owned")
	if o.Version() == "v1beta2" {
		name = "deletion." + name + "Seconds"
	}
	switch {
	case inTopology:
		return name + " in the Cluster's topology"
	case r.Manager != ControlPlane:
		return "spec.template.spec." + name
	case o.Version() == "v1beta2":
		return "spec.machineTemplate.spec." + name
	}
	return "spec.machineTemplate." + name
}
