package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var pullSecretContentChanged = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/pull-secret-content-changed", Severity: model.Warning,
	Title:  "The pull secret was edited in place: nodes keep the old one",
	Why:    "Only the pull secret's name affects rollouts. New content under the same name does not reach existing nodes.",
	Fix:    "Create a Secret with a new name and set it in the HostedCluster's spec.pullSecret.name.",
	Source: "HyperShift token secret key pull-secret-hash",
	Fails:  contentExample(pullSecretHead + "stringData: {.dockerconfigjson: '{\"auths\":{\"new.example.com\":{}}}'}\n"),
	Passes: contentExample(pullSecretHead + "stringData: {.dockerconfigjson: '{\"auths\":{\"example.com\":{}}}'}\n"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	checkContent(p, out, hashedContent{
		key: "pull-secret-hash", description: "pull secret", nameIn: payload.Cluster.PullSecret,
		hash: func(name string) (string, *model.Object, bool) {
			o, ok := p.Snapshot.Get(nodepool.SecretKind, p.Namespace, name)
			if !ok {
				return "", nil, false
			}
			raw, state := payload.Field(o, ".dockerconfigjson")
			return payload.SumList(raw).String(), o, state == payload.Readable
		},
	})
}}
