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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Base reads from the cluster what the desired objects are compared with.
// Without any that could be compared the cluster is not contacted. Objects of machineKinds
// are compared too, although no rule reads them.
func (conn *Connection) Base(ctx context.Context, desired *model.Snapshot, machineKinds []kinds.Link) (*model.Snapshot, error) {
	var n baseNeeds
	for _, obj := range desired.All() {
		n.add(obj)
	}
	named, installed := comparedByName(desired, machineKinds), lists.Filter(desired.All(), install.Defines)
	if len(n.listings())+len(named)+len(installed) == 0 {
		return model.NewBuilder().Snapshot(), nil
	}
	c, err := conn.Open()
	if err != nil {
		return nil, err
	}
	p := NewProgress(conn.log, "reading cluster "+cmp.Or(c.Context, "(no context)"))
	defer p.Stop()
	c.Read = p.Add
	c.Versions = map[model.GroupKind]string{}
	for _, gk := range desired.Kinds() {
		c.Versions[gk] = desired.List(gk, "")[0].Version()
	}
	running, err := conn.controllers(ctx, c, installed)
	if err != nil {
		return nil, err
	}
	n.addFleet(advisory.Changes(running, installed))
	running, err = withControllers(ctx, c, running, decidingControllers(desired))
	if err != nil {
		return nil, err
	}
	r, err := c.List(ctx, n.listings())
	if err != nil {
		return nil, err
	}
	for _, kind := range r.Absent() {
		fmt.Fprintf(conn.log, "The cluster does not serve %s yet, so they are treated as new, as with --base none. Is this the management cluster?\n", kind)
	}
	referring := desired
	if n.fleet {
		referring = r.Snapshot().With(desired.All()...)
	}
	if n.topology {
		named = append(named, rollout.References(referring, r.Snapshot())...)
	}
	if err := addNamed(ctx, c, desired, named, r); err != nil {
		return nil, err
	}
	if err := addCapacity(ctx, c, desired, r); err != nil {
		return nil, err
	}
	deployed, err := deployedOfNodePools(ctx, c, desired, r)
	if err != nil {
		return nil, err
	}
	return r.Snapshot().With(slices.Concat(running, deployed)...), nil
}

// addNamed reads objects by name. No role that we ship can cover a provider's own API group, so
// a refusal there is optional evidence.
func addNamed(ctx context.Context, c *source.Cluster, desired *model.Snapshot, named []model.Reference, r *source.Reading) error {
	required := kinds.NewRequired(kinds.Referrers(desired, r.Snapshot()))
	var usual, ownGroup []model.Reference
	for _, ref := range named {
		if required.RoleOf(ref) == kinds.Unrelated || kinds.InAPI(ref.Group) {
			usual = append(usual, ref)
		} else {
			ownGroup = append(ownGroup, ref)
		}
	}

	more, err := c.FollowAll(ctx, usual, source.TemplateEvidence)
	if err != nil {
		return err
	}
	r.Add(more)

	more, err = c.FollowAll(ctx, ownGroup, "provider-group")
	if err != nil {
		return err
	}
	r.Add(more)
	return nil
}

// comparedByName lists the machine-related objects of kinds that no rule reads. Without
// their live state, an edit would look like a new object.
func comparedByName(desired *model.Snapshot, machineKinds []kinds.Link) []model.Reference {
	var out []model.Reference
	related := kinds.NewInputs(desired.All())
	for _, object := range desired.All() {
		switch gk := object.GroupKind(); {
		case kinds.InAPI(gk.Group), manifest.IsUnit(object):
		case gk == manifest.Secret: // its values are never read
		case gk == InputProviderKind, kinds.AnyHasKind(machineKinds, gk), kinds.MachineRelated(object):
			out = append(out, object.Reference())
		case related.Relation(object.Reference(), manifest.SecretOf(object)) != "":
			out = append(out, object.Reference())
		}
	}
	return out
}

