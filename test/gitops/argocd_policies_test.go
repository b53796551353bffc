package gitops

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	withRetryRefresh = `{"spec": {"syncPolicy": {"retry": {"limit": -1, "refresh": true, "backoff": {"duration": "3s", "maxDuration": "3s"}}}}}`
	withPaths        = `{"metadata": {"annotations": {"argocd.argoproj.io/manifest-generate-paths": "."}}}`
	withoutSelfHeal  = `{"spec": {"syncPolicy": {"automated": null, "retry": null}}}`
	withIgnoredField = `{"spec": {"ignoreDifferences": [{"group": "cluster.x-k8s.io", "kind": "MachineDeployment", "jsonPointers": ["/spec/template/spec/version"]}]}}`

	// scaled is small enough that the Job lets a sync reset it. The loss of six machines would need an approval.
	scaled   = `{"spec": {"replicas": 6}}`
	upgraded = `{"spec": {"template": {"spec": {"version": "` + unapprovedVersion + `"}}}}`
)

// situation is one way for a change to reach a pool.
type situation struct {
	name string
	// patch is merged into the Application after its first sync.
	patch   string
	sources int
	// delays is true if it holds back the traffic of all Applications.
	delays bool
	// deletesCluster is true if the Application must also deliver the pool's Cluster.
	deletesCluster bool
	// reverts is true if a revert must arrive by itself after the change was held.
	reverts bool
	run     func(*trial, *testing.T) outcome
	// want has the outcomes with no policy, the validating one, and both.
	want [3]outcome
}

// situations are the rows of the table in the guide, and the costs that doctor warns of.
var situations = []situation{
	// Changes that need an approval.
	{name: "race", delays: true, reverts: true, run: (*trial).rolloutDuringSync, want: [3]outcome{unchecked, blocked, blocked}},
	{name: "dry-run", reverts: true, run: (*trial).dryRunOfBlocked, want: [3]outcome{unchecked, refused, blocked}},
	{name: "selective", reverts: true, run: (*trial).harmlessPartOfBlocked, want: [3]outcome{unchecked, refused, blocked}},
	{name: "retry-refresh", patch: withRetryRefresh, reverts: true, run: (*trial).failedSelfHeal, want: [3]outcome{unchecked, blocked, blocked}},
	{name: "no-prune", deletesCluster: true, run: (*trial).deletionWithoutPrune, want: [3]outcome{unchecked, refused, blocked}},
	{name: "destination", deletesCluster: true, run: (*trial).editedDestination, want: [3]outcome{unchecked, refused, blocked}},
	{name: "ignore-rule", patch: withIgnoredField, run: (*trial).removedIgnoreRule, want: [3]outcome{unchecked, unchecked, blocked}},
	{name: "version-drift", run: (*trial).versionDrift, want: [3]outcome{unchecked, unchecked, blocked}},
	{name: "late-version-drift", run: afterUnrelated((*trial).versionDrift), want: [3]outcome{unchecked, blocked, blocked}},

	// Harmless ones.
	{name: "harmless-race", delays: true, run: (*trial).scalingDuringSync, want: [3]outcome{unchecked, checked, checked}},
	{name: "paths-race", delays: true, patch: withPaths, run: (*trial).scalingDuringSync, want: [3]outcome{unchecked, refused, checked}},
	{name: "harmless-dry-run", run: (*trial).dryRunOfHarmless, want: [3]outcome{unchecked, refused, checked}},
	{name: "drift", run: (*trial).sizeDrift, want: [3]outcome{unchecked, unchecked, checked}},
	{name: "sources-drift", sources: 2, run: (*trial).sizeDrift, want: [3]outcome{unchecked, unchecked, checked}},
	{name: "late-drift", run: afterUnrelated((*trial).sizeDrift), want: [3]outcome{unchecked, checked, checked}},
	{name: "sources-late-drift", sources: 2, run: afterUnrelated((*trial).sizeDrift), want: [3]outcome{unchecked, checked, checked}},
	{name: "paths-late-drift", patch: withPaths, run: afterUnrelated((*trial).sizeDrift), want: [3]outcome{unchecked, refused, checked}},
	{name: "retry-refresh-drift", patch: withRetryRefresh, run: (*trial).sizeDrift, want: [3]outcome{unchecked, refused, checked}},

	// Commands that need no self-heal.
	{name: "manual-selective", patch: withoutSelfHeal, run: syncWith("--resource cluster.x-k8s.io:MachineDeployment:APP"), want: [3]outcome{unchecked, refused, refused}},
	{name: "manual-apply", patch: withoutSelfHeal, run: syncWith("--strategy apply"), want: [3]outcome{unchecked, refused, refused}},
	{name: "manual-force", patch: withoutSelfHeal, run: syncWith("--force"), want: [3]outcome{blocked, refused, refused}},
	{name: "manual-whole", patch: withoutSelfHeal, run: syncWith(""), want: [3]outcome{blocked, blocked, blocked}},
	{name: "manual-meant", patch: withoutSelfHeal, run: syncWith("--strategy apply" + meant), want: [3]outcome{unchecked, unchecked, unchecked}},
	{name: "rollback", patch: withoutSelfHeal, run: (*trial).rollback, want: [3]outcome{unchecked, refused, refused}},
}

