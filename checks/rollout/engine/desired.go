package engine

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/patches"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	"sigs.k8s.io/cluster-api/exp/topology/desiredstate"
	"sigs.k8s.io/cluster-api/exp/topology/scope"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// The references from pools and control planes to their templates.
const (
	bootstrapRef           = "spec.template.spec.bootstrap.configRef"
	infrastructureRef      = "spec.template.spec.infrastructureRef"
	planeInfrastructureRef = "spec.machineTemplate.spec.infrastructureRef"
)

// Made is an object that a topology asks for, with the templates made for it.
type Made struct {
	Object Object
	// Templates are those whose name the object refers to, by the path of the
	// reference.
	Templates map[string]Object
	// Cluster is what a MachinePool inherits settings from: the managed control plane, or
	// else the Cluster's infrastructure. For a control plane it is always the latter.
	Cluster Object
	// Unhealthy are the conditions for which the health check of the object replaces a machine.
	Unhealthy []Condition
}

// Condition is a state of a Node or a Machine.
type Condition struct{ Type, Status string }

func unhealthy(check *clusterv1.MachineHealthCheck) []Condition {
	if check == nil {
		return nil
	}

	var out []Condition
	for _, c := range check.Spec.Checks.UnhealthyNodeConditions {
		out = append(out, Condition{string(c.Type), string(c.Status)})
	}

	for _, c := range check.Spec.Checks.UnhealthyMachineConditions {
		out = append(out, Condition{c.Type, string(c.Status)})
	}
	return out
}

// From reports whether the object, or one of its templates, is made from the
// template of that kind and name.
func (m Made) From(kind schema.GroupKind, name string) bool {
	for _, o := range append(slices.Collect(maps.Values(m.Templates)), m.Object) {
		annotations := (&unstructured.Unstructured{Object: o}).GetAnnotations()
		if annotations[clusterv1.TemplateClonedFromNameAnnotation] == name && annotations[clusterv1.TemplateClonedFromGroupKindAnnotation] == kind.String() {
			return true
		}
	}
	return false
}

// Desired is what the topology controller wants to be there.
type Desired struct {
	ControlPlane       Made
	MachineDeployments map[string]Made
	MachinePools       map[string]Made
}

// noWorkloads stands for the clients of workload clusters, of which none is ever
// asked for: no pool has Machines here.
type noWorkloads struct{ clustercache.ClusterCache }

// Desired computes what a Cluster makes of the class, as for one that is created
// now, so that nothing depends on how far a rollout is. Versions holds the
// pools that do not follow the topology's version ("MachineDeployment/md-0"), and
// theirs. "ControlPlane" is the version of a control plane in the middle of a chained upgrade.
func (b *Blueprint) Desired(cluster Object, versions map[string]string) (*Desired, []Refusal, error) {
	defaulted, refused, err := b.Default(cluster)
	if defaulted == nil {
		return nil, refused, err
	}
	out, err := b.Generate(defaulted, versions)
	return out, nil, err
}

// Defaulted is a Cluster whose variables are defaulted and valid. It serves every
// Blueprint that has the same variables.
type Defaulted struct {
	written Object
	read    *clusterv1.Cluster
}

// Default is the first step of Desired. The result is nil if the Cluster is refused or unreadable.
func (b *Blueprint) Default(cluster Object) (_ *Defaulted, _ []Refusal, err error) {
	defer guard(&err)
	read, err := readCluster(cluster)
	if err != nil {
		return nil, nil, err
	}

	read.Spec.Topology.Version = WithV(read.Spec.Topology.Version)
	b.dropUndiscovered(read)
	if errs := (&admission.Cluster{}).DefaultAndValidateVariables(quiet(), read, nil, b.class); len(errs) > 0 {
		var out []Refusal
		for _, e := range errs {
			out = append(out, Refusal{Field: e.Field, Message: shown(e.Field, e.ErrorBody(), cluster)})
		}
		return nil, out, nil
	}
	return &Defaulted{written: cluster, read: read}, nil, nil
}

