// Package format defines the versions of the files that the snapshot command writes, and the
// annotations that mark them.
package format

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// These marker annotations are set on each stored object, because a mounted ConfigMap loses its own
// metadata.
const (
	// VersionAnnotation holds the version of the format.
	VersionAnnotation = "rollout-pin.dev/snapshot-format"
	// PartAnnotation is set where a snapshot spans several ConfigMaps; see Part.
	PartAnnotation = "rollout-pin.dev/snapshot-part"
	// ArgumentsAnnotation keeps the Kubernetes component arguments from patches whose text is omitted.
	// It is a JSON map from each patch's field to a list of documents.
	ArgumentsAnnotation = "rollout-pin.dev/snapshot-arguments"
	// RevisionAnnotation, on the List or ConfigMap, names the source revision.
	RevisionAnnotation = "rollout-pin.dev/source-revision"
)

const (
	// Version is the current format: whole specs, with checksums in place of secrets. Format 1 had only
	// some fields.
	Version = "2"
	// Unversioned marks the items of a List that was written without a format.
	Unversioned = "unversioned"
	partLayout  = "%d/%d %s"
)

// ChecksumPrefix begins the checksum that replaces a secret text.
const ChecksumPrefix = "rollout-pin.dev/left-out:"

// Part returns the value of PartAnnotation for one ConfigMap of a snapshot, counted from 1.
func Part(number, total int, name string) string { return fmt.Sprintf(partLayout, number, total, name) }

// fileName ends the file name of a snapshot ConfigMap's data, mounted or not.
var fileName = regexp.MustCompile(`(^|[/\\:])desired-\d+\.yaml$`)

// IsStored reports whether an object was read from a snapshot of any release.
func IsStored(o *model.Object) bool {
	return HasVersion(o) || strings.Contains(o.Origin.File, "desired-") && fileName.MatchString(o.Origin.File)
}

// HasVersion reports whether an object has VersionAnnotation.
func HasVersion(o *model.Object) bool {
	_, marked := o.Annotation(VersionAnnotation)
	return marked
}

// Annotate sets an annotation on a manifest.
func Annotate(manifest *yaml.Node, key, value string) {
	setNodeAt(manifest, stringNode(value), "metadata", "annotations", key)
}

// MarkItems marks the items of a List as parts of a snapshot, if the snapshot command wrote that List.
func MarkItems(list *model.Object, items []*model.Object) {
	if _, ok := list.Annotation(RevisionAnnotation); !ok {
		return
	}
	for i, o := range items {
		if _, ok := o.Annotation(VersionAnnotation); !ok {
			items[i] = model.EditedCopy(o, func(n *yaml.Node) { Annotate(n, VersionAnnotation, Unversioned) })
		}
	}
}

// WithoutMarkers removes the marker annotations, so that they do not count as changes.
func WithoutMarkers(o *model.Object) *model.Object {
	return model.EditedCopy(o, func(n *yaml.Node) {
		annotations := nodeAt(n, "metadata", "annotations")
		removeKey(annotations, VersionAnnotation)
		removeKey(annotations, PartAnnotation)
		removeKey(annotations, ArgumentsAnnotation)
		if len(annotations.Content) == 0 {
			removeKey(nodeAt(n, "metadata"), "annotations")
		}
	})
}

// RequireAllParts fails if a hook mounts only some ConfigMaps of a snapshot.
func RequireAllParts(objects []*model.Object) error {
	parts := map[string]*model.Object{}
	for _, o := range objects {
		if part, ok := o.Annotation(PartAnnotation); ok {
			parts[part] = o
		}
	}
	for _, part := range slices.Sorted(maps.Keys(parts)) {
		var number, total int
		var name string
		file := parts[part].Origin.File
		if _, err := fmt.Sscanf(part, partLayout, &number, &total, &name); err != nil {
			return fmt.Errorf("%s: annotation %s is malformed: run snapshot again", file, PartAnnotation)
		}
		for i := 1; i <= total; i++ {
			if parts[Part(i, total, name)] == nil {
				return fmt.Errorf("%s: ConfigMap %d of %d of snapshot %s is missing: mount all of them with a projected volume", file, i, total, name)
			}
		}
	}
	return nil
}
