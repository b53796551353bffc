package install

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// Repository lists the objects of a kind in the user's repository. When the cluster cannot say,
// `preflight init` looks there for the target: the Kustomization or Application that the Job will check.
type Repository func(model.GroupKind) ([]*model.Object, error)

// targetCandidates returns the repository's manifests that may be the target. overridingFlags, such as
// "--project", is what a warning tells the user to pass if the lookup fails.
func (c *hookCompleter) targetCandidates(kind model.GroupKind, overridingFlags string) []*model.Object {
	return lists.Filter(c.listRepository(kind, overridingFlags), c.mayBeTarget)
}

// listRepository returns the repository's objects of a kind. If rendering fails, it adds a warning.
func (c *hookCompleter) listRepository(kind model.GroupKind, overridingFlags string) []*model.Object {
	objects, err := c.repository(kind)
	if c.warnIfReadFailed(err, "the repository", overridingFlags) {
		return nil
	}
	return objects
}

// firstIfConsistent chooses among the manifests of the target, of which a repository may have one for each
// cluster. It returns the first if they agree on the values that are copied into the generated files,
// such as an Application's project. Otherwise it warns, and returns nil.
func (c *hookCompleter) firstIfConsistent(objects []*model.Object, copiedValues func(*model.Object) []string, overridingFlags string) *model.Object {
	if len(objects) == 0 {
		return nil
	}

	first := objects[0]
	title := fmt.Sprintf("%s %s in %s", first.Kind, first.Name, first.Origin.File)
	for _, other := range objects[1:] {
		if !slices.Equal(copiedValues(first), copiedValues(other)) {
			c.notef("Warning: %s differs from the one in %s, so the defaults apply. If they are wrong, pass %s.", title, other.Origin.File, overridingFlags)
			return nil
		}
	}
	// The values end up in manifests, and in commands that the user runs.
	if slices.ContainsFunc(copiedValues(first), isInvalidName) {
		c.notef("Warning: %s has a variable or an invalid name, so the defaults apply. If they are wrong, pass %s.", title, overridingFlags)
		return nil
	}

	c.notef("Found %s.", title)
	if c.hook.ArgoCD != nil && cmp.Or(first.Namespace, c.hook.Target.Namespace, c.hook.ArgoCD.Namespace) == "" {
		c.notef("The manifest has no namespace. Unless the object is in Argo CD's namespace, pass %s.", shell.Command("--application NAMESPACE/%s", first.Name))
	}
	return first
}

// mayBeTarget compares the name and the namespace. An object that names no namespace has the one to
// which its parent applies it, or else none.
func (c *hookCompleter) mayBeTarget(o *model.Object) bool {
	if !c.hasTargetName(o) {
		return false
	}
	return o.Namespace == "" || c.hook.Target.Namespace == "" || o.Namespace == c.hook.Target.Namespace
}

func (c *hookCompleter) hasTargetName(o *model.Object) bool {
	if c.hook.isShared() {
		return inspect.MatchesPattern(c.hook.ArgoCD.Pattern, o.Name)
	}
	return o.Name == c.hook.Target.Name
}

func isInvalidName(name string) bool {
	return name != "" && len(validation.IsDNS1123Subdomain(name)) > 0
}
