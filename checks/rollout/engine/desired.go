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
	bootstrapRef                  = "spec.template.spec.bootstrap.configRef"
	infrastructureRef             = "spec.template.spec.infrastructureRef"
	controlPlaneInfrastructureRef = "spec.machineTemplate.spec.infrastructureRef"
)

// Made is a control plane or worker pool that a topology generates, with its generated templates.
type Made struct {
	Object Object
	// Templates are the objects that Object refers to, by the path of the reference.
	Templates map[string]Object
	// Cluster is the object from which a MachinePool inherits settings: the managed control plane, or
	// else the infrastructure cluster (such as an AWSCluster). For a control plane it is always the latter.
	Cluster Object
	// Unhealthy are the conditions for which the health check of the object replaces a machine.
	Unhealthy []Condition
}

// Condition is a state of a Node or a Machine.
type Condition struct{ Type, Status string }

func unhealthyConditions(check *clusterv1.MachineHealthCheck) []Condition {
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

// From reports whether the object, or one of its templates, is cloned from the given template.
func (m Made) From(kind schema.GroupKind, name string) bool {
	for _, o := range append(slices.Collect(maps.Values(m.Templates)), m.Object) {
		annotations := (&unstructured.Unstructured{Object: o}).GetAnnotations()
		if annotations[clusterv1.TemplateClonedFromNameAnnotation] == name && annotations[clusterv1.TemplateClonedFromGroupKindAnnotation] == kind.String() {
			return true
		}
	}
	return false
}

// Desired holds the objects that the topology controller generates for a Cluster.
type Desired struct {
	ControlPlane       Made
	MachineDeployments map[string]Made
	MachinePools       map[string]Made
}

// stubClusterCache satisfies the generator. It is never called, because no pool has Machines here.
type stubClusterCache struct{ clustercache.ClusterCache }

// Desired generates the objects of a Cluster as if it were created now, so that the result does not
// depend on the progress of a rollout. versions overrides the topology's version for pools, with keys
// such as "MachineDeployment/md-0". The key "ControlPlane" sets the version of a control plane in the
// middle of a chained upgrade.
func (b *Blueprint) Desired(cluster Object, versions map[string]string) (*Desired, []Refusal, error) {
	defaulted, refused, err := b.Default(cluster)
	if defaulted == nil {
		return nil, refused, err
	}
	out, err := b.Generate(defaulted, versions)
	return out, nil, err
}

// Defaulted is a Cluster whose variables are defaulted and valid. It can be used with every Blueprint
// that has the same variables.
type Defaulted struct {
	manifest Object
	decoded  *clusterv1.Cluster
}

// Default defaults and validates a Cluster's variables. It returns nil if they are refused or unreadable.
func (b *Blueprint) Default(cluster Object) (_ *Defaulted, _ []Refusal, err error) {
	defer recoverAsError(&err)
	decoded, err := decodeCluster(cluster)
	if err != nil {
		return nil, nil, err
	}

	decoded.Spec.Topology.Version = WithV(decoded.Spec.Topology.Version)
	b.dropUnknownVariables(decoded)
	if errs := (&admission.Cluster{}).DefaultAndValidateVariables(quietContext(), decoded, nil, b.class); len(errs) > 0 {
		var out []Refusal
		for _, entry := range errs {
			out = append(out, Refusal{Field: entry.Field, Message: redactMessage(entry.Field, entry.ErrorBody(), cluster)})
		}
		return nil, out, nil
	}
	return &Defaulted{manifest: cluster, decoded: decoded}, nil, nil
}

// Generate generates the objects of a Cluster that Default returned. versions is as for Desired.
func (b *Blueprint) Generate(cluster *Defaulted, versions map[string]string) (_ *Desired, err error) {
	defer recoverAsError(&err)
	state, err := b.generate(cluster.decoded, versions)
	if err != nil {
		return nil, fmt.Errorf("generate: %w", redactError(err, cluster.manifest))
	}
	return toDesired(state)
}

// generate tries the fast path for patches (patchSpecs) first, and falls back to Cluster API's patch
// engine. Each attempt gets a copy of the Cluster, because the generator modifies it.
func (b *Blueprint) generate(cluster *clusterv1.Cluster, versions map[string]string) (*scope.ClusterState, error) {
	// The class has no patches.
	if b.unpatched == nil {
		return runTopologyGenerator(b.newScope(cluster.DeepCopy()), versions)
	}
	if b.fastPatches != nil && shortcut.Allowed() { // only tests forbid shortcuts
		if state, err := b.generatePatched(cluster.DeepCopy(), versions, b.patchSpecs); err == nil {
			return state, nil
		}
	}
	return b.generatePatched(cluster.DeepCopy(), versions, b.runPatchEngine)
}

// patcher applies the patches of a class to a state that was generated without them.
type patcher func(*scope.ClusterBlueprint, *scope.ClusterState) error

// generatePatched generates without patches, makes the names of templates deterministic, and then
// applies the patches, which can read those names.
func (b *Blueprint) generatePatched(cluster *clusterv1.Cluster, versions map[string]string, patch patcher) (_ *scope.ClusterState, err error) {
	defer recoverAsError(&err)
	s := b.unpatched.newScope(cluster)
	state, err := runTopologyGenerator(s, versions)
	if err != nil {
		return nil, err
	}
	stabilizeTemplateNames(state)
	return state, patch(s.Blueprint, state)
}

func (b *Blueprint) runPatchEngine(blueprint *scope.ClusterBlueprint, state *scope.ClusterState) error {
	blueprint.ClusterClass = b.class
	copyTemplates(blueprint)
	if err := patches.NewEngine(stubClient{}, nil).Apply(quietContext(), blueprint, state); err != nil {
		return fmt.Errorf("failed to apply patches: %w", err)
	}
	return nil
}

// copyTemplates protects the templates that all Clusters of a class share from the patch engine, which
// modifies them.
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

// stabilizeTemplateNames replaces the random suffix of generated templates. The controller keeps
// the name of a template until its content changes, so a patch that reads
// builtin.machineDeployment.infrastructureRef.name must see the same one on both sides.
func stabilizeTemplateNames(state *scope.ClusterState) {
	setSuffix := func(template *unstructured.Unstructured, suffix string) {
		if template != nil {
			name := template.GetName()
			template.SetName(name[:len(name)-len(suffix)] + suffix)
		}
	}
	const bootstrap, infrastructure = "boots", "infra" // as long as the random suffix
	setSuffix(state.ControlPlane.InfrastructureMachineTemplate, infrastructure)
	for _, md := range state.MachineDeployments {
		setSuffix(md.BootstrapTemplate, bootstrap)
		setSuffix(md.InfrastructureMachineTemplate, infrastructure)
	}

	for _, mp := range state.MachinePools {
		setSuffix(mp.BootstrapObject, bootstrap)
		setSuffix(mp.InfrastructureMachinePoolObject, infrastructure)
	}
}

func runTopologyGenerator(s *scope.Scope, versions map[string]string) (*scope.ClusterState, error) {
	holdPoolVersions(s, versions)
	generator, err := desiredstate.NewGenerator(stubClient{}, stubClusterCache{}, nil, nil, nil)
	if err != nil {
		return nil, err
	}

	state, err := generator.Generate(quietContext(), s)
	if version, overridden := versions["ControlPlane"]; overridden && err == nil {
		err = unstructured.SetNestedField(state.ControlPlane.Object.Object, version, "spec", "version")
	}
	return state, err
}

// holdPoolVersions makes the generator keep pools at the given versions. It presents each as an
// existing pool with the defer-upgrade annotation, because a new pool would get the topology's version.
func holdPoolVersions(s *scope.Scope, versions map[string]string) {
	workers := &s.Blueprint.Topology.Workers
	for i := range workers.MachineDeployments {
		entry := &workers.MachineDeployments[i]
		if version, held := versions["MachineDeployment/"+entry.Name]; held {
			md := &clusterv1.MachineDeployment{}
			md.Name = defaultPoolName(s, entry.Name)
			md.Spec.Template.Spec.Version = version
			s.Current.MachineDeployments[entry.Name] = &scope.MachineDeploymentState{Object: md}
			deferUpgrade(&entry.Metadata)
		}
	}

	for i := range workers.MachinePools {
		entry := &workers.MachinePools[i]
		if version, held := versions["MachinePool/"+entry.Name]; held {
			mp := &clusterv1.MachinePool{}
			mp.Name = defaultPoolName(s, entry.Name)
			mp.Spec.Template.Spec.Version = version
			s.Current.MachinePools[entry.Name] = &scope.MachinePoolState{Object: mp}
			deferUpgrade(&entry.Metadata)
		}
	}
}

// defaultPoolName returns CLUSTER-POOL, or only POOL if that would exceed the 63 characters of a label.
func defaultPoolName(s *scope.Scope, pool string) string {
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

func toDesired(state *scope.ClusterState) (*Desired, error) {
	out := &Desired{MachineDeployments: map[string]Made{}, MachinePools: map[string]Made{}}
	out.ControlPlane = Made{Object: state.ControlPlane.Object.Object, Templates: map[string]Object{}, Unhealthy: unhealthyConditions(state.ControlPlane.MachineHealthCheck)}
	if state.InfrastructureCluster != nil {
		out.ControlPlane.Cluster = state.InfrastructureCluster.Object
	}
	if t := state.ControlPlane.InfrastructureMachineTemplate; t != nil {
		path := controlPlaneInfrastructureRef
		if _, found, _ := unstructured.NestedMap(state.ControlPlane.Object.Object, "spec", "machineTemplate", "infrastructureRef"); found {
			path = "spec.machineTemplate.infrastructureRef"
		}
		out.ControlPlane.Templates[path] = t.Object
	}

	for name, md := range state.MachineDeployments {
		pool, err := newMade(md.Object, "MachineDeployment", md.BootstrapTemplate, md.InfrastructureMachineTemplate)
		if err != nil {
			return nil, err
		}
		pool.Unhealthy = unhealthyConditions(md.MachineHealthCheck)
		out.MachineDeployments[name] = pool
	}

	for name, mp := range state.MachinePools {
		pool, err := newMade(mp.Object, "MachinePool", mp.BootstrapObject, mp.InfrastructureMachinePoolObject)
		if err != nil {
			return nil, err
		}
		pool.Cluster = out.ControlPlane.Cluster
		if controlPlane := state.ControlPlane.Object; provider.IsManaged(controlPlane.GetKind()) {
			pool.Cluster = controlPlane.Object
		}
		out.MachinePools[name] = pool
	}
	return out, nil
}

func newMade(object any, kind string, bootstrap, infrastructure *unstructured.Unstructured) (Made, error) {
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
