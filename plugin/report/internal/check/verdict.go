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

// Verdict is what a change does to machines, and what becomes of the run. Formats only word it.
type Verdict struct {
	// Impact holds the affected pools.
	Impact   Impact
	standing standing
	// waived is true if the run passes only because of --fail-on never.
	waived bool
	// failing counts the findings of the worst severity that fails the run.
	failing  int
	severity model.Severity
	// failedChecks are those of them that the verdict names.
	failedChecks failedChecks
	// record says what each requested check examined.
	record *coverage.Record

	// refusedClusters are those whose pools the change does not reach, since admission rejects it.
	refusedClusters int
	// refusedObjects are the other objects that it rejects.
	refusedObjects []model.ObjectRef
	// replacements is 0 unless a chained upgrade replaces machines more than once.
	replacements int
	cannotStart  bool
	cannotDrain  bool

	// unknown and unknownEmpty are the pools without an answer. The latter have no machine to lose.
	unknown, unknownEmpty []rollout.Rollout
	unrendered            int
	unaccounted           []evaluate.Change
	// lacksEvidence is true if a side lacks what any answer may rest on, and gateLacksEvidence
	// if the gate misses anything.
	lacksEvidence, gateLacksEvidence bool
	// unreadParts counts the parts of the input that could not be read.
	unreadParts int
	// unreadFiles counts the changed files that no unit reads, if any passes only for that reason.
	unreadFiles int
	// unknownFields are those that the change adds, and for which the API server may refuse it.
	unknownFields []string
	basis         basis
	missing       missingInput

	// These are left out although the change may pass the gate.
	scaledDown          int
	controllers, pinned []string
	notCovered          []evaluate.Change
	excluded            int
	onlyInBase          int
	deletionsUnchecked  bool
	breaksBuild         bool
}

// standing is what becomes of the run.
type standing int

const (
	ungated    standing = iota // it passes, and no limit is set
	allowed                    // it passes the limits
	incomplete                 // --require-complete or a bug fails it
	failed                     // a finding fails it
	blocked                    // the gate fails it
)

// basis is what a claim that nothing rolls rests on.
type basis int

const (
	compared basis = iota
	noPools
	nothingExists
	nothingDiffers
)

// VerdictOf is computed once for a sealed document.
func VerdictOf(d *Check) *Verdict {
	if d.verdict != nil {
		return d.verdict()
	}
	return d.judge()
}

func (d *Check) judge() *Verdict {
	record := coverage.Of(d)
	v := &Verdict{
		Impact:             d.impact(),
		record:             record,
		unrendered:         len(d.unrendered(true)),
		unaccounted:        d.unaccounted(),
		lacksEvidence:      len(record.Gaps(coverage.Rollouts, coverage.Whole)) > 0,
		unreadParts:        len(record.Gaps(coverage.Rollouts, coverage.Part)),
		unreadFiles:        d.unreadFiles(),
		controllers:        advisory.Changed(d.Result.Findings),
		pinned:             d.restingOnPins(),
		notCovered:         d.disposed(evaluate.NotCovered),
		excluded:           len(d.disposed(evaluate.Excluded)),
		deletionsUnchecked: d.deletionsUnchecked,
		onlyInBase:         d.onlyInBase,
		breaksBuild:        d.breaksBuild,
	}
	v.replacements = d.replacements(v.Impact[rollout.Yes])
	v.unknown = lists.Filter(v.Impact[rollout.Unknown], func(r rollout.Rollout) bool { return !r.Empty() })
	v.unknownEmpty = lists.Filter(v.Impact[rollout.Unknown], rollout.Rollout.Empty)
	v.missing = d.findMissing(v.unknown, v.unaccounted)
	for i := range d.Rollouts {
		v.scaledDown += d.Rollouts[i].ScaledDown
	}
	for i := range d.NodePools {
		v.scaledDown += d.NodePools[i].ScaledDown
	}
	switch {
	case len(d.Rollouts)+len(d.NodePools) == 0 && d.Files == nil:
		v.basis = noPools
	case record.Lacks(coverage.Rollouts):
		v.basis = noPools
	case d.New:
		v.basis = nothingExists
	case d.nothingDiffers:
		v.basis = nothingDiffers
	}
	v.findStanding(d)
	v.failedChecks = findFailedChecks(d.Findings(), v.severity)
	v.findRefusals(d)
	v.readFindings(d.Findings())
	if d.FailOn == "never" && v.standing >= failed {
		v.waived = d.outcome(d.FailOn).Status == coverage.Passed
	}
	return v
}

