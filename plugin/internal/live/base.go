package live

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	operator "k8s.io/apimachinery/pkg/selection"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Base reads the live objects that the desired ones are compared with. If there are none to compare,
// the cluster is not contacted. machineKinds are further kinds that affect machines, and are read too.
func (conn *Connection) Base(ctx context.Context, desired *model.Snapshot, machineKinds []kinds.Link) (State, error) {
	var needs baseNeeds
	for _, obj := range desired.All() {
		needs.add(obj)
	}
	named := comparedByName(desired, machineKinds)
	installers := lists.Filter(desired.All(), install.InstallsController)
	if len(needs.listings())+len(named)+len(installers) == 0 {
		return State{Snapshot: model.NewBuilder().Snapshot()}, nil
	}

	c, err := conn.Open()
	if err != nil {
		return State{}, err
	}
	progress := NewProgress(conn.log, "reading cluster "+cmp.Or(c.Context, "(no context)"))
	defer progress.Stop()
	c.Read = progress.Add
	c.Versions = map[model.GroupKind]string{}
	for _, gk := range desired.Kinds() {
		c.Versions[gk] = desired.List(gk, "")[0].Version()
	}

	// Read the running Cluster API and HyperShift controllers, whose upgrade can roll any pool.
	controllers, err := conn.readControllers(ctx, c, installers)
	if err != nil {
		return State{}, err
	}
	running := controllers.Snapshot().All()
	needs.addControllerChanges(advisory.Changes(running, desired.All()))
	running, err = appendLiveObjects(ctx, c, running, relevantControllerRefs(desired))
	if err != nil {
		return State{}, err
	}

	reading, err := c.List(ctx, needs.listings())
	if err != nil {
		return State{}, err
	}
	for _, kind := range reading.Absent() {
		fmt.Fprintf(conn.log, "The cluster does not serve %s yet, so objects of that kind are treated as new. Is this the management cluster?\n", kind)
	}

	// Read the templates that pools refer to. After a controller change, that includes all live pools.
	referring := desired
	if needs.allNamespaces {
		referring = reading.Snapshot().With(desired.All()...)
	}
	if needs.hasClusterAPI {
		named = append(named, rollout.References(referring, reading.Snapshot())...)
	}
	if err := readByName(ctx, c, desired, named, reading); err != nil {
		return State{}, err
	}
	if err := addCapacity(ctx, c, desired, reading); err != nil {
		return State{}, err
	}
	deployed, err := readDeployedNodePoolConfig(ctx, c, desired, reading)
	if err != nil {
		return State{}, err
	}
	reading.Add(controllers) // for what could not be read
	return State{
		Snapshot:   reading.Snapshot().With(slices.Concat(running, deployed)...),
		AbsentAPIs: lists.Map(reading.Absent(), absentAPINote),
	}, nil
}

// absentAPINote describes a cluster that does not serve Clusters or NodePools. That is normal before the
// first sync, but the wrong kubeconfig context looks the same.
func absentAPINote(kind source.Resource) model.NotEvaluated {
	project := "Cluster API"
	if kind.Group == wellknown.HyperShiftGroup {
		project = "HyperShift"
	}
	return model.NotEvaluated{
		ID:      evidence.APINotInstalled,
		Because: "the cluster does not serve " + project + ", so all " + project + " objects count as new",
		How:     "unless this is the first sync of a new management cluster, choose the management cluster with --context",
	}
}

// readByName reads the named objects into r. This project's RBAC roles cannot cover a provider's own
// API group, so a forbidden read there gets a different "not evaluated" note.
func readByName(ctx context.Context, c *source.Cluster, desired *model.Snapshot, named []model.Reference, r *source.Reading) error {
	required := kinds.NewRequired(kinds.ObjectsWithParts(desired, r.Snapshot()))
	var standard, providerGroup []model.Reference
	for _, ref := range named {
		if required.RoleOf(ref) == kinds.Unrelated || kinds.IsMachineAPIGroup(ref.Group) {
			standard = append(standard, ref)
		} else {
			providerGroup = append(providerGroup, ref)
		}
	}

	more, err := c.FollowAll(ctx, standard, source.TemplateEvidence)
	if err != nil {
		return err
	}
	r.Add(more)

	more, err = c.FollowAll(ctx, providerGroup, "provider-group")
	if err != nil {
		return err
	}
	r.Add(more)
	return nil
}

// comparedByName lists the objects that can affect machines and that the listings do not cover. Without
// their live state, an edit would look like a new object.
func comparedByName(desired *model.Snapshot, machineKinds []kinds.Link) []model.Reference {
	var out []model.Reference
	related := kinds.NewIndirectInputs(desired.All())
	for _, object := range desired.All() {
		switch gk := object.GroupKind(); {
		case kinds.IsMachineAPIGroup(gk.Group), manifest.IsUnit(object): // read elsewhere
		case gk == manifest.Secret: // its values are never read
		case gk == InputProviderKind, kinds.AnyHasKind(machineKinds, gk), kinds.MachineRelated(object):
			out = append(out, object.Reference())
		case related.WhyMachineRelated(object.Reference(), manifest.SecretOf(object)) != "":
			out = append(out, object.Reference())
		}
	}
	return out
}

