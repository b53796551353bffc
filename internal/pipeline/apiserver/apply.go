package apiserver

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Change is the desired state of one management cluster, and its base: the state before the change. The
// two snapshots may share the pointer of an unchanged object, which is then not validated.
type Change struct {
	Desired *model.Snapshot
	// Base is nil when nothing exists yet.
	Base *model.Snapshot
	// ShouldValidate limits the objects that are validated; nil means all.
	ShouldValidate func(*model.Object) bool
	// IsRenamed reports whether a changed object is created under a new name instead of
	// being updated. It may be nil.
	IsRenamed func(*model.Object) bool
	// UsesServerSideApply reports whether an object is sent with server-side apply. It may be nil.
	UsesServerSideApply func(*model.Object) bool
	// MayBeHidden reports whether unreadable Helm values or a ytt overlay may add a field to an object. It may be nil.
	MayBeHidden func(o *model.Object, field string) bool
}

func (c Change) isRenamed(o *model.Object) bool { return c.IsRenamed != nil && c.IsRenamed(o) }

// Outcome holds both sides as the API server would store them.
type Outcome struct {
	Desired, Base *model.Snapshot
	// Rejected has the object, field and reason of every refusal.
	Rejected []model.Finding
	// RejectedBy says who rejected an object. It lacks those that a CRD rejects, or whose metadata is invalid.
	RejectedBy map[model.Reference]Validator
	// GivenCRDs are CRDs that the user says the server has, in addition to those of both sides.
	GivenCRDs []*model.Object
	// WithoutSchema lists the provider kinds that have a new or edited object but no CRD.
	WithoutSchema []string
	// Result holds warnings and what could not be evaluated.
	Result model.Result
}

// Validator is what has rejected an object.
type Validator int

const (
	// BuiltInSchema may be older than the cluster's CRD.
	BuiltInSchema Validator = iota + 1
	// Server is the real API server, in a dry run.
	Server
)

// Definitions lists the CRDs of the change: those being applied, then those of the base.
func (c Change) Definitions() []*model.Object {
	if c.Base == nil {
		return c.Desired.List(model.CRDKind, "")
	}
	return slices.Concat(c.Desired.List(model.CRDKind, ""), c.Base.List(model.CRDKind, ""))
}

// Kinds lists the desired kinds whose schema matters.
func (c Change) Kinds() []model.GroupKind {
	return lists.Filter(c.Desired.Kinds(), crd.AffectsMachines)
}

func (c Change) manifestsToValidate() []*model.Object {
	all := lists.FlatMap(c.Kinds(), func(gk model.GroupKind) []*model.Object { return c.Desired.List(gk, "") })
	return lists.Filter(all, func(o *model.Object) bool {
		return !repeatsYAMLKeys(o) && (c.ShouldValidate == nil || c.ShouldValidate(o))
	})
}

// Apply predicts what the API server stores and rejects when the change is applied. It defaults the
// objects of both sides, keeps the stored fields that the applying tool does not own, and validates the
// result. It does no I/O.
func Apply(c Change, schemas *crd.Catalog) Outcome {
	out := Outcome{RejectedBy: map[model.Reference]Validator{}}
	if c.Base != nil {
		// A v1beta2 manifest in git may still have references with apiVersion instead of apiGroup. The object
		// in the cluster cannot have those, so they are converted.
		out.Base = transform(c.Base, func(o *model.Object) *model.Object { return schemas.For(o).Default(crd.WithCurrentReferences(o)) })
	}
	out.Desired = transform(c.Desired, func(o *model.Object) *model.Object {
		old := c.Base.Find(o.Reference())
		if old == o {
			return out.Base.Find(o.Reference()) // both sides keep sharing an unchanged object
		}
		return asStored(o, old, schemas)
	})

	controllers := sync.OnceValue(func() []*install.Installation { return install.InstalledBy(c.Base, c.Desired) })
	for _, manifest := range c.manifestsToValidate() {
		// Without a CRD, only the controller's release shows which API versions are served.
		if !schemas.Has(manifest.GroupKind()) && install.AdoptsRecentAPIVersion(c.Base.Find(manifest.Reference()), manifest) {
			if why := install.WhyNotServedYet(manifest, controllers()); why != "" {
				out.reject(manifest, []crd.Violation{{Field: "apiVersion", Message: why}})
			}
		}
		out.validateManifest(c, manifest, schemas.For(manifest))
		if out.editsProviderObject(manifest) && !schemas.Has(manifest.GroupKind()) {
			out.WithoutSchema = append(out.WithoutSchema, manifest.Kind)
		}
	}
	for _, d := range schemas.Invalid {
		out.Result.NotEvaluated = append(out.Result.NotEvaluated, model.NotEvaluated{
			ID: "schema", Object: d.Ref(), Because: fmt.Sprintf("CRD %s was not used: %v", d.Name, d.Err), How: "correct the CRD, or pass a valid copy with --crds",
		})
	}
	return out
}

