// Package snapshot reads the files that the snapshot command of any release wrote, and says what they
// cannot prove. A snapshot stores the desired objects, with checksums in place of scripts and credentials.
package snapshot

import (
	"fmt"
	"regexp"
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

	// lacksFields is set if an object lacks fields that the base could not supply.
	lacksFields bool
}

// snapshotFileName ends the file name of a snapshot ConfigMap's data, mounted or not.
var snapshotFileName = regexp.MustCompile(`(^|[/\\:])desired-\d+\.yaml$`)

// Open prepares an input for a comparison with the base, which may be nil. Ordinary
// manifests pass through unchanged.
func Open(input, base *model.Snapshot) (*Opened, error) {
	out := &Opened{Base: base}
	if base == nil {
		base = model.NewBuilder().Snapshot()
	}
	if err := format.RequireAllParts(input.Every()); err != nil {
		return nil, err
	}
	var stripped, unversioned []*model.Object
	for _, o := range input.All() {
		version, hasVersionAnnotation := o.Annotation(format.VersionAnnotation)
		if hasVersionAnnotation && version != format.Version && version != format.Unversioned {
			return nil, fmt.Errorf("%s: snapshot format %q is not supported: upgrade rollout-pin, or run snapshot again with this version", o.Origin.File, version)
		}
		if hasVersionAnnotation {
			o = format.WithoutMarkers(o)
			stripped = append(stripped, o)
		}
		if version == format.Unversioned || !hasVersionAnnotation && isInSnapshotFile(o) {
			unversioned = append(unversioned, o)
		}
	}
	out.Objects = input.With(stripped...)
	if len(unversioned) > 0 && format.IsV1(unversioned) {
		out.fillFormat1(unversioned, base)
	}
	out.restoreChecksums(base)
	out.restoreArguments(input, base)
	return out, nil
}

// IsFalseRefusal reports whether a finding may be caused only by the fields that a snapshot lacks.
// Admission validates whole objects, and a Cluster together with its class.
func (s *Opened) IsFalseRefusal(f model.Finding) bool {
	return s.lacksFields && strings.HasPrefix(f.Rule, "admission/")
}

// fillFormat1 completes the objects of a snapshot in the oldest format with the fields of the base.
func (s *Opened) fillFormat1(objects []*model.Object, base *model.Snapshot) {
	filledFromBase := false
	for i, o := range objects {
		old, ok := base.Get(o.GroupKind(), o.Namespace, o.Name)
		if !ok || old.APIVersion != o.APIVersion {
			s.lacksFields = s.lacksFields || !format.WholeInV1(o)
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
	if filledFromBase || s.lacksFields {
		s.Unproven = append(s.Unproven, model.Problem{Position: objects[0].Origin.At(1, 1), Evidence: note.ID, Message: note.Because, How: note.How})
	}
}

// IsStored reports whether an object was read from a snapshot of any release.
func IsStored(o *model.Object) bool { return hasFormatVersion(o) || isInSnapshotFile(o) }

func isInSnapshotFile(o *model.Object) bool {
	return strings.Contains(o.Origin.File, "desired-") && snapshotFileName.MatchString(o.Origin.File)
}

func hasFormatVersion(o *model.Object) bool {
	_, marked := o.Annotation(format.VersionAnnotation)
	return marked
}

// restoreChecksums replaces each checksum by the value of the other side that matches it.
func (s *Opened) restoreChecksums(base *model.Snapshot) {
	var matched []*model.ObjectRef
	s.Objects, matched = desired.RestoreMatching(s.Objects, base)
	if slices.ContainsFunc(base.All(), hasFormatVersion) {
		var inBase []*model.ObjectRef
		s.Base, inBase = desired.RestoreMatching(base, s.Objects)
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
