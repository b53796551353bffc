package engine

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/go-openapi/jsonpointer"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	hooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	"sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/patches/inline"
	"sigs.k8s.io/cluster-api/exp/topology/scope"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A ClusterClass patch may replace bastion.enabled in an AWSClusterTemplate whose manifest omits that
// field. It works in the management cluster if the provider's webhook or CRD has filled the field in, but
// fails on the manifest. So this file adds such fields with empty values, and runs the patches again.

// GenerateFromManifests is like Generate, for templates that may lack their provider's defaults. It creates
// the fields that patches need, and lists them as "AWSClusterTemplate spec.template.spec.bastion.enabled".
// If a patch cannot even compute its value, no default helps, and the error satisfies IsPatchValueError.
func (b *Blueprint) GenerateFromManifests(cluster *Defaulted, versions map[string]string) (_ *Desired, assumedFields []string, _ error) {
	desired, firstErr := b.Generate(cluster, versions)
	if firstErr == nil {
		return desired, nil, nil
	}
	// With a part of the class unknown, the error may have another cause than a missing default.
	lacksTemplates := len(b.Missing) > 0
	usesRuntimeExtensions := b.External || b.hasUnknownVariables
	if !b.hasPatches() || lacksTemplates || usesRuntimeExtensions {
		return desired, nil, firstErr
	}

	// Try again with the omitted fields. If that fails too, the first error describes the real templates.
	state, err := b.generatePatched(cluster.decoded.DeepCopy(), versions, func(blueprint *scope.ClusterBlueprint, state *scope.ClusterState) (err error) {
		if assumedFields, err = b.addOmittedFields(blueprint, state, cluster.manifest); err != nil {
			return err
		}
		return b.runPatchEngine(blueprint, state)
	})
	switch {
	case IsPatchValueError(err):
		return nil, nil, err
	case err != nil:
		return nil, nil, firstErr
	}
	desired, err = toDesired(state)
	return desired, assumedFields, err
}

// addOmittedFields gives the blueprint copies of its templates that have the fields which the patches need.
// It returns the sorted names of those fields.
func (b *Blueprint) addOmittedFields(blueprint *scope.ClusterBlueprint, state *scope.ClusterState, cluster Object) ([]string, error) {
	copyTemplates(blueprint)
	request, err := newPatchRequest(blueprint, state)
	if err != nil {
		return nil, err
	}

	var added []string
	for _, target := range request.targets {
		var operations jsonpatch.Patch
		for _, patch := range b.class.Spec.Patches {
			more, err := calculateOperations(patch, request.globalVariables, target.item)
			if err != nil {
				return nil, describeValueError(patch, err, cluster)
			}
			operations = append(operations, more...)
		}

		template := templateOf(target, blueprint)
		if _, isOfClusterAPI := conversions[template.GetKind()]; !isOfClusterAPI { // only a provider's defaults are unknown
			added = append(added, addFieldsNeededBy(template, operations)...)
		}
	}
	return lists.SortedUnique(added), nil
}

// calculateOperations returns what Cluster API's generator makes of a patch for one template.
func calculateOperations(patch clusterv1.ClusterClassPatch, global []hooksv1.Variable, item hooksv1.GeneratePatchesRequestItem) (jsonpatch.Patch, error) {
	request := &hooksv1.GeneratePatchesRequest{Variables: global, Items: []hooksv1.GeneratePatchesRequestItem{item}}
	response, err := inline.NewGenerator(&patch).Generate(quietContext(), nil, request)
	if err != nil {
		return nil, err
	}
	return decodeOperations(response.Items)
}

// templateOf returns the template from which Cluster API's patch engine computes a generated object.
func templateOf(target *patchTarget, blueprint *scope.ClusterBlueprint) *unstructured.Unstructured {
	switch holder := target.item.HolderReference; {
	case holder.FieldPath == controlPlaneInfrastructureRef:
		return blueprint.ControlPlane.InfrastructureMachineTemplate
	case holder.Kind == "MachineDeployment" && holder.FieldPath == bootstrapRef:
		return blueprint.MachineDeployments[target.key.class].BootstrapTemplate
	case holder.Kind == "MachineDeployment":
		return blueprint.MachineDeployments[target.key.class].InfrastructureMachineTemplate
	}
	return target.item.Object.Object.(*unstructured.Unstructured) // the other items hold the blueprint's own template
}

// addFieldsNeededBy adds to a template the fields that the operations need, and returns their names. It tries
// the operations on a copy, since one may create what the next needs. Other failures are left to the patch engine.
func addFieldsNeededBy(template *unstructured.Unstructured, operations jsonpatch.Patch) (added []string) {
	trial := template.DeepCopy()
	for _, operation := range operations {
		if err := applyOperation(trial, operation); !errors.Is(err, jsonpatch.ErrMissing) {
			continue
		}

		path, empty := fieldNeededBy(operation)
		if len(path) == 0 || slices.ContainsFunc(path, isListIndex) {
			continue // SetNestedField can create only maps along the path.
		}
		fieldRepairsOperation := unstructured.SetNestedField(trial.Object, empty, path...) == nil && applyOperation(trial, operation) == nil
		if !fieldRepairsOperation {
			continue
		}
		if unstructured.SetNestedField(template.Object, empty, path...) == nil {
			added = append(added, template.GetKind()+" "+strings.Join(path, "."))
		}
	}
	return added
}

func applyOperation(template *unstructured.Unstructured, operation jsonpatch.Operation) error {
	text, err := template.MarshalJSON()
	if err != nil {
		return err
	}
	if text, err = (jsonpatch.Patch{operation}).Apply(text); err != nil {
		return err
	}
	return template.UnmarshalJSON(text)
}

// fieldNeededBy returns the field that must exist for an operation, and an empty value for it. "replace" and
// "remove" need the field that they name, and "add" needs its parent.
func fieldNeededBy(operation jsonpatch.Operation) (path []string, empty any) {
	pointer, _ := operation.Path() // the generator always writes a path
	path = lists.Map(strings.Split(strings.TrimPrefix(pointer, "/"), "/"), jsonpointer.Unescape)
	last := len(path) - 1
	switch {
	case operation.Kind() != "add":
		return path, nil
	case isListIndex(path[last]):
		return path[:last], []any{}
	}
	return path[:last], Object{}
}

func isListIndex(segment string) bool {
	_, err := strconv.Atoi(segment)
	return err == nil || segment == "-"
}
