package snapshot

import (
	"encoding/json"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The snapshot command stores the desired objects in ConfigMaps. A patch may hold credentials, so only
// its checksum is stored. But some rules read the flags of Kubernetes components from patches:
//
//	When writing  WithArguments copies just those flags, an excerpt, into an annotation.
//	When reading  An unchanged patch has the checksum of the base's, and is restored from there.
//	              For a new or edited one, restoreComponentFlags puts the excerpt in its place.
//	              Without an excerpt, the report says that the flags were not checked.

// WithArguments annotates an object with the excerpts of its patches, unless they hold a secret.
func WithArguments(o *model.Object, isSecret func(text string) bool) *model.Object {
	excerpts := provider.PatchExcerpts(o.Kind, fieldsOf(o))
	if len(excerpts) == 0 {
		return o
	}
	text, err := json.Marshal(excerpts)
	if err != nil || isSecret(string(text)) {
		return o // an edited patch is then listed as not evaluated
	}
	return model.EditedCopy(o, func(root *yaml.Node) { format.Annotate(root, format.ArgumentsAnnotation, string(text)) })
}

func fieldsOf(o *model.Object) func(path ...string) any {
	return func(path ...string) any {
		plain, _ := o.Get(path...).Plain() // a value that cannot be decoded sets no argument
		return plain
	}
}

func isChecksum(text string) bool { return strings.HasPrefix(text, format.ChecksumPrefix) }

// restoreComponentFlags replaces the checksums of new and edited patches by their excerpts. It reads the
// excerpts from input, which still has the snapshot's annotations.
func (s *Opened) restoreComponentFlags(input, base *model.Snapshot) {
	var restored []*model.Object
	for _, o := range s.Objects.All() {
		if !o.Mentions(format.ChecksumPrefix) {
			continue
		}
		if stored, found := input.Get(o.GroupKind(), o.Namespace, o.Name); found {
			excerpts, _ := stored.Annotation(format.ArgumentsAnnotation)
			o = withExcerpts(o, excerpts, checksumsInBase(o, base))
			restored = append(restored, o)
		}

		if hidesArguments(o) {
			s.NotEvaluated = append(s.NotEvaluated, model.NotEvaluated{
				ID: "arguments", Object: o.Ref(),
				Because: "the snapshot contains only checksums of new or edited patches or arguments, so the flags and feature gates in them were not checked",
				How:     "check the manifests themselves, or use the preflight command",
			})
		}
	}
	if len(restored) > 0 {
		s.Objects = s.Objects.With(restored...)
	}
}

// checksumsInBase returns, by field, the checksums in the base's copy of an object, if the base is a
// snapshot too.
func checksumsInBase(o *model.Object, base *model.Snapshot) map[string]string {
	old, found := base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !found || !old.Mentions(format.ChecksumPrefix) {
		return nil
	}

	checksums := map[string]string{}
	format.Scalars(old.Node(), func(field string, n *yaml.Node) {
		if isChecksum(n.Value) {
			checksums[field] = n.Value
		}
	})
	return checksums
}

// withExcerpts replaces each checksum by the excerpt that the annotation has for its field. A checksum that
// is also in the base stays, or the unchanged patch would look edited.
func withExcerpts(o *model.Object, annotation string, inBase map[string]string) *model.Object {
	var excerpts map[string][]json.RawMessage
	if json.Unmarshal([]byte(annotation), &excerpts) != nil {
		return o
	}

	return model.EditedCopy(o, func(root *yaml.Node) {
		format.Scalars(root, func(field string, n *yaml.Node) {
			documents, found := excerpts[field]
			isEdited := isChecksum(n.Value) && n.Value != inBase[field]
			if !found || !isEdited {
				return
			}

			// Keep the checksum as a comment, so that the edit shows even if the old patch equals the excerpt.
			lines := []string{"# " + n.Value}
			for _, document := range documents {
				lines = append(lines, "---", string(document))
			}
			*n = *manifest.StringNode(strings.Join(lines, "\n"))
		})
	})
}

// hidesArguments reports whether a checksum stands where an object may set the flags of a component.
func hidesArguments(o *model.Object) bool {
	if o.GroupKind() != model.ClusterClassKind {
		return provider.HidesArguments(o.Kind, fieldsOf(o), isChecksum)
	}

	// A patch of a class may write any part of a configuration.
	hides := false
	manifest.VisitScalars(o.Get("spec", "patches"), func(v model.Value) { hides = hides || isChecksum(v.Text()) })
	return hides
}
