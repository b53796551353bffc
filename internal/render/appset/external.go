package appset

import (
	"fmt"
	"runtime"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// GenerateOpaque returns the Applications that a set may generate from data outside the input, such as
// pull requests. Each stands for any number of real ones, and has placeholders where that data goes:
//
//	generators: [{pullRequest: {}}]
//	template: {spec: {source: {path: "previews/{{number}}"}}}   # becomes previews/opaque0text
//
// That still shows which files they may deploy. Generate returns the other Applications.
// An error means that nothing can be said about them.
func GenerateOpaque(set []byte, env Env) ([]Application, error) {
	runtime.LockOSThread() // The budget measures the CPU time of this thread.
	defer runtime.UnlockOSThread()

	e, err := newExpansion(set, env)
	if err != nil {
		return nil, err
	}
	e.usesPlaceholders = true
	var apps []Application
	for _, entry := range e.set.Spec.Generators {
		for _, kind := range generatorKinds(entry) {
			sets, err := e.generate(kind, entry, nil, 0)
			if err != nil {
				return nil, err
			}
			template := withDefaults(child(entry, kind, "template"), e.set.Spec.Template)
			for _, generated := range sets {
				if !generated.isExternal {
					continue
				}
				_, data, err := e.renderApplication(template, generated.params)
				if err != nil {
					return nil, err
				}
				if len(apps) == maxApplications {
					return nil, errTooMany
				}
				apps = append(apps, Application{JSON: data, Parameters: unicode17.Quote(flatten(generated.params)), Selectors: generated.selectors})
			}
		}
	}
	return apps, nil
}

// externalParameters are the parameters of the generators that need outside data, besides
// their values. Those of a plugin can have any name.
var externalParameters = map[string][]string{
	"clusters":                {"name", "nameNormalized", "server", "project", "metadata", "clusters"},
	"clusterDecisionResource": {"name", "server", "clusterName", "reason"},
	"scmProvider":             {"organization", "repository", "repository_id", "url", "branch", "branchNormalized", "sha", "short_sha", "short_sha_7", "labels"},
	"pullRequest": {
		"number", "title", "branch", "branch_slug", "target_branch", "target_branch_slug", "head_sha", "head_short_sha", "head_short_sha_7", "author", "labels",
	},
}

// externalSet returns one paramSet in place of all of a generator's results outside the input.
//
// Unknown parameters are left out, so that a template prints them as the placeholder anyText. A cluster's
// name is set to the placeholder otherCluster instead: it can be any name but that of a cluster in the input.
func (e *expansion) externalSet(kind string, g generator) (paramSet, error) {
	knownParams := object{}
	if kind == "clusters" && !g.FlatList { // flatList gives one list of all clusters, and no name
		knownParams = object{"name": otherCluster, "nameNormalized": otherCluster}
	}
	params, err := e.withValues(knownParams, g.Values)
	names, isKnownKind := externalParameters[kind]
	return paramSet{params: params, isExternal: true, externalParams: names, mayHaveAnyParam: !isKnownKind, selectors: g.Selector.String()}, err
}

// mayMatch is matchesSelector, but true if the selector or the parameters have placeholders.
func (e *expansion) mayMatch(selector metav1.LabelSelector, flat object) (bool, error) {
	if e.usesPlaceholders && IsOpaque(fmt.Sprint(selector, flat)) {
		return true, nil
	}
	return matchesSelector(selector, flat)
}

// maySelect reports whether a git generator's pattern may select a path. In a matrix, the pattern can have
// placeholders: clusters/{{name}} may select clusters/east. It does not if east is a cluster in the input,
// since Generate returns that Application. match is the generator's way of matching.
func (e *expansion) maySelect(pattern, name string, match func(pattern, name string) bool) bool {
	matchesGlobExceptFor := func(excluded []Cluster) bool { return MayName(pattern, name, excluded) }
	if matchesGlobExceptFor(nil) {
		return matchesGlobExceptFor(e.env.Clusters)
	}
	// A git pathspec matches more than a glob, since its wildcards cross slashes.
	return match(NameGlob(pattern), name)
}

// dependsOnExternalData reports whether rendering has put a placeholder into a text.
func (e *expansion) dependsOnExternalData(text string) bool {
	return e.usesPlaceholders && IsOpaque(text)
}
