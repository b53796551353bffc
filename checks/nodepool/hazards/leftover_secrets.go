package hazards

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

var sampleWithOldUserData = samplePool + sampleWorkload + machineList + machineItem("workers-1", "user-data-workers-c3481e6f", "") + "---\n" +
	sampleSecrets + secretItem("user-data-workers-334d04d7", "2026-08-01T09:00:00Z")

var leftoverSecrets = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/leftover-secrets", Severity: model.Info,
	Title: "The HyperShift operator does not clean up a NodePool's old Secrets on this platform",
	Why: "HyperShift creates a token Secret and a user data Secret for each version of the nodes' ignition payload. " +
		"The operator's cleanup skips KubeVirt clusters, and AWS clusters with an OpenShift version before 4.16, so old Secrets accumulate there until you delete them. " +
		"On KubeVirt, this affects the user data Secrets only from operator v0.1.80 on, because earlier operators delete the old user data Secret when a rollout starts.",
	Fix:    "Before you delete one of these Secrets, check that this is safe: kubectl rollout-pin explain secret/NAME -n NAMESPACE.",
	Source: "NodePool Rollout State Machine, Secret Janitor",
	Fails:  example("", sampleWithOldUserData, "{type: Azure}", "{type: KubeVirt}"),
	Passes: example("", sampleWithOldUserData),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	if leftovers := findLeftovers(p); len(leftovers) > 0 {
		first := leftovers[0]
		f := newFinding(p, first.Object, first.Object.Get("metadata", "name"), plural.Are(len(leftovers), "Secret")+
			" left over from earlier payloads, because "+whyNotCleanedUp(p)+". Run `explain secret/NAME` to see whether a Secret is safe to delete")
		for _, s := range leftovers {
			f.Related = append(f.Related, relatedAt(s.Object, s.Object.Get("metadata", "name"), s.Name, "the Secret belongs to an earlier payload"))
		}
		f.Fix = &model.Fix{Description: "before you delete a Secret, check that this is safe: " +
			shell.Command("kubectl rollout-pin explain secret/%s -n %s", first.Name, p.ControlPlaneNamespace) + p.Params.InputFlags}
		out.Report(f)
	}
	noteMissingSecrets(p, out)
	if mayHaveMoreLeftovers(p) {
		out.Skip(missingSecretUsers(p))
	}
})}

// findLeftovers returns the Secrets that nothing uses or removes. p.Verdicts predicts the fate of each Secret.
func findLeftovers(p *nodepool.Pool) []*nodepool.Secret {
	return lists.FilterMap(p.Verdicts, func(v nodepool.Verdict) (*nodepool.Secret, bool) {
		secret, exists := p.SecretNamed(v.Name)
		return secret, exists && v.Fate == nodepool.Leftover
	})
}

// whyNotCleanedUp names the versions with which old Secrets accumulate on the cluster's platform.
func whyNotCleanedUp(p *nodepool.Pool) string {
	if p.ClusterPlatform == "AWS" {
		return "the HyperShift operator does not clean up old Secrets on AWS before OpenShift 4.16"
	}

	return "the HyperShift operator (v0.1.80 or later) does not clean up old Secrets on " + p.ClusterPlatform
}

// mayHaveMoreLeftovers reports whether a Secret could not be judged. It is left over only if no Machine or
// MachineSet uses it, and that takes complete lists of both.
func mayHaveMoreLeftovers(p *nodepool.Pool) bool {
	operatorSkipsCleanup := nodepool.JanitorWorks(p) == nodepool.No
	hasAllMachinesAndSets := p.Has.Machines && p.Has.Revisions
	if !operatorSkipsCleanup || hasAllMachinesAndSets {
		return false
	}

	existsButUndecided := func(secret nodepool.Verdict) bool { return secret.Observed && secret.Fate == nodepool.UnknownFate }
	return slices.ContainsFunc(p.Verdicts, existsButUndecided)
}
