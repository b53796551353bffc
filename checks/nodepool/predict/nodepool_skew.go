package predict

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

const tooFarBehind = "pin/nodepool-skew"

var tooFarBehindRule = model.Rule[*Input]{Meta: model.Meta{
	ID: tooFarBehind, Severity: model.Error, Assumes: model.AssumesState, IfStanding: model.WarnsUnlessWorse, ChecksSkew: true,
	Title: "NodePool is more than three minor versions behind its HostedCluster",
	Why: "Kubelets may be at most three minor versions behind the API server. OpenShift 5.0 and 4.23 count as the same minor version. " +
		"Beyond that limit, the HyperShift operator sets the condition SupportedVersionSkew to False, but keeps reconciling the pool.",
	Fix:    "Upgrade the NodePool before upgrading the HostedCluster again.",
	Source: supportedSkew,
	Fails:  releaseExample("4.14.9", sampleCluster), Passes: releaseExample("4.16.9", sampleCluster),
}, Check: reportRelease(tooFarBehind)}