// asStored returns what the server stores when a manifest is applied over old, which is nil for a new object.
func asStored(manifest, old *model.Object, schemas *crd.Catalog) *model.Object {
	// A fault that the base already had is not blamed on the change.
	if old != nil && crd.WithCurrentReferences(old) != old { // It had references in the old style.
		manifest = crd.WithCurrentReferences(manifest)
	}
	switch {
	case mergeable(manifest, old):
		manifest = merge(manifest, old, ownership.Of(old, nil))
	case manifest.Kind == "KubeadmControlPlaneTemplate" && old != nil && old.Rendered() && old.APIVersion == manifest.APIVersion:
		// The template is immutable, but spelling out a part of its default rolloutStrategy changes nothing.
		manifest = withEarlierDefaults(manifest, old, schemas.For(old).Default(old))
	}
	return schemas.For(manifest).Default(manifest)
}

func (out *Outcome) validateManifest(c Change, manifest *model.Object, schema *crd.Schema) {
	o, old := out.Desired.Find(manifest.Reference()), out.Base.Find(manifest.Reference())
	if o == old { // It is unchanged.
		return
	}
	if c.isRenamed(manifest) {
		old = nil
	}
	violations := schema.Validate(o, old)
	if len(violations) > 0 && old != nil {
		// Refuse only what fails whether the fields that the manifest omits stay or go.
		if fuller, mayKeep := withFieldsThatMayStay(manifest, c.Base.Find(manifest.Reference()), old); mayKeep {
			violationsIfKept := schema.Validate(schema.Default(fuller), old)
			violations = lists.Filter(violations, func(v crd.Violation) bool { return slices.Contains(violationsIfKept, v) })
		}
		if mergeable(manifest, old) {
			ofOthers := ownership.LeftToOtherManagers(old, o)
			violations = slices.DeleteFunc(violations, func(v crd.Violation) bool { return slices.Contains(ofOthers, v.Field) })
		}
	}
	if schema.IsBuiltIn() && c.MayBeHidden != nil {
		violations = slices.DeleteFunc(violations, func(v crd.Violation) bool {
			return isEmptyOnBothSides(v.Field, o, old) && c.MayBeHidden(manifest, v.Field)
		})
	}
	out.reject(o, violations)
	isAboutSpec := func(v crd.Violation) bool { return strings.HasPrefix(v.Field, "spec") }
	if schema.IsBuiltIn() && slices.ContainsFunc(violations, isAboutSpec) {
		out.RejectedBy[o.Reference()] = BuiltInSchema
	}

	serverSide := c.UsesServerSideApply != nil && c.UsesServerSideApply(manifest)
	out.reportUnknownFields(o, old, schema, serverSide)
}

// isEmptyOnBothSides reports whether a field is absent or empty, although the change did not remove its value.
// old is nil for a creation.
func isEmptyOnBothSides(path string, o, old *model.Object) bool {
	return crd.IsEmpty(o.Follow(path)) && (old == nil || crd.IsEmpty(old.Follow(path)))
}

