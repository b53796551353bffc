package gaps

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// objectUsers are the objects through which a ConfigMap, Secret or Namespace can affect machines.
type objectUsers struct {
	// machines are pools, their templates and hosts, including those in the folders of generators.
	machines []*model.Object
	// definitions are the Flux and Argo CD objects that may deliver pools.
	definitions []*model.Object
	// inexactSources are the charts of generators, and their folders that do not build exactly.
	inexactSources []render.GapItem
	// generatorInputs configure the ApplicationSets that may deliver pools.
	generatorInputs []kinds.Link
}

func (f *finder) findObjectUsers() objectUsers {
	var users objectUsers
	shapesMachines := f.machineKinds.ShapesMachines
	for _, u := range f.change.Units.HeadAndBase() {
		inFolders := lists.FilterMap(gapItems(u), func(item render.GapItem) (*render.Object, bool) { return item.Object, item.Object != nil })
		for _, o := range slices.Concat(u.Objects, inFolders) {
			if shapesMachines(o.Object) || kinds.IsHost(o.GroupKind()) {
				users.machines = append(users.machines, o.Object)
			}
		}
		for _, gap := range u.Gaps {
			if !gap.Excluded {
				users.inexactSources = append(users.inexactSources, lists.Filter(gap.Items, func(item render.GapItem) bool { return item.Object == nil })...)
			}
		}
		if u.IsControllerManaged() && target.MayDeliverPools(u, shapesMachines) {
			users.definitions = append(users.definitions, u.Definition.Object)
			if u.Kind == manifest.ApplicationSet.Kind {
				users.generatorInputs = append(users.generatorInputs, generatorInputs(u)...)
			}
		}
	}
	return users
}

// mayNeed reports whether any of the users may need an object. It ignores namespaces, because an Application that was
// not generated may set any.
func (users objectUsers) mayNeed(o *render.Object) bool {
	return slices.ContainsFunc(users.inexactSources, func(source render.GapItem) bool { return source.MayUse(o) }) ||
		slices.Contains(users.generatorInputs, o.Link()) ||
		slices.ContainsFunc(users.machines, func(user *model.Object) bool { return hasValue(user, o.Link().Name) })
}

// generatorInputs lists the objects that decide which Applications a set has: the controller's settings, and
// the ConfigMaps of its generators.
func generatorInputs(set *target.Unit) []kinds.Link {
	lookedUp := lists.Map(set.LookedUpObjects, func(ref model.Reference) kinds.Link { return kinds.Link{Kind: ref.Kind, Name: ref.Name} })
	return append(lookedUp, argocd.GeneratorConfigMaps(set.Definition.Find("spec"))...)
}

// hasValue reports whether an object has a name as a value outside its metadata, or in an embedded document.
func hasValue(o *model.Object, name string) bool {
	if !o.Mentions(name) {
		return false
	}
	found := false
	for key, field := range o.Fields() {
		if key == "metadata" {
			continue
		}
		manifest.VisitScalars(field, func(v model.Value) {
			isDocument := strings.ContainsAny(v.Text(), "\n{")
			found = found || v.Text() == name || isDocument && slices.Contains(render.NamesInText(v.Text()), name)
		})
	}
	return found
}
