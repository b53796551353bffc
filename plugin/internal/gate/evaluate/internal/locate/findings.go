package locate

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// FindingPosition returns the line that the user edited to cause a finding. If the API server refuses a field
// that a chart renders, that is the line in the values file, and not the template.
func (l *Locator) FindingPosition(f *model.Finding) model.Position {
	ref := f.Object.Reference()
	edit := rollout.Cause{Path: f.Field, Position: l.editBehind(f, ref)}
	return l.refineInString(edit, ref) // within a multi-line string, this moves to the first edited line
}

// editBehind returns the edited line that causes a finding. If the field itself is not edited, its own
// line is kept, as that is the one to correct.
func (l *Locator) editBehind(f *model.Finding, ref model.Reference) model.Position {
	o := l.mgmt.Scope.Outcome(ref)
	changes := o != nil && o.Changes()
	if !l.mgmt.Change.ComparesRevisions() || !changes {
		return f.Position
	}
	from := strings.TrimSpace(valuesAt(o.Old, f.Field))
	to := strings.TrimSpace(valuesAt(o.Desired, f.Field))
	fieldChanges := len(o.Old) > 0 && from != to
	editIsInAnotherFile := fieldChanges && !l.inDiff(f.Position)
	if f.Line > 0 && !editIsInAnotherFile {
		return f.Position
	}

	// The search takes the cause of a rollout, so describe the finding as one.
	owner := rollout.Rollout{Group: ref.Group, Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
	cause := rollout.Cause{Path: f.Field, Position: f.Position}
	if !strings.Contains(from+to, "\n") { // with a multi-line value, any of its lines would match
		cause.From = from
		cause.To = to
	}
	return l.likeliestEdit(&owner, cause)
}

// GateFindings moves findings that ask for the approval of a pool to the edited line. Most already point at a
// changed field. Those of NodePools, and of pools whose rollout is explained only by a text (Why) and not by
// fields (Because), may point at the start of the manifest.
func (l *Locator) GateFindings(findings []model.Finding, pools []rollout.Rollout) []model.Finding {
	if !l.mgmt.Change.ComparesRevisions() {
		return findings
	}
	toLocate := map[model.ObjectRef]*rollout.Rollout{}
	for i := range pools {
		r := &pools[i]
		pointsAtManifest := len(r.Because) == 0 || r.Kind == model.NodePoolKind.Kind
		causedByChange := !r.UnderWay // a rollout that had already begun has no edit to point at
		if pointsAtManifest && r.Why != "" && causedByChange {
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
		manifestIsRemoved := r.How == rollout.Deleted && l.inDiff(f.Position)
		if !manifestIsRemoved {
			f.Position = l.editMatchingWhy(r, f.Position)
		}
	}
	return findings
}

// editMatchingWhy searches the diff by the text r.Why. The changed fields in r.Because then choose only the line
// within the file that was found, because users' settings suppress findings by their file.
func (l *Locator) editMatchingWhy(r *rollout.Rollout, manifestStart model.Position) model.Position {
	withoutFields := *r
	withoutFields.Because = nil
	found := l.likeliestEdit(&withoutFields, rollout.Cause{Position: manifestStart})
	return r.FindingPosition(found)
}
