package install

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// completeTarget finds out what `preflight init argocd --application` names, and takes the project and
// the namespaces of the generated PreSync hook from it, unless flags give them:
//
//	--application prod-*  All Applications that match share one hook.
//	--application fleet   The Application fleet gets a hook. If there is none, the Applications of the
//	                      ApplicationSet fleet share one.
//
// A name is looked up in the cluster, and then in the repository. If neither has it, the defaults apply.
func (c *hookCompleter) completeTarget(ctx context.Context) error {
	apps := c.listLive(ctx, manifest.Application)
	if c.hook.ArgoCD.Pattern != "" {
		return c.completePattern(apps)
	}

	app, err := c.findByTargetName(apps)
	if err != nil {
		return err
	}
	set, err := c.findByTargetName(c.listLive(ctx, manifest.ApplicationSet))
	if err != nil && app == nil { // An ambiguous ApplicationSet does not matter if the name is an Application's.
		return err
	}
	if app == nil && set == nil {
		if app, set, err = c.targetInRepository(); err != nil {
			return err
		}
	}

	switch {
	case app != nil:
		c.completeApplication(app, set)
	case set != nil:
		return c.completeSet(set, apps)
	}
	return nil
}

func (c *hookCompleter) listLive(ctx context.Context, kind model.GroupKind) []*model.Object {
	if c.cluster == nil {
		return nil
	}
	objects, err := c.cluster.ArgoObjects(ctx, kind)
	c.warnIfReadFailed(err, "the "+kind.Kind+"s", "--project")
	return objects
}

func (c *hookCompleter) findByTargetName(objects []*model.Object) (*model.Object, error) {
	found, err := c.inOneNamespace(lists.Filter(objects, func(o *model.Object) bool { return o.Name == c.hook.Target.Name }))
	if len(found) == 0 {
		return nil, err
	}
	return found[0], nil
}

// inOneNamespace narrows objects down to one namespace: the one that the flags name, or else "argocd",
// or else the only one. It fails if several namespaces remain.
func (c *hookCompleter) inOneNamespace(objects []*model.Object) ([]*model.Object, error) {
	objectsIn := func(namespace string) []*model.Object {
		return lists.Filter(objects, func(o *model.Object) bool { return o.Namespace == namespace })
	}
	if given := cmp.Or(c.hook.Target.Namespace, c.hook.ArgoCD.Namespace); given != "" {
		return objectsIn(given), nil
	}
	if inDefault := objectsIn(defaultArgoNamespace); len(inDefault) > 0 {
		return inDefault, nil
	}

	namespaces := lists.SortedUnique(lists.Map(objects, func(o *model.Object) string { return o.Namespace }))
	if len(namespaces) > 1 {
		return nil, fmt.Errorf("several namespaces have an %s %s (%s): use --application NAMESPACE/NAME",
			objects[0].Kind, cmp.Or(c.hook.ArgoCD.Pattern, c.hook.Target.Name), strings.Join(namespaces, ", "))
	}
	return objects, nil
}

// completeApplication fills in the hook for a single Application. setOfSameName may be nil.
func (c *hookCompleter) completeApplication(app, setOfSameName *model.Object) {
	c.applications = []*model.Object{app}
	c.takeNamespacesFrom(app)
	c.hook.ArgoCD.Project = cmp.Or(c.hook.ArgoCD.Project, projectOf(app))

	// A live Application names its set in an owner reference. For one from the repository, the renderer knows.
	set := cmp.Or(inspect.ApplicationSetOf(app), generatingSetOf(app))
	if set != "" && set != app.Name {
		c.notef("Warning: ApplicationSet %s generates Application %s, and undoes any edit of that Application. To install the preflight for the whole ApplicationSet, pass %s.", set, app.Name, shell.Command("--application %s", app.Namespace+"/"+set))
	}
	if setOfSameName != nil {
		c.notef("Generating the preflight for the Application %s. For the ApplicationSet of that name, pass the pattern of its Applications: --application %s.", app.Name, shell.Quote(namePatternOf(setOfSameName)))
	}
}

func (c *hookCompleter) takeNamespacesFrom(o *model.Object) {
	c.hook.Target.Namespace = cmp.Or(c.hook.Target.Namespace, o.Namespace)
	c.hook.ArgoCD.Namespace = cmp.Or(c.hook.ArgoCD.Namespace, o.Get("status", "controllerNamespace").Text())
}

