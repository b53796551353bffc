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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
)

// Options say how a change is evaluated.
type Options struct {
	Settings  topology.Settings
	Limits    gate.Limits
	Approvals Approvals
	// GateScaleDown makes the limits apply to the changes that get the warning rollout/scale-down.
	GateScaleDown bool
	// Groups limits the groups of rules that run; empty means all.
	Groups []string
	// Selects is the user's selection by namespace, label or field.
	Selects func(*model.Object) bool
	// IncludeAffectedClusters adds the Clusters outside the input whose class or templates change.
	IncludeAffectedClusters bool
	// MachineKinds are in-house kinds from which a controller makes pools.
	MachineKinds []kinds.Link
	// Now is the time that the controllers are assumed to see. NowGiven is true if the user chose it.
	Now      time.Time
	NowGiven bool
	// BaseUnknown is true if the user gave no base, not even an empty one.
	BaseUnknown bool
	// MissingEvidence is what the caller could not get, without which a gate must not pass.
	MissingEvidence []model.Problem
	// Store returns the change of one management cluster as its API server would store it.
	Store func(apiserver.Change) (apiserver.Outcome, error)
}

// Result is the evaluation of a change.
type Result struct {
	Verdicts
	// Changes has the disposition (whether and why it passes) of every changed object, unit and file.
	Changes []Change
	// Gaps are the selected parts that could not be rendered, changed or not.
	Gaps []Gap
	// MissingEvidence has notes about missing input that any verdict may depend on.
	MissingEvidence []model.NotEvaluated
	// Files is nil unless two revisions are compared.
	Files *FileCounts
	// OnlyInBase are the pools that the input lacks, and that are assumed to stay.
	OnlyInBase []*model.Object
	// DeletionsUnchecked is true if it is unknown which of the cluster's objects the input delivered.
	DeletionsUnchecked bool
	Notes              []string
	// Objects counts the objects that were evaluated.
	Objects int
	Gate    GateResult

	schemaNotes  []string
	refusedReads []model.Problem
}

// AddSchemaNotes adds notes about objects that could not be validated for lack of a schema. It is no
// method, because the public API reaches Result.
func AddSchemaNotes(r *Result, notes []string) { r.schemaNotes = append(r.schemaNotes, notes...) }

// SchemaNotes returns what AddSchemaNotes has added.
func SchemaNotes(r *Result) []string { return r.schemaNotes }

// RefusedReads lists the kinds that the live cluster refused to show.
func RefusedReads(r *Result) []model.Problem { return r.refusedReads }

// Run evaluates a change: it gives each pool a verdict (whether it rolls), accounts for every changed
// object, unit and file, and applies the gate. An error means bad input, such as a unit (a chart,
// Kustomization or the like) that the change breaks.
func Run(change *pipeline.Change, options Options) (*Result, error) {
	// Find what could not be rendered first: its objects look removed, and must not count as deleted.
	gaps, buildErr := findGaps(change, options.MachineKinds)
	if buildErr != nil && !change.ComparesRevisions() {
		return nil, buildErr
	}
	withoutOutput := findUnitsWithoutOutput(gaps)
	unrendered := revisionsWithUnknownOutput(gaps)

	// A chart and its values arrive separately, so the cluster may get a state that neither side has.
	partialSyncs, err := evaluatePartialSyncs(change, unrendered, options)
	if err != nil {
		return nil, cmp.Or(buildErr, err)
	}

	// Evaluate each management cluster separately, since it has its own names and controllers.
	kapp := newKapp(change) // Carvel kapp renames versioned objects instead of updating them
	var mgmtResults []mgmtResult
	for _, plan := range change.Scopes {
		in, err := prepare(change, plan, kapp, options)
		if err != nil {
			return nil, cmp.Or(buildErr, err)
		}
		in.partialSyncs = partialSyncs
		mgmtResults = append(mgmtResults, evaluateManagementCluster(in, withoutOutput, unrendered, kapp, options))
	}

	// The other units are applied although one is broken, so the error must not hide what they do.
	if buildErr != nil {
		return nil, withOtherEffects(buildErr, mgmtResults)
	}

	// "Nothing rolls" is true only if every change is accounted for. That needs all verdicts, since a
	// class that one management cluster gets may be used in another.
	digests := &unitDigests{change: change}
	objects := accountForObjects(change, mgmtResults, gaps, digests, kapp, options)
	units := accountForUnits(change, gaps)
	files, counts := accountForFiles(change, gaps, options.MachineKinds)
	skipped := skippedEdits(mgmtResults, options.MachineKinds)
	changes := sortChanges(slices.Concat(objects, skipped, units, files))

	// The gate comes last, because an approval is for a final verdict or an unaccounted change.
	first := change.Scopes[0]
	missing := slices.Concat(options.MissingEvidence, blockingReadFailures(first.Desired, first.Base, options.MachineKinds))
	gateOutput, err := newGatekeeper(change, changes, digests, options).run(mgmtResults, missing)
	if err != nil {
		return nil, err
	}

	result := &Result{
		Verdicts:           gateOutput.Verdicts,
		Gate:               gateOutput.approvals,
		Changes:            changes,
		Gaps:               gaps,
		MissingEvidence:    rules.NotEvaluated(missing),
		Files:              counts,
		refusedReads:       refusedReads(first.Base, options.MissingEvidence),
		DeletionsUnchecked: change.DeletionsUnchecked,
	}
	for _, evaluated := range mgmtResults {
		result.Notes = append(result.Notes, evaluated.remarks.Notes...)
		result.MissingEvidence = append(result.MissingEvidence, evaluated.missing.notes...)
		result.OnlyInBase = append(result.OnlyInBase, evaluated.missing.onlyInBase...)
		result.Objects += len(lists.Filter(evaluated.mgmt.Desired.All(), evaluated.mgmt.SyncPlan.Reports))
	}
	result.Notes = append(result.Notes, lists.Map(skipped, skippedEditNote)...)
	result.Findings = withTemplateRemedies(result.Findings, change)
	result.Findings = withPlaceholderRemedies(result.Findings, change)
	result.Merge(describeChanges(changes))
	result.Merge(describeAssumptions(gaps))
	result.Merge(model.Result{NotEvaluated: result.MissingEvidence})
	return result, nil
}

// FindingsAsWritten evaluates objects as an admission policy sees them: without Flux, Argo CD or the
// API server's defaults. The mode says what the base is.
func FindingsAsWritten(desired, base *model.Snapshot, mode pipeline.Mode, options Options) []model.Finding {
	mgmt := management.Cluster{
		Desired:         desired,
		Base:            base,
		Written:         desired,
		BaseIsComplete:  mode.Live || mode.Prune,
		SyncPlan:        &pipeline.Scope{Desired: desired, Base: base},
		Change:          &pipeline.Change{Mode: mode},
		Selects:         options.Selects,
		IncludeAffected: options.IncludeAffectedClusters,
	}
	ruleResult := rules.Run(rules.Input{Mgmt: mgmt, Config: options.rulesConfig()})

	v := toVerdicts(mgmt, ruleResult.Clusters, ruleResult.Pools, ruleResult.Result)
	v.Merge(gate.Evaluate(&gate.Input{Limits: options.Limits, New: desired, Base: base, Rollouts: v.allPools(desired, base)}))
	return v.Findings
}

func (o Options) rulesConfig() rules.Config {
	return rules.Config{Settings: o.Settings, Groups: o.Groups, Now: o.Now, NowGiven: o.NowGiven, BaseUnknown: o.BaseUnknown}
}
