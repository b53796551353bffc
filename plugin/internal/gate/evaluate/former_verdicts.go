package evaluate

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/locate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// v0.12.0 knew only the intermediate states of a chart in git. It approved a rollout for a commit that raises the
// tag of an OCIRepository and renames a value, where the pool is now known to be deleted on the way. Such an
// approval must keep matching. One with the marker of later releases covers only what its report showed.

// formerVerdict is the verdict about a pool without the intermediate states that v0.12.0 did not know.
type formerVerdict struct {
	rollout      rollout.Rollout
	mayBeDeleted bool
}

// formerVerdicts are computed when an approval or a baseline first asks for one. The zero value has none.
type formerVerdicts struct {
	compute func() map[verdict.Key]formerVerdict
	// files are those at which v0.16.0 reported the rollouts.
	files map[verdict.Key]string
}

func (v formerVerdicts) find(r rollout.Rollout) (_ formerVerdict, found bool) {
	if v.compute == nil {
		return formerVerdict{}, false
	}
	former, found := v.compute()[verdict.KeyOf(&r)]
	return former, found
}

func (intermediate intermediateVerdict) wasFormerlyKnown() bool {
	return intermediate.Order != pipeline.OtherOrder && !intermediate.Indirect
}

// findFormerVerdicts completes copies of the verdicts about the head as v0.12.0 did. It returns nothing if
// that release knew every intermediate state of the change.
func findFormerVerdicts(in mgmtInput, sizes *size.Reader, locator *locate.Locator, head []verdict.Pool, remarks delivered.Remarks, options Options) formerVerdicts {
	known := lists.Filter(in.intermediateVerdicts, intermediateVerdict.wasFormerlyKnown)
	if len(known) == len(in.intermediateVerdicts) {
		return formerVerdicts{}
	}
	in.intermediateVerdicts = known

	// The later stages edit the verdicts and remarks, so they are copied now.
	remarks.MayBeDeleted, remarks.DeletionRemedies = maps.Clone(remarks.MayBeDeleted), maps.Clone(remarks.DeletionRemedies)
	pools := lists.Map(head, func(p verdict.Pool) verdict.Pool {
		r := *p.Rollout
		r.Because = slices.Clone(r.Because)
		return verdict.Of(&r)
	})
	return formerVerdicts{compute: sync.OnceValue(func() map[verdict.Key]formerVerdict {
		return completeVerdicts(in, sizes, locator, pools, remarks, options)
	})}
}

// completeVerdicts repeats the last stages of judgePools, and returns the verdicts that need an approval.
func completeVerdicts(in mgmtInput, sizes *size.Reader, locator *locate.Locator, pools []verdict.Pool, remarks delivered.Remarks, options Options) map[verdict.Key]formerVerdict {
	rollouts, scaleDowns := worseThanHead(in, sizes, pools)
	pools, _ = withIntermediateRollouts(in, rollouts, pools, remarks, nil)
	pools, _ = withSizeChanges(in.mgmt, sizes, locator, pools, nil, options)
	pools, _ = withIntermediateScaleDowns(in.mgmt, scaleDowns, pools)

	former := map[verdict.Key]formerVerdict{}
	for _, r := range withScaleDownsAsDeletions(lists.Map(pools, func(p verdict.Pool) rollout.Rollout { return *p.Rollout })) {
		if key := verdict.KeyOf(&r); gate.NeedsApproval(r) {
			former[key] = formerVerdict{rollout: r, mayBeDeleted: remarks.MayBeDeleted[key]}
		}
	}
	return former
}

// withFormerOfBoth prepares the scale-down of an intermediate state to replace a milder one, which may be nil. If
// v0.12.0 reported only the milder one, its approvals record that size.
func withFormerOfBoth(smaller poolspec.ScaleDown, milder *poolspec.ScaleDown) poolspec.ScaleDown {
	if smaller.Former == nil || milder == nil || milder.To == nil {
		return smaller
	}
	other := cmp.Or(milder.Former, &poolspec.FormerScaleDown{Reported: true, To: *milder.To})
	if other.Reported && (!smaller.Former.Reported || other.To < smaller.Former.To) {
		smaller.Former = other
	}
	return smaller
}

// approvalOfFormerVerdict looks for an entry without the marker that approves what v0.12.0 said of a pool.
func (a approver) approvalOfFormerVerdict(r rollout.Rollout) gate.Approval {
	if !a.matcher.Ledger.HasUnmarked() {
		return gate.Approval{}
	}
	former, found := a.former.find(r)
	if !found {
		return gate.Approval{}
	}
	matcher := a.matcher.Unmarked()
	matcher.MayDelete = func(rollout.Rollout) bool { return former.mayBeDeleted }
	return poolInAnyForm(matcher, former.rollout)
}
