// Package locate points causes and findings at the line that the user edited. A field can change
// although its file does not: a chart gets other values, a kustomization drops an entry or sets
// a namespace, a patch is switched on, a unit moves. Positions are no part of fingerprints or approvals.
package locate

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Locator finds positions for one management cluster. It is not safe for concurrent use.
type Locator struct {
	sides scope.Sides
	diffs *fileDiffs
	// inText has the results of insideText. A fleet has few causes.
	inText map[model.Position]model.Position
}

// New compares no file until it is asked.
func New(sides scope.Sides) *Locator {
	return &Locator{
		sides:  sides,
		diffs:  &fileDiffs{files: sides.Change.Files, diffs: map[string]*fileDiff{}},
		inText: map[model.Position]model.Position{},
	}
}

// Causes returns those of a pool. One in an unchanged file moves to the likeliest edited line, and
// one at the start of a long text to the first edited line of that.
func (l *Locator) Causes(r *rollout.Rollout) []rollout.Cause {
	causes := r.Because
	for i, cause := range r.Because {
		if l.sides.Change.ComparesRevisions() && !l.inDiff(cause.Position) {
			cause.Position = l.likeliestEdit(r, cause)
		}

		at, known := l.inText[cause.Position]
		if !known {
			at = l.insideText(cause, slices.Concat([]model.Reference{verdict.DefinitionOf(r)}, r.Inputs)...)
			l.inText[cause.Position] = at
		}
		if at != causes[i].Position {
			causes = slices.Clone(causes) // equal Clusters share them
			causes[i].Position = at
		}
	}
	return causes
}

// Finding returns the position of the edit behind a finding about an object, such as a refusal.
func (l *Locator) Finding(f *model.Finding) model.Position {
	ref := f.Object.Reference()
	return l.insideText(rollout.Cause{Path: f.Field, Position: l.editBehind(f, ref)}, ref)
}

// editBehind keeps a line whose value is wrong without being edited: that is the one to correct.
func (l *Locator) editBehind(f *model.Finding, ref model.Reference) model.Position {
	o := l.sides.Delivery.Outcome(ref)
	changes := o != nil && o.Changes()
	if !l.sides.Change.ComparesRevisions() || !changes {
		return f.Position
	}
	from := strings.TrimSpace(valuesAt(o.Old, f.Field))
	to := strings.TrimSpace(valuesAt(o.Desired, f.Field))
	edited := len(o.Old) > 0 && from != to
	isRightFile := l.inDiff(f.Position) || !edited
	if f.Line > 0 && isRightFile {
		return f.Position
	}
	owner := rollout.Rollout{Group: ref.Group, Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
	cause := rollout.Cause{Path: f.Field, Position: f.Position}
	if !strings.Contains(from+to, "\n") { // any line of a long text would match
		cause.From = from
		cause.To = to
	}
	return l.likeliestEdit(&owner, cause)
}

// GateFindings moves into the diff the gate's findings about pools that have a reason
// in words and no list of causes, as every NodePool does.
func (l *Locator) GateFindings(findings []model.Finding, pools []rollout.Rollout) []model.Finding {
	if !l.sides.Change.ComparesRevisions() {
		return findings
	}
	inWords := map[model.ObjectRef]*rollout.Rollout{}
	for i := range pools {
		r := &pools[i]
		hasOnlyWords := len(r.Because) == 0 && r.Why != ""
		if hasOnlyWords && !r.UnderWay {
			inWords[model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}] = r
		}
	}
	for i := range findings {
		f := &findings[i]
		if !gate.Approvable(f.Rule) || f.Object == nil {
			continue
		}
		r := inWords[model.ObjectRef{Kind: f.Object.Kind, Namespace: f.Object.Namespace, Name: f.Object.Name}]
		if r == nil {
			continue
		}
		// The finding is at the start of the manifest, which is the edit only if that is removed.
		if r.How != rollout.Deleted || !l.inDiff(f.Position) {
			f.Position = l.likeliestEdit(r, rollout.Cause{Position: f.Position})
		}
	}
	return findings
}

func (l *Locator) inDiff(at model.Position) bool {
	_, changed := l.sides.Change.Files[l.sides.Change.WithoutRevision(at.File)]
	return changed
}

// likeliestEdit keeps the position of the cause if no changed file leads to the pool.
func (l *Locator) likeliestEdit(r *rollout.Rollout, cause rollout.Cause) model.Position {
	outcomes := l.changedInputs(r)
	clues := l.cluesOf(r, cause, outcomes)
	best := cause.Position
	most := -1
	files := lists.Filter(l.filesBehind(outcomes), func(file string) bool { return l.inDiff(model.Position{File: file}) })
	if len(files) == 0 {
		files = l.ignoreFilesAbove(l.sides.Change.WithoutRevision(cause.File))
	}
	for _, file := range files {
		if most < 0 { // an archive has no lines
			best = model.Position{File: file}
			most = 0
		}
		for _, e := range l.diffs.editsOf(file) {
			if score := 1 + e.score(cause, r, clues); score > most {
				best = e.Position
				most = score
			}
		}
	}
	best.Template = cause.Template
	return best
}

// changedInputs are the objects behind a verdict that change. The pool itself is always one.
func (l *Locator) changedInputs(r *rollout.Rollout) []*apply.Outcome {
	var out []*apply.Outcome
	for i, ref := range lists.Distinct(slices.Concat([]model.Reference{verdict.DefinitionOf(r), verdict.ClusterOf(r)}, r.Inputs)) {
		o := l.sides.Delivery.Outcome(ref)
		if o == nil {
			continue
		}
		if i == 0 || o.Changes() {
			out = append(out, o)
		}
	}
	return out
}

// filesBehind lists what the objects are rendered from on either side, the nearest first.
func (l *Locator) filesBehind(outcomes []*apply.Outcome) []string {
	var files []string
	var units []*target.Unit
	for _, o := range outcomes {
		for _, m := range slices.Concat(o.Head, o.Base) {
			files = append(files, m.Files()...)
			units = append(units, m.Unit)
		}
	}
	seen := map[*target.Unit]bool{nil: true}
	for i := 0; i < len(units); i++ {
		if u := units[i]; !seen[u] {
			seen[u] = true
			files = append(files, sourcesOf(u.Unit)...)
			units = append(units, u.Peer, u.Owner)
		}
	}
	return lists.Distinct(lists.Map(files, l.sides.Change.WithoutRevision))
}

// ignoreFilesAbove lists the changed files that can take a file out of Flux's source. No unit
// counts them among its inputs.
func (l *Locator) ignoreFilesAbove(file string) []string {
	return lists.Filter(slices.Sorted(maps.Keys(l.sides.Change.Files)), func(name string) bool {
		folder, base := path.Split(name)
		return base == ".sourceignore" && strings.HasPrefix(file, folder)
	})
}
