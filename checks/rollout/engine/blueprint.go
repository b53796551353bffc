package engine

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/exp/topology/scope"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Blueprint is a ClusterClass with its templates. It can be used from any
// goroutine.
type Blueprint struct {
	class *clusterv1.ClusterClass
	// templates are those of the class, by reference.
	templates map[clusterv1.ClusterClassTemplateReference]*unstructured.Unstructured
	// Missing are the templates that were not found ("DockerMachineTemplate a"); an
	// empty one stands for each.
	Missing []string
	// External is true when the class has patches or variables of extensions, which
	// cannot be called.
	External bool
	// undiscovered is true if extensions define variables that the class does not show.
	undiscovered bool
	// unpatched is the class without its patches, nil if it has none.
	unpatched *Blueprint
	// patches are set if patchSpecs can apply them.
	patches []cachedPatch
}

// Find looks a template up by kind and name, in the namespace of the class.
type Find func(kind schema.GroupKind, name string) Object

// Nothing finds no template.
func Nothing(schema.GroupKind, string) Object { return nil }

// NewBlueprint reads a class.
func NewBlueprint(class Object, find Find) (_ *Blueprint, err error) {
	defer guard(&err)
	read, err := readClass(class)
	if err != nil {
		return nil, err
	}

	b := &Blueprint{class: read, templates: map[clusterv1.ClusterClassTemplateReference]*unstructured.Unstructured{}}
	b.undiscovered = lacksDiscoveredVariables(b.class)
	b.class.Status.Variables = definitions(b.class)
	b.External = withoutExtensions(b.class)
	complete(&b.class.Spec)
	steady(&b.class.Spec)
	for _, ref := range b.references() {
		if err := b.add(ref, find); err != nil {
			return nil, err
		}
	}

	if len(b.class.Spec.Patches) > 0 {
		b.unpatched = b.Unpatched()
	}
	if b.patchesOnlySpecs() {
		b.patches = lists.Map(b.class.Spec.Patches, newCachedPatch)
	}
	return b, nil
}

// withoutExtensions removes the patches of extensions, which cannot be called, and
// reports whether there were any.
func withoutExtensions(class *clusterv1.ClusterClass) bool {
	all := len(class.Spec.Patches)
	class.Spec.Patches = slices.DeleteFunc(class.Spec.Patches, func(p clusterv1.ClusterClassPatch) bool { return p.External != nil })
	return len(class.Spec.Patches) < all
}

// definitions are what the controller writes into the status: the variables of
// the class itself, and those that extensions added when it last ran.
func definitions(class *clusterv1.ClusterClass) []clusterv1.ClusterClassStatusVariable {
	var out []clusterv1.ClusterClassStatusVariable
	for _, v := range class.Spec.Variables {
		out = append(out, clusterv1.ClusterClassStatusVariable{Name: v.Name, Definitions: []clusterv1.ClusterClassStatusVariableDefinition{{
			From: clusterv1.VariableDefinitionFromInline, Required: v.Required, Schema: v.Schema,
		}}})
	}

	for _, v := range class.Status.Variables {
		known := slices.ContainsFunc(out, func(o clusterv1.ClusterClassStatusVariable) bool { return o.Name == v.Name })
		v.Definitions = slices.DeleteFunc(slices.Clone(v.Definitions), func(d clusterv1.ClusterClassStatusVariableDefinition) bool {
			return d.From == clusterv1.VariableDefinitionFromInline
		})
		if !known && len(v.Definitions) > 0 {
			out = append(out, v)
		}
	}
	return out
}

// templates are the references of every class, in an order of their own.
func templates(spec *clusterv1.ClusterClassSpec) []*clusterv1.ClusterClassTemplateReference {
	out := []*clusterv1.ClusterClassTemplateReference{&spec.Infrastructure.TemplateRef, &spec.ControlPlane.TemplateRef}
	for i := range spec.Workers.MachineDeployments {
		c := &spec.Workers.MachineDeployments[i]
		out = append(out, &c.Bootstrap.TemplateRef, &c.Infrastructure.TemplateRef)
	}

	for i := range spec.Workers.MachinePools {
		c := &spec.Workers.MachinePools[i]
		out = append(out, &c.Bootstrap.TemplateRef, &c.Infrastructure.TemplateRef)
	}
	return out
}

// complete names a template wherever the class fails to; it will be missing.
func complete(spec *clusterv1.ClusterClassSpec) {
	for i, ref := range templates(spec) {
		if ref.IsDefined() {
			continue
		}
		*ref = clusterv1.ClusterClassTemplateReference{APIVersion: "infrastructure.cluster.x-k8s.io/v1beta2", Kind: "Template", Name: "without a name"}
		if i == 1 {
			ref.APIVersion = "controlplane.cluster.x-k8s.io/v1beta2"
			ref.Kind = "KubeadmControlPlaneTemplate"
		}
	}
}

var random = regexp.MustCompile(`\$?\.random\b`)

// steady takes the randomness out of the names of what is made, unless they are too long:
// controllers keep the names of what is there, and patches can write them into templates.
func steady(spec *clusterv1.ClusterClassSpec) {
	name := func(template *string, usual, instead string) {
		*template = random.ReplaceAllLiteralString(cmp.Or(*template, usual), instead)
	}
	name(&spec.Infrastructure.Naming.Template, "{{ .cluster.name }}", "$.cluster.name")
	name(&spec.ControlPlane.Naming.Template, "{{ .cluster.name }}", "$.cluster.name")
	for i := range spec.Workers.MachineDeployments {
		name(&spec.Workers.MachineDeployments[i].Naming.Template, "{{ .cluster.name }}-{{ .machineDeployment.topologyName }}", "$.machineDeployment.topologyName")
	}

	for i := range spec.Workers.MachinePools {
		name(&spec.Workers.MachinePools[i].Naming.Template, "{{ .cluster.name }}-{{ .machinePool.topologyName }}", "$.machinePool.topologyName")
	}
}

