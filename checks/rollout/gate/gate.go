// Package gate holds an organisation's own limits of what a change may roll.
//
// This package is kept for compatibility. New programs should use package plugin.
package gate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// AllowAnnotation lets the machines of its object roll; the value is the reason.
const AllowAnnotation = "rollout-pin.dev/allow-rollout"

// Limits are what is allowed. The zero value allows everything.
type Limits struct {
	// NoRollout refuses every rollout that nobody gave a reason for.
	NoRollout bool
	// MaxMachines is how many machines may be replaced, nil for any number.
	MaxMachines *int
	// RequireApproval is NoRollout that accepts recorded approvals only, no annotation.
	RequireApproval bool
}

// Active reports whether any limit is set.
func (l Limits) Active() bool {
	closed := l.NoRollout || l.RequireApproval
	return closed || l.MaxMachines != nil
}

// closed reports whether every rollout needs a permission.
func (l Limits) closed() bool { return l.NoRollout || l.RequireApproval }

// Input is what the rules look at.
type Input struct {
	Limits
	Rollouts []rollout.Rollout
	// New is the wanted state; Base, which may be nil, tells about Clusters that
	// the input does not hold.
	New, Base *model.Snapshot
	// Removed are the deleted objects that Base no longer holds. They give findings a position.
	Removed []*model.Object
	// Unseen are changes that could not be read.
	Unseen []model.Problem
	// Units are the changed units that could not be rendered.
	Units []Unit
	// UnitDigest gives Unit.Digest for a unit that did render, by "Kind/namespace/name":
	// an approval recorded where it did not render covers its pools. It may be nil.
	UnitDigest func(unit string) string
	// Target names the management cluster, empty when it is not known.
	Target string
	// Approver may be nil.
	Approver Approver

	approvals map[poolKey]Approval
}

// Rule is one rule about all rollouts of a change.
type Rule = model.Rule[*Input]

// Rules lists the rules in the order of the documentation.
func Rules() []Rule { return []Rule{notAllowed, notKnown, tooMany, staleApproval} }

// Evaluate holds the verdicts to the limits.
func Evaluate(in *Input) model.Result {
	if !in.Active() {
		return model.Result{}
	}
	return model.Run(Rules(), in)
}

// caused yields the rollouts that a change answers for: not those that were under way
// before it, nor pools without machines.
func (in *Input) caused(yield func(rollout.Rollout) bool) {
	for _, r := range in.Rollouts {
		if NeedsApproval(r) && !yield(r) {
			return
		}
	}
}

// Allowed is the reason for which a rollout passes where none is allowed, empty where
// nobody gave one. It says when the base has the same reason: that may have been meant
// for an earlier change.
func (in *Input) Allowed(r rollout.Rollout) string {
	needsPermission := in.closed() && NeedsApproval(r)
	switch {
	case !needsPermission || !in.Permits(r):
		return ""
	case in.Approval(r).Reason != "":
		return in.Approval(r).Reason
	case in.repeatsReason(r):
		return in.reason(r) + ", as before"
	}
	return in.reason(r)
}

// find is a finding about the machines of a verdict, where the cause is written:
// about the object itself when the input holds it, else about its Cluster.
func (in *Input) find(r rollout.Rollout, message string) model.Finding {
	f := model.Finding{Message: message, About: storedCause(r), Object: &model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}}
	if o := in.object(r); o != nil {
		f.Object = o.Ref()
		f.Position = o.At(o.Value)
	} else if c := in.cluster(r); c != nil {
		f.Object = c.Ref()
		f.Subject = r.Subject()
		f.Position = c.At(c.Value)
	} else if in.Base != nil {
		if o := (&Input{New: in.Base}).object(r); o != nil {
			f.Position = o.At(o.Value)
		}
	}

	for _, o := range in.Removed {
		sameName := o.Namespace == r.Namespace && o.Name == r.Name
		if sameName && o.Kind == r.Kind {
			f.Position = o.At(o.Value)
			break
		}
	}

	if edits := r.Edits(); len(edits) > 0 && edits[0].File != "" {
		f.Position = edits[0].Position
	}
	return f
}

// storedCause is the cause as the fingerprints of baselines hold it. They were made of
// reasons that said "not known".
func storedCause(r rollout.Rollout) string {
	if len(r.Because) > 0 {
		return r.Cause()
	}
	return strings.ReplaceAll(r.Cause(), " is unknown", " is not known")
}

// reason tells who allowed the rollout of a verdict, and why.
func (in *Input) reason(r rollout.Rollout) string {
	if o := in.object(r); o != nil {
		if text, _ := o.Annotation(AllowAnnotation); text != "" {
			return text
		}
	}

	c := in.cluster(r)
	if c == nil {
		return ""
	}
	if text, _ := c.Annotation(AllowAnnotation); text != "" {
		return text
	}
	if text := r.TopologyEntry(c).Get("metadata", "annotations", AllowAnnotation).Text(); text != "" {
		return text
	}
	return in.classReason(c, r)
}

// classReason is the reason that the class of the input gives for what it changes
// itself, in whichever Clusters.
func (in *Input) classReason(c *model.Object, r rollout.Rollout) string {
	own := func(c rollout.Cause) bool {
		return strings.HasPrefix(c.Path, "spec.topology.") || strings.HasPrefix(c.Path, "metadata.")
	}
	class, ok := rollout.Class(c, in.New)
	if !ok || slices.ContainsFunc(r.Because, own) {
		return ""
	}
	text, _ := class.Annotation(AllowAnnotation)
	return text
}

// object is the one that the input holds: what a controller generated repeats the
// annotations of changes long past.
func (in *Input) object(r rollout.Rollout) *model.Object {
	if r.Name == "" {
		return nil
	}

	for _, gk := range in.New.Kinds() {
		if gk.Kind != r.Kind {
			continue
		}
		if o, ok := in.New.Get(gk, r.Namespace, r.Name); ok {
			return o
		}
	}
	return nil
}

func (in *Input) cluster(r rollout.Rollout) *model.Object {
	kind := model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Cluster"}
	for _, s := range []*model.Snapshot{in.New, in.Base} {
		if s == nil {
			continue
		}
		if c, ok := s.Get(kind, r.Namespace, r.Cluster); ok {
			return c
		}
	}
	return nil
}
