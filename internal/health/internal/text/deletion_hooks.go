package text

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// AdviceToRemoveHooks returns the last step for a deletion that waits too long for a third party's hooks, or "".
// Their controller may be gone, and an edit of the pool's template does not reach a Machine that is being deleted.
func AdviceToRemoveHooks(t *tree.Tree, blamed *steps.Unmet) string {
	if blamed == nil || !blamed.IsOverdue() || len(blamed.ThirdPartyHooks) == 0 {
		return ""
	}

	m := blamed.Object
	removals := lists.Map(blamed.ThirdPartyHooks, func(key string) string { return key + "-" })
	guide := guideForWorkers()
	if t.IsMember(m) {
		guide = ""
	}
	return "only if the hook's work is done or not needed, remove its annotation from the pool's template, if it is there, and from the Machine" +
		guide + "; in the management cluster: " +
		shell.Command("kubectl annotate machine.cluster.x-k8s.io %s -n %s", m.Name, m.Namespace) + shell.Suffix(removals) + model.ContextFlag(t.Pool.Object)
}
