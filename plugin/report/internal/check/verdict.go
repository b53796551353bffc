package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// Verdict is the overall answer of `check`: what a change does to machines, and whether the run passes.
// The gate is the optional mode that fails on an unapproved rollout. All formats take their wording
// from this value.
type Verdict struct {
	// Impact holds the affected pools.
	Impact Impact
	status runStatus
	// failureWaived is true if the run passes only because of --fail-on never.
	failureWaived bool
	// failingCount counts the findings of the worst severity that fails the run. It omits the
	// refusals of the gate, which are no mistakes in the change.
	failingCount int
	severity     model.Severity
	// failedChecks are the lint and render-version failures among those findings.
	failedChecks failedChecks
	// coverage says what each requested check could and could not examine.
	coverage coverage.Record

	// refusedClusters counts the Clusters whose change admission rejects.
	refusedClusters int
	// refusedObjects are the other objects that admission rejects.
	refusedObjects []model.ObjectRef
	// totalReplacements is set only if a chained upgrade replaces machines more than once.
	totalReplacements      int
	newMachinesCannotStart bool
	cannotDrain            bool

	// gatedScaleDowns are the pools whose lower size counts as a deletion.
	gatedScaleDowns []rollout.Rollout
	// These are the pools with an unknown verdict, with and without machines.
	unknownPools, unknownEmptyPools []rollout.Rollout
	// unrenderedUnits are the changed units, such as HelmReleases, that could not be rendered.
	unrenderedUnits []Unit
	// unevaluatedChanges are the changed objects and files that no rule evaluated.
	unevaluatedChanges []evaluate.Change
	// lacksEssentialInput is true if input is missing that any pool may depend on. gateReportsUnknown
	// is true if the gate has a finding about an unknown rollout.
	lacksEssentialInput, gateReportsUnknown bool
	// unreadParts counts the parts of the input that could not be read.
	unreadParts int
	// unreadFiles counts the changed files that nothing renders, unless they are all documentation.
	unreadFiles int
	// unknownFields are added fields that no schema has, so the API server may refuse the change.
	unknownFields     []string
	noRolloutReason   noRolloutReason
	firstMissingInput missingInput
	// refusedReads is set if the next step is to permit these reads.
	refusedReads refusedReads

	// The remaining fields become caveats in the text, even if the change passes the gate.
	scaledDown           int // machines that a lower replica count removes
	changedControllers   []string
	poolsDependingOnPins []string          // a pin is a pool's own Kubernetes version
	notCovered           []evaluate.Change // changes outside the scope of the rules
	excluded             int               // changes that the user excluded
	onlyInBase           int               // existing pools that the input lacks
	deletionsUnchecked   bool
	breaksBuild          bool
	absentAPIs           []string // why the objects of Cluster API or HyperShift all count as new

	// assumesClusterMatchesBase is true if a finding takes a running version from the base's manifests.
	assumesClusterMatchesBase bool
}

// runStatus says whether the run passes, and if not, why.
type runStatus int

const (
	statusUngated    runStatus = iota // it passes, and no limit is set
	statusAllowed                     // it passes the limits
	statusIncomplete                  // --require-complete or a bug fails it
	statusFailed                      // a finding fails it
	statusBlocked                     // the gate fails it
)

// noRolloutReason says why nothing rolls, if that is the verdict.
type noRolloutReason int

const (
	compared       noRolloutReason = iota // the pools were compared
	noPools                               // there were no pools to compare
	nothingExists                         // --base none
	nothingDiffers                        // the git revisions are the same
)

// VerdictOf returns the verdict of a report. After Seal, it is computed only once.
func VerdictOf(d *Check) *Verdict {
	if d.verdict != nil {
		return d.verdict()
	}
	return d.computeVerdict()
}

func (d *Check) computeVerdict() *Verdict {
	record := coverage.Of(d)
	pools := d.pools()
	v := &Verdict{
		Impact:               impactOf(pools),
		coverage:             record,
		unrenderedUnits:      d.unrendered(changedUnits),
		unevaluatedChanges:   d.unaccounted(),
		lacksEssentialInput:  len(record.Gaps(coverage.Rollouts, coverage.Whole)) > 0,
		unreadParts:          len(record.Gaps(coverage.Rollouts, coverage.Part)),
		unreadFiles:          d.countUnreadFiles(),
		changedControllers:   advisory.Changed(d.Result.Findings),
		poolsDependingOnPins: d.poolsDependingOnPins(),
		notCovered:           d.changesWithDisposition(evaluate.NotCovered),
		excluded:             len(d.changesWithDisposition(evaluate.Excluded)),
		deletionsUnchecked:   d.deletionsUnchecked,
		onlyInBase:           d.onlyInBase,
		breaksBuild:          d.breaksBuild,
		absentAPIs:           d.absentAPIs(),
	}
	v.totalReplacements = d.countRepeatedReplacements(v.Impact[rollout.Yes])
	v.unknownPools = lists.Filter(v.Impact[rollout.Unknown], func(r rollout.Rollout) bool { return !r.Empty() })
	v.unknownEmptyPools = lists.Filter(v.Impact[rollout.Unknown], rollout.Rollout.Empty)
	v.firstMissingInput = d.findMissing(v.unknownPools, v.unevaluatedChanges)
	if d.refusedReads.causeAnyOf(record.Gaps(coverage.Rollouts, coverage.Whole)) && v.firstMissingInput.scope != forUnit {
		// Any pool may be unknown only because of the refused reads, so the permissions come first.
		v.refusedReads = d.refusedReads
		v.firstMissingInput.remedy = d.refusedReads.remedy()
	}
	for _, p := range pools {
		if hasGatedScaleDown(*p.Rollout) {
			v.gatedScaleDowns = append(v.gatedScaleDowns, *p.Rollout)
		} else {
			v.scaledDown += p.ScaledDown
		}
	}

	switch {
	case len(pools) == 0 && d.Files == nil:
		v.noRolloutReason = noPools
	case record.ExaminedNothing(coverage.Rollouts):
		v.noRolloutReason = noPools
	case d.New:
		v.noRolloutReason = nothingExists
	case d.nothingDiffers:
		v.noRolloutReason = nothingDiffers
	}

	v.setStatus(d)
	v.failedChecks = findFailedChecks(d.Findings(), v.severity)
	v.setRefusals(d)
	v.setFromFindings(d.Findings())
	v.assumesClusterMatchesBase = slices.ContainsFunc(d.Findings(), assumesClusterMatchesBase)
	if d.FailOn == "never" && v.status >= statusFailed {
		v.failureWaived = d.outcome(d.FailOn).Status == coverage.Passed
	}
	return v
}

