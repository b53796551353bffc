package suppress

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestWhatAPermissionCovers(t *testing.T) {
	var (
		shrink        = []model.Action{model.ActionScaleDown}
		roll          = []model.Action{model.ActionReplace}
		remove        = []model.Action{model.ActionDelete}
		rollAndShrink = []model.Action{model.ActionReplace, model.ActionScaleDown}

		lab             = &model.ObjectRef{Kind: "Cluster", Namespace: "dev", Name: "lab"}
		ownControlPlane = &model.ObjectRef{Kind: "KubeadmControlPlane", Namespace: "dev", Name: "lab"}
	)
	ci := func(actions []model.Action) model.PoolChange {
		return model.PoolChange{Actions: actions, Kind: "MachineDeployment", Entry: "MachineDeployment/ci"}
	}
	controlPlane := func(actions []model.Action) model.Finding {
		change := model.PoolChange{Actions: actions, Kind: "KubeadmControlPlane", IsControlPlane: true, Entry: "KubeadmControlPlane"}
		return model.Finding{Object: lab, Subject: "KubeadmControlPlane", Pool: change}
	}
	var (
		shrinks      = model.Finding{Object: lab, Subject: "MachineDeployment/ci", Pool: ci(shrink)}
		doesBoth     = model.Finding{Object: lab, Subject: "MachineDeployment/ci", Pool: ci(rollAndShrink)}
		exceedsLimit = model.Finding{Object: lab, Pool: ci(shrink)}
		removedPool  = model.Finding{Object: lab, Subject: "MachineDeployment", Pool: model.PoolChange{Actions: remove, Kind: "MachineDeployment", Name: "spare"}}
		standalone   = model.Finding{Object: ownControlPlane, Pool: model.PoolChange{Actions: shrink, Kind: "KubeadmControlPlane", IsControlPlane: true, Name: "lab"}}
	)

	for _, tc := range []struct {
		name    string
		entry   Ignore
		finding model.Finding
		covered bool
	}{
		{name: "its action", entry: Ignore{Actions: shrink}, finding: shrinks, covered: true},
		{name: "another action", entry: Ignore{Actions: roll}, finding: shrinks},
		{name: "one of two actions", entry: Ignore{Actions: shrink}, finding: doesBoth},
		{name: "both actions", entry: Ignore{Actions: rollAndShrink}, finding: doesBoth, covered: true},
		{name: "a finding without actions", entry: Ignore{Actions: rollAndShrink}, finding: model.Finding{Object: lab}},
		{name: "another subject", entry: Ignore{Actions: shrink, Subject: "MachineDeployment/web"}, finding: shrinks},
		{name: "the limit, by subject", entry: Ignore{Actions: shrink, Subject: "MachineDeployment/ci"}, finding: exceedsLimit, covered: true},
		{name: "the limit, by subject and without actions", entry: Ignore{Subject: "MachineDeployment/ci"}, finding: exceedsLimit},
		{name: "a removed pool, by its name", entry: Ignore{Actions: remove, Object: Selector{Name: "spare"}}, finding: removedPool, covered: true},
		{name: "a removed pool, by another name", entry: Ignore{Actions: remove, Object: Selector{Name: "web"}}, finding: removedPool},
		{name: "a removed pool, by its name and without actions", entry: Ignore{Object: Selector{Name: "spare"}}, finding: removedPool},
		{name: "a control plane that rolls", entry: Ignore{Actions: roll}, finding: controlPlane(roll), covered: true},
		{name: "a smaller control plane, by its Cluster", entry: Ignore{Actions: shrink, Object: Selector{Kind: "Cluster"}}, finding: controlPlane(shrink)},
		{name: "a smaller control plane, by a wildcard", entry: Ignore{Actions: shrink, Subject: "*ControlPlane"}, finding: controlPlane(shrink)},
		{name: "a smaller control plane, by subject", entry: Ignore{Actions: shrink, Subject: "KubeadmControlPlane"}, finding: controlPlane(shrink), covered: true},
		{name: "a smaller standalone control plane, by name", entry: Ignore{Actions: shrink, Object: Selector{Name: "lab"}}, finding: standalone},
		{name: "a smaller standalone control plane, by kind", entry: Ignore{Actions: shrink, Object: Selector{Kind: "KubeadmControlPlane"}}, finding: standalone, covered: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			tc.entry.Rule, tc.entry.Reason, tc.finding.Rule = "rollout/*", "agreed", "rollout/not-allowed"
			Suppressor{Ignores: []Ignore{tc.entry}}.Apply([]*model.Finding{&tc.finding})
			assert.Equal(t, tc.covered, tc.finding.Suppressed != nil)
		})
	}
}
