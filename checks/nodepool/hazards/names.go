package hazards

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// labelLimit is the longest value that a label may have.
const labelLimit = 63

var nameTooLong = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/name-too-long", Severity: model.Warning,
	Title:  "The pool's name is too long for a label value",
	Why:    "The name becomes a label value on nodes and ConfigMaps, and through the MachineDeployment on machines. Writes of such objects are rejected.",
	Fix:    "Create a pool with a name of at most 63 characters and migrate to it.",
	Source: "Kubernetes label values; HyperShift labels nodes with the pool's name",
	Fails: example("", samplePool, "  name: workers\n",
		"  name: workers-of-the-second-data-centre-in-the-north-east-for-batch-jobs-at-night\n"),
	Passes: example("", samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if n := len(p.Name); n > labelLimit {
		out.Report(finding(p, p.Object, p.Object.Get("metadata", "name"), fmt.Sprintf(
			"the name has %d characters, but label values on nodes and machines allow at most %d", n, labelLimit)))
	}
}}

var secretNamePattern = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/secret-name-pattern", Severity: model.Warning,
	Title:  "The bootstrap secret's name does not follow the operator's pattern",
	Why:    "The operator reads the last dash-separated segment of the name as the deployed hash, or no hash if there are fewer than four segments. A custom name therefore yields a hash that matches no payload.",
	Fix:    "Do not set dataSecretName manually. The operator restores its own name on the next update.",
	Source: "NodePool Rollout State Machine, Status Reconciliation",
	Fails:  example("", sampleSettled, "dataSecretName: user-data-workers-c3481e6f", "dataSecretName: bootstrap"),
	Passes: example("", sampleSettled),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	w := p.Workload
	if w == nil {
		if p.Automated && !p.Has.Workload && !p.Ended() {
			out.Skip(lackWorkload(p))
		}
		return
	}
	if w.Reference == "" || (isHash(w.Hash) && w.Reference == nodepool.SecretName(nodepool.UserDataSecret, p.Name, w.Hash)) {
		return
	}
	reads := "no deployed hash"
	if w.Hash != "" {
		reads = fmt.Sprintf("%q as the deployed hash", w.Hash)
	}
	f := finding(p, w.Object, w.Object.Get("spec", "template", "spec", "bootstrap", "dataSecretName"),
		fmt.Sprintf("the bootstrap secret %q is not user-data-%s-<8 hexadecimal digits>; the operator reads %s from it", w.Reference, p.Name, reads))
	f.Subject = p.WorkloadName()
	out.Report(f)
}}

var ambiguousNamespace = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/ambiguous-namespace", Severity: model.Warning,
	Title:  "Two hosted clusters share one control-plane namespace",
	Why:    "The namespace name combines the cluster's namespace and name, with dots replaced by dashes, so two clusters can collide. Only an annotation distinguishes their objects.",
	Fix:    "Rename one of the clusters; until then trust annotations, not names.",
	Source: "HyperShift naming of control-plane namespaces",
	Fails: example("", sampleCluster+samplePool, "  name: demo\n", "  name: a.b\n", "clusterName: demo", "clusterName: a.b",
		"status:\n", "status:\n", "---\napiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool", "---\napiVersion: hypershift.openshift.io/v1beta1\nkind: HostedCluster\nmetadata: {name: a-b, namespace: clusters}\n---\napiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool"),
	Passes: example("", sampleCluster+samplePool),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if len(p.SharedNamespace) > 0 {
		out.Report(finding(p, p.Object, p.Object.Get("spec", "clusterName"), "HostedCluster "+strings.Join(p.SharedNamespace, ", ")+
			" maps to the same control-plane namespace "+p.ControlPlaneNamespace+"; objects there are attributed by their annotation"))
	}
}}
