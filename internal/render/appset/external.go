package appset

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// GenerateOpaque returns the Applications that a set may generate from data outside the input, such as
// pull requests. Each stands for any number of real ones, and has placeholders where that data goes.
// Generate returns the others. An error means that nothing can be said about them.
func GenerateOpaque(set []byte, env Env) ([]Application, error) {
	e, err := newExpansion(set, env)
	if err != nil {
		return nil, err
	}
	e.allowsExternal = true
	var apps []Application
	for _, entry := range e.set.Spec.Generators {
		for _, kind := range generatorKinds(entry) {
			rows, err := e.generate(kind, entry, nil, 0)
			if err != nil {
				return nil, err
			}
			template := withDefaults(child(entry, kind, "template"), e.set.Spec.Template)
			for _, r := range rows {
				if !r.isExternal {
					continue
				}
				_, data, err := e.renderApplication(template, r.params)
				if err != nil {
					return nil, err
				}
				if len(apps) == maxApplications {
					return nil, errTooMany
				}
				apps = append(apps, Application{JSON: data, Parameters: fmt.Sprintf("%q", flatten(r.params))})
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

// externalRow returns the row (set of parameters) that stands for all of a generator's results outside
// the input.
func (e *expansion) externalRow(kind string, g generator) (row, error) {
	knownParams := object{}
	if kind == "clusters" && !g.FlatList {
		knownParams = object{"name": otherCluster, "nameNormalized": otherCluster}
	}
	params, err := e.withValues(knownParams, g.Values)
	names, isKnownKind := externalParameters[kind]
	return row{params: params, isExternal: true, externalParams: names, mayHaveAnyParam: !isKnownKind}, err
}

// withoutOverridden removes the parameters that outside data of another row may override.
func withoutOverridden(params object, over row) object {
	maps.DeleteFunc(params, func(key string, _ any) bool {
		top, _, _ := strings.Cut(key, ".")
		return slices.Contains(over.externalParams, top)
	})
	return params
}

// mergeExternal returns the rows that a merge generator may produce where one of the two rows is
// external, so that its merge key is unknown. Keys are unique, so those in matchedKeys can match
// nothing else.
func (e *expansion) mergeExternal(bases, overrides []row, keys []string, matchedKeys map[string]bool) ([]row, error) {
	var out []row
	for _, base := range bases {
		for _, over := range overrides {
			known := over
			if over.isExternal {
				known = base
			}
			key, err := mergeKey(known.params, keys)
			if err != nil {
				return nil, err
			}
			bothKnown := !base.isExternal && !over.isExternal
			if bothKnown || !known.isExternal && matchedKeys[key] {
				continue
			}
			from := base
			if over.mayHaveAnyParam {
				from.params = nil
			}
			merged, err := e.mergeRows(from, over)
			if err != nil {
				return nil, err
			}
			out = append(out, merged)
			if len(out) > maxApplications {
				return nil, errTooMany
			}
		}
	}
	return out, nil
}

// mayMatch is matchesSelector, but true if the selector or the parameters have placeholders.
func (e *expansion) mayMatch(selector metav1.LabelSelector, flat object) (bool, error) {
	if e.allowsExternal && IsOpaque(fmt.Sprint(selector, flat)) {
		return true, nil
	}
	return matchesSelector(selector, flat)
}

// patchesSource matches a templatePatch that may change the sources of an Application.
var patchesSource = regexp.MustCompile(`source|to\w*(Yaml|Json)`)

// maySelect reports whether a generator's pattern with placeholders may select a path.
func (e *expansion) maySelect(pattern, name string, match func(pattern, name string) bool) bool {
	if MayName(pattern, name, nil) {
		return MayName(pattern, name, e.env.Clusters)
	}
	// The wildcards of a pathspec match more than those of a glob.
	return match(strings.NewReplacer(anyText, "*", otherCluster, "*").Replace(pattern), name)
}
