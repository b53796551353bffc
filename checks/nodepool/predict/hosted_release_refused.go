package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var hostedRefused = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/hosted-release-refused", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByController, IfStanding: model.WarnsUnlessWorse, NeedsBase: true,
	Title: "The HyperShift operator refuses the HostedCluster's release",
	Why: "The API server accepts the change, but the HyperShift operator sets the condition ValidReleaseImage to False and keeps the control plane at its current release. " +
		"The operator refuses a downgrade to an older minor version. If the network type is OpenShiftSDN, it also refuses an upgrade to a newer minor version.",
	Fix:    "Revert the release. Annotation " + nodepool.AnnotationSkipValidation + " on the HostedCluster switches the validation off for the cluster and all its pools, so first try the release on a test cluster.",
	Source: "HyperShift operator, condition ValidReleaseImage of HostedClusters",
	Fails:  hostedExample("4.17.9"), Passes: hostedExample("4.18.9"),
}, Check: func(in *Input, out *model.Sink) {
	for _, s := range in.releaseChanges() {
		if !s.versionsKnown() {
			out.Skip(model.NotEvaluated{
				ID: "release-version", Object: s.cluster.after.Ref(),
				Because: "a release image of HostedCluster " + s.cluster.after.Name + " does not show its version, so a downgrade may be missed",
				How:     "refer to the release image by its version tag",
			})
		} else if why := s.refusal(); why != "" {
			out.Report(s.finding(why + ", so the HyperShift operator refuses the release and keeps the control plane at " + s.from.String()))
		}
	}
}}
