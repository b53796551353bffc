package engine

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/json"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	hooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	"sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/patches/variables"
	"sigs.k8s.io/cluster-api/exp/topology/scope"
)

// This file is a fast path for ClusterClass patches. Cluster API's patch engine spends most of its time
// converting every template to JSON and back, to protect the fields that the controller owns. If no
// patch can reach such a field, its patch generator can work on the generated objects directly.
// Selectors and variables are still evaluated by Cluster API, and on any error its full engine runs.

const templateSpecPath = "/spec/template/spec"

var (
	templateSpec = []string{"spec", "template", "spec"}
	objectSpec   = []string{"spec"}
	// patchableControlPlaneFields are fields of control planes that the topology controller is known to leave
	// to patches. It sets others itself, such as the version and the machine template.
	patchableControlPlaneFields = []string{
		"kubeadmConfigSpec", "machineNaming", "machineNamingStrategy", "remediation", "remediationStrategy",
		"agentConfig", "serverConfig", "files", "preRKE2Commands", "postRKE2Commands", "privateRegistriesConfig",
		"kthreesConfigSpec", "k0sConfigSpec", "controlPlaneConfig",
	}
)

// canPatchSpecsDirectly reports whether patchSpecs gives the same result as the full engine: every
// template has a spec, and every patch writes inside it, to a field that the controller does not own.
func (b *Blueprint) canPatchSpecsDirectly() bool {
	for _, template := range b.templates {
		if _, found, _ := unstructured.NestedMap(template.Object, templateSpec...); !found {
			return false
		}
	}
	for _, patch := range b.class.Spec.Patches {
		for _, d := range patch.Definitions {
			selectsControlPlane := d.Selector.Kind == b.class.Spec.ControlPlane.TemplateRef.Kind
			for _, op := range d.JSONPatches {
				if mayReachControllerField(op.Path, selectsControlPlane) {
					return false
				}
			}
		}
	}
	return len(b.class.Spec.Patches) > 0
}

// mayReachControllerField reports whether a JSON patch may write what the topology controller owns, such as
// /spec/template/spec/version of a control plane.
func mayReachControllerField(path string, isControlPlane bool) bool {
	pathInSpec, isInSpec := strings.CutPrefix(path, templateSpecPath+"/")
	if !isInSpec {
		return true
	}
	field, _, _ := strings.Cut(pathInSpec, "/")
	return isControlPlane && !slices.Contains(patchableControlPlaneFields, field)
}

// patchTarget is a generated object, with the request item that patch selectors and templates see.
type patchTarget struct {
	item     hooksv1.GeneratePatchesRequestItem
	key      targetKey
	object   *unstructured.Unstructured
	specPath []string // where object has what its template has at spec.template.spec
}

// targetKey holds everything that a patch's selector can match among the targets of one ClusterClass.
type targetKey struct {
	holder string // the kind that refers to the target
	field  string // the path of that reference
	class  string // the worker class, or "" for the control plane and the infrastructure cluster
}

// patchRequest is everything that the patches of one Cluster work on.
type patchRequest struct {
	globalVariables []hooksv1.Variable
	targets         []*patchTarget
}

// patchSpecs applies the patches of the class to a state that was generated without them.
func (b *Blueprint) patchSpecs(blueprint *scope.ClusterBlueprint, state *scope.ClusterState) error {
	request, err := newPatchRequest(blueprint, state)
	if err != nil {
		return err
	}
	for _, target := range request.targets {
		operations, err := b.operations(request.globalVariables, target)
		if err != nil {
			return err
		}
		if err := target.apply(operations); err != nil {
			return err
		}
	}
	return nil
}

func (b *Blueprint) operations(global []hooksv1.Variable, target *patchTarget) (jsonpatch.Patch, error) {
	var out jsonpatch.Patch
	for _, patch := range b.fastPatches {
		operations, err := patch.generate(global, target)
		if err != nil {
			return nil, err
		}
		out = append(out, operations...)
	}
	return out, nil
}

