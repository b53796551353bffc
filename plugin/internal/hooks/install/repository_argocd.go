package install

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// targetInRepository returns the repository's Application with the name that --application gives, or else
// its ApplicationSet. Both are nil if it has neither, or if its manifests of that name are unusable.
func (c *hookCompleter) targetInRepository() (app, set *model.Object, err error) {
	if apps := c.targetCandidates(manifest.Application, "--project"); len(apps) > 0 {
		return c.firstIfConsistent(apps, valuesCopiedFromApplication, "--project"), nil, nil
	}

	const overridingFlags = "a pattern as --application"
	allSets := c.listRepository(manifest.ApplicationSet, overridingFlags)
	sets := lists.Filter(allSets, c.mayBeTarget)
	if len(sets) == 0 {
		c.notef("Found no Application or ApplicationSet %s. Assuming an Application, and --project %s.", c.hook.Target.Name, cmp.Or(c.hook.ArgoCD.Project, "default"))
		c.warnOfGeneratingSets(allSets)
		return nil, nil, nil
	}

	// Refuse to guess between different sets: a token for the wrong Applications would block every
	// sync.
	first := sets[0]
	for _, other := range sets[1:] {
		if namePatternOf(other) != namePatternOf(first) || c.projectOfSet(other) != c.projectOfSet(first) {
			return nil, nil, fmt.Errorf("ApplicationSet %s generates %s in %s, and %s in %s: pass the pattern of the Applications to check as --application, and their project as --project",
				first.Name, shell.Quote(namePatternOf(first)), first.Origin.File, shell.Quote(namePatternOf(other)), other.Origin.File)
		}
	}

	namespaceOnly := func(o *model.Object) []string { return []string{o.Namespace} }
	return nil, c.firstIfConsistent(sets, namespaceOnly, overridingFlags), nil
}

// warnOfGeneratingSets warns if the name pattern of a set matches the target. That covers sets whose
// generators cannot be evaluated from the repository.
func (c *hookCompleter) warnOfGeneratingSets(sets []*model.Object) {
	var names []string
	for _, set := range sets {
		if inspect.MatchesPattern(namePatternOf(set), c.hook.Target.Name) && !isInvalidName(set.Name) {
			names = append(names, set.Name)
		}
	}
	if len(names) > 0 {
		c.notef("Warning: ApplicationSet %s may generate this Application, and would undo any edit of it. To install the preflight for a whole ApplicationSet, pass the ApplicationSet's name as --application.", lists.JoinAtMost(lists.SortedUnique(names), 3))
	}
}

// matchingAppsInRepository returns the repository's Applications that match the pattern, except those
// that use a variable or an invalid name.
func (c *hookCompleter) matchingAppsInRepository() []*model.Object {
	return slices.DeleteFunc(c.targetCandidates(manifest.Application, "--project"), func(app *model.Object) bool {
		return slices.ContainsFunc(valuesCopiedFromApplication(app), isInvalidName)
	})
}

// valuesCopiedFromApplication returns the values of an Application that end up in the generated files.
func valuesCopiedFromApplication(app *model.Object) []string {
	return []string{app.Namespace, projectOf(app), app.Get("status", "controllerNamespace").Text()}
}

// generatingSetOf returns the name of the ApplicationSet from which an Application was rendered, or "".
func generatingSetOf(app *model.Object) string {
	// Origin.Unit names the object that rendered the Application. It begins with its kind, and ends with its name.
	kind, key, _ := strings.Cut(app.Origin.Unit, "/")
	if kind != manifest.ApplicationSet.Kind {
		return ""
	}
	return path.Base(key)
}
