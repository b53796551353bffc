package inventory

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file decides which pruned objects can affect machines. A dump, --base live and both preflights
// use it, so that they agree with a comparison of two git revisions, which sees every object.

// Relevance says whether pruning an object can affect machines.
type Relevance int

const (
	// Irrelevant is for an object such as a Service.
	Irrelevant Relevance = iota
	// Undecided is for an object whose content would tell, such as a ConfigMap that may hold a pool. If
	// that content is unavailable, the report names the object. Only an installer then needs an approval.
	Undecided
	// Relevant is for an object whose deletion the gate must judge, even if only its name is known.
	Relevant
)

// Settings are what the user has declared about kinds and add-ons.
type Settings struct {
	// MachineKinds are further kinds from which a controller creates machines.
	MachineKinds kinds.Set
	// Unrelated are the globs of --unrelated.
	Unrelated []string
}

// Classifier gives the Relevance of the objects that one change may prune.
type Classifier struct {
	settings Settings
	desired  []*model.Object
	// required is what pools and Clusters refer to.
	required *kinds.Required
}

// NewClassifier takes the objects after the change, and any further pools and Clusters that exist.
func NewClassifier(settings Settings, desired, existing []*model.Object) *Classifier {
	return &Classifier{settings: settings, desired: desired, required: kinds.NewRequired(slices.Concat(existing, desired))}
}

// OfName classifies an entry of an inventory.
func (c *Classifier) OfName(ref model.Reference) Relevance {
	switch gk := ref.GroupKind; {
	case gk == manifest.Secret && IsNodeContent(c.desired, ref):
		return Undecided // Losing an SSH key deletes no machine, and an annotation may protect the Secret.
	case c.deletesMachines(ref), c.required.Has(ref), c.isReadByMachines(ref):
		return Relevant
	case gk == manifest.ConfigMap, gk == model.ClusterClassKind, kinds.MakesSecret(gk):
		return Undecided
	case IsInstaller(gk) && !c.isDeclaredUnrelated(ref):
		return Undecided
	}
	return Irrelevant
}

// OfObject classifies an object that was read from a cluster or a dump.
func (c *Classifier) OfObject(o *model.Object) Relevance {
	switch gk := o.GroupKind(); {
	case c.OfName(o.Reference()) == Relevant, gk == model.ClusterClassKind, kinds.IsTemplate(gk), kinds.IsNodeConfig(o):
		return Relevant
	case slices.Contains(Kinds, gk):
		return Irrelevant // The objects in its own inventory are classified instead.
	case IsInstaller(gk):
		return c.ofInstaller(o)
	case kinds.EmbedsMachineManifest(o), c.isReadByMachines(kinds.SecretOf(o)):
		return Relevant
	}
	return Irrelevant
}

func (c *Classifier) ofInstaller(o *model.Object) Relevance {
	switch {
	case kinds.EmbedsMachineManifest(o):
		return Relevant
	case c.isDeclaredUnrelated(o.Reference(), o.Find("spec", "name").Text(), o.Find("spec", "chart").Text()):
		return Irrelevant
	case !manifest.IsWrapper(o.GroupKind()):
		return Relevant
	case EmbedsRelease(o):
		return Undecided // The inventory of that release is in another cluster.
	}
	if IsOpaqueWrapper(o) || len(manifest.DeletedNamespaces(o, nil)) > 0 {
		return Relevant
	}
	return Irrelevant
}

// IsInstaller reports whether deleting an object of the kind deletes objects that no inventory shows, as
// for a ManifestWork or a Giant Swarm App. A FluxInstance leaves its objects behind.
func IsInstaller(gk model.GroupKind) bool {
	return manifest.DefinesUnit(gk) && !slices.Contains(Kinds, gk) && gk != manifest.FluxInstance
}

// EmbedsRelease reports whether an object such as a ManifestWork holds a HelmRelease, Kustomization or the
// like, which only a comparison of git revisions renders.
func EmbedsRelease(o *model.Object) bool {
	if !manifest.IsWrapper(o.GroupKind()) {
		return false
	}
	embedded, _ := manifest.Unwrap(o)
	return slices.ContainsFunc(embedded, func(v model.Value) bool { return manifest.DefinesUnit(model.RefKind(v)) })
}

// EditsMachineRelease reports whether a manifest edits the releases in a stored wrapper, or their sources or values,
// and those suggest machines. Secrets and encrypted wrappers are left out, because they would always look edited.
func EditsMachineRelease(stored, written *model.Object) bool {
	if !EmbedsRelease(stored) || written.Find("sops").Exists() {
		return false
	}
	comparedContent := func(wrapper *model.Object) []string {
		embedded, _ := manifest.Unwrap(wrapper)
		return lists.SortedUnique(lists.FilterMap(embedded, func(v model.Value) (string, bool) {
			return fmt.Sprint(manifest.ScalarsByPath(v)), model.RefKind(v) != manifest.Secret
		}))
	}
	suggestsMachines := render.HasMachineValues(manifest.Canonical(stored.Find("spec")) + manifest.Canonical(written.Find("spec")))
	return suggestsMachines && !slices.Equal(comparedContent(stored), comparedContent(written))
}

