package evaluate

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The folder of a generator may define Applications, or another ApplicationSet. The folder is also rendered by
// itself, which shows what those deliver:
//
//	sites/hub/services.yaml   an ApplicationSet for the list [pools, wiki], to which the change adds chat
//	services/chat             a Deployment and a ConfigMap
//
// Only the Application chat changes, so its objects are judged in place of services.yaml.

// folderRevision is one revision of an ApplicationSet whose folders build exactly.
type folderRevision struct {
	appSet *target.Unit
	items  []render.GapItem
	// units are all those of the revision.
	units []*target.Unit
}

func definesApplications(item render.GapItem) bool {
	return item.Object != nil && (item.Object.GroupKind() == manifest.Application || item.Object.GroupKind() == manifest.ApplicationSet)
}

// changedApplications lists the Applications of an item that the other revision lacks, or has in another form. ok is
// false if they are not all known.
func (r folderRevision) changedApplications(item render.GapItem, other folderRevision) (changed []*target.Unit, ok bool) {
	applications, ok := r.applicationsOf(item)
	if !ok {
		return nil, false
	}

	// Any other edit of an ApplicationSet, such as of its sync policy, may affect all of its Applications.
	counterparts := other.itemsNamedLike(item)
	if len(counterparts) != 1 || len(r.itemsNamedLike(item)) != 1 || !differOnlyInGenerators(item.Object, counterparts[0].Object) {
		return applications, true
	}
	others, ok := other.applicationsOf(counterparts[0])
	return lists.Filter(applications, func(app *target.Unit) bool {
		return !slices.ContainsFunc(others, func(old *target.Unit) bool { return manifest.Equal(app.Definition.Object, old.Definition.Object) })
	}), ok
}

// applicationsOf finds the item where its folder is rendered by itself. There is no such place if the folder is in
// another repository, or if the ApplicationSet patches the item.
func (r folderRevision) applicationsOf(item render.GapItem) (applications []*target.Unit, ok bool) {
	i := slices.IndexFunc(r.units, func(u *target.Unit) bool {
		return isControllerManaged(u) && u.Name == item.Object.Name && manifest.Equal(u.Definition.Object, item.Object.Object)
	})
	switch {
	case i < 0 || !isRenderedInFull(r.units[i]):
		return nil, false
	case r.units[i].Kind == manifest.Application.Kind:
		return []*target.Unit{r.units[i]}, true
	}
	appSet := r.units[i]
	return appSet.Children, len(appSet.Children) == len(appSet.Objects)
}

// itemsNamedLike lists the definitions of an object that the same Applications apply.
func (r folderRevision) itemsNamedLike(item render.GapItem) []render.GapItem {
	return lists.Filter(r.items, func(own render.GapItem) bool {
		return render.HaveSameSource(own, item) && own.Object != nil && own.Object.Link() == item.Object.Link()
	})
}

func differOnlyInGenerators(a, b *render.Object) bool {
	return manifest.Canonical(a.Value, "spec") == manifest.Canonical(b.Value, "spec") &&
		manifest.Canonical(a.Find("spec"), "generators") == manifest.Canonical(b.Find("spec"), "generators")
}

func isRenderedInFull(u *target.Unit) bool {
	return !u.Pending && len(u.Gaps) == 0 && !u.Excluded && !u.NotApplied
}

// applicationsAreHarmless reports whether no pool depends on the Applications that a changed item adds, edits or removes.
func (f *gapFinder) applicationsAreHarmless(item render.GapItem, own, other folderRevision, users objectUsers) bool {
	applications, ok := own.changedApplications(item, other)
	if !ok {
		return false
	}
	// A second ApplicationSet of a name overwrites the first, which then loses its Applications.
	isNew := len(other.itemsNamedLike(item)) != 1 || len(own.itemsNamedLike(item)) != 1
	if isNew && mayReplaceDefinition(item.Object.Name, item, own.appSet, users) {
		return false
	}
	for _, app := range applications {
		if !isRenderedInFull(app) || mayReplaceDefinition(app.Name, item, own.appSet, users) {
			return false
		}
		if slices.ContainsFunc(app.Objects, func(o *render.Object) bool { return f.poolsMayDependOn(o, own.appSet, users) }) {
			return false
		}
	}
	return true
}

// mayReplaceDefinition reports whether a name may be that of an Application with pools, or of the one that applies the
// item's folder. Argo CD would overwrite that Application, and prune its objects.
func mayReplaceDefinition(name string, item render.GapItem, appSet *target.Unit, users objectUsers) bool {
	if slices.ContainsFunc(users.definitions, func(definition *model.Object) bool { return definition.Name == name }) {
		return true
	}
	return slices.ContainsFunc(lists.FlatMap(appSet.Gaps, render.PossibleSources), func(source render.PossibleSource) bool {
		if generated := source.Application.Name; appset.HasFixedText(generated) {
			return render.GlobsOverlap(appset.NameGlob(generated), name)
		}
		return name == path.Base(item.Folder) // The template has the name {{name}}.
	})
}

// poolsMayDependOn judges an object that an Application of a generator's folder delivers.
func (f *gapFinder) poolsMayDependOn(o *render.Object, appSet *target.Unit, users objectUsers) bool {
	switch gk := o.GroupKind(); {
	case manifest.IsNamespace(gk):
		namespace := render.NamespacePattern{Name: o.Name}
		return f.poolNamespaces().mayInclude(namespace) || f.supportingNamespaces().mayInclude(namespace)
	case manifest.ContentOf(gk) == manifest.ConfigMapsAndSecrets:
		return !isOrdinaryConfiguration(o) || f.mayContainDependency(appSet, []kinds.Link{o.Link()}) || users.mayNeed(o)
	case gk == manifest.CRD, manifest.ContentOf(gk) == manifest.Definitions, manifest.IsUnit(o.Object), kinds.IsHost(gk):
		return true
	}
	return kinds.MachineRelated(o.Object) || kinds.AnyHasKind(f.machineKinds, o.GroupKind()) || install.InstallsController(o.Object)
}
