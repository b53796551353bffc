// Package check holds the report of `check`, computes its overall verdict, and writes it as text.
package check

import (
	"encoding/json"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/conceal"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// Check is the report of `check`: which pools of machines a change replaces, compared with the base
// (the state before the change). The gate is the optional mode that fails on an unapproved rollout.
type Check struct {
	document.Base
	// Profile is the applied version of Cluster API's rules for pins (per-pool Kubernetes versions).
	Profile string
	// Clusters are sorted by namespace and name.
	Clusters []CheckedCluster
	// Rollouts are sorted by namespace, cluster, kind and name.
	Rollouts []rollout.Rollout
	// Classes names the ClusterClass of Clusters, by namespace and name.
	Classes map[[2]string]string
	// NodePools are sorted by namespace and name.
	NodePools []predict.Change
	// New is set where the user says that nothing exists yet, so that nothing can roll.
	New bool
	// Units are the parts of a repository that are rendered as a whole, such as HelmReleases.
	Units []Unit
	// Changes says for each changed object, unit or file how the gate accounted for it.
	Changes []evaluate.Change
	// Files is nil unless the base is a git revision.
	Files *ChangedFiles
	// Notes are sentences about how the input was read, such as a resolved version range.
	Notes []string
	// seriesStart maps the index of a note to the index of the first note of the same AddNotes call.
	seriesStart map[int]int
	// schemaNotes are the indexes of the Notes about objects that could not be validated.
	schemaNotes []int
	// BaseRef is the git revision of the base. Its files are named "BaseRef:path".
	BaseRef string
	// Approve are alternative command lines that approve what the gate refuses.
	Approve []string
	// FailOn and RequireComplete are the flags that say what makes the run fail.
	FailOn          string
	RequireComplete bool
	// VerdictShown leaves the verdict out of SummaryLine.
	VerdictShown bool
	// deletionsUnchecked is true if the base is a cluster, and it is not known which of its objects
	// came from the input.
	deletionsUnchecked bool
	// refusedReads is empty unless the base is a cluster.
	refusedReads refusedReads
	// onlyInBase counts the pools that the input lacks, and that are assumed to stay.
	onlyInBase int
	// nothingDiffers is true if the two git revisions have the same files.
	nothingDiffers bool
	// breaksBuild is true if a unit stops building with the change.
	breaksBuild bool
	// decided is true once every pool has a verdict. See Decide.
	decided bool
	// gated is true if a limit such as --no-rollout is set.
	gated bool
	// verdict caches the overall verdict. It is nil until Seal is called.
	verdict func() *Verdict
}

// CheckedCluster is the change of one Cluster, with its evaluated outcome.
type CheckedCluster struct {
	*topology.Change
	topology.Outcome
	// Folder distinguishes Clusters that have the same name in several folders.
	Folder string
}

// New returns the report for evaluated Cluster changes and their findings.
func New(profile string, clusters []CheckedCluster, found model.Result) *Check {
	return &Check{Base: document.Base{Name: "check", Result: found}, Profile: profile, Clusters: clusters}
}

// Of returns the report for the result of a whole evaluation, which needs no call of Decide.
func Of(profile string, r *evaluate.Result) *Check {
	d := &Check{Base: document.Base{Name: "check"}, Profile: profile, Changes: r.Changes, decided: true, gated: len(r.Gate.Targets) > 0}
	d.setVerdicts(&r.Verdicts)
	d.AddNotes(r.Notes)
	d.addSchemaNotes(evaluate.SchemaNotes(r))
	d.onlyInBase = len(r.OnlyInBase)
	d.refusedReads = evaluate.RefusedReads(r)
	d.breaksBuild = breaksBuild(r)
	d.Summary.Objects = r.Objects
	d.deletionsUnchecked = r.DeletionsUnchecked
	if f := r.Files; f != nil {
		d.Files = &ChangedFiles{Changed: f.Changed, Unread: f.Unread, Excluded: f.Excluded}
		d.nothingDiffers = f.NoneDiffers && len(r.Changes) == 0
	}
	return d
}

// pools lists the verdicts about all pools, which Rollouts and NodePools publish in two forms.
func (d *Check) pools() []verdict.Pool { return verdict.Join(d.Rollouts, d.NodePools) }

func (d *Check) verdictsSoFar() *evaluate.Verdicts {
	clusters := lists.Map(d.Clusters, func(c CheckedCluster) upgrade.Judged { return upgrade.Judged(c) })
	return &evaluate.Verdicts{Clusters: clusters, Rollouts: d.Rollouts, NodePools: d.NodePools, Classes: d.Classes, Result: d.Result}
}

func (d *Check) setVerdicts(v *evaluate.Verdicts) {
	d.Clusters = lists.Map(v.Clusters, func(c upgrade.Judged) CheckedCluster { return CheckedCluster(c) })
	d.Rollouts, d.NodePools, d.Classes, d.Result = v.Rollouts, v.NodePools, v.Classes, v.Result
}

// Join adds the report for another folder. Objects for which inSeveralFolders is true have the same
// name in another folder; they are added only if something changes for them.
func (d *Check) Join(other *Check, folder string, inSeveralFolders func(model.Reference) bool) {
	v := d.verdictsSoFar()
	v.Join(other.verdictsSoFar(), folder, inSeveralFolders)
	d.setVerdicts(v)
	d.decided, d.gated = other.decided, other.gated
	d.verdict = nil
}

// Seal finishes the report: it counts the findings, and calls Decide if that is still needed.
func (d *Check) Seal() {
	d.Base.Seal()
	if !d.decided {
		d.Decide()
	}
	d.verdict = sync.OnceValue(d.computeVerdict) // lazy, since JSON and similar formats do not use it
}

// Verdict says in one line what the change does to machines, and whether the gate refuses
// it. It is empty when the input has no pools.
func (d *Check) Verdict() string { return VerdictOf(d).String() }

// Assumption returns what the Verdict assumes and the input cannot show, or "".
func (d *Check) Assumption() string { return VerdictOf(d).Assumption() }

// Effect returns the Verdict without the prefix that says whether the gate allows the change.
func (d *Check) Effect() string { return VerdictOf(d).summary(MachinesAndPoolsText) }

// Decide marks the changes that the findings refuse, and gives each pool one verdict. Only programs
// that build a report with New need it.
func (d *Check) Decide() {
	v := d.verdictsSoFar()
	v.Decide()
	d.setVerdicts(v)
	d.decided = true
	d.verdict = nil
}

// SummaryLine returns the end of the output: what rolls, and then a line that counts objects and
// findings.
func (d *Check) SummaryLine() string {
	groups := lists.Map(groupByRule(d.Findings()), func(g RuleGroup) []*model.Finding { return g })
	line := document.SummaryLine(&d.Base, groups)
	if len(d.Rollouts) > 0 {
		line += "; evaluated with Cluster API " + rollout.ClusterAPI
	}
	if text := VerdictOf(d).lastLine(); text != "" && !d.VerdictShown {
		return display.Clean(text) + "\n" + line
	}
	return line
}

// Merge adds the findings and notes of other rules about the same input.
func (d *Check) Merge(r model.Result) {
	d.Result.Merge(r)
	d.verdict = nil
}

type clusterJSON struct {
	Namespace   string        `json:"namespace"`
	Name        string        `json:"name"`
	Folder      string        `json:"folder,omitempty"`
	Change      topology.Kind `json:"change"`
	Paused      bool          `json:"paused,omitempty"`
	Plan        []plan.Step   `json:"plan"`
	Held        []string      `json:"held"`
	Stalled     string        `json:"stalled"`
	Conditional bool          `json:"conditional"`
	Headroom    *int          `json:"headroom,omitempty"`
	NextEdits   []string      `json:"nextEdits"`
}

// MarshalJSON writes the documented JSON form, of kind Report.
func (d *Check) MarshalJSON() ([]byte, error) { return json.Marshal(JSONView(d)) }

// JSONView returns the value that MarshalJSON encodes. Encoding it directly is faster, because an
// encoder validates the output of a MarshalJSON method.
func JSONView(d *Check) any {
	clusters := lists.Map(d.reportedClusters(), func(c CheckedCluster) clusterJSON {
		return clusterJSON{
			Namespace: c.New.Namespace, Name: c.New.Name, Folder: c.Folder, Change: c.Kind, Paused: c.Paused(),
			Plan: document.NonNil(c.Steps()), Held: document.NonNil(c.Held), Headroom: c.Headroom, NextEdits: document.NonNil(c.nextEdits()),
			Stalled: c.stalled(), Conditional: c.isConditional(),
		}
	})
	return struct {
		document.Head
		Profile    string            `json:"profile"`
		ClusterAPI string            `json:"clusterAPI"`
		Clusters   []clusterJSON     `json:"clusters"`
		Rollouts   []rollout.Rollout `json:"rollouts"`
		NodePools  []predict.Change  `json:"nodePools,omitempty"`
		Units      []Unit            `json:"units,omitempty"`
		Changes    []evaluate.Change `json:"changes,omitempty"`
		Files      *ChangedFiles     `json:"files,omitempty"`
		Notes      []string          `json:"notes,omitempty"`
		Approve    []string          `json:"approve,omitempty"`
		document.Tail
	}{document.HeadOf(&d.Base), d.Profile, rollout.ClusterAPI, document.NonNil(clusters), document.NonNil(d.Rollouts), d.NodePools, d.Units, d.Changes, d.Files, d.notesForJSON(), d.Approve, document.TailOf(&d.Base)}
}

// whyNotPlanned says why the change has no upgrade plan, or returns "". Stuck is set if admission
// accepts the change, but the controller then fails.
func (c CheckedCluster) whyNotPlanned() string {
	switch {
	case c.Stuck != "":
		return "the change is accepted, but then " + c.Stuck
	case c.Refused:
		return "refused: nothing rolls"
	case c.Undecided != "":
		return "unknown: " + c.Undecided
	}
	return ""
}

// isConditional, stalled and nextEdits return the fields of those names where they apply. A plan is
// conditional if missing input could change it, and stalled says where a chained upgrade stops. The
// next edits are the steps by which a refused change can be made.
func (c CheckedCluster) isConditional() bool { return c.Conditional && !c.Refused }

func (c CheckedCluster) stalled() string {
	if c.Refused {
		return ""
	}
	return c.Stalled
}

func (c CheckedCluster) nextEdits() []string {
	if !c.Refused {
		return nil
	}
	return c.NextEdits
}

// reportedClusters leaves out the Clusters that are not in the input.
func (d *Check) reportedClusters() []CheckedCluster {
	return lists.Filter(d.Clusters, func(c CheckedCluster) bool { return c.Reported() })
}

// Empty reports whether the report has no pool and no unevaluated change.
func (d *Check) Empty() bool {
	return len(d.Clusters)+len(d.Rollouts)+len(d.NodePools)+len(d.unrendered(changedUnits))+len(d.unaccounted()) == 0
}

// Names lists clusters, pools and plain objects whose machines roll, as `kubectl -o name` does.
func (d *Check) Names() []string {
	out := lists.Map(d.reportedClusters(), func(c CheckedCluster) string { return "cluster.cluster.x-k8s.io/" + c.New.Name })
	for _, r := range d.Rollouts {
		if r.Replaces() && r.Group != "" {
			out = append(out, strings.ToLower(r.Kind)+"."+r.Group+"/"+r.Name)
		}
	}
	for _, n := range d.NodePools {
		out = append(out, "nodepool.hypershift.openshift.io/"+n.Name)
	}
	return out
}

// Mask passes the texts that may quote a value through hide. It runs before a format
// escapes or wraps them, after which a secret would no longer be found.
func (d *Check) Mask(hide func(string) string) {
	conceal.Find(&d.Result, &d.Rollouts, &d.NodePools, &d.Units, &d.Changes, &d.Notes).Replace(hide)
	if d.verdict != nil {
		d.verdict = sync.OnceValue(d.computeVerdict) // the cached verdict has unmasked copies of the texts
	}
}
