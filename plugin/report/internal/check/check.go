// Package check has the document of `check`, its verdict and its text.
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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/conceal"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// Check is the document of `check`.
type Check struct {
	document.Base
	// Profile is the revision of the pin rules.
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
	// Units are what delivers the manifests of a repository.
	Units []Unit
	// Changes has the disposition of everything that changed.
	Changes []evaluate.Change
	// Files is nil unless the base is a git revision.
	Files *ChangedFiles
	// Notes are sentences about how the input was read, such as a resolved version range.
	Notes []string
	// series maps the index of a note to that of the first in its series.
	series map[int]int
	// BaseRef is the git revision of the base. Its files are named "BaseRef:path".
	BaseRef string
	// Approve are alternative command lines that approve what the gate refuses.
	Approve []string
	// FailOn and RequireComplete are the flags that say what makes the run fail.
	FailOn          string
	RequireComplete bool
	// VerdictShown leaves the verdict out of SummaryLine.
	VerdictShown bool
	// deletionsUnchecked is true against a cluster if the unit of the input is not known.
	deletionsUnchecked bool
	// onlyInBase counts the pools that the input lacks, and that are assumed to stay.
	onlyInBase int
	// nothingDiffers is true if two revisions are the same.
	nothingDiffers bool
	// breaksBuild is true if a unit stops building with the change.
	breaksBuild bool
	// decided is set once every Cluster was.
	decided bool
	// gated is true if a limit such as --no-rollout is set.
	gated bool
	// verdict is nil until the document is sealed.
	verdict func() *Verdict
}

// CheckedCluster is one Cluster with the answer about it.
type CheckedCluster struct {
	*topology.Change
	topology.Outcome
	// Folder tells Clusters of one name apart that stand in several folders.
	Folder string
}

// New makes the document of judged changes with what was found in them.
func New(profile string, clusters []CheckedCluster, found model.Result) *Check {
	return &Check{Base: document.Base{Name: "check", Result: found}, Profile: profile, Clusters: clusters}
}

// Of makes the document of an evaluation, whose verdicts are final.
func Of(profile string, r *evaluate.Result) *Check {
	d := &Check{Base: document.Base{Name: "check"}, Profile: profile, Changes: r.Changes, decided: true, gated: len(r.Gate.Targets) > 0}
	d.setVerdicts(&r.Verdicts)
	d.AddNotes(r.Notes)
	d.onlyInBase = len(r.OnlyInBase)
	d.breaksBuild = breaksBuild(r)
	d.Summary.Objects, d.deletionsUnchecked = r.Objects, r.DeletionsUnchecked
	if f := r.Files; f != nil {
		d.Files = &ChangedFiles{Changed: f.Changed, Unread: f.Unread, Excluded: f.Excluded}
		d.nothingDiffers = f.NoneDiffers && len(r.Changes) == 0
	}
	return d
}

func (d *Check) verdictsSoFar() *evaluate.Verdicts {
	clusters := lists.Map(d.Clusters, func(c CheckedCluster) upgrade.Judged { return upgrade.Judged(c) })
	return &evaluate.Verdicts{Clusters: clusters, Rollouts: d.Rollouts, NodePools: d.NodePools, Classes: d.Classes, Result: d.Result}
}

func (d *Check) setVerdicts(v *evaluate.Verdicts) {
	d.Clusters = lists.Map(v.Clusters, func(c upgrade.Judged) CheckedCluster { return CheckedCluster(c) })
	d.Rollouts, d.NodePools, d.Classes, d.Result = v.Rollouts, v.NodePools, v.Classes, v.Result
}

// Join adds what was found in the environment of a folder. Several says which objects
// have a namesake in another folder: of those the ones count for which something changes.
func (d *Check) Join(other *Check, folder string, several func(model.Reference) bool) {
	v := d.verdictsSoFar()
	v.Join(other.verdictsSoFar(), folder, several)
	d.setVerdicts(v)
	d.decided, d.gated, d.verdict = other.decided, other.gated, nil
}