// completePattern fills in a hook that all Applications matching a pattern share.
func (c *hookCompleter) completePattern(apps []*model.Object) error {
	if c.cluster == nil {
		apps = c.matchingAppsInRepository()
	}

	pattern := c.hook.ArgoCD.Pattern
	members, err := c.inOneNamespace(lists.Filter(apps, func(app *model.Object) bool { return inspect.MatchesPattern(pattern, app.Name) }))
	switch {
	case err != nil:
		return err
	case len(members) > 0:
		c.notef("The pattern matches %s.", lists.JoinAtMost(lists.Map(members, func(app *model.Object) string { return app.Name }), 5))
	case c.cluster != nil:
		c.notef("Warning: no Application in this cluster matches %s.", pattern)
	default:
		c.notef("Found no Application that matches %s. Assuming --project %s.", pattern, cmp.Or(c.hook.ArgoCD.Project, "default"))
	}
	return c.completeFromMembers(members)
}

// completeSet fills in a hook that the Applications of an ApplicationSet share.
func (c *hookCompleter) completeSet(set *model.Object, apps []*model.Object) error {
	argo := c.hook.ArgoCD
	c.applicationSet = set
	argo.Set = true
	argo.Pattern = namePatternOf(set)
	c.takeNamespacesFrom(set)

	members := lists.Filter(apps, func(app *model.Object) bool { return inspect.Generates(set, app) })
	if err := c.completeFromMembers(members); err != nil {
		return err
	}

	project := c.projectOfSet(set)
	if isInvalidName(project) { // It is a template, such as {{.project}}.
		return fmt.Errorf("ApplicationSet %s has a variable for its project, and the Job's token belongs to one project: name that project with --project", set.Name)
	}
	argo.Project = project
	return nil
}

// projectOfSet returns the project that is already known, or else that of the set's template, which may
// be a variable.
func (c *hookCompleter) projectOfSet(set *model.Object) string {
	return cmp.Or(c.hook.ArgoCD.Project, set.Get("spec", "template", "spec", "project").Text())
}

// completeFromMembers takes the namespaces and the project from the Applications that share the hook.
func (c *hookCompleter) completeFromMembers(members []*model.Object) error {
	c.applications = members
	for _, app := range members {
		c.takeNamespacesFrom(app)
	}

	projects := lists.SortedUnique(lists.Map(members, projectOf))
	switch {
	case c.hook.ArgoCD.Project != "" || len(projects) == 0: // --project wins.
	case len(projects) == 1:
		c.hook.ArgoCD.Project = projects[0]
	default:
		return fmt.Errorf("the Applications are in several projects (%s), and the Job's token belongs to one project: generate a preflight for each project, with a pattern that matches only that project's Applications", strings.Join(projects, ", "))
	}
	return nil
}

// sourcesOfTarget lists the sources of the gated Applications, or those of their ApplicationSet's template.
func (c *hookCompleter) sourcesOfTarget() []GitSource {
	specs := lists.Map(c.applications, func(app *model.Object) model.Value { return app.Get("spec") })
	if c.applicationSet != nil {
		specs = []model.Value{c.applicationSet.Get("spec", "template", "spec")}
	}
	sources := lists.FlatMap(specs, func(spec model.Value) []model.Value {
		return slices.Concat(spec.Get("sources").Items(), []model.Value{spec.Get("source")})
	})
	return lists.Map(sources, func(source model.Value) GitSource {
		return GitSource{URL: source.Get("repoURL").Text(), Revision: source.Get("targetRevision").Text()}
	})
}

func projectOf(app *model.Object) string { return app.Get("spec", "project").Text() }

// namePatternOf returns a pattern that matches every name that an ApplicationSet can generate:
// "prod-{{.name}}" becomes "prod-*". It returns "*" if a generator or a patch can override the name.
func namePatternOf(set *model.Object) string {
	spec := set.Get("spec")
	overridesName := func(generator model.Value) bool {
		for _, settings := range generator.Fields() {
			if settings.Get("template", "metadata", "name").Text() != "" {
				return true
			}
		}
		return false
	}
	if slices.ContainsFunc(spec.Get("generators").Items(), overridesName) || strings.Contains(spec.Get("templatePatch").Text(), "metadata") {
		return "*"
	}

	pattern := spec.Get("template", "metadata", "name").Text()
	first := strings.Index(pattern, "{{")
	last := strings.LastIndex(pattern, "}}")
	if first >= 0 && last > first {
		pattern = pattern[:first] + "*" + pattern[last+len("}}"):]
	}
	if pattern == "" || isInvalidName(HookName(pattern)) {
		return "*"
	}
	return pattern
}
