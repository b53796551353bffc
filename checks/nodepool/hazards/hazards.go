// Package hazards has the rules for HyperShift NodePools that package nodepool has explained. Each rule
// reads one pool and changes nothing. Package nodepool defines the terms.
package hazards

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// hazards are the rules, in the order in which they are listed to users.
var hazards = []model.Rule[*nodepool.Pool]{
	inconsistentInputs, undetermined, workloadMissing,
	secretNamePattern, userDataMissing, tokenMissing,
	bearerStale, rotationHazard, rotationOverdue,
	expiryPushed, expiryOnEffective, expiredLingering,
	leftoverSecrets, orphanSecret, completionNotRecorded,
	countersDisagree, payloadNotGenerated, pullSecretContentChanged,
	trustBundleContentChanged, payloadHashMismatch, formulaOnlyDrift,
	managementOnlyRollout, controlPlaneImageRollout, silentRollout,
	templateRollsOldPayload, templateOnlyRollout, paused,
	blocked, inPlaceFailure, drainBlocked,
	staleConditions, ambiguousNamespace, downgradeLeftovers,
	baselineRemoved, unsupportedGeneration, nameTooLong,
	deleting, deletionBlocked, ignitionReachedLost,
	userDataWithoutProxy, payloadOnReplace, controllerAnnotationInGit,
	ignitionNotReached, machinesStuck,
}

// unlessDeletingOrUnsupported wraps a check so that it skips pools that have no rollout state.
func unlessDeletingOrUnsupported(check func(p *nodepool.Pool, out *model.Sink)) func(*nodepool.Pool, *model.Sink) {
	return func(p *nodepool.Pool, out *model.Sink) {
		if !p.IsDeletingOrUnsupported() {
			check(p, out)
		}
	}
}

// Rules lists the rules over explained pools. The list must not be changed.
func Rules() []model.Rule[*nodepool.Pool] { return hazards }

// ManifestRules lists the rules that need nothing but manifests. They also run in check,
// on pools that are linked but not explained.
func ManifestRules() []model.Rule[*nodepool.Pool] {
	return []model.Rule[*nodepool.Pool]{nameTooLong, ambiguousNamespace, controllerAnnotationInGit}
}

// Explain explains a pool and adds what the rules find, including those that it shares with
// Cluster API pools. Different pools can be explained at the same time.
func Explain(p *nodepool.Pool) {
	p.ExplainWith(addEdits)
	p.Result.Merge(model.Run(hazards, p))
	p.Result.Merge(model.Run(health.Rules(), p.Health()))
	if p.HasNoSecretsYet() {
		p.NotEvaluated = slices.DeleteFunc(p.NotEvaluated, asksForCompleteReconcile)
	}
	p.Result.Sort()
}
