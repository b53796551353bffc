package check

import (
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/conceal"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Check is the report of `check`: which pools of machines a change replaces, compared with its base, the
// state before the change. A command creates it with Of, fills in its flags, calls Seal, and prints it.
type Check struct {
	document.Base
	// Profile names the variant of Cluster API's rules for per-pool Kubernetes versions that was applied.
	Profile string
	// Clusters have a managed topology. They are sorted by namespace and name.
	Clusters []CheckedCluster
	// Rollouts say for each Cluster API pool whether it rolls. They are sorted by namespace, cluster, kind
	// and name.
	Rollouts []rollout.Rollout
	// Classes names the ClusterClass of Clusters, by namespace and name.
	Classes map[[2]string]string
	// NodePools say for each HyperShift NodePool whether it rolls. They are sorted by namespace and name.
	NodePools []predict.Change
	// Plan has a row for each pool or control plane that the change touches, the gravest first.
	Plan []poolplan.Row
	// New is set by --base none: nothing exists yet, so nothing can roll.
	New bool

	// Units are the parts of a repository that are rendered as a whole, such as HelmReleases.
	Units []Unit
	// Changes says for each changed object, unit or file whether it was evaluated, and if not, why.
	Changes []evaluate.Change
	// Files is nil unless the base is a git revision.
	Files *ChangedFiles
	// Notes are sentences about how the input was read, such as a resolved version range.
	Notes []string
	// noteRoles says how the text report may abbreviate Notes, by index.
	noteRoles map[int]noteRole
	// notePlaces says where the text and Markdown reports show Notes, by index.
	notePlaces map[int]NotePlace

	// BaseRef is the git revision of the base. Its files are named "BaseRef:path".
	BaseRef string
	// Approve are alternative command lines that approve the rollouts which fail the run.
	Approve []string
	// Standing are the entries of the settings that would end a block which is likely to recur.
	Standing StandingEntries
	// FailOn and RequireComplete are the flags that say what makes the run fail.
	FailOn          string
	RequireComplete bool
	// VerdictShown leaves the verdict out of SummaryLine.
	VerdictShown bool
	// gated is true if a limit such as --no-rollout is set.
	gated bool
	// hasApprovedUnits is true if a change that could not be evaluated has an approval.
	hasApprovedUnits bool
	// windowStarts are the times at which the windows of the approvals open, if they have not yet.
	windowStarts []time.Time

	// deletionsUnchecked is true if the base is a cluster, and it is not known which of its objects
	// came from the input.
	deletionsUnchecked bool
	// refusedReads are the kinds that a live cluster did not permit reading.
	refusedReads refusedReads
	// onlyInBase counts the pools that the input lacks, and that are assumed to stay.
	onlyInBase int
	// nothingDiffers is true if the two git revisions have the same files.
	nothingDiffers bool
	// brokenBuilds identifies the findings about changed units that do not build.
	brokenBuilds brokenBuilds
	// hasUnrenderablePart is true if the effect of the change stays unknown with any input.
	hasUnrenderablePart bool
	// ifAccepted has the further verdicts and changes that follow if the user accepts the errors. It may be nil.
	ifAccepted *Check

	// cachedVerdict computes the overall verdict once. It is nil until Seal is called.
	cachedVerdict func() *Verdict
}

// Of returns the report for a finished evaluation.
func Of(profile string, r *evaluate.Result) *Check {
	d := &Check{
		Base:                document.Base{Name: "check", Summary: document.Summary{Objects: r.Objects}},
		Profile:             profile,
		Plan:                r.Plan,
		Changes:             r.Changes,
		gated:               len(r.Gate.Targets) > 0,
		hasApprovedUnits:    len(r.Gate.ApprovedUnits) > 0,
		windowStarts:        r.Gate.Windows,
		deletionsUnchecked:  r.DeletionsUnchecked,
		refusedReads:        r.RefusedReads,
		onlyInBase:          len(r.OnlyInBase),
		brokenBuilds:        brokenBuildsOf(r),
		hasUnrenderablePart: slices.ContainsFunc(r.Gaps, isUnrenderable),
	}
	d.setVerdicts(&r.Verdicts)
	if further := r.IfAccepted; further != nil {
		d.setIfAccepted(further)
	}
	d.addSeries(r.Notes, r.UnprunedNotes)
	d.addSchemaNotes(r.SchemaNotes)

	if f := r.Files; f != nil {
		d.Files = &ChangedFiles{Changed: f.Changed, Unread: f.Unread, Excluded: f.Excluded}
		d.nothingDiffers = f.NoneDiffers && len(r.Changes) == 0
	}
	return d
}

// pools returns Rollouts and NodePools as one list.
func (d *Check) pools() []verdict.Pool { return verdict.Join(d.Rollouts, d.NodePools) }

// Seal finishes the report: it sorts and counts the findings.
func (d *Check) Seal() {
	d.Base.Seal()
	d.cachedVerdict = sync.OnceValue(d.computeVerdict) // lazy, since JSON and similar formats do not use it
}

// Verdict says in one line whether the run passes, and what the change does to machines. It is empty when
// the input has no pools.
func (d *Check) Verdict() string {
	if d.Effect() == "" {
		return ""
	}
	return VerdictOf(d).String()
}

// Assumption returns what the Verdict assumes and the input cannot show, or "".
func (d *Check) Assumption() string { return VerdictOf(d).Assumption() }

// Effect says what the change does to machines, for a text that does not begin with the outcome of the run.
func (d *Check) Effect() string {
	v := VerdictOf(d)
	return v.summary(phrasing{describePools: MachinesAndPoolsText, failure: v.failureText(), mayRoll: v.mayRollText()})
}

// SummaryLine returns the end of the output: the verdict, and then a line that counts objects and
// findings.
func (d *Check) SummaryLine() string {
	groups := lists.Map(groupByRule(d.Findings()), func(g RuleGroup) []*model.Finding { return g })
	line := document.SummaryLine(&d.Base, groups)
	if len(d.Rollouts) > 0 {
		line += "; evaluated with Cluster API " + rollout.ClusterAPI
	}
	if !d.VerdictShown {
		return display.Clean(VerdictOf(d).lastLine()) + "\n" + line
	}
	return line
}

// reportedClusters leaves out the Clusters that are not in the input.
func (d *Check) reportedClusters() []CheckedCluster {
	return lists.Filter(d.Clusters, func(c CheckedCluster) bool { return c.Reported() })
}

// Empty reports whether the report has no pool and no unevaluated change.
func (d *Check) Empty() bool {
	return len(d.Clusters)+len(d.Rollouts)+len(d.NodePools)+len(d.changedUnrenderedUnits())+len(d.unevaluatedChanges()) == 0
}

// Names lists clusters, pools and plain objects whose machines roll, as `kubectl -o name` does.
func (d *Check) Names() []string {
	out := lists.Map(d.reportedClusters(), func(c CheckedCluster) string { return "cluster.cluster.x-k8s.io/" + c.New.Name })
	for _, r := range d.Rollouts {
		if r.Replaces() && !isGeneratedByTopology(r) {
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
	conceal.Find(&d.Result, &d.Rollouts, &d.NodePools, &d.Plan, &d.Units, &d.Changes, &d.Notes, d.ifAccepted).Replace(hide)
	if d.cachedVerdict != nil {
		d.cachedVerdict = sync.OnceValue(d.computeVerdict) // the cached verdict has unmasked copies of the texts
	}
}