// references are the templates that the class names.
func (b *Blueprint) references() []clusterv1.ClusterClassTemplateReference {
	all := templates(&b.class.Spec)
	if machines := &b.class.Spec.ControlPlane.MachineInfrastructure.TemplateRef; machines.IsDefined() {
		all = append(all, machines)
	}

	out := lists.Map(all, func(ref *clusterv1.ClusterClassTemplateReference) clusterv1.ClusterClassTemplateReference {
		return *ref
	})
	slices.SortFunc(out, func(a, b clusterv1.ClusterClassTemplateReference) int {
		return cmp.Or(cmp.Compare(a.APIVersion, b.APIVersion), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
	return slices.Compact(out)
}

// add takes a template over in the version that the class asks for, which is the
// one that its patches speak of.
func (b *Blueprint) add(ref clusterv1.ClusterClassTemplateReference, find Find) error {
	object := find(ref.GroupVersionKind().GroupKind(), ref.Name)
	if object == nil {
		b.Missing = append(b.Missing, ref.Kind+" "+ref.Name)
		object = Object{"spec": Object{"template": Object{"spec": Object{}}}}
	} else if have, _ := object["apiVersion"].(string); have != ref.APIVersion {
		var err error
		if object, err = InVersion(object, ref.APIVersion); err != nil {
			return fmt.Errorf("%s %s: %w", ref.Kind, ref.Name, err)
		}
	}

	u := &unstructured.Unstructured{Object: object}
	u = u.DeepCopy()
	u.SetAPIVersion(ref.APIVersion)
	u.SetKind(ref.Kind)
	u.SetName(ref.Name)
	u.SetNamespace(b.class.Namespace)
	b.templates[ref] = u
	return nil
}

// scope is what the generator works on. All scopes of a class share its templates.
func (b *Blueprint) scope(cluster *clusterv1.Cluster) *scope.Scope {
	spec := b.class.Spec
	s := scope.New(cluster)
	s.Blueprint = &scope.ClusterBlueprint{
		Topology: cluster.Spec.Topology, ClusterClass: b.class,
		InfrastructureClusterTemplate: b.templates[spec.Infrastructure.TemplateRef],
		ControlPlane:                  &scope.ControlPlaneBlueprint{Template: b.templates[spec.ControlPlane.TemplateRef], HealthCheck: spec.ControlPlane.HealthCheck},
		MachineDeployments:            map[string]*scope.MachineDeploymentBlueprint{},
		MachinePools:                  map[string]*scope.MachinePoolBlueprint{},
	}
	if s.Blueprint.HasControlPlaneInfrastructureMachine() {
		s.Blueprint.ControlPlane.InfrastructureMachineTemplate = b.templates[spec.ControlPlane.MachineInfrastructure.TemplateRef]
	}

	workers := cluster.Spec.Topology.Workers
	for _, c := range spec.Workers.MachineDeployments {
		if !slices.ContainsFunc(workers.MachineDeployments, func(e clusterv1.MachineDeploymentTopology) bool { return e.Class == c.Class }) {
			continue
		}
		s.Blueprint.MachineDeployments[c.Class] = &scope.MachineDeploymentBlueprint{
			Metadata: c.Metadata, HealthCheck: c.HealthCheck,
			BootstrapTemplate: b.templates[c.Bootstrap.TemplateRef], InfrastructureMachineTemplate: b.templates[c.Infrastructure.TemplateRef],
		}
	}

	for _, c := range spec.Workers.MachinePools {
		s.Blueprint.MachinePools[c.Class] = &scope.MachinePoolBlueprint{
			Metadata: c.Metadata, BootstrapTemplate: b.templates[c.Bootstrap.TemplateRef], InfrastructureMachinePoolTemplate: b.templates[c.Infrastructure.TemplateRef],
		}
	}

	s.Current.ControlPlane = &scope.ControlPlaneState{}
	s.Current.MachineDeployments = scope.MachineDeploymentsStateMap{}
	s.Current.MachinePools = scope.MachinePoolsStateMap{}
	return s
}

// Equal reports whether two blueprints generate the same objects for every Cluster.
func (b *Blueprint) Equal(other *Blueprint) bool {
	if b.undiscovered != other.undiscovered {
		return false
	}
	return reflect.DeepEqual(b.class, other.class) && reflect.DeepEqual(b.templates, other.templates)
}

// SameVariables reports whether two blueprints default and validate every Cluster alike.
func (b *Blueprint) SameVariables(other *Blueprint) bool {
	return b.undiscovered == other.undiscovered && reflect.DeepEqual(b.class.Status.Variables, other.class.Status.Variables)
}

// ControlPlane names the template of the control plane as Missing does.
func (b *Blueprint) ControlPlane() string {
	ref := b.class.Spec.ControlPlane.TemplateRef
	return ref.Kind + " " + ref.Name
}

// Unpatched is the class without its patches, for templates that were not found:
// patches do not apply to empty ones.
func (b *Blueprint) Unpatched() *Blueprint {
	out := *b
	out.class = b.class.DeepCopy()
	out.class.Spec.Patches = nil
	out.unpatched = nil
	out.patches = nil
	return &out
}
