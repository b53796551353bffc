package gate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// This file finds the AllowAnnotation that permits a pool to roll. Its value is the reason that the user gives.

// annotatedReason returns the AllowAnnotation of the pool, its Cluster, its topology entry or its
// ClusterClass, whichever comes first.
func (in *Input) annotatedReason(r rollout.Rollout) string {
	// The pool in the base does not count, because it may still carry the annotation of an earlier change.
	if o := poolIn(in.New, r); o != nil {
		if text, _ := o.Annotation(AllowAnnotation); text != "" {
			return text
		}
	}

	c := in.clusterObject(r)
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

// classReason returns the AllowAnnotation of the ClusterClass. That annotation covers only edits of the
// class, so the result is "" if an edit of the Cluster c is among the causes of the rollout.
func (in *Input) classReason(c *model.Object, r rollout.Rollout) string {
	isClusterEdit := func(c rollout.Cause) bool {
		return strings.HasPrefix(c.Path, "spec.topology.") || strings.HasPrefix(c.Path, "metadata.")
	}
	class, ok := rollout.Class(c, in.New)
	scalesClusterDown := r.GatedScaleDown != nil && r.GatedScaleDown.Holder == c.Reference()
	if !ok || scalesClusterDown || slices.ContainsFunc(r.Because, isClusterEdit) {
		return ""
	}
	text, _ := class.Annotation(AllowAnnotation)
	return text
}

// baseHasSameReason reports whether the old state already has the allow annotation with the same text.
func (in *Input) baseHasSameReason(r rollout.Rollout) bool {
	text := in.annotatedReason(r)
	if text == "" || in.Base == nil {
		return false
	}
	return (&Input{New: in.Base}).annotatedReason(r) == text
}
