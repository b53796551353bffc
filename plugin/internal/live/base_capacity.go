package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// addCapacity adds to r the bare-metal hosts and IP pools from which the desired machines are supplied.
// A rollout that creates a machine before it deletes one stalls if no host or address is free. They are
// found by following references, for example:
//
//	MachineDeployment -> Metal3MachineTemplate -> Metal3DataTemplate -> IPPool
//
// A forbidden read is no error, and only causes a note.
func addCapacity(ctx context.Context, c *source.Cluster, desired *model.Snapshot, r *source.Reading) error {
	live := r.Snapshot()
	templates, err := c.FollowAll(ctx, claimingTemplates(desired, live), capacity.NoteID)
	if err != nil {
		return err
	}
	r.Add(templates)

	// Repeat, because a listed Metal3DataTemplate may name another kind of IP pool.
	toSearch := slices.Concat(desired.All(), live.All(), templates.Snapshot().All())
	listedKinds := map[string]bool{}
	for len(toSearch) > 0 {
		more, err := c.List(ctx, capacityListings(c, toSearch, listedKinds))
		if err != nil {
			return err
		}
		r.Add(more)
		toSearch = more.Snapshot().All()
	}
	return nil
}

// claimingTemplates lists the unread machine templates and infrastructure clusters that say which hosts
// and addresses the machines claim.
func claimingTemplates(desired, live *model.Snapshot) []model.Reference {
	var out []model.Reference
	for _, o := range desired.All() {
		refs := manifest.References(o)
		if cluster, ok := live.Get(model.ClusterKind, o.Namespace, model.Clusters{}.Of(o)); ok {
			refs = append(refs, manifest.References(cluster)...)
		}

		for _, ref := range refs {
			_, claimsCapacity := provider.ClaimsOf(ref.Kind)
			_, isRead := live.Get(ref.GroupKind, ref.Namespace, ref.Name)
			if !isRead && (claimsCapacity || provider.DefinesAddresses(ref.Kind)) {
				out = append(out, ref)
			}
		}
	}
	return lists.Distinct(out)
}

// capacityListings returns the list requests for the hosts and IP pools that the objects may claim. It
// skips the kinds in listedKinds, and adds the others to it.
func capacityListings(c *source.Cluster, objects []*model.Object, listedKinds map[string]bool) []source.Listing {
	namespaces := map[string][]string{}
	for _, o := range objects {
		for _, kind := range capacityKinds(o) {
			namespaces[kind] = append(namespaces[kind], o.Namespace)
		}
	}

	var out []source.Listing
	for _, r := range source.CheckResources() {
		isCapacityKind := r.Evidence == capacity.NoteID // Each kind names the note for a failure to read it.
		if !isCapacityKind || listedKinds[r.Kind] || len(namespaces[r.Kind]) == 0 {
			continue
		}
		listedKinds[r.Kind] = true
		r.Prefer = c.Versions[r.GroupKind()] // This API version is read if the cluster serves it.
		const needsAllNamespaces = false
		out = append(out, baseListing(r, namespaces[r.Kind], needsAllNamespaces))
	}
	return out
}

// capacityKinds names the kinds from which an object's machines may claim hosts or addresses. It
// searches the whole text, since a patch or a variable can name an IP pool.
func capacityKinds(o *model.Object) []string {
	if !kinds.DescribesMachines(o.GroupKind()) {
		return nil
	}

	var (
		metal3IPPool          = capacity.Metal3PoolKind.Kind
		inClusterIPPool       = capacity.InClusterIPPoolKind.Kind
		globalInClusterIPPool = capacity.GlobalPoolKind.Kind
	)

	var out []string
	claims, _ := provider.ClaimsOf(o.Kind)
	// Tinkerbell's Hardware is never listed: it holds the bootstrap data of its machine.
	if claims.HostKind != "" && claims.HostKind != capacity.HardwareKind.Kind {
		out = append(out, claims.HostKind)
	}
	// Metal3's machines name their IP pools indirectly, in a Metal3DataTemplate.
	if dataTemplate := claims.Via; dataTemplate.Kind != "" && o.Mentions(dataTemplate.Field) {
		out = append(out, dataTemplate.Kind, metal3IPPool)
	}

	if o.Mentions(globalInClusterIPPool) {
		out = append(out, globalInClusterIPPool)
	}
	if o.Mentions(inClusterIPPool) || provider.DefinesAddresses(o.Kind) {
		out = append(out, inClusterIPPool)
	}
	return out
}