// findStanding tells of errors even under --fail-on never.
func (v *Verdict) findStanding(d *Check) {
	failOn := d.FailOn
	if failOn == "" || failOn == "never" {
		failOn = string(model.Error)
	}

	switch outcome := d.outcome(failOn); {
	case len(outcome.Findings) > 0:
		worst := slices.MinFunc(outcome.Findings, func(a, b *model.Finding) int { return a.Severity.Rank() - b.Severity.Rank() })
		v.standing = failed
		v.severity = worst.Severity
		v.failing = len(lists.Filter(outcome.Findings, func(f *model.Finding) bool { return f.Severity == worst.Severity }))
	case outcome.Status != coverage.Passed:
		v.standing = incomplete
	case d.gated:
		v.standing = allowed
	}
}

func (d *Check) outcome(failOn string) coverage.Outcome {
	return coverage.Policy{FailOn: failOn, RequireComplete: d.RequireComplete}.Judge(d.Findings(), d.NotEvaluated())
}

// findRefusals counts Clusters apart from their pools, which a changed class may roll all the same.
func (v *Verdict) findRefusals(d *Check) {
	clusters := map[string]bool{}
	named := map[model.ObjectRef]bool{}
	addCluster := func(r rollout.Rollout) {
		clusters[OwnerName(r)] = true
		named[model.ObjectRef{Kind: "Cluster", Namespace: r.Namespace, Name: r.Cluster}] = true
	}
	for _, r := range v.Impact[rollout.Refused] {
		addCluster(r)
		named[model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}] = true
	}
	for _, c := range d.Clusters {
		if c.Refused && c.Stuck == "" {
			addCluster(rollout.Rollout{Namespace: c.New.Namespace, Cluster: c.New.Name, Folder: c.Folder})
		}
	}
	v.refusedClusters = len(clusters)
	for _, f := range d.Findings() {
		if f.Suppressed != nil || !evaluate.IsRefusal(f) {
			continue
		}
		ref := model.ObjectRef{Kind: f.Object.Kind, Namespace: f.Object.Namespace, Name: f.Object.Name}
		if !named[ref] {
			named[ref] = true
			v.refusedObjects = append(v.refusedObjects, ref)
		}
	}
}

// startRules report an error if the new machines of a rollout would not start.
var startRules = []string{kubeflags.Rule, kubeflags.ValueRule, provider.NoImageForVersion, provider.KubernetesTooOld, provider.CannotJoin}

func (v *Verdict) readFindings(findings []*model.Finding) {
	for _, f := range findings {
		if isUnknown(f) {
			v.gateLacksEvidence = true
		}
		switch {
		case f.Suppressed != nil:
		case gate.Enforces(f.Rule):
			v.standing = blocked
		case slices.Contains(startRules, f.Rule) && f.Severity == model.Error:
			v.cannotStart = true
		case f.Rule == drain.BlockedRule:
			v.cannotDrain = true
		case f.Rule == "admission/unknown-field":
			v.unknownFields = append(v.unknownFields, f.Field)
		}
	}
}

// mayReachAnyPool is true after a change that was not evaluated: the rules cannot tell which
// pools it reaches.
func (v *Verdict) mayReachAnyPool() bool {
	return len(v.unaccounted)+v.unrendered > 0 || v.lacksEvidence
}

// hasUnknownParts reports whether a certain pool, change or unit has no answer.
func (v *Verdict) hasUnknownParts() bool {
	return len(v.unknown)+len(v.unaccounted)+v.unrendered > 0
}

// mayRoll reports whether machines may roll beside those that are known to.
func (v *Verdict) mayRoll() bool {
	return len(v.unknown) > 0 || v.mayReachAnyPool() || v.gateLacksEvidence
}

func mayBeDeleted(r rollout.Rollout) bool {
	return r.Rolls == rollout.Unknown && r.How == rollout.Deleted
}
