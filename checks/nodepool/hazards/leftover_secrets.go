package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var leftoverSecrets = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/leftover-secrets", Severity: model.Info,
	Title:  "Secrets of old payloads stay forever on this platform",
	Why:    "On KubeVirt, and on AWS for clusters before 4.16, the operator does not clean up secrets. These are no longer referenced and will never be deleted.",
	Fix:    "They are safe to delete manually once no machine boots with them.",
	Source: "NodePool Rollout State Machine, Secret Janitor",
	Fails: example("", sampleSettled+secretItem("user-data-workers-334d04d7", "2026-08-01T09:00:00Z"),
		"{type: Azure}", "{type: KubeVirt}"),
	Passes: example("", sampleSettled+secretItem("user-data-workers-334d04d7", "2026-08-01T09:00:00Z")),
}, Check: unlessEnded(func(p *nodepool.Pool, out *model.Sink) {
	var leftovers []model.Related
	var first *nodepool.Secret
	for _, v := range p.Verdicts {
		s, ok := p.SecretNamed(v.Name)
		if !ok || v.Fate != nodepool.Leftover {
			continue
		}
		if first == nil {
			first = s
		}
		leftovers = append(leftovers, relatedAt(s.Object, s.Object.Get("metadata", "name"), s.Name, "nothing references it"))
	}

	if first != nil {
		f := newFinding(p, first.Object, first.Object.Get("metadata", "name"), plural.Count(len(leftovers), "secret")+
			" of old payloads left over; on platform "+p.ClusterPlatform+" the operator keeps such secrets forever")
		f.Related = leftovers
		out.Report(f)
	}
	noteMissingSecrets(p, out)
})}
