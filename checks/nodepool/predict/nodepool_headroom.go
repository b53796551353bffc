package predict

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

const littleHeadroom = "pin/nodepool-headroom"

var littleHeadroomRule = model.Rule[*Input]{Meta: model.Meta{
	ID: littleHeadroom, Severity: model.Warning,
	Title: "NodePool is close to the version skew limit",
	Why: "A pool that is three minors behind becomes unsupported with the next minor upgrade of its HostedCluster; one that is two " +
		"behind has one such upgrade left.",
	Fix:    "Upgrade the NodePool, or plan to before the next minor upgrade of the HostedCluster.",
	Source: supportedSkew,
	Fails:  releaseExample("4.15.9", sampleCluster), Passes: releaseExample("4.17.9", sampleCluster),
}, Check: reportRelease(littleHeadroom)}
