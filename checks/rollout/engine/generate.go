package engine

import (
	"fmt"
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/patches"
	"sigs.k8s.io/cluster-api/exp/topology/desiredstate"
	"sigs.k8s.io/cluster-api/exp/topology/scope"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// This file runs the topology controller's generator without a cluster. The results for the old and the
// new Cluster are compared, so nothing that a patch can read may be random. versions is as for Blueprint.Desired.

// stubClusterCache satisfies the generator. It is never called, because no pool has Machines here.
type stubClusterCache struct{ clustercache.ClusterCache }

// generate tries the fast path for patches (patchSpecs) first, and falls back to Cluster API's patch
// engine. Each attempt gets a copy of the Cluster, because the generator modifies it.
func (b *Blueprint) generate(cluster *clusterv1.Cluster, versions map[string]string) (*scope.ClusterState, error) {
	if b.KeepsClassStrategy {
		cluster = cluster.DeepCopy()
		inheritClassStrategy(&cluster.Spec.Topology, b.class)
	}
	if !b.hasPatches() {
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
// builtin.machineDeployment.infrastructureRef.name must see the same one before and after.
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
