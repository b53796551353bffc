// Package format defines the versions of the snapshot format and their markers.
package format

import (
	"fmt"
	"maps"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The markers are annotations of each object, because a mounted ConfigMap loses its own
// metadata.
const (
	// VersionAnnotation holds the version of the format.
	VersionAnnotation = "rollout-pin.dev/snapshot-format"
	// PartAnnotation is set where a snapshot spans several ConfigMaps; see Part.
	PartAnnotation = "rollout-pin.dev/snapshot-part"
	// ArgumentsAnnotation holds what the patches that are left out say about the arguments of
	// Kubernetes' components: a JSON map from their fields to lists of documents.
	ArgumentsAnnotation = "rollout-pin.dev/snapshot-arguments"
	// RevisionAnnotation, on the List or ConfigMap, names the source revision.
	RevisionAnnotation = "rollout-pin.dev/source-revision"
)

const (
	// Version is the version that is written: whole specs, with checksums for secrets.
	// Format 1 had only some fields.
	Version = "2"
	// Unversioned marks the items of a List that was written without a format.
	Unversioned = "unversioned"
	partLayout  = "%d/%d %s"
)

// ChecksumPrefix begins the checksum of a text that is left out.
const ChecksumPrefix = "rollout-pin.dev/left-out:"

// Part is the value of PartAnnotation for a ConfigMap, counted from 1.
func Part(number, total int, name string) string { return fmt.Sprintf(partLayout, number, total, name) }

// Annotate sets an annotation on a manifest.
func Annotate(manifest *yaml.Node, key, value string) {
	set(manifest, text(value), "metadata", "annotations", key)
}

// MarkItems records on the items of a List that it is a snapshot, if it is one.
func MarkItems(list *model.Object, items []*model.Object) {
	if _, ok := list.Annotation(RevisionAnnotation); !ok {
		return
	}
	for i, o := range items {
		if _, ok := o.Annotation(VersionAnnotation); !ok {
			items[i] = edited(o, func(n *yaml.Node) { Annotate(n, VersionAnnotation, Unversioned) })
		}
	}
}

// WithoutMarkers keeps the markers from showing up as changes.
func WithoutMarkers(o *model.Object) *model.Object {
	return edited(o, func(n *yaml.Node) {
		annotations := get(n, "metadata", "annotations")
		remove(annotations, VersionAnnotation)
		remove(annotations, PartAnnotation)
		remove(annotations, ArgumentsAnnotation)
		if len(annotations.Content) == 0 {
			remove(get(n, "metadata"), "annotations")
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
