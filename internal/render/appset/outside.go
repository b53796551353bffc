package appset

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// GenerateOpaque returns the Applications that a set may generate from data outside the
// input. Each stands for any number of real ones, and has stand-ins where that data goes.
// Generate returns the others. An error means that nothing can be said about them.
func GenerateOpaque(set []byte, env Env) ([]Application, error) {
	e, err := newExpansion(set, env)
	if err != nil {
		return nil, err
	}
	e.partial = true
	var apps []Application
	for _, entry := range e.set.Spec.Generators {
		for _, kind := range generatorKinds(entry) {
			rows, err := e.generate(kind, entry, nil, 0)
			if err != nil {
				return nil, err
			}
			template := withDefaults(child(entry, kind, "template"), e.set.Spec.Template)
			for _, r := range rows {
				if !r.outside {
					continue
				}
				_, data, err := e.application(template, r.params)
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

// outsideParameters are the parameters of the generators that need outside data, besides
// their values. Those of a plugin can have any name.
var outsideParameters = map[string][]string{
	"clusters":                {"name", "nameNormalized", "server", "project", "metadata", "clusters"},
	"clusterDecisionResource": {"name", "server", "clusterName", "reason"},
	"scmProvider":             {"organization", "repository", "repository_id", "url", "branch", "branchNormalized", "sha", "short_sha", "short_sha_7", "labels"},
	"pullRequest": {
		"number", "title", "branch", "branch_slug", "target_branch", "target_branch_slug", "head_sha", "head_short_sha", "head_short_sha_7", "author", "labels",
	},
}

// outsideRow stands for all results of a generator that are not in the input.
func (e *expansion) outsideRow(kind string, g generator) (row, error) {
	own := object{}
	if kind == "clusters" && !g.FlatList {
		own = object{"name": otherCluster, "nameNormalized": otherCluster}
	}
	params, err := e.withValues(own, g.Values)
	hides, known := outsideParameters[kind]
	return row{params: params, outside: true, hides: hides, arbitrary: !known}, err
}

// withoutHidden removes the parameters that outside data of another row may override.
func withoutHidden(params object, over row) object {
	maps.DeleteFunc(params, func(key string, _ any) bool {
		top, _, _ := strings.Cut(key, ".")
		return slices.Contains(over.hides, top)
	})
	return params
}

// mergeOutside returns what a generator of a merge may make of the rows before it, where
// one side's key is not known. Keys are unique, so those in taken can match nothing else.
func (e *expansion) mergeOutside(bases, overrides []row, keys []string, taken map[string]bool) ([]row, error) {
	var out []row
	for _, base := range bases {
		for _, over := range overrides {
			known := over
			if over.outside {
				known = base
			}
			key, err := mergeKey(known.params, keys)
			if err != nil {
				return nil, err
			}
			if !base.outside && !over.outside || !known.outside && taken[key] {
				continue
			}
			from := base
			if over.arbitrary {
				from.params = nil
			}
			merged, err := e.override(from, over)
			if err != nil {
				return nil, err
			}
			if out = append(out, merged); len(out) > maxApplications {
				return nil, errTooMany
			}
		}
	}
	return out, nil
}

// mayMatch is matches for a selector or parameters that may have stand-ins.
func (e *expansion) mayMatch(selector metav1.LabelSelector, flat object) (bool, error) {
	if e.partial && IsOpaque(fmt.Sprint(selector, flat)) {
		return true, nil
	}
	return matches(selector, flat)
}

// patchesSource matches a templatePatch that may change the sources of an Application.
var patchesSource = regexp.MustCompile(`source|to\w*(Yaml|Json)`)

// maySelect reports whether a generator's pattern with stand-ins may select a path.
func (e *expansion) maySelect(pattern, name string, match func(pattern, name string) bool) bool {
	if MayName(pattern, name, nil) {
		return MayName(pattern, name, e.env.Clusters)
	}
	// The wildcards of a pathspec match more than those of a glob.
	return match(strings.NewReplacer(anyText, "*", otherCluster, "*").Replace(pattern), name)
}
