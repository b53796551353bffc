package gate

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// newFinding returns a finding about a pool, or about its Cluster if the new manifests lack the pool's
// object. It points at the edit that causes the rollout if that is known, and else at the manifest.
func (in *Input) newFinding(r rollout.Rollout, message string) model.Finding {
	f := model.Finding{Message: message, About: r.CauseKey(), Object: &model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}}
	var manifest *model.Object
	if o := poolIn(in.New, r); o != nil {
		f.Object = o.Ref()
		manifest = o
	} else if c := in.clusterObject(r); c != nil {
		f.Object = c.Ref()
		f.Subject = r.Subject()
		manifest = c
	} else if in.Base != nil {
		manifest = poolIn(in.Base, r)
	}

	var fallback model.Position
	if o := cmp.Or(in.removedObject(r), manifest); o != nil {
		fallback = o.At(o.Value)
	}
	if in.UnrenderedUnit != nil && in.UnrenderedUnit(r) != nil { // Only the base has the pool's manifest.
		fallback = in.UnrenderedUnit(r).Position
	}
	f.Position = r.FindingPosition(fallback)
	if r.GatedScaleDown != nil {
		return aboutScaleDown(f, r.GatedScaleDown)
	}
	return f
}

// formerFindings returns what the baselines of earlier releases have in place of the finding about a verdict.
func (in *Input) formerFindings(r rollout.Rollout) []model.FormerFinding {
	if in.Former == nil {
		return nil
	}
	var out []model.FormerFinding
	for _, former := range in.Former(r) {
		rule := NotKnownID
		if former.Replaces() && in.requiresPermission() {
			rule = NotAllowedID
		}
		f := in.newFinding(former, "")
		out = append(out, model.FormerFinding{Rule: rule, Object: f.Object, Subject: f.Subject, About: f.About})
	}
	return out
}

// removedObject returns the old manifest of a pool that the change deletes, or nil.
func (in *Input) removedObject(r rollout.Rollout) *model.Object {
	for _, o := range in.Removed {
		if o.Kind == r.Kind && o.Namespace == r.Namespace && o.Name == r.Name {
			return o
		}
	}
	return nil
}

// poolIn returns the object of a pool, or nil if the snapshot lacks it.
func poolIn(s *model.Snapshot, r rollout.Rollout) *model.Object {
	if r.Name == "" {
		return nil
	}

	for _, gk := range s.Kinds() {
		if gk.Kind != r.Kind {
			continue
		}
		if o, ok := s.Get(gk, r.Namespace, r.Name); ok {
			return o
		}
	}
	return nil
}

func (in *Input) clusterObject(r rollout.Rollout) *model.Object {
	return model.FindIn(model.Reference{GroupKind: model.ClusterKind, Namespace: r.Namespace, Name: r.Cluster}, in.New, in.Base)
}
