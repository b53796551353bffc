package live

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	operator "k8s.io/apimachinery/pkg/selection"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/modulevars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// listNeeds says what must be listed in a management cluster to compare some manifests with it. A check
// of one MachineDeployment lists only Cluster API's kinds in that namespace, not the whole fleet.
type listNeeds struct {
	// allNamespaces is true if the manifests change a controller, which affects all its pools.
	allNamespaces bool

	// These are for Cluster API.
	hasClusterAPI     bool
	hasClusterClass   bool // a ClusterClass, or one of its templates
	clusterNamespaces []string
	deployments       []string // the names of the MachineDeployments

	// These are for HyperShift.
	hasNodePools           bool
	hasNodeConfig          bool     // a ConfigMap or SSH key that a NodePool may use
	hostedNamespaces       []string // where users put HostedClusters and NodePools, such as "clusters"
	controlPlaneNamespaces []string // where HyperShift creates their machines, such as "clusters-prod"
}

func listNeedsOf(desired *model.Snapshot) *listNeeds {
	needs := &listNeeds{}
	for _, object := range desired.All() {
		needs.add(object)
	}
	return needs
}

func (n *listNeeds) add(o *model.Object) {
	switch gk := o.GroupKind(); {
	case gk == model.NodePoolKind:
		n.addHostedCluster(o.Namespace, o.Get("spec", "clusterName").Text())
	case gk == nodepool.HostedClusterKind:
		n.addHostedCluster(o.Namespace, o.Name)
	case gk == nodepool.ConfigMapKind && modulevars.HasLabel(o): // The pools that read it may be delivered separately.
		n.hasClusterAPI = true
		n.clusterNamespaces = append(n.clusterNamespaces, o.Namespace)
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

func (n *listNeeds) addHostedCluster(namespace, cluster string) {
	n.hasNodePools = true
	n.hostedNamespaces = append(n.hostedNamespaces, namespace)
	n.controlPlaneNamespaces = append(n.controlPlaneNamespaces, hosted.ControlPlaneNamespace(namespace, cluster))
}

// addUsers adds the needs of the listed objects that use a manifest, and reports whether there is more to list.
// A template does not show that a ClusterClass refers to it, nor a ConfigMap that it configures a NodePool.
func (n *listNeeds) addUsers(desired, listed *model.Snapshot) (needsMore bool) {
	isDesired := func(ref model.Reference) bool {
		return desired.Find(ref) != nil
	}
	usesManifest := func(class *model.Object) bool { return slices.ContainsFunc(manifest.References(class), isDesired) }
	hasAllClusters := listed.Complete(model.ClusterKind, "")
	if !n.hasClusterClass && !hasAllClusters && slices.ContainsFunc(listed.List(model.ClusterClassKind, ""), usesManifest) {
		n.hasClusterClass, needsMore = true, true
	}

	if n.looksForNodePools() {
		for _, pool := range listed.List(model.NodePoolKind, "") {
			if slices.Contains(n.hostedNamespaces, pool.Namespace) {
				n.add(pool)
				needsMore = true
			}
		}
	}
	return needsMore
}

// looksForNodePools reports whether the manifests have ConfigMaps beside Cluster API's objects, and no NodePool.
// Those are usually add-ons, so HyperShift's other kinds are listed only if their namespace has a NodePool.
func (n *listNeeds) looksForNodePools() bool {
	return n.hasNodeConfig && n.hasClusterAPI && !n.hasNodePools
}

// listings returns the list requests.
func (n *listNeeds) listings() []source.Listing {
	var out []source.Listing
	if n.hasClusterAPI {
		out = n.clusterAPIListings()
	}
	switch {
	case n.looksForNodePools():
		nodePools := source.PoolResources()[0]
		nodePools.Primary, nodePools.Evidence = false, evidence.OptionalRead
		out = append(out, baseListing(nodePools, n.hostedNamespaces, false))
	case n.hasNodePools, n.hasNodeConfig:
		out = append(out, n.hyperShiftListings()...)
	}
	return out
}

func (n *listNeeds) clusterAPIListings() []source.Listing {
	// The Clusters of a ClusterClass may be in any namespace.
	everywhere := n.hasClusterClass || n.allNamespaces

	var out []source.Listing
	for _, resource := range source.TopologyResources() {
		if !resource.List { // This kind is read by name.
			continue
		}
		namespaces := n.clusterNamespaces
		switch resource.Kind {
		case "MachineSet":
			if len(n.deployments) == 0 {
				continue
			}
			resource = limitedToDeployments(resource, n.deployments)
		case "MachineDeployment": // One request also serves those that HyperShift creates.
			namespaces = slices.Concat(namespaces, n.controlPlaneNamespaces)
		}
		out = append(out, baseListing(resource, namespaces, everywhere))
	}
	return out
}

func (n *listNeeds) hyperShiftListings() []source.Listing {
	var out []source.Listing
	for _, resource := range source.NodePoolResources() {
		if resource.Kind == "MachineDeployment" && n.hasClusterAPI { // clusterAPIListings has them.
			continue
		}
		if resource.Kind == "ConfigMap" && len(n.hostedNamespaces) == 0 {
			continue
		}
		if !n.hasNodePools {
			// A Primary kind that cannot be listed fails the run. That would be wrong for a lone ConfigMap,
			// which may have nothing to do with HyperShift.
			resource.Primary = false
		}

		namespaces := n.controlPlaneNamespaces
		isWrittenByUsers := resource.Primary || slices.Contains([]string{"NodePool", "HostedCluster", "ConfigMap"}, resource.Kind)
		if isWrittenByUsers {
			namespaces = n.hostedNamespaces
		}
		out = append(out, baseListing(resource, namespaces, n.allNamespaces))
	}
	return out
}

// limitedToDeployments adds a label selector for the named MachineDeployments, if they fit into one.
func limitedToDeployments(machineSets source.Resource, deployments []string) source.Resource {
	const maxNames = 100 // A selector is part of a URL.
	owned, err := labels.NewRequirement(wellknown.MachineDeploymentNameLabel, operator.In, deployments)
	if err == nil && len(deployments) <= maxNames {
		machineSets.Labels = owned.String()
	}
	return machineSets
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
