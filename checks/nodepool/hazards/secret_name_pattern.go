package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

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
		notInInput := p.Automated && !p.Has.Workload
		if notInInput && !p.Ended() {
			out.Skip(missingWorkload(p))
		}
		return
	}

	followsPattern := isHash(w.Hash) && w.Reference == nodepool.SecretName(nodepool.UserDataSecret, p.Name, w.Hash)
	if w.Reference == "" || followsPattern {
		return
	}

	reads := "no deployed hash"
	if w.Hash != "" {
		reads = fmt.Sprintf("%q as the deployed hash", w.Hash)
	}

	f := newFinding(p, w.Object, w.Object.Get("spec", "template", "spec", "bootstrap", "dataSecretName"),
		fmt.Sprintf("the bootstrap secret %q is not user-data-%s-<8 hexadecimal digits>; the operator reads %s from it", w.Reference, p.Name, reads))
	f.Subject = p.WorkloadName()
	out.Report(f)
}}