// Generate is the second step of Desired.
func (b *Blueprint) Generate(cluster *Defaulted, versions map[string]string) (_ *Desired, err error) {
	defer guard(&err)
	state, err := b.generate(cluster.read, versions)
	if err != nil {
		return nil, fmt.Errorf("generate: %w", unquoted(err, cluster.written))
	}
	return collect(state)
}

// generate hands on copies of the Cluster, because the generator writes into it.
func (b *Blueprint) generate(cluster *clusterv1.Cluster, versions map[string]string) (*scope.ClusterState, error) {
	if b.unpatched == nil {
		return generate(b.scope(cluster.DeepCopy()), versions)
	}
	if b.patches != nil && shortcut.Allowed() {
		if state, err := b.generatePatched(cluster.DeepCopy(), versions, b.patchSpecs); err == nil {
			return state, nil
		}
	}
	return b.generatePatched(cluster.DeepCopy(), versions, b.patchFully)
}

// patcher applies the patches of a class to a state that was generated without them.
type patcher func(*scope.ClusterBlueprint, *scope.ClusterState) error

// generatePatched applies patches in a step of their own, once the names that they can read are fixed.
func (b *Blueprint) generatePatched(cluster *clusterv1.Cluster, versions map[string]string, patch patcher) (_ *scope.ClusterState, err error) {
	defer guard(&err)
	s := b.unpatched.scope(cluster)
	state, err := generate(s, versions)
	if err != nil {
		return nil, err
	}
	fixTemplateNames(state)
	return state, patch(s.Blueprint, state)
}

// patchFully runs Cluster API's patch engine.
func (b *Blueprint) patchFully(blueprint *scope.ClusterBlueprint, state *scope.ClusterState) error {
	blueprint.ClusterClass = b.class
	copyTemplates(blueprint)
	if err := patches.NewEngine(standIns{}, nil).Apply(quiet(), blueprint, state); err != nil {
		return fmt.Errorf("failed to apply patches: %w", err)
	}
	return nil
}

// copyTemplates is for the patch engine, which writes into the templates that all Clusters
// of the class share. The generator only reads them.
func copyTemplates(b *scope.ClusterBlueprint) {
	b.InfrastructureClusterTemplate = b.InfrastructureClusterTemplate.DeepCopy()
	b.ControlPlane.Template = b.ControlPlane.Template.DeepCopy()
	b.ControlPlane.InfrastructureMachineTemplate = b.ControlPlane.InfrastructureMachineTemplate.DeepCopy()
	for _, class := range b.MachineDeployments {
		class.BootstrapTemplate = class.BootstrapTemplate.DeepCopy()
		class.InfrastructureMachineTemplate = class.InfrastructureMachineTemplate.DeepCopy()
	}

	for _, class := range b.MachinePools {
		class.BootstrapTemplate = class.BootstrapTemplate.DeepCopy()
		class.InfrastructureMachinePoolTemplate = class.InfrastructureMachinePoolTemplate.DeepCopy()
	}
}

// fixTemplateNames replaces the random suffix of generated templates. The controller keeps
// the name of a template until its content changes, so a patch that reads
// builtin.machineDeployment.infrastructureRef.name must see the same one on both sides.
func fixTemplateNames(state *scope.ClusterState) {
	fix := func(template *unstructured.Unstructured, suffix string) {
		if template != nil {
			name := template.GetName()
			template.SetName(name[:len(name)-len(suffix)] + suffix)
		}
	}
	const bootstrap, infrastructure = "boots", "infra" // as long as the random suffix
	fix(state.ControlPlane.InfrastructureMachineTemplate, infrastructure)
	for _, md := range state.MachineDeployments {
		fix(md.BootstrapTemplate, bootstrap)
		fix(md.InfrastructureMachineTemplate, infrastructure)
	}

	for _, mp := range state.MachinePools {
		fix(mp.BootstrapObject, bootstrap)
		fix(mp.InfrastructureMachinePoolObject, infrastructure)
	}
}

