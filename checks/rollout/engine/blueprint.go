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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Blueprint is a ClusterClass with its templates, ready for Cluster API's topology generator. It can be
// used from any goroutine.
type Blueprint struct {
	class *clusterv1.ClusterClass
	// templates are those of the class, by reference.
	templates map[clusterv1.ClusterClassTemplateReference]*unstructured.Unstructured
	// Missing names the templates that were not found, as in "DockerMachineTemplate a". An empty
	// template replaces each.
	Missing []string
	// External is true when the class has patches or variables of extensions, which
	// cannot be called.
	External bool
	// KeepsClassStrategy makes rollout.after work as from Cluster API v1.15 on. Set it before the first use.
	KeepsClassStrategy bool
	// hasUnknownVariables is true if runtime extensions define variables that the status does not list.
	hasUnknownVariables bool
	// unpatched is the class without its patches, nil if it has none.
	unpatched *Blueprint
	// fastPatches are the patches for the fast path, patchSpecs. It is nil if that path cannot apply them.
	fastPatches []cachedPatch
}

// Find looks a template up by kind and name, in the namespace of the class.
type Find func(kind schema.GroupKind, name string) Object

// Nothing is a [Find] that finds no template.
func Nothing(schema.GroupKind, string) Object { return nil }

// NewBlueprint decodes a ClusterClass, prepares it for use without a cluster, and looks up its templates.
func NewBlueprint(class Object, find Find) (_ *Blueprint, err error) {
	defer recoverAsError(&err)
	decoded, err := decodeClass(class)
	if err != nil {
		return nil, err
	}

	b := &Blueprint{class: decoded, templates: map[clusterv1.ClusterClassTemplateReference]*unstructured.Unstructured{}}
	b.hasUnknownVariables = lacksDiscoveredVariables(b.class)
	b.class.Status.Variables = statusVariables(b.class)
	b.External = removeExternalPatches(b.class)
	fillMissingRefs(&b.class.Spec)
	makeNamesDeterministic(&b.class.Spec)
	for _, ref := range b.references() {
		if err := b.addTemplate(ref, find); err != nil {
			return nil, err
		}
	}

	if len(b.class.Spec.Patches) > 0 {
		b.unpatched = b.Unpatched()
	}
	if b.canPatchSpecsDirectly() {
		b.fastPatches = lists.Map(b.class.Spec.Patches, newCachedPatch)
	}
	return b, nil
}

// removeExternalPatches removes the patches of extensions, which cannot be called, and
// reports whether there were any.
func removeExternalPatches(class *clusterv1.ClusterClass) bool {
	all := len(class.Spec.Patches)
	class.Spec.Patches = slices.DeleteFunc(class.Spec.Patches, func(p clusterv1.ClusterClassPatch) bool { return p.External != nil })
	return len(class.Spec.Patches) < all
}

// statusVariables returns what the controller would write to status.variables: the variables of the
// class itself, and those that extensions have already added to the status.
func statusVariables(class *clusterv1.ClusterClass) []clusterv1.ClusterClassStatusVariable {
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

// requiredTemplateRefs returns the references that a class must set.
func requiredTemplateRefs(spec *clusterv1.ClusterClassSpec) []*clusterv1.ClusterClassTemplateReference {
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

// fillMissingRefs gives each undefined reference a name, so that its template is reported as missing.
func fillMissingRefs(spec *clusterv1.ClusterClassSpec) {
	for _, ref := range requiredTemplateRefs(spec) {
		if ref.IsDefined() {
			continue
		}
		*ref = clusterv1.ClusterClassTemplateReference{APIVersion: wellknown.InfrastructureV1Beta2, Kind: "Template", Name: "without a name"}
		if ref == &spec.ControlPlane.TemplateRef {
			ref.APIVersion = wellknown.ControlPlaneV1Beta2
			ref.Kind = "KubeadmControlPlaneTemplate"
		}
	}
}

var randomVariable = regexp.MustCompile(`\$?\.random\b`)

// makeNamesDeterministic replaces .random in the naming templates. Patches can copy names into
// templates, where a random name would look like a change, although controllers keep existing names.
// Names that are too long still get a random suffix.
func makeNamesDeterministic(spec *clusterv1.ClusterClassSpec) {
	replaceRandom := func(template *string, defaultTemplate, replacement string) {
		*template = randomVariable.ReplaceAllLiteralString(cmp.Or(*template, defaultTemplate), replacement)
	}
	replaceRandom(&spec.Infrastructure.Naming.Template, "{{ .cluster.name }}", "$.cluster.name")
	replaceRandom(&spec.ControlPlane.Naming.Template, "{{ .cluster.name }}", "$.cluster.name")
	for i := range spec.Workers.MachineDeployments {
		replaceRandom(&spec.Workers.MachineDeployments[i].Naming.Template, "{{ .cluster.name }}-{{ .machineDeployment.topologyName }}", "$.machineDeployment.topologyName")
	}

	for i := range spec.Workers.MachinePools {
		replaceRandom(&spec.Workers.MachinePools[i].Naming.Template, "{{ .cluster.name }}-{{ .machinePool.topologyName }}", "$.machinePool.topologyName")
	}
}

// references returns the distinct templates that the class names, in sorted order.
func (b *Blueprint) references() []clusterv1.ClusterClassTemplateReference {
	all := requiredTemplateRefs(&b.class.Spec)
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

// addTemplate stores a template in the API version that the class refers to, because its patches are
// written for that version.
func (b *Blueprint) addTemplate(ref clusterv1.ClusterClassTemplateReference, find Find) error {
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

// newScope returns the input of Cluster API's generator for a Cluster. All scopes of a class share its
// templates.
func (b *Blueprint) newScope(cluster *clusterv1.Cluster) *scope.Scope {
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
	if b.hasUnknownVariables != other.hasUnknownVariables {
		return false
	}
	return reflect.DeepEqual(b.class, other.class) && reflect.DeepEqual(b.templates, other.templates)
}

// SameVariables reports whether two blueprints default and validate every Cluster alike.
func (b *Blueprint) SameVariables(other *Blueprint) bool {
	return b.hasUnknownVariables == other.hasUnknownVariables && reflect.DeepEqual(b.class.Status.Variables, other.class.Status.Variables)
}

// ControlPlane returns the kind and name of the control plane's template, in the format of Missing.
func (b *Blueprint) ControlPlane() string {
	ref := b.class.Spec.ControlPlane.TemplateRef
	return ref.Kind + " " + ref.Name
}

// Unpatched returns the class without its patches. It is used when templates are missing, because
// patches fail on the empty templates that replace them.
func (b *Blueprint) Unpatched() *Blueprint {
	out := *b
	out.class = b.class.DeepCopy()
	out.class.Spec.Patches = nil
	out.unpatched = nil
	out.fastPatches = nil
	return &out
}

func (b *Blueprint) hasPatches() bool { return b.unpatched != nil }
