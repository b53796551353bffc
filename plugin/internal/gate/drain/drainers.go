package drain

import (
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
)

type drainerKind int

const (
	unknownDrainer drainerKind = iota
	noDrainer
	clusterAPI
	// likeKubectl evicts pods as `kubectl drain` does, ignoring Cluster API's timeout, drain rules and
	// drain label.
	likeKubectl
)

// drainer is what drains the Nodes of a pool.
type drainer struct {
	kind drainerKind
	// cloudService names the cloud service, if it gives up with an error instead of waiting forever.
	cloudService string
	// awaitsEmptyNode is true if the drain fails when an evicted pod returns to the Node.
	awaitsEmptyNode bool
	// timeoutField and surgeField are in the spec of a MachinePool's infrastructure. The
	// MachinePool's own timeout does not reach its Machines.
	timeoutField string
	surgeField   string
}

// machinePoolDrainers are keyed by the kind of the infrastructure.
var machinePoolDrainers = map[string]drainer{
	"AWSMachinePool":             {kind: noDrainer},
	"AWSManagedMachinePool":      {kind: likeKubectl, cloudService: "EKS", awaitsEmptyNode: true},
	"AzureASOManagedMachinePool": {kind: likeKubectl, cloudService: "AKS"},
	"AzureMachinePool":           {kind: clusterAPI, surgeField: "strategy.rollingUpdate.maxSurge"},
	"AzureManagedMachinePool":    {kind: likeKubectl, cloudService: "AKS"},
	"ROSAMachinePool":            {kind: likeKubectl, timeoutField: "nodeDrainGracePeriod", surgeField: "updateConfig.rollingUpdate.maxSurge"},
}

func (p *pool) infrastructureKind() string {
	return strings.TrimSuffix(p.setting(infrastructureFields).Find("kind").Text(), "Template")
}

func (p *pool) updatesInPlace() bool { return p.mayLoseAllMachines() && p.How == rollout.InPlace }

func (p *pool) drainer() drainer {
	switch {
	case p.Kind == machinePool:
		return machinePoolDrainers[p.infrastructureKind()]
	case p.updatesInPlace() && p.IsNodePool():
		return drainer{kind: likeKubectl}
	case p.updatesInPlace():
		return drainer{kind: unknownDrainer}
	}
	return drainer{kind: clusterAPI}
}

// whyUndrained says why the machines are deleted without a drain, or returns "".
func (p *pool) whyUndrained() string {
	kind := p.drainer().kind
	if kind == noDrainer {
		return "the provider does not drain the instances of its " + p.infrastructureKind()
	}
	if _, excluded := p.machineMetadata("annotations")[clusterv1.ExcludeNodeDrainingAnnotation]; excluded && kind == clusterAPI {
		return "the Machines have the annotation " + clusterv1.ExcludeNodeDrainingAnnotation
	}
	return ""
}