func generate(s *scope.Scope, versions map[string]string) (*scope.ClusterState, error) {
	hold(s, versions)
	generator, err := desiredstate.NewGenerator(standIns{}, noWorkloads{}, nil, nil, nil)
	if err != nil {
		return nil, err
	}

	state, err := generator.Generate(quiet(), s)
	if version, underWay := versions["ControlPlane"]; underWay && err == nil {
		err = unstructured.SetNestedField(state.ControlPlane.Object.Object, version, "spec", "version")
	}
	return state, err
}

// hold keeps pools at their version, as the annotation does for deferred ones.
func hold(s *scope.Scope, versions map[string]string) {
	workers := &s.Blueprint.Topology.Workers
	for i := range workers.MachineDeployments {
		e := &workers.MachineDeployments[i]
		if version, held := versions["MachineDeployment/"+e.Name]; held {
			md := &clusterv1.MachineDeployment{}
			md.Name = nameOf(s, e.Name)
			md.Spec.Template.Spec.Version = version
			s.Current.MachineDeployments[e.Name] = &scope.MachineDeploymentState{Object: md}
			deferUpgrade(&e.Metadata)
		}
	}

	for i := range workers.MachinePools {
		e := &workers.MachinePools[i]
		if version, held := versions["MachinePool/"+e.Name]; held {
			mp := &clusterv1.MachinePool{}
			mp.Name = nameOf(s, e.Name)
			mp.Spec.Template.Spec.Version = version
			s.Current.MachinePools[e.Name] = &scope.MachinePoolState{Object: mp}
			deferUpgrade(&e.Metadata)
		}
	}
}

// nameOf is the name that a pool gets unless its class has another one in mind. The pool
// alone names it where that is too long.
func nameOf(s *scope.Scope, pool string) string {
	if name := s.Current.Cluster.Name + "-" + pool; len(name) < 64 {
		return name
	}
	return pool
}

func deferUpgrade(entry *clusterv1.ObjectMeta) {
	entry.Annotations = maps.Clone(entry.Annotations)
	if entry.Annotations == nil {
		entry.Annotations = map[string]string{}
	}
	entry.Annotations[clusterv1.ClusterTopologyDeferUpgradeAnnotation] = ""
}

func collect(state *scope.ClusterState) (*Desired, error) {
	out := &Desired{MachineDeployments: map[string]Made{}, MachinePools: map[string]Made{}}
	out.ControlPlane = Made{Object: state.ControlPlane.Object.Object, Templates: map[string]Object{}, Unhealthy: unhealthy(state.ControlPlane.MachineHealthCheck)}
	if state.InfrastructureCluster != nil {
		out.ControlPlane.Cluster = state.InfrastructureCluster.Object
	}
	if t := state.ControlPlane.InfrastructureMachineTemplate; t != nil {
		path := planeInfrastructureRef
		if _, found, _ := unstructured.NestedMap(state.ControlPlane.Object.Object, "spec", "machineTemplate", "infrastructureRef"); found {
			path = "spec.machineTemplate.infrastructureRef"
		}
		out.ControlPlane.Templates[path] = t.Object
	}

	for name, md := range state.MachineDeployments {
		made, err := made(md.Object, "MachineDeployment", md.BootstrapTemplate, md.InfrastructureMachineTemplate)
		if err != nil {
			return nil, err
		}
		made.Unhealthy = unhealthy(md.MachineHealthCheck)
		out.MachineDeployments[name] = made
	}

	for name, mp := range state.MachinePools {
		made, err := made(mp.Object, "MachinePool", mp.BootstrapObject, mp.InfrastructureMachinePoolObject)
		if err != nil {
			return nil, err
		}
		made.Cluster = out.ControlPlane.Cluster
		if plane := state.ControlPlane.Object; provider.IsManaged(plane.GetKind()) {
			made.Cluster = plane.Object
		}
		out.MachinePools[name] = made
	}
	return out, nil
}

func made(object any, kind string, bootstrap, infrastructure *unstructured.Unstructured) (Made, error) {
	data, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	if err != nil {
		return Made{}, err
	}
	data["apiVersion"] = clusterv1.GroupVersion.String()
	data["kind"] = kind
	return Made{Object: data, Templates: map[string]Object{
		bootstrapRef: bootstrap.Object, infrastructureRef: infrastructure.Object,
	}}, nil
}
