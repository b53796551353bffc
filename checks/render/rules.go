package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Rules lists the rules of the render/ group.
func Rules() []model.Rule[*Comparison] { return rules }

// SideRules are the rules about how a side was rendered; in the GitOps form,
// where the others run object by object, they run once.
func SideRules() []model.Rule[*Comparison] { return []model.Rule[*Comparison]{singleBundleRule} }

const source = "renderer versions: a changed renderer is a changed desired state"

var rules = []model.Rule[*Comparison]{
	versionUnreadableRule,
	unequalBundlesRule,
	versionLoweredRule,
	missingBumpRule,
	stalePinRule,
	needlessBumpRule,
	versionSkippedRule,
	unpinnedRule,
	filesUnpinnedRule,
	singleBundleRule,
}