func (c *Classifier) deletesMachines(ref model.Reference) bool {
	switch gk := ref.GroupKind; {
	case kinds.OwnsMachines(gk), kinds.IsHost(gk), manifest.IsDeletableNamespace(ref), kinds.AnyHasKind(c.settings.MachineKinds, gk):
		return true
	case gk == model.CRDKind:
		group := definedGroup(ref)
		isDeclared := slices.ContainsFunc(c.settings.MachineKinds, func(kind kinds.Link) bool { return kind.Group == group })
		return isDeclared || kinds.HasMachineKinds(group)
	}
	// A product such as Rancher turns the objects of its own kinds into Cluster API objects.
	return slices.Contains([]kinds.Role{kinds.InfrastructureCluster, kinds.InfrastructurePool, kinds.Product}, kinds.RoleOf(ref.GroupKind))
}

// definedGroup returns the API group of a CRD, whose name is PLURAL.GROUP.
func definedGroup(crd model.Reference) string { return kinds.ParseKind(crd.Name).Group }

// isReadByMachines reports whether a desired object still needs a Secret or ConfigMap, as a
// KubeadmConfigTemplate does in contentFrom, or a HostedCluster in sshKey.
func (c *Classifier) isReadByMachines(ref model.Reference) bool {
	if ref.GroupKind != manifest.Secret && ref.GroupKind != manifest.ConfigMap {
		return false
	}
	return ClusterAPIMentions(c.desired, ref.Name) || IsNodeContent(c.desired, ref)
}

// ClusterAPIMentions reports whether any Cluster API object mentions the name of a Secret or ConfigMap.
func ClusterAPIMentions(objects []*model.Object, name string) bool {
	return slices.ContainsFunc(objects, func(o *model.Object) bool {
		return kinds.IsMachineAPIGroup(o.Group()) && o.Group() != wellknown.HyperShiftGroup && o.Mentions(name)
	})
}

// IsNodeContent reports whether any HyperShift object puts the content of a Secret or ConfigMap on nodes.
func IsNodeContent(objects []*model.Object, ref model.Reference) bool {
	return slices.ContainsFunc(objects, func(o *model.Object) bool {
		return o.Group() == wellknown.HyperShiftGroup && slices.Contains(kinds.NodeContent(o), ref)
	})
}

func (c *Classifier) isDeclaredUnrelated(ref model.Reference, charts ...string) bool {
	id := render.ID{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
	globs := render.Renderer{Unrelated: c.settings.Unrelated}
	return globs.IsUnrelated(append(render.SpellingsOf(id), charts...)...)
}

// IsContainer reports whether Kubernetes deletes other objects along with one of the kind.
func IsContainer(gk model.GroupKind) bool { return manifest.IsNamespace(gk) || gk == model.CRDKind }

// CascadeDeleted returns those of the pools that are in a pruned Namespace, or in the API group of a pruned CRD.
func CascadeDeleted(pruned []model.Reference, pools []*model.Object) []*model.Object {
	containers := lists.Filter(pruned, func(ref model.Reference) bool { return IsContainer(ref.GroupKind) })
	return lists.Filter(pools, func(pool *model.Object) bool {
		return slices.ContainsFunc(containers, func(container model.Reference) bool {
			if container.GroupKind == model.CRDKind {
				return definedGroup(container) == pool.Group()
			}
			return manifest.IsDeletableNamespace(container) && container.Name == pool.Namespace
		})
	})
}

// IsOpaqueWrapper reports whether an object such as a ManifestWork holds a pool, or something else that is not evaluated.
func IsOpaqueWrapper(o *model.Object) bool {
	if !manifest.IsWrapper(o.GroupKind()) {
		return false
	}
	_, isUnderstood := manifest.Unwrap(o)
	return !isUnderstood
}

// IsAppliedWrapper reports whether a cluster or dump already has exactly this opaque wrapper. That proves
// nothing for one whose manifests take values from other objects, through references or templates.
func IsAppliedWrapper(o *model.Object, cluster *model.Snapshot) bool {
	stored, found := cluster.Get(o.GroupKind(), o.Namespace, o.Name)
	if !found || !IsOpaqueWrapper(o) {
		return false
	}
	spec := manifest.Canonical(o.Find("spec"))
	hasTemplates := o.Group() == wellknown.OCMPolicyGroup && strings.Contains(spec, "{{")
	return !hasTemplates && !o.Find("spec", "references").Exists() && spec == manifest.Canonical(stored.Find("spec"))
}