// baseNeeds collects what must be listed in the cluster to compare the input with it.
type baseNeeds struct {
	// hasNodeConfig is true if the input has a ConfigMap or SSH key that a NodePool may use.
	hasClusterAPI, hasClusterClass, hasNodePools, hasNodeConfig bool
	clusterNamespaces, hostedNamespaces, controlPlaneNamespaces []string
	// allNamespaces is true if a controller changes, which affects all its pools.
	allNamespaces bool
	// deployments are the names of the input's MachineDeployments.
	deployments []string
}

func (n *baseNeeds) add(o *model.Object) {
	switch gk := o.GroupKind(); {
	case gk == nodepool.NodePoolKind:
		n.addHostedCluster(o.Namespace, o.Get("spec", "clusterName").Text())
	case gk == nodepool.HostedClusterKind:
		n.addHostedCluster(o.Namespace, o.Name)
	case gk == nodepool.ConfigMapKind, holdsSSHKey(o):
		n.hasNodeConfig = true
		n.hostedNamespaces = append(n.hostedNamespaces, o.Namespace)
	case strings.HasSuffix(gk.Group, wellknown.ClusterAPIGroup):
		n.hasClusterAPI = true
		n.hasClusterClass = n.hasClusterClass || gk.Kind == "ClusterClass"
		if gk.Kind == "MachineDeployment" {
			n.deployments = append(n.deployments, o.Name)
		}
		n.clusterNamespaces = append(n.clusterNamespaces, o.Namespace, model.ClassOf(o).Namespace)
	}
}

func (n *baseNeeds) addHostedCluster(namespace, cluster string) {
	n.hasNodePools = true
	n.hostedNamespaces = append(n.hostedNamespaces, namespace)
	n.controlPlaneNamespaces = append(n.controlPlaneNamespaces, nodepool.ControlPlaneNamespace(namespace, cluster))
}

// listings returns the lists to request. A ClusterClass needs its Clusters in all namespaces.
func (n *baseNeeds) listings() []source.Listing {
	var out []source.Listing
	if n.hasClusterAPI {
		for _, r := range source.TopologyResources() {
			if !r.List || r.Kind == "MachineSet" && !n.limitToDeployments(&r) {
				continue
			}
			namespaces := n.clusterNamespaces
			if r.Kind == "MachineDeployment" {
				namespaces = slices.Concat(namespaces, n.controlPlaneNamespaces)
			}
			out = append(out, baseListing(r, namespaces, n.hasClusterClass || n.allNamespaces))
		}
	}

	// A ConfigMap beside Cluster API objects is not taken for NodePool configuration.
	needsHyperShift := n.hasNodePools || n.hasNodeConfig && !n.hasClusterAPI
	for _, r := range source.NodePoolResources() {
		switch {
		case !needsHyperShift, n.hasClusterAPI && r.Kind == "MachineDeployment": // the latter is listed above
			continue
		case r.Kind == "ConfigMap" && len(n.hostedNamespaces) == 0:
			continue
		case r.Primary && !n.hasNodePools: // with only a ConfigMap, a failure to list NodePools is not fatal
			r.Primary, r.Optional = false, true
		}
		namespaces := n.controlPlaneNamespaces
		if r.Primary || slices.Contains([]string{"NodePool", "HostedCluster", "ConfigMap"}, r.Kind) {
			namespaces = n.hostedNamespaces
		}
		out = append(out, baseListing(r, namespaces, n.allNamespaces))
	}
	return out
}

// limitToDeployments limits a list of MachineSets to the input's MachineDeployments. It returns false
// if there are none.
func (n *baseNeeds) limitToDeployments(r *source.Resource) bool {
	const maxNames = 100 // a selector is part of a URL
	owned, err := labels.NewRequirement(wellknown.MachineDeploymentNameLabel, operator.In, n.deployments)
	if err == nil && len(n.deployments) <= maxNames {
		r.Labels = owned.String()
	}
	return len(n.deployments) > 0
}

// baseListing returns the request for one kind. It lists a single namespace directly, and several with
// one cluster-wide request, or one by one (Otherwise) if that is forbidden. ConfigMaps are too many for
// a cluster-wide request. The kind need not be installed, since a first sync may bring its API.
func baseListing(r source.Resource, namespaces []string, everywhere bool) source.Listing {
	r.Optional = true
	namespaces = lists.Filter(lists.SortedUnique(namespaces), func(ns string) bool { return ns != "" })
	l := source.Listing{Resource: r, Otherwise: namespaces}
	if r.Kind == "ConfigMap" || len(namespaces) == 1 && !everywhere {
		l.Namespaces = namespaces
	}
	return l
}

// InputProviderKind is the kind that a Flux ResourceSet refers to without naming its group.
var InputProviderKind = model.GroupKind{Group: wellknown.FluxOperatorGroup, Kind: "ResourceSetInputProvider"}