// withFieldsThatMayStay adds to a manifest the omitted fields that the cluster may keep, although the base does not
// prove it. base is the old object as it was read, and stored is the same with its defaults.
func withFieldsThatMayStay(manifest, base, stored *model.Object) (_ *model.Object, mayKeep bool) {
	if mergeable(manifest, stored) {
		// Without managedFields or a last-applied annotation, any stored field may stay.
		return merge(manifest, stored, ownership.None()), !ownership.Of(stored, nil).Certain()
	}
	if !stored.Rendered() || stored.APIVersion != manifest.APIVersion {
		return nil, false
	}
	fuller := withEarlierDefaults(manifest, base, stored)
	return fuller, fuller != manifest
}

// editsProviderObject reports whether a manifest adds an object that only a CRD describes, or changes its spec.
func (out *Outcome) editsProviderObject(manifest *model.Object) bool {
	hasBuiltInSchema := hasGoType(manifest) || manifest.Group() == wellknown.HyperShiftGroup
	if out.Base == nil || hasBuiltInSchema {
		return false
	}

	o := out.Desired.Find(manifest.Reference())
	old := out.Base.Find(manifest.Reference())
	if old == nil {
		return true
	}
	return o != old && !crd.Equal(old.Find("spec"), o.Find("spec"))
}

// hasGoType reports whether the kind is one of Cluster API's own, whose Go types this program imports.
func hasGoType(o *model.Object) bool {
	return o.Group() == wellknown.ClusterAPIGroup || strings.HasPrefix(o.Kind, "Kubeadm")
}

// reportUnknownFields reports the fields that the change adds and the cluster's CRD lacks.
func (out *Outcome) reportUnknownFields(o, old *model.Object, schema *crd.Schema, serverSide bool) {
	// Another rule warns of unknown fields in these kinds. With server-side apply they are a refusal as well.
	if hasGoType(o) && !serverSide {
		return
	}
	if old != nil && crd.Equal(old.Find("spec"), o.Find("spec")) {
		return
	}

	for _, path := range schema.UnknownFields(o) {
		switch {
		case old != nil && old.Follow(path).Present(): // the base has it too
		case serverSide:
			out.reject(o, []crd.Violation{{Field: path, Message: "the CRD has no field " + path + ", so server-side apply fails"}})
		default:
			out.Result.Findings = append(out.Result.Findings, model.Finding{
				Rule: "admission/unknown-field", Severity: model.Warning, Object: o.Ref(), Subject: path, Field: path, Position: o.At(o.Follow(path)),
				Message: "the CRD has no field " + path + ": the API server rejects the object, or drops the field if the client does not ask for strict validation",
			})
		}
	}
}

func (out *Outcome) reject(o *model.Object, violations []crd.Violation) {
	for _, v := range violations {
		out.Rejected = append(out.Rejected, model.Finding{Object: o.Ref(), Field: v.Field, Message: v.Message})
	}
}

// transform returns a snapshot in which f has replaced each object whose schema matters. If an object
// is defined several times, f replaces every copy, so that equal ones stay equal.
func transform(s *model.Snapshot, f func(*model.Object) *model.Object) *model.Snapshot {
	var changed []*model.Object
	copies := s.Copies()
	for _, gk := range lists.Filter(s.Kinds(), crd.AffectsMachines) {
		for _, o := range s.List(gk, "") {
			if repeatsYAMLKeys(o) {
				continue
			}
			all := copies[o.Reference()]
			if all == nil {
				all = []*model.Object{o}
			}
			if mapped := lists.Map(all, f); !slices.Equal(all, mapped) {
				changed = append(changed, mapped...)
			}
		}
	}
	if len(changed) == 0 {
		return s
	}
	return s.Choose(changed...)
}

// repeatsYAMLKeys finds the objects that are left alone, because tools disagree on which value counts.
func repeatsYAMLKeys(o *model.Object) bool { return len(o.Duplicates) > 0 }
