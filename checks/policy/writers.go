package policy

import (
	"cmp"

	admission "k8s.io/api/admissionregistration/v1"
)

// The match conditions in this file exempt the controllers that write pools by design. Refusing
// such a write would stall a rollout, and no user could annotate it to allow it. The change
// must be checked on the object that the controller reads instead.

// Operator is the default user name of the HyperShift operator.
const Operator = "system:serviceaccount:hypershift:operator"

const (
	celUser           = "request.userInfo.?username.orValue('')"
	celServiceAccount = celUser + ".startsWith('system:serviceaccount:')"
	topologyLabel     = "'topology.cluster.x-k8s.io/owned'"
)

func (o Options) notOperator() admission.MatchCondition {
	return admission.MatchCondition{Name: "not-the-operator", Expression: celUser + " != '" + cmp.Or(o.Operator, Operator) + "'"}
}

var (
	// The topology controller writes what the Cluster asks for.
	notTopologyOwned = admission.MatchCondition{
		Name:       "not-of-a-topology",
		Expression: "!(" + topologyLabel + " in oldObject.metadata.?labels.orValue({}))",
	}

	// It also creates MachinePools, with annotations that it merges from the class.
	notTopologyController = admission.MatchCondition{
		Name: "not-the-topology-controller",
		Expression: "!(object.kind == 'MachinePool' && " + celServiceAccount + " && " +
			topologyLabel + " in (oldObject == null ? object : oldObject).metadata.?labels.orValue({}))",
	}

	// `hypershift install --namespace` moves the operator, and keeps the name of its account.
	notOperatorElsewhere = admission.MatchCondition{
		Name: "not-the-operator-in-another-namespace",
		Expression: "!(" + celUser + ".matches('^system:serviceaccount:[^:]+:operator$') && " +
			"'hypershift.openshift.io/nodePool' in oldObject.metadata.?annotations.orValue({}))",
	}

	// Rancher and EKS Anywhere generate pools from cluster objects of their own.
	notRancherOrEKSAnywhere = admission.MatchCondition{
		Name: "not-a-product",
		Expression: "!(" + celUser + " in ['system:serviceaccount:cattle-system:rancher', " +
			"'system:serviceaccount:eksa-system:eksa-controller-manager'])",
	}

	// Other operators mark their pools with an owner reference. Cluster API's own references do not
	// count, since every control plane has one.
	notOwningController = admission.MatchCondition{
		Name: "not-the-owning-controller",
		Expression: "!(" + celServiceAccount + " && oldObject.metadata.?ownerReferences.orValue([])" +
			".exists(r, r.?controller.orValue(false) && !r.apiVersion.startsWith('cluster.x-k8s.io/')))",
	}

	// Kubernetes cleans up behind deleted namespaces and owners.
	notKubeControllerManager = admission.MatchCondition{
		Name:       "not-the-control-plane",
		Expression: "!" + celUser + ".startsWith('system:serviceaccount:kube-system:') && " + celUser + " != 'system:kube-controller-manager'",
	}

	// HyperShift's Karpenter operator rotates Secrets of the same form, in its own namespace.
	notKarpenterOperator = admission.MatchCondition{
		Name:       "not-the-karpenter-operator",
		Expression: celUser + " != 'system:serviceaccount:' + request.?namespace.orValue('') + ':karpenter-operator'",
	}
)