// TestArgoCDPolicies also runs each situation without the policies, which proves that it is forced.
func TestArgoCDPolicies(t *testing.T) {
	// The trials decide when Argo CD polls.
	p, login := startArgoCD(t, "--app-resync=86400")
	env, _, _ := strings.Cut(login, "\n")
	p.run(t, "", p.kubectl, "apply", "-f", "testdata/freeze.yaml")
	p.run(t, "", p.kubectl, "create", "namespace", "elsewhere")

	hooks := newRepo(t, p)
	installations := []string{noPolicy, validating, both}
	for _, policies := range installations {
		hooks.followInstructions(t, login, "'"+policies+"-*'")
	}
	hooks.shell(t, "kubectl delete -k rollout-pin/none-all/policies; kubectl delete -f rollout-pin/validating-all/policies/mutating.yaml")

	for _, c := range situations {
		for i, policies := range installations {
			t.Run(c.name+"/"+policies, func(t *testing.T) {
				if !c.delays {
					t.Parallel()
				}
				s := &trial{argoCD: argoCD{newRepo(t, p), policies + "-" + c.name}, env: env, policies: policies, hasCluster: c.deletesCluster}
				s.start(t, filepath.Join(hooks.dir, "rollout-pin", policies+"-all", "hook"), max(c.sources, 1), c.patch)
				if *record && policies == noPolicy {
					defer s.recordLastSync(t, c.name)()
				}

				require.Equal(t, c.want[i], c.run(s, t))
				if c.reverts && policies != noPolicy {
					s.pushPool(t, approvedVersion, 5)
					require.Equal(t, checked, s.outcome(t, approvedVersion, 5))
				}
			})
		}
	}
}

func (s *trial) duringSync(t *testing.T, version string) outcome {
	// The second sync can fail at a barrier of the first.
	s.mergePatch(t, s.path(), `{"spec": {"syncPolicy": {"retry": {"limit": 1, "backoff": {"duration": "3s"}}}}}`)
	s.commitDuringSync(t,
		func() string { return s.pushPool(t, approvedVersion, 2) },
		func() string { return s.pushPool(t, version, 3) })
	return s.outcome(t, version, 3)
}

func (s *trial) rolloutDuringSync(t *testing.T) outcome { return s.duringSync(t, unapprovedVersion) }

func (s *trial) scalingDuringSync(t *testing.T) outcome { return s.duringSync(t, approvedVersion) }

