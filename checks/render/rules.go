package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Rules lists the rules of the render/ group.
func Rules() []model.Rule[*Comparison] { return rules }

// SideRules returns the rules about how a side was rendered. They run only once when the other rules
// run for each object.
func SideRules() []model.Rule[*Comparison] { return []model.Rule[*Comparison]{singleBundleRule} }

const ruleSource = "Ichor's TestRenderVersionMatchesOutput"

var rules = []model.Rule[*Comparison]{
	versionUnreadableRule,
	unequalBundlesRule,
	inseparableSecretRule,
	versionLoweredRule,
	missingBumpRule,
	stalePinRule,
	needlessBumpRule,
	versionSkippedRule,
	unpinnedRule,
	filesUnpinnedRule,
	singleBundleRule,
}
