package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var secretNamePattern = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/secret-name-pattern", Severity: model.Warning,
	Title: "A NodePool's machines boot from a Secret whose name the HyperShift operator did not choose",
	Why: "The HyperShift operator names each user data Secret user-data-POOL-HASH, where HASH identifies a version of the nodes' ignition payload. " +
		"To learn which version a pool uses, the operator reads the hash from the field dataSecretName of the pool's MachineDeployment or MachineSet. " +
		"If that field has a custom name, the operator reads a wrong hash or none, and cannot tell which configuration the machines have.",
	Fix:    "Do not set dataSecretName by hand. The HyperShift operator sets the field back to user-data-POOL-HASH when it next updates the MachineDeployment or MachineSet.",
	Source: "NodePool Rollout State Machine, Status Reconciliation",
	Fails:  example("", sampleSettled, "dataSecretName: user-data-workers-c3481e6f", "dataSecretName: bootstrap"),
	Passes: example("", sampleSettled),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	w := p.Workload
	if w == nil {
		notInInput := p.ManagesMachines && !p.Has.Workload
		if notInInput && !p.IsDeletingOrUnsupported() {
			out.Skip(missingWorkload(p))
		}
		return
	}

	followsPattern := isHash(w.Hash) && w.Reference == nodepool.SecretName(nodepool.UserDataSecret, p.Name, w.Hash)
	if w.Reference == "" || followsPattern {
		return
	}

	consequence := "cannot tell which payload the machines use"
	if w.Hash != "" {
		consequence = fmt.Sprintf("misreads %q as a hash, and cannot tell which payload the machines use", w.Hash)
	}

	f := newFinding(p, w.Object, w.Object.Get("spec", "template", "spec", "bootstrap", "dataSecretName"),
		fmt.Sprintf("dataSecretName is %q instead of user-data-%s-<8 hexadecimal digits>, so the HyperShift operator %s", w.Reference, p.Name, consequence))
	f.Subject = p.WorkloadName()
	out.Report(f)
}}