// Seal counts. A document that a program put together from the rules is decided first.
func (d *Check) Seal() {
	d.Base.Seal()
	if !d.decided {
		d.Decide()
	}
	d.verdict = sync.OnceValue(d.judge) // formats for programs never ask for it
}

// Verdict says in one line what the change does to machines, and whether the gate refuses
// it. It is empty when the input has no pools.
func (d *Check) Verdict() string { return VerdictOf(d).String() }

// Assumption is what the Verdict rests on and the input cannot show, or empty.
func (d *Check) Assumption() string { return VerdictOf(d).Assumption() }

// Effect is the Verdict without the gate's answer, for a caller that gives its own.
func (d *Check) Effect() string { return VerdictOf(d).summary(Extent) }

// Decide tells the changes that the findings so far refuse, and gives everything
// that owns machines one verdict. The commands of this module do not need it.
func (d *Check) Decide() {
	v := d.verdictsSoFar()
	v.Decide()
	d.setVerdicts(v)
	d.decided, d.verdict = true, nil
}

// SummaryLine says what rolls, and on a line of its own what was looked at and found.
func (d *Check) SummaryLine() string {
	groups := lists.Map(byRule(d.Findings()), func(g RuleGroup) []*model.Finding { return g })
	line := document.SummaryLine(&d.Base, groups)
	if len(d.Rollouts) > 0 {
		line += "; evaluated with Cluster API " + rollout.ClusterAPI
	}
	if text := VerdictOf(d).lastLine(); text != "" && !d.VerdictShown {
		return display.Clean(text) + "\n" + line
	}
	return line
}

// Merge adds what other rules said about the same input.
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

// MarshalJSON writes the contract of reports of kind Report.
func (d *Check) MarshalJSON() ([]byte, error) { return json.Marshal(JSONView(d)) }

// JSONView spares encoders the pass in which they validate what MarshalJSON returns.
func JSONView(d *Check) any {
	clusters := lists.Map(d.reported(), func(c CheckedCluster) clusterJSON {
		return clusterJSON{
			Namespace: c.New.Namespace, Name: c.New.Name, Folder: c.Folder, Change: c.Kind, Paused: c.Paused(),
			Plan: document.NonNil(c.Steps()), Held: document.NonNil(c.Held), Headroom: c.Headroom, NextEdits: document.NonNil(c.nextEdits()),
			Stalled: c.stalled(), Conditional: c.conditional(),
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
	}{document.HeadOf(&d.Base), d.Profile, rollout.ClusterAPI, document.NonNil(clusters), document.NonNil(d.Rollouts), d.NodePools, d.Units, d.Changes, d.Files, d.Notes, d.Approve, document.TailOf(&d.Base)}
}

// fate says in one sentence what keeps the change from being planned, empty when
// nothing does.
func (c CheckedCluster) fate() string {
	switch {
	case c.Stuck != "":
		return "accepted, and then " + c.Stuck
	case c.Refused:
		return "refused: nothing rolls"
	case c.Undecided != "":
		return "unknown: " + c.Undecided
	}
	return ""
}

func (c CheckedCluster) conditional() bool { return c.Conditional && !c.Refused }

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

// reported leaves out clusters that the input does not hold.
func (d *Check) reported() []CheckedCluster {
	return lists.Filter(d.Clusters, func(c CheckedCluster) bool { return c.Reported() })
}

// Empty reports whether there is nothing to speak about.
func (d *Check) Empty() bool {
	return len(d.Clusters)+len(d.Rollouts)+len(d.NodePools)+len(d.unrendered(true))+len(d.unaccounted()) == 0
}

// Names lists clusters, pools and plain objects whose machines roll, as `kubectl -o name`
// does.
func (d *Check) Names() []string {
	out := lists.Map(d.reported(), func(c CheckedCluster) string { return "cluster.cluster.x-k8s.io/" + c.New.Name })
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
		d.verdict = sync.OnceValue(d.judge) // it has copies of the texts
	}
}
