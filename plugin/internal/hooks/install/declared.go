package install

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// Repository lists the objects of a kind in the user's repository.
type Repository func(model.GroupKind) ([]*model.Object, error)

// declared finds the manifest of the gated object, or nil. Names lists what the hook takes from
// it, and flags are the ones that say the same.
func (c *completion) declared(kind model.GroupKind, names func(*model.Object) []string, flags string) *model.Object {
	return c.agreed(c.candidates(kind, flags), names, flags)
}

// candidates are the manifests that may be the gated object.
func (c *completion) candidates(kind model.GroupKind, flags string) []*model.Object {
	return lists.Filter(c.inRepository(kind, flags), c.mayBeTarget)
}

// inRepository renders the repository, and notes it if that fails.
func (c *completion) inRepository(kind model.GroupKind, flags string) []*model.Object {
	objects, err := c.repository(kind)
	if c.unread(err, "the repository", flags) {
		return nil
	}
	return objects
}

// agreed returns the first of the objects if all have the same valid names, else nil.
func (c *completion) agreed(objects []*model.Object, names func(*model.Object) []string, flags string) *model.Object {
	if len(objects) == 0 {
		return nil
	}

	first := objects[0]
	title := fmt.Sprintf("%s %s in %s", first.Kind, first.Name, first.Origin.File)
	for _, other := range objects[1:] {
		if !slices.Equal(names(first), names(other)) {
			c.note("Warning: %s differs from the one in %s, so the defaults apply. If they are wrong, pass %s.", title, other.Origin.File, flags)
			return nil
		}
	}
	// The names end up in manifests, and in commands that the user runs.
	if slices.ContainsFunc(names(first), isInvalidName) {
		c.note("Warning: %s has a variable or an invalid name, so the defaults apply. If they are wrong, pass %s.", title, flags)
		return nil
	}

	c.note("Found %s.", title)
	return first
}

func (c *completion) mayBeTarget(o *model.Object) bool {
	if !c.hasTargetName(o) {
		return false
	}
	namespace := writtenNamespace(o)
	return namespace == "" || c.Target.Namespace == "" || namespace == c.Target.Namespace
}

func (c *completion) hasTargetName(o *model.Object) bool {
	if c.isShared() {
		return inspect.MatchesPattern(c.ArgoCD.Pattern, o.Name)
	}
	return o.Name == c.Target.Name
}

// writtenNamespace is empty for a manifest that leaves its namespace to whoever applies it.
func writtenNamespace(o *model.Object) string { return o.Get("metadata", "namespace").Text() }

func isInvalidName(name string) bool {
	return name != "" && len(validation.IsDNS1123Subdomain(name)) > 0
}

func namesInApplication(app *model.Object) []string {
	return []string{writtenNamespace(app), projectOf(app), app.Get("status", "controllerNamespace").Text()}
}

// declaredTarget returns the Application or the set that the repository has under the target's name, or neither.
func (c *completion) declaredTarget() (app, set *model.Object, err error) {
	if apps := c.candidates(manifest.Application, "--project"); len(apps) > 0 {
		return c.agreed(apps, namesInApplication, "--project"), nil, nil
	}

	const flags = "a pattern as --application"
	allSets := c.inRepository(manifest.ApplicationSet, flags)
	sets := lists.Filter(allSets, c.mayBeTarget)
	if len(sets) == 0 {
		c.note("Found no Application or ApplicationSet %s. Assuming an Application, and --project %s.", c.Target.Name, cmp.Or(c.ArgoCD.Project, "default"))
		c.warnOfGeneratingSets(allSets)
		return nil, nil, nil
	}

	// A token for the Applications of the wrong set would block every sync.
	first := sets[0]
	for _, other := range sets[1:] {
		if patternOf(other) != patternOf(first) || c.projectOfSet(other) != c.projectOfSet(first) {
			return nil, nil, fmt.Errorf("ApplicationSet %s generates %s in %s, and %s in %s: pass the pattern of the one to gate as --application, and its --project",
				first.Name, shellWord(patternOf(first)), first.Origin.File, shellWord(patternOf(other)), other.Origin.File)
		}
	}

	names := func(o *model.Object) []string { return []string{writtenNamespace(o)} }
	return nil, c.agreed(sets, names, flags), nil
}

// declaredSetOf names the set that generates an Application of the repository, or is "".
func declaredSetOf(app *model.Object) string {
	kind, key, _ := strings.Cut(app.Origin.Unit, "/")
	if kind != manifest.ApplicationSet.Kind {
		return ""
	}
	return path.Base(key)
}

// warnOfGeneratingSets is for sets whose elements are not in the repository. It goes by the names that they can generate.
func (c *completion) warnOfGeneratingSets(sets []*model.Object) {
	var names []string
	for _, set := range sets {
		if inspect.MatchesPattern(patternOf(set), c.Target.Name) && !isInvalidName(set.Name) {
			names = append(names, set.Name)
		}
	}
	if len(names) > 0 {
		c.note("Warning: ApplicationSet %s may generate it, and would undo edits of it. To gate a whole set, pass its name as --application.", lists.Few(lists.Set(names), 3))
	}
}

// declaredMembers are the repository's Applications that match the pattern, except those with a variable or an invalid name.
func (c *completion) declaredMembers() []*model.Object {
	return slices.DeleteFunc(c.candidates(manifest.Application, "--project"), func(app *model.Object) bool {
		return slices.ContainsFunc(namesInApplication(app), isInvalidName)
	})
}

// readDeclaredKustomization is discoverFlux without a cluster.
func (c *completion) readDeclaredKustomization() {
	kind := hooks.KustomizationRef("", "").GroupKind
	gated := c.declared(kind, namesInKustomization, "--source, --secret, --shard and --service-account")
	if gated == nil {
		return
	}
	gated.Namespace = c.Target.Namespace

	flux := c.Flux
	if flux.Source.Name == "" {
		flux.Source = hooks.SourceOf(gated)
	}
	if shard, sharded := gated.Label(inspect.ShardLabel); sharded && len(flux.Labels) == 0 {
		flux.Labels = map[string]string{inspect.ShardLabel: shard}
	}
	flux.ServiceAccount = cmp.Or(flux.ServiceAccount, gated.Get("spec", "serviceAccountName").Text())
	for _, name := range substitutedSecrets(gated) {
		flux.Secrets[gated.Namespace] = lists.Set(append(flux.Secrets[gated.Namespace], name))
	}
	c.warnAboutLockout(gated)
}

func namesInKustomization(o *model.Object) []string {
	source := hooks.SourceOf(o)
	shard, _ := o.Label(inspect.ShardLabel)
	account := o.Get("spec", "serviceAccountName").Text()
	return append(substitutedSecrets(o), strings.ToLower(source.Kind), source.Namespace, source.Name, shard, account)
}

func substitutedSecrets(kustomization *model.Object) []string {
	var names []string
	for _, ref := range kustomization.Get("spec", "postBuild", "substituteFrom").Items() {
		if ref.Get("kind").Text() == manifest.Secret.Kind {
			names = append(names, ref.Get("name").Text())
		}
	}
	return names
}
