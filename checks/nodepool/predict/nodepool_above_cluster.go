package predict

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

const aboveCluster = "pin/nodepool-above-cluster"

var aboveClusterRule = model.Rule[*Input]{Meta: model.Meta{
	ID: aboveCluster, Severity: model.Error, Assumes: model.AssumesState, IfStanding: model.WarnsUnlessWorse, ChecksSkew: true,
	Title: "NodePool is newer than its HostedCluster",
	Why: "A kubelet must never be newer than the API server. If only the patch version is newer, the HyperShift operator does not refuse the NodePool. " +
		"It sets the condition SupportedVersionSkew to False, and creates unsupported nodes.",
	Fix:    "Upgrade the HostedCluster first, then the NodePool.",
	Source: supportedSkew,
	Fails:  releaseExample("4.18.12", sampleCluster), Passes: releaseExample("4.18.9", sampleCluster),
}, Check: reportRelease(aboveCluster)}
