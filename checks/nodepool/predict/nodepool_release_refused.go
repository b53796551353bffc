package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const releaseRefused = "pin/nodepool-release-refused"

var releaseRefusedRule = model.Rule[*Input]{Meta: model.Meta{
	ID: releaseRefused, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByController, IfStanding: model.WarnsUnlessWorse,
	Title: "The HyperShift operator refuses the NodePool's release",
	Why: "The HyperShift operator validates a NodePool's release before it applies any other change. If the release is invalid, the operator stops reconciling the pool, including its configuration and replicas. " +
		"The operator rejects a downgrade to an older minor version, a newer minor version than the HostedCluster's, and versions that it does not support.",
	Fix:    "Revert the release, or upgrade the HostedCluster first. Annotation " + nodepool.AnnotationSkipValidation + " on the HostedCluster switches the validation off for the cluster and all its pools, so first try the release on a test cluster.",
	Source: "HyperShift operator, condition ValidReleaseImage",
	Fails:  releaseExample("4.17.9", samplePool+sampleCompleted+sampleCluster),
	Passes: releaseExample("4.18.9", samplePool+sampleCompleted+sampleCluster),
}, Check: reportRelease(releaseRefused)}
