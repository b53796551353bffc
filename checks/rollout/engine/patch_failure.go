package engine

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/go-openapi/jsonpointer"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kerrors "k8s.io/apimachinery/pkg/util/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	hooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	"sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/patches/inline"
	"sigs.k8s.io/cluster-api/exp/topology/scope"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/patchvars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Cluster API's patch engine returns every failure as text. This file tells two of them apart:
//
//   - A patch cannot calculate its value, for example from a variable that the Cluster omits. It fails in
//     the management cluster too.
//   - A patch replaces a field that the manifest of a provider's template omits. It works in the management
//     cluster if the provider's webhook or CRD has filled in that field.

// patchValueError is the error of a patch that cannot calculate its value or its enabledIf condition.
type patchValueError struct {
	patch clusterv1.ClusterClassPatch
	cause error
}

func (e *patchValueError) Error() string {
	return fmt.Sprintf("patch %s cannot calculate a value: %v", e.patch.Name, e.cause)
}

// IsPatchValueError reports whether a patch cannot calculate its value. It is false if the patch reads one of
// unknownVariables, because it may work with the real value.
func IsPatchValueError(err error, unknownVariables ...string) bool {
	failure, ok := errors.AsType[*patchValueError](err)
	return ok && !readsAnyOf(failure.patch, unknownVariables)
}

func readsAnyOf(patch clusterv1.ClusterClassPatch, variables []string) bool {
	return slices.ContainsFunc(variablesReadBy(patch), func(r patchvars.Read) bool { return slices.ContainsFunc(variables, r.Touches) })
}

// GenerateFromManifests is like Generate, for templates that may lack their provider's defaults. It creates
// the fields that patches need, and lists them as "AWSClusterTemplate spec.template.spec.bastion.enabled".
// IsPatchValueError is true of the error if no default can make the patches work.
func (b *Blueprint) GenerateFromManifests(cluster *Defaulted, versions map[string]string) (_ *Desired, assumedFields []string, _ error) {
	desired, failure := b.Generate(cluster, versions)
	isComplete := len(b.Missing) == 0 && !b.External && !b.hasUnknownVariables
	if failure == nil || !b.hasPatches() || !isComplete {
		return desired, nil, failure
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
		return nil, nil, failure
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
		if _, isOfClusterAPI := conversions[template.GetKind()]; !isOfClusterAPI {
			added = append(added, prepareTemplate(template, operations)...)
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

// serverBuiltins are the builtin variables that a Cluster's manifest may lack, although the stored Cluster has them.
var serverBuiltins = []string{"builtin.cluster.uid", "builtin.cluster.metadata"}

// describeValueError returns a patchValueError, unless the patch may have more to read in the management cluster.
func describeValueError(patch clusterv1.ClusterClassPatch, err error, cluster Object) error {
	if readsAnyOf(patch, serverBuiltins) {
		return err
	}

	// Only the innermost error is shown, because the others quote the whole Go template.
	if all := kerrors.Aggregate(nil); errors.As(err, &all) {
		err = all.Errors()[0]
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return &patchValueError{patch: patch, cause: redactError(err, cluster)}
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

// prepareTemplate adds to a template the fields that the operations need, and returns their names. It tries
// the operations on a copy, since one may create what the next needs. Other failures are left to the patch engine.
func prepareTemplate(template *unstructured.Unstructured, operations jsonpatch.Patch) (added []string) {
	trial := template.DeepCopy()
	for _, operation := range operations {
		if err := applyOperation(trial, operation); !errors.Is(err, jsonpatch.ErrMissing) {
			continue
		}

		path, empty := fieldNeededBy(operation)
		if len(path) == 0 || slices.ContainsFunc(path, isListIndex) {
			continue
		}
		if unstructured.SetNestedField(trial.Object, empty, path...) != nil || applyOperation(trial, operation) != nil {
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