// setStatus sets the status from the findings and notes. It treats --fail-on never like the default, so
// that the verdict still mentions errors.
func (v *Verdict) setStatus(d *Check) {
	failOn := d.FailOn
	if failOn == "" || failOn == "never" {
		failOn = string(model.Error)
	}

	switch outcome := d.outcome(failOn); {
	case len(outcome.Findings) > 0:
		worst := slices.MinFunc(outcome.Findings, func(a, b *model.Finding) int { return a.Severity.Rank() - b.Severity.Rank() })
		v.status = statusFailed
		v.severity = worst.Severity
		v.failingCount = len(lists.Filter(outcome.Findings, func(f *model.Finding) bool { return f.Severity == worst.Severity && !gate.Enforces(f.Rule) }))
	case outcome.Status != coverage.Passed:
		v.status = statusIncomplete
	case d.gated:
		v.status = statusAllowed
	}
}

func (d *Check) outcome(failOn string) coverage.Outcome {
	return coverage.Policy{FailOn: failOn, RequireComplete: d.RequireComplete}.Decide(d.Findings(), d.NotEvaluated())
}

// setRefusals collects the Clusters and other objects whose change admission webhooks would reject. A
// Stuck change is accepted and fails later, so it does not count.
func (v *Verdict) setRefusals(d *Check) {
	refusedClusters := map[string]bool{}
	alreadyCounted := map[model.ObjectRef]bool{}
	addCluster := func(r rollout.Rollout) {
		refusedClusters[OwnerName(r)] = true
		alreadyCounted[model.ObjectRef{Kind: "Cluster", Namespace: r.Namespace, Name: r.Cluster}] = true
	}
	for _, r := range v.Impact[rollout.Refused] {
		addCluster(r)
		alreadyCounted[model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}] = true
	}
	for _, c := range d.Clusters {
		if c.Refused && c.Stuck == "" {
			addCluster(rollout.Rollout{Namespace: c.New.Namespace, Cluster: c.New.Name, Folder: c.Folder})
		}
	}
	v.refusedClusters = len(refusedClusters)

	for _, f := range d.Findings() {
		if f.Suppressed != nil || !evaluate.IsRefusal(f) {
			continue
		}
		ref := model.ObjectRef{Kind: f.Object.Kind, Namespace: f.Object.Namespace, Name: f.Object.Name}
		if !alreadyCounted[ref] {
			alreadyCounted[ref] = true
			v.refusedObjects = append(v.refusedObjects, ref)
		}
	}
}

// startRules report an error if the new machines of a rollout would not start.
var startRules = []string{kubeflags.RemovedFlagRule, kubeflags.RefusedValueRule, provider.NoImageForVersion, provider.KubernetesTooOld, provider.CannotJoin}

func (v *Verdict) setFromFindings(findings []*model.Finding) {
	for _, f := range findings {
		if isUnknownRolloutFinding(f) {
			v.gateReportsUnknown = true
		}
		switch {
		case f.Suppressed != nil: // does not count
		case gate.Enforces(f.Rule):
			v.status = statusBlocked
		case slices.Contains(startRules, f.Rule) && f.Severity == model.Error:
			v.newMachinesCannotStart = true
		case f.Rule == drain.BlockedRule:
			v.cannotDrain = true
		case f.Rule == "admission/unknown-field":
			v.unknownFields = append(v.unknownFields, f.Field)
		}
	}
}

// mayAffectAnyPool reports whether something was not evaluated that could affect any pool.
func (v *Verdict) mayAffectAnyPool() bool {
	return len(v.unevaluatedChanges)+len(v.unrenderedUnits) > 0 || v.lacksEssentialInput
}

// hasUnknownParts reports whether a specific pool, change or unit could not be evaluated.
func (v *Verdict) hasUnknownParts() bool {
	return len(v.unknownPools)+len(v.unevaluatedChanges)+len(v.unrenderedUnits) > 0
}

// mayRoll reports whether machines may roll besides those that are known to.
func (v *Verdict) mayRoll() bool {
	return len(v.unknownPools) > 0 || v.mayAffectAnyPool() || v.gateReportsUnknown
}

// failsByFinding reports whether a finding makes the run fail.
func (v *Verdict) failsByFinding() bool { return v.status >= statusFailed && !v.failureWaived }

func mayBeDeleted(r rollout.Rollout) bool {
	return r.Rolls == rollout.Unknown && r.How == rollout.Deleted
}
