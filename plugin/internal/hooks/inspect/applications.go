package inspect

import (
	"context"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// ArgoObjects lists the Applications or ApplicationSets of all namespaces.
func (c *Cluster) ArgoObjects(ctx context.Context, kind model.GroupKind) ([]*model.Object, error) {
	return c.List(ctx, source.Resource{Group: kind.Group, Name: strings.ToLower(kind.Kind) + "s", Kind: kind.Kind})
}

// SelfHeals reports whether Argo CD repairs the drift of an Application. Such a sync runs no hooks, and
// Argo CD can mistake a new commit for drift.
func SelfHeals(app *model.Object) bool {
	automated := app.Get("spec", "syncPolicy", "automated")
	if enabled := automated.Get("enabled"); enabled.Exists() && !poolspec.IsTrue(enabled) {
		return false
	}
	return poolspec.IsTrue(automated.Get("selfHeal"))
}

// ApplicationSetOf returns the name of the ApplicationSet that generated an Application, or "".
func ApplicationSetOf(app *model.Object) string {
	return app.Get("metadata", "ownerReferences").ItemWith("kind", manifest.ApplicationSet.Kind).Get("name").Text()
}

// Generates reports whether an Application belongs to a set.
func Generates(set, app *model.Object) bool {
	return app.Namespace == set.Namespace && ApplicationSetOf(app) == set.Name
}

// IsPattern reports whether a name has a *, the only wildcard that Argo CD's project roles allow.
func IsPattern(name string) bool { return strings.Contains(name, "*") }

// PatternRegexp converts a pattern to a regular expression. The result has no backslash, so that it
// needs no escaping in CEL.
func PatternRegexp(pattern string) string {
	return "^" + strings.NewReplacer(".", "[.]", "*", ".*").Replace(pattern) + "$"
}

// MatchesPattern reports whether a pattern matches the whole of a name.
func MatchesPattern(pattern, name string) bool {
	matched, err := regexp.MatchString(PatternRegexp(pattern), name)
	return err == nil && matched
}