// baseNeeds is what the input is about, with the namespaces where its other side
// lies: Clusters with their classes, HostedClusters with their pools, and the
// control planes of these.
type baseNeeds struct {
	topology, class, pools, config bool
	clusters, hosted, planes       []string
	// fleet is true if a controller changes, which reaches the pools of all namespaces.
	fleet bool
	// deployments are MachineDeployments that no topology makes.
	deployments []string
}

func (n *baseNeeds) add(o *model.Object) {
	switch gk := o.GroupKind(); {
	case gk == nodepool.NodePoolKind:
		n.pool(o.Namespace, o.Get("spec", "clusterName").Text())
	case gk == nodepool.HostedClusterKind:
		n.pool(o.Namespace, o.Name)
	case gk == nodepool.ConfigMapKind, holdsSSHKey(o):
		n.config = true
		n.hosted = append(n.hosted, o.Namespace)
	case strings.HasSuffix(gk.Group, "cluster.x-k8s.io"):
		n.topology = true
		n.class = n.class || gk.Kind == "ClusterClass"
		if gk.Kind == "MachineDeployment" {
			n.deployments = append(n.deployments, o.Name)
		}
		n.clusters = append(n.clusters, o.Namespace, model.ClassOf(o).Namespace)
	}
}

func (n *baseNeeds) pool(namespace, cluster string) {
	n.pools = true
	n.hosted = append(n.hosted, namespace)
	n.planes = append(n.planes, nodepool.ControlPlaneNamespace(namespace, cluster))
}

// listings are what to read. A class is compared with all Clusters that use it,
// wherever they are.
func (n *baseNeeds) listings() []source.Listing {
	var out []source.Listing
	if n.topology {
		for _, r := range source.TopologyResources() {
			if !r.List || r.Kind == "MachineSet" && !n.owners(&r) {
				continue
			}
			spaces := n.clusters
			if r.Kind == "MachineDeployment" {
				spaces = slices.Concat(spaces, n.planes)
			}
			out = append(out, baseListing(r, spaces, n.class || n.fleet))
		}
	}
	for _, r := range source.NodePoolResources() {
		switch {
		case !n.pools && (!n.config || n.topology) || n.topology && r.Kind == "MachineDeployment":
			continue
		case r.Kind == "ConfigMap" && len(n.hosted) == 0:
			continue
		case r.Primary && !n.pools: // a ConfigMap says little about what it is for
			r.Primary, r.Optional = false, true
		}
		spaces := n.planes
		if r.Primary || slices.Contains([]string{"NodePool", "HostedCluster", "ConfigMap"}, r.Kind) {
			spaces = n.hosted
		}
		out = append(out, baseListing(r, spaces, n.fleet))
	}
	return out
}

// owners limits MachineSets to those of the MachineDeployments that are asked about;
// false when there are none.
func (n *baseNeeds) owners(r *source.Resource) bool {
	const most = 100 // a selector is part of a URL
	owned, err := labels.NewRequirement("cluster.x-k8s.io/deployment-name", operator.In, n.deployments)
	if err == nil && len(n.deployments) <= most {
		r.Labels = owned.String()
	}
	return len(n.deployments) > 0
}

// baseListing reads one namespace by itself and several with the whole cluster,
// but ConfigMaps, of which there are very many, only where the input is. Of a kind
// that is not installed yet nothing exists: the first sync of an application brings
// the API and the objects.
func baseListing(r source.Resource, spaces []string, everywhere bool) source.Listing {
	r.Optional = true
	spaces = lists.Filter(lists.Set(spaces), func(ns string) bool { return ns != "" })
	l := source.Listing{Resource: r, Otherwise: spaces}
	if r.Kind == "ConfigMap" || len(spaces) == 1 && !everywhere {
		l.Namespaces = spaces
	}
	return l
}

// InputProviderKind is named by a ResourceSet without its group.
var InputProviderKind = model.GroupKind{Group: "fluxcd.controlplane.io", Kind: "ResourceSetInputProvider"}
