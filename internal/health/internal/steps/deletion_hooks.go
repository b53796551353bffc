package steps

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// observeHooks chooses how long a Machine's deletion may wait for its hook annotations. unmet is
// that unfinished step. It gets a SpecialCase if there is more specific advice.
//
// A provider's own hook, such as kcp-cleanup, does known work that takes a while. Nothing shows whether the
// owner of a third-party hook is still working, so that counts as a fault, which has a shorter time limit.
func observeHooks(in *Input, unmet Unmet, times stepTimes, hooks []string) observation {
	m := unmet.Object
	limit, faultLimit := limits.ProviderHook, limits.Hook

	thirdPartyHooks := lists.Filter(hooks, func(key string) bool { return !isProviderHook(m, key) })
	mayHaveThirdPartyHook := len(thirdPartyHooks) > 0 || len(hooks) == 0
	isControlPlaneMachine := in.Tree.IsMember(m)
	switch {
	case mayHaveThirdPartyHook:
		times.hasFault = true // This also lists it as a blocker at once.
		// An unknown hook of another control plane may be its provider's, and guard etcd.
		if !isControlPlaneMachine || in.Tree.Pool.Kind == "KubeadmControlPlane" {
			unmet.ThirdPartyHooks = thirdPartyHooks
		}
	case isControlPlaneMachine:
		unmet.SpecialCase = ControlPlaneHook
	case in.Tree.IsBareMetal():
		// The provider is releasing the host, so its infrastructure machine shows what holds that up.
		limit = limits.BareMetal
		unmet.SpecialCase = AwaitsBareMetalHostRelease
		unmet.Causes = in.ChainReader().CauseChainOf(m.Infrastructure, times.startedAt)
	}

	if unmet.Condition.Message == "" && len(hooks) > 0 {
		unmet.Condition.Message = "its deletion is blocked by annotation " + strings.Join(hooks, " and ")
	}
	return observation{unmet: unmet, limit: times.limit(limit.Duration(), faultLimit), listedAtOnce: times.hasFault}
}

func hooksOf(m *tree.Object, s deletionStage) []string {
	var hooks []string
	for key := range m.Find("metadata", "annotations").Fields() {
		if strings.HasPrefix(key, s.hookPrefix) {
			hooks = append(hooks, key)
		}
	}
	slices.Sort(hooks)
	return hooks
}

// isProviderHook reports whether a hook is known by name. The name follows the slash, as in
// pre-terminate.delete.hook.machine.cluster.x-k8s.io/kcp-cleanup.
func isProviderHook(m *tree.Object, key string) bool {
	_, name, hasName := strings.Cut(key, "/")
	if !hasName {
		name, _ = m.Annotation(key) // k3s uses the bare prefix as its key
	}
	return provider.IsProviderHook(name)
}
