package hazards

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var ambiguousNamespace = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/ambiguous-namespace", Severity: model.Warning,
	Title: "Two HostedClusters share one control plane namespace",
	Why: "HyperShift names the namespace of a hosted control plane after the HostedCluster's namespace and name, and replaces dots with dashes. " +
		"For example, the HostedClusters a.b and a-b get the same namespace. " +
		"The machines and Secrets of both clusters are then mixed there, and only an annotation shows which NodePool each belongs to.",
	Fix: "Create a HostedCluster with another name, and move the workloads of one of the two clusters there. Deleting either old HostedCluster may delete the shared namespace, and so both control planes. " +
		"Until then, read the annotation hypershift.openshift.io/nodePool of an object in the shared namespace before you edit or delete the object.",
	Source: "HyperShift naming of control-plane namespaces",
	Fails: example("", sampleCluster+samplePool, "  name: demo\n", "  name: a.b\n", "clusterName: demo", "clusterName: a.b",
		"status:\n", "status:\n", "---\napiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool", "---\napiVersion: hypershift.openshift.io/v1beta1\nkind: HostedCluster\nmetadata: {name: a-b, namespace: clusters}\n---\napiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool"),
	Passes: example("", sampleCluster+samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if len(p.SharedNamespace) > 0 {
		out.Report(newFinding(p, p.Object, p.Object.Get("spec", "clusterName"), "HostedCluster "+strings.Join(p.SharedNamespace, ", ")+
			" gets the same control plane namespace as this pool's cluster ("+p.ControlPlaneNamespace+"), so the objects of the clusters are mixed there; "+
			"the annotation "+wellknown.NodePoolAnnotation+" of an object shows which NodePool owns it"))
	}
}}
