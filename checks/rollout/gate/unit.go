package gate

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Unit is a changed HelmRelease, Kustomization, Application or the like that could not be
// rendered, so that nothing is known about its pools, or another change that no rule evaluated.
type Unit struct {
	Kind, Namespace, Name, Target string
	// Wrapper is "Kind/namespace/name" of the object that embeds this one, or the path of its file. It is usually empty.
	Wrapper string
	// Message names the unit and says why it was not rendered; How says what to do.
	Message, How string
	// OrReview adds to How the advice to review and approve the change. How may then be empty.
	OrReview bool
	// Note is the Because of the "not evaluated" note about the change, if that is only a part of Message.
	Note string
	// IsDeletion is true if the change deletes the unit or object.
	IsDeletion bool
	// Digest identifies the inputs of the unit.
	Digest   string
	Position model.Position
	// Object defines the unit. It is nil for a chart or a folder.
	Object *model.Object
	// Folder distinguishes Object from those of the same name in other management clusters.
	Folder string
	// ManagementCluster has Object: see model.Finding.
	ManagementCluster string
}

func (u Unit) finding() model.Finding {
	advice := model.Advice{Text: u.How, OrReview: u.OrReview}
	f := model.Finding{Message: u.Message, Position: u.Position, About: u.Digest, Fix: advice.Fix()}
	f.RepeatedNote = cmp.Or(u.Note, u.Message)
	if u.Object != nil {
		f.Object, f.Subject = u.Object.Ref(), u.Wrapper
		f.Folder, f.ManagementCluster = u.Folder, u.ManagementCluster
	} else {
		f.Subject = u.Kind + "/" + u.Name
	}
	return f
}

// UnitApproval looks up the approval of a unit.
func (in *Input) UnitApproval(u Unit) Approval {
	if in.Approver == nil {
		return Approval{}
	}
	return in.Approver.Unit(u)
}
