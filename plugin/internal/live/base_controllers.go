package live

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// readControllers finds out which releases of Cluster API, its providers or HyperShift are running, because
// upgrading one can replace machines. installers are the manifests under check that install such a
// controller. For each, it reads the live object, and the Deployment that it leads to.
//
// A forbidden read is only a warning, so that a role without this permission still works.
func (conn *Connection) readControllers(ctx context.Context, c *source.Cluster, installers []*model.Object) (*source.Reading, error) {
	var refs []model.Reference
	var configMaps []source.Listing
	for _, o := range installers {
		installer := install.Of(o)
		if deployment, generates := installer.GeneratedDeployment(); generates {
			refs = append(refs, deployment)
		}
		switch {
		case installer.IsAddOnSetting(): // This ConfigMap configures the add-on that installs the controller.
			configMaps = append(configMaps, listingOfConfigMap(o))
		case installer.Form == install.InstallJob: // A Job may be gone once it has finished.
		default:
			refs = append(refs, o.Reference())
		}
	}

	running, err := c.FollowAll(ctx, lists.Distinct(refs), install.ReleaseEvidence)
	if err != nil {
		return nil, err
	}
	listed, err := c.List(ctx, configMaps)
	if err != nil {
		return nil, err
	}
	running.Add(listed)

	for _, p := range running.Snapshot().Problems() {
		fmt.Fprintf(conn.log, "Warning: upgrades of controllers are not checked: %s; %s.\n", p.Message, p.How)
	}
	return running, nil
}

// listingOfConfigMap requests one ConfigMap as a list, because the RBAC roles do not grant get on them.
func listingOfConfigMap(o *model.Object) source.Listing {
	r := source.ConfigMapResource()
	r.Suffices = o.Name                  // List only the object of this name.
	r.Evidence = install.ReleaseEvidence // This is the id of the report's note if the list is forbidden.
	return source.Listing{Resource: r, Namespaces: []string{o.Namespace}}
}

// relevantControllerRefs says where to look for the controllers that the manifests do not install, but whose
// release decides what a change does. Each release of Cluster API and its kubeadm providers supports only some
// Kubernetes versions and upgrades, and older releases of HyperShift roll NodePools for more edits.
func relevantControllerRefs(desired *model.Snapshot, needs *listNeeds) []model.Reference {
	var controllers []string
	hasVersion := slices.ContainsFunc(desired.All(), install.HasControlPlaneVersion)
	if hasVersion || len(needs.deployments) > 0 || slices.ContainsFunc(desired.All(), install.HasPins) {
		controllers = append(controllers, "cluster-api", "bootstrap-kubeadm")
	}
	if hasVersion {
		controllers = append(controllers, install.KubeadmControlPlane)
	}
	if needs.hasNodePools {
		controllers = append(controllers, install.HyperShift)
	}
	return lists.FlatMap(controllers, func(name string) []model.Reference { return install.DefaultObjects(provider.ControllerLabelled(name)) })
}

// appendLiveObjects appends the referenced objects to running, unless they are absent, forbidden or
// already there.
func appendLiveObjects(ctx context.Context, c *source.Cluster, running []*model.Object, refs []model.Reference) ([]*model.Object, error) {
	for _, ref := range refs {
		if slices.ContainsFunc(running, func(o *model.Object) bool { return o.Reference() == ref }) {
			continue
		}
		o, found, err := c.Follow(ctx, ref)
		if err != nil {
			return nil, err
		}
		if found {
			running = append(running, o)
		}
	}
	return running, nil
}

// addControllerChanges requests all pools that the changed controllers manage, in every namespace.
func (n *listNeeds) addControllerChanges(changes []advisory.Change) {
	for _, c := range changes {
		n.allNamespaces = true
		if c.Controller.ManagesAny([]string{model.NodePoolKind.Kind}) {
			n.hasNodePools = true
		} else {
			n.hasClusterAPI = true
		}
	}
}
