package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var payloadOnReplace = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/payload-on-replace", Severity: model.Info,
	Title: "The token Secrets of a NodePool hold a copy of the ignition payload that the pool does not need",
	Why: "HyperShift can store the nodes' whole ignition payload under the key payload of a token Secret. Only NodePools that upgrade in place need this copy. " +
		"In a NodePool with the upgrade type Replace, the copy makes every token Secret some hundred kilobytes larger, which costs memory in the management cluster's API server.",
	Fix:    "Upgrade the HyperShift operator. Newer operators do not write the key payload for NodePools with the upgrade type Replace.",
	Source: "HyperShift, report 1843",
	Fails:  example("", sampleSettled+"  data: {payload: \"\"}\n"+secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z")+"  data: {payload: \"\"}\n"),
	Passes: example("", sampleSettled),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.UpgradeType != "Replace" || p.State == nodepool.Unsupported {
		return
	}

	f := model.Finding{}
	for _, s := range p.Secrets {
		v := s.Object.Get("data", "payload")
		if s.Role != nodepool.TokenSecret || !v.Present() {
			continue
		}
		if len(f.Related) == 0 {
			f = newFinding(p, s.Object, v, "")
		}
		f.Related = append(f.Related, relatedAt(s.Object, v, s.Name, "has the key payload"))
	}

	if n := len(f.Related); n > 0 {
		f.Message = "the nodes' whole payload is stored in " + plural.Count(n, "token Secret") +
			" (key payload), although only in-place upgrades need it and this pool has the upgrade type Replace. The copies waste memory in the API server"
		out.Report(f)
	} else if !p.Has.Secrets {
		out.Skip(missingSecrets(p))
	}
}}
