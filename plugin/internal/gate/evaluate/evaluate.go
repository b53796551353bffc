package evaluate

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// Options say how a change is judged.
type Options struct {
	Settings  topology.Settings
	Limits    gate.Limits
	Approvals Approvals
	// Groups limits the groups of rules that run; empty means all.
	Groups []string
	// Selects is the user's selection by namespace, label or field.
	Selects func(*model.Object) bool
	// Affected adds the Clusters outside the input whose class or templates change.
	Affected bool
	// MachineKinds are in-house kinds from which a controller makes pools.
	MachineKinds []kinds.Link
	// Now is the time of the controllers. NowGiven is true if the user chose it.
	Now      time.Time
	NowGiven bool
	// BaseUnknown is true if nobody said what exists, not even that nothing does.
	BaseUnknown bool
	// Missing is evidence that the caller could not get, without which a gate must not pass.
	Missing []model.Problem
	// Store returns the change of one management cluster as its API server would store it.
	Store func(apiserver.Change) (apiserver.Outcome, error)
}

// Result is the answer about a change.
type Result struct {
	Verdicts
	// Changes has the disposition of everything that changed.
	Changes []Change
	// Gaps are the selected parts that could not be rendered, changed or not.
	Gaps []Gap
	// Doubts are the notes about missing evidence that any verdict may rest on.
	Doubts []model.NotEvaluated
	// Files is nil unless two revisions are compared.
	Files *FileCounts
	// OnlyInBase are the pools that the input lacks, and that are assumed to stay.
	OnlyInBase []*model.Object
	// DeletionsUnchecked is that of the change.
	DeletionsUnchecked bool
	Notes              []string
	// Objects counts the objects that were judged.
	Objects int
	Gate    GateResult
}

// Run judges a change. An error means bad input, such as a unit that the change breaks.
func Run(change *pipeline.Change, options Options) (*Result, error) {
	// What was not rendered comes first: its objects look removed, and must not count as deleted.
	gaps, fault := findGaps(change, options.MachineKinds)
	if fault != nil && !change.ComparesRevisions() {
		return nil, fault
	}
	lost := lostUnits(gaps)
	unrendered := unrenderedSides(gaps)

	// Each management cluster is judged alone, since names and controllers are its own.
	kapp := newKapp(change)
	var judgements []judgement
	for _, of := range change.Scopes {
		in, err := prepare(change, of, kapp, options)
		if err != nil {
			return nil, cmp.Or(fault, err)
		}
		judgements = append(judgements, judge(in, lost, unrendered, kapp, options))
	}

	// The other units are applied although one is broken, so the error must not hide what they do.
	if fault != nil {
		return nil, withOtherEffects(fault, judgements)
	}

	// "Nothing rolls" holds only if every change is accounted for. That takes all verdicts, since
	// a class that one management cluster gets may be used in another.
	digests := &unitDigests{change: change}
	objects := accountForObjects(change, judgements, gaps, digests, kapp, options)
	units := accountForUnits(change, gaps)
	files, counts := accountForFiles(change, gaps, options.MachineKinds)
	changes := sortChanges(slices.Concat(objects, units, files))

	// The gate comes last, because an approval is for a final verdict or an unaccounted change.
	first := change.Scopes[0]
	missing := slices.Concat(options.Missing, refusedReads(first.Desired, first.Base, options.MachineKinds))
	gated, err := newGatekeeper(change, changes, digests, options).run(judgements, missing)
	if err != nil {
		return nil, err
	}

	result := &Result{
		Verdicts:           gated.Verdicts,
		Gate:               gated.approvals,
		Changes:            changes,
		Gaps:               gaps,
		Doubts:             rules.NotEvaluated(missing),
		Files:              counts,
		DeletionsUnchecked: change.DeletionsUnchecked,
	}
	for _, j := range judgements {
		result.Notes = append(result.Notes, j.remarks.Notes...)
		result.Doubts = append(result.Doubts, j.lacks.doubts...)
		result.OnlyInBase = append(result.OnlyInBase, j.lacks.onlyInBase...)
		result.Objects += len(lists.Filter(j.sides.Desired.All(), j.sides.Delivery.Reports))
	}
	result.Findings = withTemplateRemedies(result.Findings, change)
	result.Merge(describeChanges(changes))
	result.Merge(describeAssumptions(gaps))
	result.Merge(model.Result{NotEvaluated: result.Doubts})
	return result, nil
}

// Written judges objects as they stand, without delivery and the API server's defaults, which
// is how an admission policy sees them. Mode says what the base is.
func Written(desired, base *model.Snapshot, mode pipeline.Mode, options Options) []model.Finding {
	sides := scope.Sides{
		Desired:  desired,
		Base:     base,
		Written:  desired,
		Whole:    mode.Live || mode.Prune,
		Delivery: &pipeline.Scope{Desired: desired, Base: base},
		Change:   &pipeline.Change{Mode: mode},
		Selects:  options.Selects,
		Affected: options.Affected,
	}
	ruled := rules.Run(rules.Input{Sides: sides, Config: options.forRules()})

	v := publish(sides, ruled.Clusters, ruled.Pools, ruled.Result)
	v.Merge(gate.Evaluate(&gate.Input{Limits: options.Limits, New: desired, Base: base, Rollouts: v.pools(desired, base)}))
	return v.Findings
}

func (o Options) forRules() rules.Config {
	return rules.Config{Settings: o.Settings, Groups: o.Groups, Now: o.Now, NowGiven: o.NowGiven, BaseUnknown: o.BaseUnknown}
}
