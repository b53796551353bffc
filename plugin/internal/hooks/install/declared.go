package install

import (
	"cmp"
	"fmt"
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
	objects, err := c.repository(kind)
	if c.unread(err, "the repository", flags) {
		return nil
	}
	objects = lists.Filter(objects, c.mayBeTarget)
	if len(objects) == 0 {
		return nil
	}

	first := objects[0]
	title := fmt.Sprintf("%s %s in %s", kind.Kind, first.Name, first.Origin.File)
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
	if o.Name != c.Target.Name {
		return false
	}
	namespace := writtenNamespace(o)
	return namespace == "" || c.Target.Namespace == "" || namespace == c.Target.Namespace
}

// writtenNamespace is empty for a manifest that leaves its namespace to whoever applies it.
func writtenNamespace(o *model.Object) string { return o.Get("metadata", "namespace").Text() }

func isInvalidName(name string) bool {
	return name != "" && len(validation.IsDNS1123Subdomain(name)) > 0
}

func (c *completion) declaredApplication() *model.Object {
	names := func(app *model.Object) []string {
		return []string{writtenNamespace(app), app.Get("spec", "project").Text(), app.Get("status", "controllerNamespace").Text()}
	}
	return c.declared(manifest.Application, names, "--project")
}

// declaredSet spares a second reading of the repository if that has the Application.
func (c *completion) declaredSet(app *model.Object) *model.Object {
	if app != nil {
		return nil
	}
	names := func(set *model.Object) []string { return []string{writtenNamespace(set)} }
	return c.declared(manifest.ApplicationSet, names, "a pattern as --application")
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
