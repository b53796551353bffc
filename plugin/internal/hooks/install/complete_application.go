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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// completeTarget finds out what --application names. An Application goes before a set of
// the same name, and the cluster before the repository.
func (c *completion) completeTarget(ctx context.Context) error {
	apps := c.list(ctx, manifest.Application)
	if c.isShared() {
		return c.completePattern(apps)
	}

	app, err := c.named(apps)
	if err != nil {
		return err
	}
	set, err := c.named(c.list(ctx, manifest.ApplicationSet))
	if err != nil && app == nil {
		return err
	}
	if app == nil && set == nil {
		if app, set, err = c.declaredTarget(); err != nil {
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

func (c *completion) list(ctx context.Context, kind model.GroupKind) []*model.Object {
	if c.cluster == nil {
		return nil
	}
	objects, err := c.cluster.ArgoObjects(ctx, kind)
	c.unread(err, "the "+kind.Kind+"s", "--project")
	return objects
}

// named returns the object that has the target's name, or nil.
func (c *completion) named(objects []*model.Object) (*model.Object, error) {
	found, err := c.inOneNamespace(lists.Filter(objects, func(o *model.Object) bool { return o.Name == c.Target.Name }))
	if len(found) == 0 {
		return nil, err
	}
	return found[0], nil
}

// inOneNamespace keeps the objects of the namespace that the flags name, else of the stock one, else of the only one.
func (c *completion) inOneNamespace(objects []*model.Object) ([]*model.Object, error) {
	wanted := cmp.Or(c.Target.Namespace, c.ArgoCD.Namespace)
	near := lists.Filter(objects, func(o *model.Object) bool { return o.Namespace == cmp.Or(wanted, stockNamespace) })
	if len(near) > 0 || wanted != "" {
		return near, nil
	}

	namespaces := lists.Set(lists.Map(objects, func(o *model.Object) string { return o.Namespace }))
	if len(namespaces) > 1 {
		return nil, fmt.Errorf("several namespaces have an %s %s (%s): use --application NAMESPACE/NAME",
			objects[0].Kind, cmp.Or(c.ArgoCD.Pattern, c.Target.Name), strings.Join(namespaces, ", "))
	}
	return objects, nil
}

// completeApplication takes a set of the same name, if there is one.
func (c *completion) completeApplication(app, namesake *model.Object) {
	c.adopt(app)
	c.ArgoCD.Project = cmp.Or(c.ArgoCD.Project, projectOf(app))

	if set := cmp.Or(inspect.SetOf(app), declaredSetOf(app)); set != "" && set != app.Name {
		c.note("Warning: ApplicationSet %s generates Application %s, and undoes edits of it. To gate the whole set, pass --application %s/%[1]s.", set, app.Name, app.Namespace)
	}
	if namesake != nil {
		c.note("Gating the Application %s. For the ApplicationSet of that name, pass the pattern of its Applications: --application %s.", app.Name, shellWord(patternOf(namesake)))
	}
}

// adopt takes the namespaces from an Application or a set.
func (c *completion) adopt(o *model.Object) {
	c.Target.Namespace = cmp.Or(c.Target.Namespace, writtenNamespace(o))
	c.ArgoCD.Namespace = cmp.Or(c.ArgoCD.Namespace, o.Get("status", "controllerNamespace").Text())
}

func (c *completion) completePattern(apps []*model.Object) error {
	if c.cluster == nil {
		apps = c.declaredMembers()
	}

	pattern := c.ArgoCD.Pattern
	members, err := c.inOneNamespace(lists.Filter(apps, func(app *model.Object) bool { return inspect.MatchesPattern(pattern, app.Name) }))
	switch {
	case err != nil:
		return err
	case len(members) > 0:
		c.note("The pattern matches %s.", lists.Few(lists.Map(members, func(app *model.Object) string { return app.Name }), 5))
	case c.cluster != nil:
		c.note("Warning: no Application in this cluster matches %s.", pattern)
	default:
		c.note("Found no Application that matches %s. Assuming --project %s.", pattern, cmp.Or(c.ArgoCD.Project, "default"))
	}
	return c.adoptMembers(members)
}

func (c *completion) completeSet(set *model.Object, apps []*model.Object) error {
	argo := c.ArgoCD
	argo.Set = true
	argo.Pattern = patternOf(set)
	c.adopt(set)

	members := lists.Filter(apps, func(app *model.Object) bool { return inspect.Generates(set, app) })
	if err := c.adoptMembers(members); err != nil {
		return err
	}

	project := c.projectOfSet(set)
	if isInvalidName(project) {
		return fmt.Errorf("ApplicationSet %s has a variable for its project, and the Job's token belongs to one project: name it with --project", set.Name)
	}
	argo.Project = project
	return nil
}

// projectOfSet prefers a project that is already known to the template's, which may be a variable.
func (c *completion) projectOfSet(set *model.Object) string {
	return cmp.Or(c.ArgoCD.Project, set.Get("spec", "template", "spec", "project").Text())
}

// adoptMembers reads the Applications that share the hook.
func (c *completion) adoptMembers(members []*model.Object) error {
	for _, app := range members {
		c.adopt(app)
	}

	projects := lists.Set(lists.Map(members, projectOf))
	switch {
	case c.ArgoCD.Project != "" || len(projects) == 0:
	case len(projects) == 1:
		c.ArgoCD.Project = projects[0]
	default:
		return fmt.Errorf("the Applications are in several projects (%s), and the Job's token belongs to one: generate a hook for each, with a pattern that matches only its Applications", strings.Join(projects, ", "))
	}
	return nil
}

func projectOf(app *model.Object) string { return app.Get("spec", "project").Text() }

// patternOf matches every name that a set can generate. Only the text before and after all
// template actions is certain, and nothing is if a generator or a patch can set the name.
func patternOf(set *model.Object) string {
	spec := set.Get("spec")
	namesItself := func(generator model.Value) bool {
		for _, settings := range generator.Fields() {
			if settings.Get("template", "metadata", "name").Text() != "" {
				return true
			}
		}
		return false
	}
	if slices.ContainsFunc(spec.Get("generators").Items(), namesItself) || strings.Contains(spec.Get("templatePatch").Text(), "metadata") {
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

// completePolicies finds out which admission policies the cluster serves.
func (c *completion) completePolicies(ctx context.Context) {
	if c.cluster == nil {
		return
	}

	served, err := c.cluster.PolicyVersions(ctx)
	switch {
	case err != nil:
		c.note("Warning: could not read which admission policies the cluster serves. (%v)", err)
	case served.Validating != "v1":
		c.note("Warning: the admission policies need Kubernetes 1.30 or later. Until then, leave out their step and turn off selfHeal.")
	case served.Mutating == "":
		c.note("This cluster serves no MutatingAdmissionPolicy, so self-heal can stall. preflight doctor says when.")
	}
	c.ArgoCD.MutatingVersion = served.Mutating
}
