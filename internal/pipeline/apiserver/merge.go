package apiserver

import (
	"maps"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// merge adds to a manifest the stored fields that an apply leaves in place. If a controller has set
// spec.controlPlaneEndpoint, a manifest that omits it does not remove it. Only the owned fields, which an
// earlier apply set, are removed, and those inside a list that is replaced as a whole.
func merge(manifest, stored *model.Object, owned ownership.Fields) *model.Object {
	manifest = withRetainedAnnotations(manifest, stored, owned)
	return withRetainedFields(manifest, stored, owned, func(path string) bool { return !isFilledInByClusterAPI(manifest, path) })
}

// withEarlierDefaults adds to a manifest the defaults that the API server stored with the old manifest, since no
// apply removes those. stored is the old manifest with its defaults. If the old NodePool has no
// management.replace, for example, the new one may set a field in it and still omit the defaulted strategy.
func withEarlierDefaults(manifest, oldManifest, stored *model.Object) *model.Object {
	return withRetainedFields(manifest, stored, ownership.None(), func(path string) bool { return !oldManifest.Follow(path).Exists() })
}

// withRetainedFields copies the selected fields of the stored spec that the manifest omits and does not own.
func withRetainedFields(manifest, stored *model.Object, owned ownership.Fields, selects func(path string) bool) *model.Object {
	retained := map[string]bool{}
	omittedAndUnowned := owned.Get("spec").Unowned(stored.Find("spec"), manifest.Find("spec"))
	for _, f := range omittedAndUnowned {
		if !f.InAtomicList && selects(f.Path()) {
			retained[f.Path()] = true
		}
	}
	if len(retained) == 0 {
		return manifest
	}
	spec, err := poolspec.Decode(manifest.Find("spec"))
	if err != nil {
		return manifest
	}
	copyRetainedFields(spec, stored.Find("spec"), retained)
	return crd.WithSpec(manifest, spec)
}

// withRetainedAnnotations keeps the annotations with which somebody else pauses the object or holds back its
// upgrade. It also keeps the conversion data, unless the applier may have set those fields in a newer API version.
// A conversion webhook puts there what an older version lacks, so a v1beta1 manifest leaves such fields as they are.
func withRetainedAnnotations(manifest, stored *model.Object, owned ownership.Fields) *model.Object {
	for key, value := range stored.Find("metadata", "annotations").Fields() {
		isHold := key == wellknown.PausedAnnotation || poolspec.IsUpgradeHook(key)
		if !isHold && (key != wellknown.ConversionDataAnnotation || !owned.Certain()) {
			continue
		}
		if _, inManifest := manifest.Annotation(key); inManifest || owned.Get("metadata", "annotations", key).Owned() {
			continue
		}
		decoded, err := poolspec.Decode(manifest.Find("metadata"))
		metadata, isMap := decoded.(map[string]any)
		if err != nil || !isMap {
			return manifest
		}
		annotations := map[string]any{key: value.Text()}
		written, _ := metadata["annotations"].(map[string]any)
		maps.Copy(annotations, written)
		metadata["annotations"] = annotations
		manifest = crd.WithSection(manifest, "metadata", metadata)
	}
	return manifest
}

// mergeable reports whether stored fields can survive the apply. They cannot if the base is itself a
// manifest, which has only fields that the applier owns, or if Argo CD replaces the whole object.
func mergeable(manifest, stored *model.Object) bool {
	isFromCluster := stored != nil && !stored.Rendered()
	options, _ := manifest.Annotation(wellknown.ArgoSyncOptionsAnnotation)
	return isFromCluster && stored.APIVersion == manifest.APIVersion && !strings.Contains(options, "Replace=true")
}

// isFilledInByClusterAPI reports whether Cluster API's webhooks or controllers set the field. The rules
// run that code themselves, and need to see that the manifest omits it.
func isFilledInByClusterAPI(o *model.Object, path string) bool {
	if o.Group() != wellknown.ClusterAPIGroup && o.Kind != "KubeadmControlPlane" {
		return false
	}
	if o.Kind != "Cluster" {
		return path == "spec.replicas"
	}
	isReference := strings.HasPrefix(path, "spec.controlPlaneRef") || strings.HasPrefix(path, "spec.infrastructureRef")
	isEndpoint := strings.HasPrefix(path, "spec.controlPlaneEndpoint")
	isVariable := strings.Contains(path, ".variables") // The ClusterClass supplies defaults.
	return isReference || isEndpoint || isVariable || path == "spec.topology"
}

// copyRetainedFields walks the decoded manifest and the stored object together, pairing list items by index.
func copyRetainedFields(into any, stored model.Value, retained map[string]bool) {
	switch into := into.(type) {
	case map[string]any:
		for key, field := range stored.Fields() {
			_, inManifest := into[key]
			switch {
			case retained[field.Path()]:
				if value, err := poolspec.Decode(field); err == nil {
					into[key] = value
				}
			case inManifest:
				copyRetainedFields(into[key], field, retained)
			default: // An omitted section may have a field that stays, such as a hold.
				section := map[string]any{}
				if copyRetainedFields(section, field, retained); len(section) > 0 {
					into[key] = section
				}
			}
		}
	case []any:
		for i, item := range stored.Items() {
			if i < len(into) {
				copyRetainedFields(into[i], item, retained)
			}
		}
	}
}
