package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// Verdict holds the facts behind the first line of the `check` report, which says what a change does to
// machines, and whether the run passes:
//
//	needs an approval: deletes 3 machines in 1 pool; rolls 5 machines in 1 pool and 1 NodePool
//
// All formats take their wording from this value, so that they agree.
type Verdict struct {
	// Impact holds the affected pools.
	Impact Impact
	// outcome says whether the run passes, as in "needs an approval".
	outcome string
	pending pendingApprovals
	// brokenUnits do not build, and so fail the run. followsBrokenUnits is true in the copy that writes the other clauses.
	brokenUnits        []Unit
	followsBrokenUnits bool
	// nodePoolEffects has all reasons of the NodePools in Impact.
	nodePoolEffects nodePoolEffects
	run             runResult
	refused         admissionRefusals
	unknown         unknowns
	risks           risks
	// unpruned are the removed pools that Argo CD is expected to leave running.
	unpruned        []rollout.Rollout
	unprunedObjects objectSet
	// ifAccepted is what the refusals keep from happening.
	ifAccepted consequences
	// coverage says what each requested check could and could not examine.
	coverage coverage.Record

	// totalReplacements is set only if a chained upgrade replaces machines more than once.
	totalReplacements int
	// gatedScaleDowns are the pools whose lower replica count needs an approval. scaledDown counts the
	// machines that other pools lose in that way.
	gatedScaleDowns []rollout.Rollout
	scaledDown      int

	// These qualify the statement "nothing rolls".
	noRolloutReason noRolloutReason
	unreadParts     int // parts of the input that could not be read
	unreadFiles     int // changed files that nothing renders, unless they are all documentation
	onlyInBase      int // existing pools that the input lacks

	// These are mentioned even if the run passes.
	changedControllers  []string          // controllers that the change itself upgrades or reconfigures
	notCovered          []evaluate.Change // changes outside the scope of the rules
	excluded            int               // changes that the user excluded
	absentAPIs          []string          // says if the cluster lacks Cluster API or HyperShift
	deletionsUnchecked  bool
	breaksBuild         bool
	hasUnrenderablePart bool
	// warningsOfPass counts the warnings that are not suppressed. It is 0 if the run fails.
	warningsOfPass int

	// poolsDependingOnPins are the pools whose answer assumes that a per-pool Kubernetes version is honored.
	poolsDependingOnPins []string
	// assumesClusterMatchesBase is true if a finding takes a running version from the old manifests.
	assumesClusterMatchesBase bool
}

// VerdictOf returns the verdict of a report. After Seal, it is computed only once.
func VerdictOf(d *Check) *Verdict {
	if d.cachedVerdict != nil {
		return d.cachedVerdict()
	}
	return d.computeVerdict()
}

func (d *Check) computeVerdict() *Verdict {
	examined := d.Coverage
	pools := d.pools()
	impact := impactOf(pools)
	findings := d.Findings()
	leftRunning := unprunedObjects(impact[rollout.Unknown])
	aboutOthers := lists.Filter(findings, func(f *model.Finding) bool { return !leftRunning.has(f.Object) })

	v := &Verdict{
		Impact:   impact,
		run:      d.runResult(findings),
		refused:  d.admissionRefusals(impact[rollout.Refused]),
		unknown:  d.unknowns(slices.DeleteFunc(slices.Clone(impact[rollout.Unknown]), isUnpruned), aboutOthers),
		unpruned: lists.Filter(impact[rollout.Unknown], isUnpruned),
		risks:    risksOf(findings),
		coverage: examined,

		unprunedObjects:   leftRunning,
		ifAccepted:        d.consequences(),
		totalReplacements: d.countRepeatedReplacements(impact[rollout.Yes]),

		noRolloutReason: d.noRolloutReason(len(pools)),
		unreadParts:     len(examined.Gaps(coverage.Rollouts, coverage.Part)),
		unreadFiles:     d.countUnreadFiles(),
		onlyInBase:      d.onlyInBase,

		changedControllers:  advisory.Changed(d.Result.Findings),
		notCovered:          d.changesWithDisposition(evaluate.NotCovered),
		excluded:            len(d.changesWithDisposition(evaluate.Excluded)),
		absentAPIs:          d.absentAPIs(),
		deletionsUnchecked:  d.deletionsUnchecked,
		breaksBuild:         len(d.brokenBuilds) > 0,
		hasUnrenderablePart: d.hasUnrenderablePart,

		poolsDependingOnPins:      d.poolsDependingOnPins(),
		assumesClusterMatchesBase: slices.ContainsFunc(findings, assumesClusterMatchesBase),
	}
	for _, p := range pools {
		if hasGatedScaleDown(*p.Rollout) {
			v.gatedScaleDowns = append(v.gatedScaleDowns, *p.Rollout)
		} else {
			v.scaledDown += p.ScaledDown
		}
	}
	if v.run.actual.Status == coverage.Passed || d.Policy().ReportOnly {
		v.warningsOfPass = len(lists.Filter(findings, func(f *model.Finding) bool { return f.Severity == model.Warning && f.Suppressed == nil }))
	}
	v.pending = d.pendingApprovals(pools)
	v.nodePoolEffects = nodePoolEffectsOf(pools)
	v.brokenUnits = d.brokenUnits(v)
	v.outcome = d.outcomeText(v)
	return v
}

// noRolloutReason says why nothing rolls, if that is the verdict.
type noRolloutReason int

const (
	compared       noRolloutReason = iota // the pools were compared
	noPools                               // there were no pools to compare
	nothingExists                         // --base none
	nothingDiffers                        // the git revisions are the same
)

func (d *Check) noRolloutReason(poolCount int) noRolloutReason {
	baseIsGitRevision := d.Files != nil
	switch {
	case poolCount == 0 && !baseIsGitRevision, d.Coverage.ExaminedNothing(coverage.Rollouts):
		return noPools
	case d.New:
		return nothingExists
	case d.nothingDiffers:
		return nothingDiffers
	}
	return compared
}

// risks are the findings that matter enough to be repeated in the verdict.
type risks struct {
	newMachinesCannotStart    bool
	cannotDrain               bool
	remediatesHealthyMachines bool
	// unknownFields are added fields that no schema has, so the API server may refuse the change.
	unknownFields []string
}

const healthyRemediatedRule = "rollout/healthy-remediated"

// startRules report an error if the new machines of a rollout would not start.
var startRules = []string{kubeflags.RemovedFlagRule, kubeflags.RefusedValueRule, provider.NoImageForVersion, provider.KubernetesTooOld, provider.CannotJoin}

func risksOf(findings []*model.Finding) risks {
	var found risks
	for _, f := range findings {
		switch {
		case f.Suppressed != nil, gate.Enforces(f.Rule): // A missing approval is part of runResult.
		case slices.Contains(startRules, f.Rule) && f.Severity == model.Error:
			found.newMachinesCannotStart = true
		case f.Rule == healthyRemediatedRule && f.Severity == model.Error:
			found.remediatesHealthyMachines = true
		case f.Rule == drain.BlockedRule:
			found.cannotDrain = true
		case f.Rule == "admission/unknown-field":
			found.unknownFields = append(found.unknownFields, f.Field)
		}
	}
	return found
}