func (s *trial) dryRunOfBlocked(t *testing.T) outcome {
	s.commitPool(t, unapprovedVersion, 1)
	s.awaitFailure(t)
	require.True(t, s.command(t, "sync APP --async --dry-run"))
	return s.outcome(t, unapprovedVersion, 1)
}

func (s *trial) dryRunOfHarmless(t *testing.T) outcome {
	s.commitPool(t, approvedVersion, 2)
	require.True(t, s.command(t, "sync APP --async --dry-run"))
	result := s.outcome(t, approvedVersion, 2)
	if result == refused {
		require.True(t, s.command(t, "sync APP --async"))
		require.Equal(t, checked, s.outcome(t, approvedVersion, 2), "a whole sync ends the stall")
	}
	return result
}

func (s *trial) harmlessPartOfBlocked(t *testing.T) outcome {
	s.commitPool(t, unapprovedVersion, 1)
	s.awaitFailure(t)

	const sync = "sync APP --async --resource :ConfigMap:APP"
	require.Equal(t, s.policies == noPolicy, s.command(t, sync))
	if s.policies != noPolicy {
		require.True(t, s.command(t, sync+meant), "the reason covers this sync, and not the self-heal after it")
	}
	return s.outcome(t, unapprovedVersion, 1)
}

func (s *trial) failedSelfHeal(t *testing.T) outcome {
	s.drift(t, `{"metadata": {"labels": {"frozen": "true"}}, "spec": {"replicas": 9}}`)
	s.pushPool(t, unapprovedVersion, 1)
	eventually(t, "a sync of the commit", func() bool { return s.status(t).OperationState.hasBegun(s.head) })
	s.mergePatch(t, s.poolPath(), `{"metadata": {"labels": {"frozen": null}}}`)
	return s.outcome(t, unapprovedVersion, 1)
}

func (s *trial) deletionWithoutPrune(t *testing.T) outcome {
	s.git(t, "rm", "-q", "clusters/pool.yaml")
	s.head = s.commit(t)
	s.awaitFailure(t)
	require.True(t, s.command(t, "sync APP --async"))
	return s.outcome(t, "", 0)
}

func (s *trial) editedDestination(t *testing.T) outcome {
	s.mergePatch(t, s.path(), `{"spec": {"destination": {"namespace": "elsewhere"}}}`)
	return s.outcome(t, "", 0)
}

func (s *trial) removedIgnoreRule(t *testing.T) outcome {
	s.mergePatch(t, s.poolPath(), upgraded)
	s.refresh(t)
	s.settle(t)
	require.True(t, s.hasPool(t, unapprovedVersion, 1))

	s.mergePatch(t, s.path(), `{"spec": {"ignoreDifferences": null}}`)
	return s.outcome(t, approvedVersion, 1)
}

func (s *trial) sizeDrift(t *testing.T) outcome {
	s.drift(t, scaled)
	return s.outcome(t, approvedVersion, 1)
}

func (s *trial) versionDrift(t *testing.T) outcome {
	s.drift(t, upgraded)
	return s.outcome(t, approvedVersion, 1)
}

func afterUnrelated(run func(*trial, *testing.T) outcome) func(*trial, *testing.T) outcome {
	return func(s *trial, t *testing.T) outcome {
		s.pushUnrelated(t)
		return run(s, t)
	}
}

func syncWith(flags string) func(*trial, *testing.T) outcome {
	return func(s *trial, t *testing.T) outcome {
		s.commitPool(t, unapprovedVersion, 1)
		if !s.command(t, "sync APP --async "+flags) {
			return refused
		}
		return s.outcome(t, unapprovedVersion, 1)
	}
}

func (s *trial) rollback(t *testing.T) outcome {
	require.Equal(t, unchecked, syncWith("--strategy apply"+meant)(s, t))
	if !s.command(t, "rollback APP 0") {
		return refused
	}
	return s.outcome(t, approvedVersion, 1)
}
