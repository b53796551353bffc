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
)

var (
	clusters      = metav1.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters"}
	machinePools  = metav1.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinepools"}
	deployments   = metav1.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinedeployments"}
	controlPlanes = metav1.GroupVersionResource{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Resource: "kubeadmcontrolplanes"}
	nodePools     = metav1.GroupVersionResource{Group: "hypershift.openshift.io", Version: "v1beta1", Resource: "nodepools"}
	secrets       = metav1.GroupVersionResource{Version: "v1", Resource: "secrets"}
)

// Catalog lists the policies.
func Catalog(o Options) []Policy {
	pins := pins(o)
	advice := pins
	advice.Name, advice.Title, advice.Warns = "headroom", "warns about pins that block the next minor upgrade", true
	advice.Limits, advice.Rules = nil, enforced(o.Profile, model.Warning)
	return []Policy{pins, advice, pools(), rollouts(o), memory(o), payloads(o)}
}

func pins(o Options) Policy {
	return Policy{
		Name: "pins", Title: "refuses invalid edits of worker version pins",
		Resources: []metav1.GroupVersionResource{clusters}, Operations: []admission.OperationType{admission.Create, admission.Update},
		When: []admission.MatchCondition{
			{Name: "has-topology", Expression: "has(object.spec.topology)"},
			{Name: "has-pins", Expression: topology.CELPinned},
			{Name: "changes-versions", Expression: topology.CELChanges()},
		},
		Variables: topology.CELVariables(o.Profile),
		Limits:    []admission.Validation{tooMany(topology.MostPinned, "pools are pinned")},
		Rules:     enforced(o.Profile, model.Error), Beyond: "running versions are not checked: kubectl rollout-pin check", Sample: pinnedPools,
	}
}

func tooMany(most int, are string) admission.Validation {
	return admission.Validation{
		Expression: "!variables.tooMany",
		Message:    fmt.Sprintf("more than %d %s, which exceeds the CEL cost budget: use fewer, or apply as a member of the exempt group", most, are),
	}
}

// enforced are the rules about pins of a severity that have an expression.
func enforced(profile topology.Profile, severity model.Severity) []model.Meta {
	return slices.DeleteFunc(topology.Enforced(profile), func(m model.Meta) bool { return m.Severity != severity })
}

func pools() Policy {
	return Policy{
		Name: "machinepools", Title: "refuses machine pools and topology entries with invalid autoscaling or with taints",
		Resources: []metav1.GroupVersionResource{clusters, machinePools}, Operations: []admission.OperationType{admission.Create, admission.Update},
		When:      []admission.MatchCondition{notTopologyController, {Name: "changes-pools", Expression: manifest.CELChanges()}},
		Variables: manifest.CELVariables(), Limits: []admission.Validation{tooMany(manifest.MostPools, "machine pools are in one topology")}, Rules: expressed(model.Metas(manifest.Rules())),
		Beyond: "the ClusterClass is not checked: kubectl rollout-pin check", Sample: scaledPools,
	}
}

func rollouts(o Options) Policy {
	return Policy{
		Name: "rollouts", Title: "refuses edits of plain MachineDeployments and KubeadmControlPlanes that replace machines, unless annotated with " + gate.AllowAnnotation + " and a reason",
		Resources: []metav1.GroupVersionResource{deployments, controlPlanes}, Operations: []admission.OperationType{admission.Update},
		When:      []admission.MatchCondition{notOfTopology, o.notOperator(), notOperatorElsewhere, notProduct, notOwningController},
		Variables: gate.CELVariables(), Rules: expressed(model.Metas(gate.Rules())),
		Beyond: "machines are not counted: kubectl rollout-pin check", Sample: configuredPlane,
	}
}

func memory(o Options) Policy {
	return Policy{
		Name: "nodepool-memory", Title: "lets only the HyperShift operator edit the annotations that hold its rollout state",
		Resources: []metav1.GroupVersionResource{nodePools}, Operations: []admission.OperationType{admission.Update},
		When:      []admission.MatchCondition{o.notOperator()},
		Variables: []model.Variable{hazards.CELEdited()}, Rules: expressed(model.Metas(hazards.Rules()), "nodepool/controller-annotation-in-git"), Sample: editedPool,
	}
}

func payloads(o Options) Policy {
	return Policy{
		Name: "nodepool-secrets", Title: "refuses manual deletion of a NodePool's token and user-data Secrets",
		Resources: []metav1.GroupVersionResource{secrets}, Operations: []admission.OperationType{admission.Delete},
		When:      []admission.MatchCondition{o.notOperator(), notControlPlane, notKarpenterOperator},
		Variables: []model.Variable{hazards.CELPool()}, Rules: expressed(model.Metas(hazards.Rules()), "nodepool/token-missing", "nodepool/user-data-missing"),
		Beyond: "current use is not checked: kubectl rollout-pin explain", Sample: payloadSecret,
	}
}

// expressed are the rules that have an expression, all or those with these ids.
func expressed(rules []model.Meta, ids ...string) []model.Meta {
	return slices.DeleteFunc(rules, func(m model.Meta) bool { return m.CEL == "" || (len(ids) > 0 && !slices.Contains(ids, m.ID)) })
}
