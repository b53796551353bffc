// Package evaluate decides what a change does to machines, and whether it passes the gate.
// Nothing after it changes a verdict.
//
// Run reads as its steps:
//
//  1. The rules give each pool of a management cluster a verdict (rules.go).
//  2. What only delivery shows is added: deletions and values that cannot be seen (delivery.go).
//  3. Every changed object, unrendered unit and file gets a disposition (object_rules.go,
//     gap_rules.go, files.go). What no rule accounts for fails the gate.
//  4. The gate holds verdicts and dispositions to the user's limits and approvals (gate.go).
package evaluate

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

// Options say how a change is judged.
type Options struct {
	Settings  topology.Settings
	Limits    gate.Limits
	Approvals Approvals
	// Groups limits the groups of rules that run; empty means all.
	Groups []string
	// Selects is the user's selection by namespace, label or field.
	Selects func(*checks.Object) bool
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
	Missing []checks.Problem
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
	// Files is nil unless two revisions are compared.
	Files *FileCounts
	// OnlyInBase are the pools that the input lacks, and that are assumed to stay.
	OnlyInBase []*checks.Object
	// DeletionsUnchecked is that of the change.
	DeletionsUnchecked bool
	Notes              []string
	// Objects counts the objects that were judged.
	Objects int
	Gate    GateResult
}

// Run judges a change. An error means bad input, such as a unit that the change breaks.
func Run(change *pipeline.Change, options Options) (*Result, error) {
	gaps, err := findGaps(change, options.MachineKinds)
	if err != nil {
		return nil, err
	}
	result := &Result{Gaps: gaps, DeletionsUnchecked: change.DeletionsUnchecked}
	digests := &unitDigests{change: change}
	kapp := newKapp(change)
	var scopes []*scope
	for _, s := range change.Scopes {
		judged, err := judgeScope(change, s, gaps, digests, kapp, options)
		if err != nil {
			return nil, err
		}
		scopes = append(scopes, judged)
	}

	objects := accountForObjects(change, scopes, gaps, options)
	units := accountForUnits(change, gaps)
	files, counts := accountForFiles(change, gaps, options)
	result.Changes, result.Files = sortChanges(slices.Concat(objects, units, files)), counts

	first := change.Scopes[0]
	missing := slices.Concat(options.Missing, refusedReads(first.Desired, first.Base))
	if err := result.gate(change, scopes, missing, options); err != nil {
		return nil, err
	}
	for _, s := range scopes {
		result.Notes = append(result.Notes, s.notes...)
		result.OnlyInBase = append(result.OnlyInBase, s.onlyInBase...)
		result.Objects += s.objects()
	}
	result.Merge(describeChanges(result.Changes))
	result.Merge(describeAssumptions(gaps))
	result.Merge(checks.Result{NotEvaluated: notEvaluated(missing)})
	return result, nil
}

// Written judges objects as they stand, without delivery and the API server's defaults, which
// is how an admission policy sees them. Mode says what the base is.
func Written(desired, base *checks.Snapshot, mode pipeline.Mode, options Options) []checks.Finding {
	s := &scope{
		Options: options, Scope: &pipeline.Scope{Desired: desired, Base: base},
		desired: desired, base: base, live: mode.Live, whole: mode.Live || mode.Prune,
	}
	s.runRules()
	s.decide()
	s.publish()
	s.Merge(gate.Evaluate(&gate.Input{Limits: options.Limits, New: desired, Base: base, Rollouts: s.pools(desired, base)}))
	return s.Findings
}
