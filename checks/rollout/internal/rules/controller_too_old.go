package rules

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var controllerTooOld = Rule{Meta: model.Meta{
	ID: provider.ControllerTooOld, Severity: model.Error, Assumes: model.AssumesState, IfStanding: model.WarnsUnlessRolled,
	Title: "This Kubernetes version needs a newer release of Cluster API",
	Why: "An upgrade to Kubernetes v1.33.12, v1.34.8, v1.35.5, v1.36.1 or later hangs at the first new control plane machine, unless Cluster API is at least v1.11.11, v1.12.8 or v1.13.2. " +
		"A control plane that already runs such a Kubernetes version is not affected. In addition, Cluster API before v1.12.2 cannot create a cluster with Kubernetes v1.36. " +
		"The finding is an error if your change introduces the problem. It is a warning if the upgrade had already started, or if the state before the change is unknown. " +
		"It is also a warning if the input shows the release of Cluster API's core controller, but not the release of its kubeadm providers. " +
		"If the input shows no release of Cluster API at all, the report lists such an upgrade as not evaluated.",
	Fix: "Upgrade Cluster API first. " +
		"If you cannot upgrade Cluster API yet, you can still keep the Kubernetes upgrade from hanging: bind the user kube-apiserver-kubelet-client to the ClusterRole system:kubelet-api-admin in the workload cluster, and suppress the finding.",
	Source: "Cluster API pull requests 13664 and 13177",
	Fails:  sample.Update(exampleWithController("v1.13.1", "v1.35.5"), exampleWithController("v1.13.1", "v1.35.4")),
	Passes: sample.Update(exampleWithController("v1.13.2", "v1.35.5"), exampleWithController("v1.13.2", "v1.35.4")),
}, Check: eachControllerConflict(provider.ControllerTooOld, reportOldController)}

// reportOldController reports a pool whose Kubernetes version is known to need a newer controller. The
// old controller fails at one of two stages: when kubeadm init creates a cluster, or during an upgrade.
func reportOldController(c controllerConflict, out *model.Sink) {
	p := c.pool
	spec := c.step.machine
	upgrade := "the upgrade of " + p.Title() + " to " + spec.Version.String()

	var f model.Finding
	switch {
	case c.FailingStage == provider.Init && p.IsCreated():
		f = c.finding(describeMachinesAt(p, c.step)+" would not start", causedByChange)
	case c.FailingStage == provider.Init:
		f = c.finding(initFailsMessage(p, spec), notCausedByChange)
	case p.IsCreated():
		return // a new cluster is not affected: kubeadm init sets up what the old controller omits
	case c.alreadyUpgraded():
		return // an earlier upgrade already got past the problem
	case !c.releaseKnown():
		if c.entersAffectedVersions() {
			out.Skip(unknownReleaseNote(c, upgrade))
		}
		return
	case c.entersAffectedVersions():
		f = c.finding(upgrade+" would hang", causedByChange)
	default:
		f = c.finding(p.Title()+" can be created at "+spec.Version.String()+", but an upgrade to that version would hang", notCausedByChange)
	}

	f.Subject = strings.TrimSpace(f.Subject + " " + string(c.FailingStage)) // one version can have several incompatibilities
	out.Report(f)
}

// alreadyUpgraded reports whether the control plane runs an affected version before the change. Its
// status takes precedence, because an earlier upgrade may not have finished.
func (c controllerConflict) alreadyUpgraded() bool {
	running := c.pool.Before().Version
	if observed := c.pool.Observed(); observed != nil {
		running = cmp.Or(version.ParseOrZero(observed.Find("status", "version").Text()), running)
	}
	return c.CoversKubernetes(running)
}

func unknownReleaseNote(c controllerConflict, upgrade string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "controller-release", Object: c.pool.Object.Ref(),
		Because: upgrade + " hangs unless Cluster API is at least " + strings.Join(c.Fixed, " or ") + ", and the input does not show which release of Cluster API you run",
		How:     "add the Deployment or the ControlPlaneProvider of the kubeadm control plane provider to the input, or use --base live with permission to read that object",
	}
}

func exampleWithController(release, kubernetes string) []string {
	return []string{
		model.ExampleObject(wellknown.ClusterAPIOperatorV1Alpha2, "ControlPlaneProvider", "kubeadm", "spec:\n  version: "+release+"\n"),
		sample.ControlPlane{Version: kubernetes}.YAML(),
	}
}