// newPatchRequest lists every generated object with its variables, as Cluster API's patch engine does.
func newPatchRequest(b *scope.ClusterBlueprint, state *scope.ClusterState) (_ *patchRequest, variablesErr error) {
	inlineVariables := inlineVariableNames(b.ClusterClass)
	collectErr := func(list []hooksv1.Variable, err error) []hooksv1.Variable {
		variablesErr = errors.Join(variablesErr, err)
		return list
	}

	r := &patchRequest{globalVariables: collectErr(variables.Global(b.Topology, state.Cluster, inlineVariables))}
	r.addObject(targetKey{holder: "Cluster", field: "spec.infrastructureRef"}, nil, b.InfrastructureClusterTemplate, state.InfrastructureCluster)

	controlPlane, machineTemplate := state.ControlPlane.Object, state.ControlPlane.InfrastructureMachineTemplate
	vars := collectErr(variables.ControlPlane(&b.Topology.ControlPlane, controlPlane, machineTemplate, inlineVariables))
	r.addObject(targetKey{holder: "Cluster", field: "spec.controlPlaneRef"}, vars, b.ControlPlane.Template, controlPlane)
	if machineTemplate != nil {
		r.addTemplate(targetKey{holder: controlPlane.GetKind(), field: controlPlaneInfrastructureRef}, vars, machineTemplate)
	}

	for _, entry := range b.Topology.Workers.MachineDeployments {
		md := state.MachineDeployments[entry.Name]
		vars := collectErr(variables.MachineDeployment(&entry, md.Object, md.BootstrapTemplate, md.InfrastructureMachineTemplate, inlineVariables))
		r.addTemplate(targetKey{holder: "MachineDeployment", field: bootstrapRef, class: entry.Class}, vars, md.BootstrapTemplate)
		r.addTemplate(targetKey{holder: "MachineDeployment", field: infrastructureRef, class: entry.Class}, vars, md.InfrastructureMachineTemplate)
	}

	for _, entry := range b.Topology.Workers.MachinePools {
		mp, class := state.MachinePools[entry.Name], b.MachinePools[entry.Class]
		vars := collectErr(variables.MachinePool(&entry, mp.Object, mp.BootstrapObject, mp.InfrastructureMachinePoolObject, inlineVariables))
		r.addObject(targetKey{holder: "MachinePool", field: bootstrapRef, class: entry.Class}, vars, class.BootstrapTemplate, mp.BootstrapObject)
		r.addObject(targetKey{holder: "MachinePool", field: infrastructureRef, class: entry.Class}, vars, class.InfrastructureMachinePoolTemplate, mp.InfrastructureMachinePoolObject)
	}
	return r, variablesErr
}

// inlineVariableNames returns the variables that the class defines itself. Its inline patches see only those.
func inlineVariableNames(class *clusterv1.ClusterClass) map[string]bool {
	names := map[string]bool{}
	for _, v := range class.Status.Variables {
		for _, d := range v.Definitions {
			if d.From == clusterv1.VariableDefinitionFromInline {
				names[v.Name] = true
			}
		}
	}
	return names
}

// addObject adds an object that is made from a template, as an AWSCluster is from an AWSClusterTemplate.
// Selectors match the template, and the patches change the object's spec.
func (r *patchRequest) addObject(key targetKey, vars []hooksv1.Variable, template, object *unstructured.Unstructured) {
	r.targets = append(r.targets, &patchTarget{key: key, item: requestItem(key, vars, template), object: object, specPath: objectSpec})
}

// addTemplate adds a generated copy of a template, such as a pool's AWSMachineTemplate.
func (r *patchRequest) addTemplate(key targetKey, vars []hooksv1.Variable, template *unstructured.Unstructured) {
	r.targets = append(r.targets, &patchTarget{key: key, item: requestItem(key, vars, template), object: template, specPath: templateSpec})
}

func requestItem(key targetKey, vars []hooksv1.Variable, template *unstructured.Unstructured) hooksv1.GeneratePatchesRequestItem {
	return hooksv1.GeneratePatchesRequestItem{
		HolderReference: hooksv1.HolderReference{Kind: key.holder, FieldPath: key.field},
		Object:          runtime.RawExtension{Object: template},
		Variables:       vars,
	}
}

func (t *patchTarget) apply(operations jsonpatch.Patch) error {
	if len(operations) == 0 {
		return nil
	}
	spec, _, _ := unstructured.NestedFieldNoCopy(t.object.Object, t.specPath...)
	if _, isMap := spec.(Object); !isMap {
		return errors.New("the generated object has no spec")
	}

	before, err := json.Marshal(spec)
	if err != nil {
		return err
	}
	after, err := operations.Apply(before)
	if err != nil || bytes.Equal(before, after) {
		return err
	}

	var patched Object
	if err := json.Unmarshal(after, &patched); err != nil {
		return err
	}

	last := len(t.specPath) - 1
	parent, _, _ := unstructured.NestedFieldNoCopy(t.object.Object, t.specPath[:last]...)
	parent.(Object)[t.specPath[last]] = patched // parent is a map, since the spec was found in it
	return nil
}
