package appset

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"

	"k8s.io/apimachinery/pkg/util/strategicpatch"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// renderApplication renders the template with one set of parameters.
func (e *expansion) renderApplication(template, params object) (name string, data []byte, err error) {
	app, err := e.renderObject(object{"metadata": template["metadata"], "spec": template["spec"]}, params)
	if err != nil {
		return "", nil, fmt.Errorf("template: %w", err)
	}
	policy := e.set.Spec.SyncPolicy
	lacksFinalizer := policy.PreserveResourcesOnDeletion && !KeepsOldFinalizers(policy.ApplicationsSync)
	if meta := child(app, "metadata"); meta != nil && isEmpty(meta["finalizers"]) && !lacksFinalizer {
		meta["finalizers"] = []any{wellknown.ArgoResourcesFinalizer}
	}
	if e.set.Spec.TemplatePatch != "" {
		if app, err = e.applyTemplatePatch(app, params); err != nil {
			return "", nil, fmt.Errorf("templatePatch: %w", err)
		}
	}
	meta := child(app, "metadata")
	if name, _ = meta["name"].(string); name == "" {
		return "", nil, errors.New("template: metadata.name is empty")
	}
	delete(meta, "namespace")
	if namespace := e.set.Metadata.Namespace; namespace != "" {
		meta["namespace"] = namespace
	}
	app["apiVersion"], app["kind"] = wellknown.ArgoV1Alpha1, "Application"
	data, err = json.Marshal(app)
	return name, data, err
}

// KeepsOldFinalizers reports whether a value of applicationsSync lets Argo CD delete Applications that it never updates.
// Those that are older than preserveResourcesOnDeletion still have the finalizer that deletes their objects.
func KeepsOldFinalizers(applicationsSync string) bool { return applicationsSync == "create-delete" }

// applyTemplatePatch merges spec.templatePatch into an Application. As in Argo CD, it cannot change the
// project.
func (e *expansion) applyTemplatePatch(app, params object) (object, error) {
	text, err := e.render(e.set.Spec.TemplatePatch, params)
	if err != nil {
		return nil, err
	}
	if e.dependsOnExternalData(text) { // the patch is unknown, and can be skipped unless it may change what is deployed
		if patchesSource.MatchString(e.set.Spec.TemplatePatch) {
			return nil, errors.New("the Application's source depends on data from outside the repository")
		}
		return app, nil
	}
	var patch object
	if err := e.parseYAML([]byte(text), &patch); err != nil {
		return nil, err
	}
	project := child(app, "spec")["project"]
	app, err = strategicpatch.StrategicMergeMapPatchUsingLookupPatchMeta(app, patch, patchSchema(""))
	if spec := child(app, "spec"); spec != nil {
		spec["project"] = project
	}
	return app, err
}

// patchSchema is the path of a field in an Application. A patch merges the list of
// finalizers and replaces every other list.
type patchSchema string

func (s patchSchema) Name() string { return string(s) }

func (s patchSchema) LookupPatchMetadataForStruct(key string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	return s + "." + patchSchema(key), strategicpatch.PatchMeta{}, nil
}

func (s patchSchema) LookupPatchMetadataForSlice(key string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	var meta strategicpatch.PatchMeta
	if s == ".metadata" && key == "finalizers" {
		meta.SetPatchStrategies([]string{"merge"})
	}
	return s + "." + patchSchema(key), meta, nil
}

// withDefaults fills the empty fields of a generator's template from the set's.
func withDefaults(template, defaults object) object {
	merged := object{}
	maps.Copy(merged, template)
	for key, value := range defaults {
		nested, isObject := template[key].(object)
		switch {
		case isObject && key != "valuesObject": // Argo CD holds valuesObject as raw bytes.
			merged[key] = withDefaults(nested, child(defaults, key))
		case isEmpty(template[key]):
			merged[key] = value
		}
	}
	return merged
}

func isEmpty(value any) bool {
	if list, ok := value.([]any); ok {
		return len(list) == 0
	}
	return value == nil || value == "" || value == false || value == 0.0
}

// patchesSource matches a templatePatch that may change the sources of an Application.
var patchesSource = regexp.MustCompile(`source|to\w*(Yaml|Json)`)
