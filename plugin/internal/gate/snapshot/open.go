// Package snapshot reads the files that the snapshot command of any release wrote, and says what they
// cannot prove. A snapshot stores the desired objects, with checksums in place of scripts and credentials.
package snapshot

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/desired"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
)

// Opened is an input whose snapshots are ready to be compared with the base.
type Opened struct {
	// Objects are the input, with what the snapshots left out filled in from the base.
	Objects *model.Snapshot
	// Base is filled in likewise from the input, if it is a snapshot too.
	Base *model.Snapshot
	// NotEvaluated says what was assumed for that.
	NotEvaluated []model.NotEvaluated
	// Unproven are the assumptions that a gate must not accept.
	Unproven []model.Problem

	// hasPartialObjects is set if an object lacks fields that the base could not supply.
	hasPartialObjects bool
}

// Open prepares the desired objects for a comparison with the base, which may be nil. A snapshot has a
// checksum where the base has a script, so without this, every script would look edited. Ordinary
// manifests pass through unchanged.
func Open(input, base *model.Snapshot) (*Opened, error) {
	out := &Opened{Base: base}
	if base == nil {
		base = model.NewBuilder().Snapshot()
	}
	// A large snapshot is split over several ConfigMaps.
	if err := format.RequireAllParts(input.Every()); err != nil {
		return nil, err
	}

	var withoutAnnotations, undeclared []*model.Object
	for _, o := range input.All() {
		stored, err := storedFormatOf(o)
		if err != nil {
			return nil, err
		}
		if format.HasVersion(o) {
			o = format.WithoutMarkers(o) // the snapshot's own annotations would look like edits
			withoutAnnotations = append(withoutAnnotations, o)
		}
		if stored == undeclaredFormat {
			undeclared = append(undeclared, o)
		}
	}
	out.Objects = input.With(withoutAnnotations...)

	if len(undeclared) > 0 && format.IsV1(undeclared) {
		out.fillOldFormatFromBase(undeclared, base)
	}
	out.restoreChecksums(base)
	// The remaining checksums are of new or edited text. The kubelet and control plane flags in that text
	// are stored in an annotation, which only input still has.
	out.restoreComponentFlags(input, base)
	return out, nil
}

// storedFormat says how an object was stored.
type storedFormat int

const (
	plainManifest storedFormat = iota
	// currentFormat has whole specs, and declares its version in an annotation.
	currentFormat
	// undeclaredFormat is a snapshot of a release that wrote no version. Only its content shows whether it
	// is in format 1, which kept just a few fields of each spec.
	undeclaredFormat
)

func storedFormatOf(o *model.Object) (storedFormat, error) {
	version, annotated := o.Annotation(format.VersionAnnotation)
	switch {
	case !annotated && format.IsStored(o):
		return undeclaredFormat, nil
	case !annotated:
		return plainManifest, nil
	case version == format.Unversioned: // our parser gives this to the items of a List without a version
		return undeclaredFormat, nil
	case version == format.Version:
		return currentFormat, nil
	}
	return plainManifest, fmt.Errorf("%s: snapshot format %q is not supported: upgrade rollout-pin, or run snapshot again with this version", o.Origin.File, version)
}

// IsFalseRefusal reports whether a finding may be caused only by the fields that a snapshot lacks.
// Admission validates whole objects, and a Cluster together with its class.
func (s *Opened) IsFalseRefusal(f model.Finding) bool {
	return s.hasPartialObjects && strings.HasPrefix(f.Rule, "admission/")
}

// fillOldFormatFromBase takes the fields that format 1 dropped from the base, so that they do not look
// removed. An edit of those fields is then invisible, which the result reports.
func (s *Opened) fillOldFormatFromBase(objects []*model.Object, base *model.Snapshot) {
	filledFromBase := false
	for i, o := range objects {
		old, ok := base.Get(o.GroupKind(), o.Namespace, o.Name)
		if !ok || old.APIVersion != o.APIVersion {
			s.hasPartialObjects = s.hasPartialObjects || !format.WholeInV1(o)
			continue
		}
		whole, filled := format.FillV1(o, old)
		objects[i] = whole
		filledFromBase = filledFromBase || filled
	}
	s.Objects = s.Objects.With(objects...)
	note := model.NotEvaluated{
		ID:      "snapshot-fields",
		Because: "the snapshot is from an older release and has no templates, variables, patches or bootstrap configuration, so changes to these parts were not evaluated",
		How:     "run snapshot again with this version",
	}
	s.NotEvaluated = append(s.NotEvaluated, note)
	if filledFromBase || s.hasPartialObjects {
		s.Unproven = append(s.Unproven, model.Problem{Position: objects[0].Origin.At(1, 1), Evidence: note.ID, Message: note.Because, How: note.How})
	}
}

// restoreChecksums replaces each checksum by the base's text of that field, if the text has this checksum.
// If the base is a snapshot too, it is restored from the input in the same way.
func (s *Opened) restoreChecksums(base *model.Snapshot) {
	var matched []*model.ObjectRef
	s.Objects, matched = desired.Restore(s.Objects, base)
	if slices.ContainsFunc(base.All(), format.HasVersion) {
		var inBase []*model.ObjectRef
		s.Base, inBase = desired.Restore(base, s.Objects)
		matched = append(matched, inBase...)
	}

	listed := map[model.Reference]bool{}
	for _, ref := range matched {
		if listed[ref.Reference()] {
			continue
		}
		listed[ref.Reference()] = true

		s.NotEvaluated = append(s.NotEvaluated, model.NotEvaluated{
			ID: "snapshot-checksums", Object: ref,
			Because: "scripts, files or credentials were assumed unchanged because their 16-bit checksums match, but such a checksum misses 1 in 65,536 edits, and can be forged",
			How:     "check the manifests themselves, or use the preflight command; to fail on this assumption, pass --require-complete",
		})
	}
}
