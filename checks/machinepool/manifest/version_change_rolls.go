package manifest

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func versionChangeRolls() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/version-change-rolls", Severity: model.Info, NeedsBase: true,
			Title: "Changing the version of a MachinePool replaces its instances",
			Why: "With the Cluster API Terraform provider (CAPTF), a new Kubernetes version makes the pool's Terraform module replace all " +
				"instances. These instances have no Machine objects, so Cluster API does not drain their Nodes first, and Pods stop without being " +
				"evicted. The rule does not apply to other infrastructure providers, because each of them decides what a new version does to its instances.",
			Fix: "If your workloads need a drain, use the cloud's lifecycle hooks or run a termination handler, so that each Node is drained " +
				"before its instance is deleted.",
			Source: "CAPTF MachinePool role, Lifecycle",
			Fails:  updateExample(versionChangeRollsExample, "v1.33.2", "v1.34.1"),
			Passes: updateExample(versionChangeRollsExample),
		},
		Check: checkVersionChangeRolls,
	}
}

func checkVersionChangeRolls(in *Input, out *model.Sink) {
	for _, p := range in.indexed().pools {
		version := p.template.Get("version")
		if p.declaredIn != inMachinePool || p.usesOtherProvider() || !version.Exists() {
			continue
		}
		old := in.baseObject(p.object)
		if old == nil {
			continue
		}
		before := old.Get("spec", "template", "spec", "version").Text()
		// The defaulting webhook adds a missing "v", so that prefix is not a change.
		if before == "" || strings.TrimPrefix(before, "v") == strings.TrimPrefix(version.Text(), "v") {
			continue
		}
		out.Report(p.newFinding(version, "the Kubernetes version changes from %s to %s. "+
			"The pool's instances are replaced, and Cluster API does not drain their Nodes first", before, version.Text()))
	}
}

const versionChangeRollsExample = poolExample + `spec:
  clusterName: prod
  template:
    spec:
      clusterName: prod
      version: v1.33.2
`
