package steps

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// evaluateHooks applies the time limit to a Machine whose deletion waits for hook annotations. A
// provider's own hook, such as kcp-cleanup, does known work that takes a while. Nothing shows whether the
// owner of any other hook is still working, so that gets the short limits.Hook.
func evaluateHooks(in *Input, unmet Unmet, times stepTimes, hooks []string) Unmet {
	m := unmet.Object
	limit := limits.ProviderHook

	switch {
	case !onlyProviderHooks(m, hooks):
		times.hasFault = true // a third party's hook is treated as a failure, so that it is listed as a blocker at once
	case in.Tree.Manager == tree.ManagedByControlPlane:
		unmet.SpecialCase = ControlPlaneHook
	case in.Tree.IsBareMetal():
		limit = limits.BareMetal
		unmet.SpecialCase = AwaitsBareMetalHostRelease
		unmet.Causes = in.ChainReader().CauseChainOf(m.Infrastructure, times.startedAt)
	}

	if unmet.Condition.Message == "" && len(hooks) > 0 {
		unmet.Condition.Message = "its deletion is blocked by annotation " + strings.Join(hooks, " and ")
	}
	unmet.Since, unmet.State = times.evaluate(in.Clock, limit.Duration(), limits.Hook)
	return unmet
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

func onlyProviderHooks(m *tree.Object, hooks []string) bool {
	for _, key := range hooks {
		_, name, hasName := strings.Cut(key, "/")
		if !hasName {
			name, _ = m.Annotation(key) // k3s uses the bare prefix as its key
		}
		if !provider.IsProviderHook(name) {
			return false
		}
	}
	return len(hooks) > 0
}
