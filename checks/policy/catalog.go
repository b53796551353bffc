package policy

import (
	"fmt"
	"slices"

	admission "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var (
	clusters      = metav1.GroupVersionResource{Group: wellknown.ClusterAPIGroup, Version: "v1beta2", Resource: "clusters"}
	machinePools  = metav1.GroupVersionResource{Group: wellknown.ClusterAPIGroup, Version: "v1beta2", Resource: "machinepools"}
	deployments   = metav1.GroupVersionResource{Group: wellknown.ClusterAPIGroup, Version: "v1beta2", Resource: "machinedeployments"}
	controlPlanes = metav1.GroupVersionResource{Group: wellknown.ControlPlaneGroup, Version: "v1beta2", Resource: "kubeadmcontrolplanes"}
	nodePools     = metav1.GroupVersionResource{Group: wellknown.HyperShiftGroup, Version: "v1beta1", Resource: "nodepools"}
	secrets       = metav1.GroupVersionResource{Version: "v1", Resource: "secrets"}
)

// Catalog returns the ValidatingAdmissionPolicies that enforce rules in the API server. In each, When has the
// match conditions, Beyond tells a refused user what the policy cannot check, and Sample builds a request for
// measuring the CEL cost.
func Catalog(o Options) []Policy {
	pins := pinsPolicy(o)

	// The headroom policy evaluates the same requests, but only warns.
	headroom := pins
	headroom.Name = "headroom"
	headroom.Title = "warns about worker version pins that block the Cluster's next minor upgrade"
	headroom.Warns = true
	headroom.Limits = nil
	headroom.Rules = pinRules(o.Profile, model.Warning)

	return []Policy{pins, headroom, machinePoolsPolicy(), rolloutsPolicy(o), nodePoolAnnotationsPolicy(o), nodePoolSecretsPolicy(o)}
}

// pinsPolicy validates pins, the Kubernetes versions that a Cluster's topology sets for single worker pools.
func pinsPolicy(o Options) Policy {
	return Policy{
		Name:       "pins",
		Title:      "refuses invalid edits of worker version pins (the Kubernetes versions that a Cluster sets for single worker pools)",
		Resources:  []metav1.GroupVersionResource{clusters},
		Operations: []admission.OperationType{admission.Create, admission.Update},
		When: []admission.MatchCondition{
			{Name: "has-topology", Expression: "has(object.spec.topology)"},
			{Name: "has-pins", Expression: topology.CELPinned},
			{Name: "changes-versions", Expression: topology.CELChanges()},
		},
		Variables: topology.CELVariables(o.Profile),
		Limits:    []admission.Validation{sizeLimit(topology.MostPinned, "pools are pinned")},
		Rules:     pinRules(o.Profile, model.Error),
		Beyond:    "this policy does not check running versions; kubectl rollout-pin check does",
		Sample:    pinnedPoolsSample,
	}
}

// sizeLimit refuses an object that is too large to evaluate, with a clearer message than the API server's. The
// policy's Variables must define tooMany.
func sizeLimit(limit int, description string) admission.Validation {
	return admission.Validation{
		Expression: "!variables.tooMany",
		Message:    fmt.Sprintf("more than %d %s, which exceeds the CEL cost budget: use fewer, or apply as a member of the exempt group", limit, description),
	}
}

// pinRules returns the rules about pins that have the given severity and a CEL expression.
func pinRules(profile topology.Profile, severity model.Severity) []model.Meta {
	return slices.DeleteFunc(topology.Enforced(profile), func(m model.Meta) bool { return m.Severity != severity })
}

func machinePoolsPolicy() Policy {
	return Policy{
		Name:       "machinepools",
		Title:      "refuses invalid autoscaling settings, and any taints, in a MachinePool or in a machine pool of a Cluster's spec.topology",
		Resources:  []metav1.GroupVersionResource{clusters, machinePools},
		Operations: []admission.OperationType{admission.Create, admission.Update},
		When:       []admission.MatchCondition{notTopologyController, {Name: "changes-pools", Expression: manifest.CELChanges()}},
		Variables:  manifest.CELVariables(),
		Limits:     []admission.Validation{sizeLimit(manifest.MostPools, "machine pools are in the spec.topology of one Cluster")},
		Rules:      rulesWithCEL(model.Metas(manifest.Rules())),
		Beyond:     "this policy does not check the ClusterClass; kubectl rollout-pin check does",
		Sample:     autoscaledPoolsSample,
	}
}

func rolloutsPolicy(o Options) Policy {
	return Policy{
		Name:       "rollouts",
		Title:      "refuses edits that replace the machines of a MachineDeployment or KubeadmControlPlane in a Cluster without a ClusterClass, unless you give a reason in the annotation " + gate.AllowAnnotation,
		Resources:  []metav1.GroupVersionResource{deployments, controlPlanes},
		Operations: []admission.OperationType{admission.Update},
		When:       []admission.MatchCondition{notTopologyOwned, o.notOperator(), notOperatorElsewhere, notRancherOrEKSAnywhere, notOwningController},
		Variables:  gate.CELVariables(),
		Rules:      rulesWithCEL(model.Metas(gate.Rules())),
		Beyond:     "to count the affected machines, run kubectl rollout-pin check",
		Sample:     controlPlaneSample,
	}
}

func nodePoolAnnotationsPolicy(o Options) Policy {
	return Policy{
		Name:       "nodepool-memory",
		Title:      "lets only the HyperShift operator edit the NodePool annotations in which it stores the state of rollouts",
		Resources:  []metav1.GroupVersionResource{nodePools},
		Operations: []admission.OperationType{admission.Update},
		When:       []admission.MatchCondition{o.notOperator()},
		Variables:  []model.Variable{hazards.CELEdited()},
		Rules:      rulesWithCEL(model.Metas(hazards.Rules()), "nodepool/controller-annotation-in-git"),
		Sample:     nodePoolSample,
	}
}

func nodePoolSecretsPolicy(o Options) Policy {
	return Policy{
		Name:       "nodepool-secrets",
		Title:      "refuses manual deletion of a NodePool's token and user-data Secrets",
		Resources:  []metav1.GroupVersionResource{secrets},
		Operations: []admission.OperationType{admission.Delete},
		When:       []admission.MatchCondition{o.notOperator(), notKubeControllerManager, notKarpenterOperator},
		Variables:  []model.Variable{hazards.CELPool()},
		Rules:      rulesWithCEL(model.Metas(hazards.Rules()), "nodepool/token-missing", "nodepool/user-data-missing"),
		Beyond:     "to see whether the Secret is in use, run kubectl rollout-pin explain",
		Sample:     tokenSecretSample,
	}
}

// rulesWithCEL returns the rules that have a CEL expression, limited to ids if any are given.
func rulesWithCEL(rules []model.Meta, ids ...string) []model.Meta {
	return slices.DeleteFunc(rules, func(m model.Meta) bool { return m.CEL == "" || (len(ids) > 0 && !slices.Contains(ids, m.ID)) })
}
