package live

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/access"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/modulevars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Base reads the live objects that the desired manifests are compared with, to tell whether applying them
// replaces machines. For a MachineDeployment, those include its live version, its Cluster, its MachineSets
// and its templates. If no manifest can affect machines, the cluster is not contacted.
//
// machineKinds are further kinds that the user's settings declare to affect machines.
func (conn *Connection) Base(ctx context.Context, desired *model.Snapshot, machineKinds kinds.Set) (State, error) {
	// Clusters and pools are listed, and other objects are read by name.
	needs := listNeedsOf(desired)
	named := comparedByName(desired, machineKinds)
	installers := lists.Filter(desired.All(), install.InstallsController)
	if len(needs.listings())+len(named)+len(installers) == 0 && !slices.ContainsFunc(desired.Kinds(), manifest.IsWrapper) {
		return State{Snapshot: model.NewBuilder().Snapshot()}, nil
	}

	c, err := conn.Open()
	if err != nil {
		return State{}, err
	}
	progress := NewProgress(conn.log, "reading cluster "+cmp.Or(c.Context, "(no context)"))
	defer progress.Stop()
	c.Read = progress.Add
	c.Versions = apiVersionsOf(desired)

	// Read the running Cluster API and HyperShift controllers, whose upgrade can roll any pool.
	controllers, err := conn.readControllers(ctx, c, installers)
	if err != nil {
		return State{}, err
	}
	running := controllers.Snapshot().All()
	needs.addControllerChanges(advisory.Changes(running, desired.All()))
	running, err = appendLiveObjects(ctx, c, running, relevantControllerRefs(desired, needs))
	if err != nil {
		return State{}, err
	}

	reading, err := c.List(ctx, needs.listings())
	if err == nil && needs.addUsers(desired, reading.Snapshot()) {
		reading, err = c.List(ctx, needs.listings())
	}
	if err != nil {
		return State{}, err
	}

	// Read the templates that pools refer to. After a controller change, advisories ask about those of all live pools.
	var forAdvisories []model.Reference
	if needs.hasClusterAPI {
		listed := reading.Snapshot()
		named = append(named, rollout.References(desired, listed)...)
		if needs.allNamespaces {
			forAdvisories = rollout.References(listed.With(desired.All()...), listed)
		}
	}
	isConfigMap := func(ref model.Reference) bool { return ref.GroupKind == manifest.ConfigMap }
	configMaps, forbidden, err := getOrListAll(ctx, c, lists.Filter(named, isConfigMap))
	if err != nil {
		return State{}, err
	}
	named = append(slices.DeleteFunc(named, isConfigMap), forbidden...) // readByName records the refusal.
	if err := readByName(ctx, c, desired, named, forAdvisories, reading); err != nil {
		return State{}, err
	}
	if err := addCapacity(ctx, c, desired, reading); err != nil {
		return State{}, err
	}
	deployed, err := readDeployedNodePoolConfig(ctx, c, desired, reading)
	if err != nil {
		return State{}, err
	}
	wrappers, unread, err := readWrappers(ctx, c, desired)
	if err != nil {
		return State{}, err
	}
	reading.Add(controllers) // This adds the forbidden reads, which the report mentions.
	stored := reading.Snapshot()
	converted := readInManifestVersions(ctx, c, desired, stored, needs.listings())
	if err := ctx.Err(); err != nil {
		return State{}, err
	}
	return State{
		Snapshot:     WithAbsent(stored.With(slices.Concat(converted, running, deployed, configMaps.All())...), wrappers),
		NotEvaluated: append(lists.Map(reading.Absent(), absentAPINote), lists.Map(unread, unreadWrapperNote)...),
		UnreadWrappers: lists.FlatMap(unread, func(refused model.Problem) []model.Reference {
			return lists.FilterMap(desired.List(refused.Kind, ""), func(o *model.Object) (model.Reference, bool) { return o.Reference(), !manifest.IsUnit(o) })
		}),
	}, nil
}

// readWrappers returns the live ManifestWorks and the like that hold a pool, and that stay as they are or
// lose their last pool. Any other that holds a pool counts as new, as stored approvals expect. It also returns
// those in which a release of machines is edited.
// Our roles cannot read these kinds, which may embed Secrets.
func readWrappers(ctx context.Context, c *source.Cluster, desired *model.Snapshot) (stored []*model.Object, unread []model.Problem, err error) {
	for _, gk := range lists.Filter(desired.Kinds(), manifest.IsWrapper) {
		wrappers := desired.List(gk, "")
		reading, err := c.FollowAll(ctx, lists.Map(wrappers, (*model.Object).Reference), "")
		if err != nil {
			return nil, nil, err
		}
		found := reading.Snapshot()
		for _, o := range wrappers {
			old, exists := found.Get(gk, o.Namespace, o.Name)
			losesPools := exists && inventory.IsOpaqueWrapper(old) && !inventory.IsOpaqueWrapper(o)
			editsRelease := exists && !inventory.IsOpaqueWrapper(o) && inventory.EditsMachineRelease(old, o)
			if losesPools || inventory.IsAppliedWrapper(o, found) || editsRelease {
				stored = append(stored, old)
			}
		}
		if refusal, isRefused := Refusal(found, gk); isRefused {
			unread = append(unread, refusal)
		}
	}
	return stored, unread, nil
}

func unreadWrapperNote(refused model.Problem) model.NotEvaluated {
	return model.NotEvaluated{
		ID:      evidence.EmbeddedPools,
		Because: "the role cannot read any " + refused.Kind.Kind + ", so a pool inside one always counts as edited, and its removal may go unnoticed",
		How:     access.Advice(refused.Refusal),
	}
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

// comparedByName lists the objects that can affect machines and that the listings do not cover. Without
// their live state, an edit would look like a new object.
func comparedByName(desired *model.Snapshot, machineKinds kinds.Set) []model.Reference {
	var out []model.Reference
	related := kinds.NewIndirectInputs(desired.All())
	isVariableSource := map[model.Reference]bool{}
	for _, object := range desired.All() {
		for _, source := range provider.AppliedVariableSources(object) {
			isVariableSource[source.Holder(object.Namespace)] = true
		}
	}
	for _, object := range desired.All() {
		switch gk := object.GroupKind(); {
		case kinds.IsMachineAPIGroup(gk.Group): // These are listed, or read because a pool refers to them.
		case manifest.IsUnit(object): // Connection.State reads Kustomizations, HelmReleases and Applications.
		case gk == manifest.Secret: // Its values are never read.
		case gk == manifest.ConfigMap && modulevars.HasLabel(object), isVariableSource[object.Reference()]:
			out = append(out, object.Reference())
		case gk == InputProviderKind, kinds.AnyHasKind(machineKinds, gk), kinds.MachineRelated(object):
			out = append(out, object.Reference())
		case related.WhyMachineRelated(object.Reference(), kinds.SecretOf(object)) != "":
			out = append(out, object.Reference())
		}
	}
	return out
}

// InputProviderKind is the kind that a Flux ResourceSet refers to without naming its group.
var InputProviderKind = model.GroupKind{Group: wellknown.FluxOperatorGroup, Kind: "ResourceSetInputProvider"}
