// Package locate points causes and findings at the line that the user edited. A field can change
// although its file does not: a chart gets other values, a kustomization drops an entry or sets a
// namespace, a patch is switched on, a unit moves. Positions are not part of fingerprints or approvals.
//
// A rollout.Cause names a rendered field with its old and new value. If a chart renders
//
//	name: '{{ .Values.image }}'
//
// the cause is "image-7 -> image-8" in the template, but the user edited envs/prod.yaml. Helm does not
// record where a value came from. So the Locator diffs the files from which the pool is rendered, gives each
// edited line a score, and takes the best: here "image: image-8". A wrong guess changes no verdict.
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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Locator finds positions for one management cluster. It is not safe for concurrent use.
type Locator struct {
	mgmt  management.Cluster
	diffs *fileDiffs
	// refined caches refineInString. Even a fleet has few distinct causes.
	refined map[model.Position]model.Position
}

// New returns a Locator that compares files only when it needs them.
func New(mgmt management.Cluster) *Locator {
	return &Locator{
		mgmt:    mgmt,
		diffs:   &fileDiffs{files: mgmt.Change.Files, diffs: map[string]*fileDiff{}},
		refined: map[model.Position]model.Position{},
	}
}

// Causes returns the causes of a pool's rollout with better positions. One in an unchanged file moves
// to the likeliest edited line, and one at the start of a multi-line string to its first edited line.
func (l *Locator) Causes(r *rollout.Rollout) []rollout.Cause {
	causes := r.Because
	for i, cause := range r.Because {
		if l.mgmt.Change.ComparesRevisions() && !l.inDiff(cause.Position) {
			cause.Position = l.likeliestEdit(r, cause)
		}

		at, known := l.refined[cause.Position]
		if !known {
			at = l.refineInString(cause, slices.Concat([]model.Reference{verdict.DefinitionOf(r)}, r.Inputs)...)
			l.refined[cause.Position] = at
		}
		if at != causes[i].Position {
			causes = slices.Clone(causes) // equal Clusters share this slice
			causes[i].Position = at
		}
	}
	return causes
}

// FindingPosition returns the position of the edit behind a finding about an object, such as a refusal.
func (l *Locator) FindingPosition(f *model.Finding) model.Position {
	ref := f.Object.Reference()
	return l.refineInString(rollout.Cause{Path: f.Field, Position: l.editBehind(f, ref)}, ref)
}

// editBehind returns the edited line that causes a finding. If the field itself is not edited, its own
// line is kept, as that is the one to correct.
func (l *Locator) editBehind(f *model.Finding, ref model.Reference) model.Position {
	o := l.mgmt.SyncPlan.Outcome(ref)
	changes := o != nil && o.Changes()
	if !l.mgmt.Change.ComparesRevisions() || !changes {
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
	if !strings.Contains(from+to, "\n") { // with a multi-line value, any of its lines would match
		cause.From = from
		cause.To = to
	}
	return l.likeliestEdit(&owner, cause)
}

// GateFindings moves the gate's findings to an edited line, for the pools whose findings may still
// point at their manifest: NodePools, and pools that have a reason as text but no list of causes.
func (l *Locator) GateFindings(findings []model.Finding, pools []rollout.Rollout) []model.Finding {
	if !l.mgmt.Change.ComparesRevisions() {
		return findings
	}
	toLocate := map[model.ObjectRef]*rollout.Rollout{}
	for i := range pools {
		r := &pools[i]
		pointsAtManifest := len(r.Because) == 0 || r.Kind == manifest.NodePool.Kind
		if pointsAtManifest && r.Why != "" && !r.UnderWay {
			toLocate[model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}] = r
		}
	}
	for i := range findings {
		f := &findings[i]
		if !gate.Approvable(f.Rule) || f.Object == nil {
			continue
		}
		r := toLocate[model.ObjectRef{Kind: f.Object.Kind, Namespace: f.Object.Namespace, Name: f.Object.Name}]
		if r == nil {
			continue
		}
		// The finding points at the start of the manifest, which is the edit only if the manifest is removed.
		if r.How != rollout.Deleted || !l.inDiff(f.Position) {
			byReason := *r
			byReason.Because = nil // the causes choose only the line, not the file
			f.Position = r.FindingPosition(l.likeliestEdit(&byReason, rollout.Cause{Position: f.Position}))
		}
	}
	return findings
}

func (l *Locator) inDiff(at model.Position) bool {
	_, changed := l.mgmt.Change.Files[l.mgmt.Change.WithoutRevision(at.File)]
	return changed
}

// likeliestEdit returns the edited line that best matches a cause, among the files that a pool is
// rendered from. Lines score by clues, such as changed values and names. If no file changed, it returns
// the position of the cause.
func (l *Locator) likeliestEdit(r *rollout.Rollout, cause rollout.Cause) model.Position {
	outcomes := l.changedInputs(r)
	clues := l.cluesOf(r, cause, outcomes)
	files := lists.Filter(l.sourceFiles(outcomes), func(file string) bool { return l.inDiff(model.Position{File: file}) })
	if len(files) == 0 {
		files = l.ignoreFilesAbove(l.mgmt.Change.WithoutRevision(cause.File))
	}

	best := cause.Position
	if len(files) > 0 {
		best = model.Position{File: files[0]} // This stays if there is no edited line, as in an archive.
	}
	bestScore := cannotBeCause
	for _, file := range files {
		for _, e := range l.diffs.editsOf(file) {
			if score := e.score(cause, r, clues); score > bestScore {
				best = e.Position
				bestScore = score
			}
		}
	}
	best.Template = cause.Template
	return best
}

// changedInputs returns the changed objects that a verdict was computed from, and always the pool itself.
// A Namespace or CRD that deletes one of them counts too.
func (l *Locator) changedInputs(r *rollout.Rollout) []*apply.Outcome {
	var out []*apply.Outcome
	for i, ref := range lists.Distinct(slices.Concat([]model.Reference{verdict.DefinitionOf(r), verdict.ClusterOf(r)}, r.Inputs)) {
		o := l.mgmt.SyncPlan.Outcome(ref)
		if o == nil {
			continue
		}
		if i == 0 || o.Changes() {
			out = append(out, o)
		}
		if o.DeletedWithContainer() {
			out = append(out, o.Container)
		}
	}
	return out
}

// sourceFiles lists the files that the objects are rendered from on either side, the nearest first.
func (l *Locator) sourceFiles(outcomes []*apply.Outcome) []string {
	var files []string
	var units []*target.Unit
	for _, o := range outcomes {
		for _, m := range slices.Concat(o.RenderedInHead, o.RenderedInBase) {
			files = append(files, m.Files()...)
			units = append(units, m.Unit)
		}
	}
	seen := map[*target.Unit]bool{nil: true}
	for i := 0; i < len(units); i++ {
		if u := units[i]; !seen[u] {
			seen[u] = true
			files = append(files, sourcesOf(u.Unit)...)
			units = append(units, u.OtherSide, u.ParentUnit)
		}
	}
	return lists.Distinct(lists.Map(files, l.mgmt.Change.WithoutRevision))
}

// ignoreFilesAbove lists the changed .sourceignore files that can remove a file from Flux's source. No
// unit counts them among its inputs.
func (l *Locator) ignoreFilesAbove(file string) []string {
	return lists.Filter(slices.Sorted(maps.Keys(l.mgmt.Change.Files)), func(name string) bool {
		folder, base := path.Split(name)
		return base == ".sourceignore" && strings.HasPrefix(file, folder)
	})
}
