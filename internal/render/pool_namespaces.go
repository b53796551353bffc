package render

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PoolNamespace is a Namespace whose deletion may delete pools.
type PoolNamespace struct {
	Name      string // has a * for each unknown parameter of an ApplicationSet, as in machines-*
	IsAssumed bool   // no pool was seen, as in a chart that was not downloaded
}

// IsUnknown reports whether the whole name comes from parameters.
func (n PoolNamespace) IsUnknown() bool { return n.Name != "" && strings.Trim(n.Name, "*-") == "" }

// Matches is false for an unknown name, which would otherwise protect every Namespace.
func (n PoolNamespace) Matches(name string) bool {
	matches, _ := path.Match(n.Name, name) // A valid name is a valid pattern.
	return n.Name == name || matches && !n.IsUnknown()
}

// SetPoolNamespaces tells the gap of an ApplicationSet how to find the namespaces of its pools.
func SetPoolNamespaces(gap *Gap, find func() []PoolNamespace) { gap.poolNamespaces = find }

// DestinationNamespace is where a Flux or Argo CD object puts the objects that name no namespace.
func DestinationNamespace(u *Unit) string {
	spec := u.Definition.Find("spec")
	inTemplate := spec.Find("template", "spec", "destination", "namespace").Text()
	return cmp.Or(spec.Find("targetNamespace").Text(), spec.Find("destination", "namespace").Text(), inTemplate)
}

// HiddenPoolNamespaces lists where the pools in the gaps of a unit would go.
func HiddenPoolNamespaces(u *Unit) (found []PoolNamespace) {
	for _, gap := range u.Gaps {
		switch {
		case gap.Excluded, u.Definition == nil:
		case gap.poolNamespaces != nil:
			found = append(found, gap.poolNamespaces()...)
		case gap.Extent == AnyObjects:
			found = append(found, PoolNamespace{Name: globOfTemplate(DestinationNamespace(u)), IsAssumed: true})
		}
	}
	return lists.FlatMap(found, u.resolveByPaths)
}

var (
	// parameterAction captures "name" in {{name}}, {{ .nameNormalized }} and {{ .name | lower }}.
	parameterAction = regexp.MustCompile(`\{\{-?\s*\.?(.*?)(?:Normalized)?(?:\s*\|\s*(?:lower|normalize|trunc 63|trimSuffix "-"))*\s*-?\}\}`)
	allActions      = regexp.MustCompile(`(?s)\{\{.*\}\}`) // The text between two may be conditional.
	pathEnds        = regexp.MustCompile(`^(\$[\w-]+/|\.*/)+|/$`)
	dnsSeparators   = strings.NewReplacer("_", "-", " ", "-")
)

func globOfTemplate(text string) string { return allActions.ReplaceAllString(text, "*") }

// resolveByPaths replaces an unknown name, if its parameter also selects files. If an ApplicationSet has the
// path pools/{{name}}, and the only such folder is pools/hub, then the destination {{name}} can only be "hub".
func (u *Unit) resolveByPaths(n PoolNamespace) (resolved []PoolNamespace) {
	spec, template := u.Definition.Find("spec"), parameterAction.ReplaceAllString(DestinationNamespace(u), "{{$1}}")
	isDestination := PoolNamespace{Name: globOfTemplate(template)}.IsUnknown()
	switch {
	case !n.IsUnknown():
		return []PoolNamespace{n}
	case !isDestination:
		template = "{{name}}" // A Helm value sets the namespace, most likely to the cluster's name.
	}
	for _, parameter := range parameterAction.FindAllString(template, -1) {
		manifest.VisitScalars(spec, func(v model.Value) {
			for _, value := range u.valuesInPaths(parameter, v) {
				name := strings.ReplaceAll(template, parameter, dnsSeparators.Replace(strings.ToLower(value)))
				resolved = append(resolved, PoolNamespace{Name: globOfTemplate(name), IsAssumed: n.IsAssumed})
			}
		})
	}
	if len(resolved) == 0 || !isDestination || strings.Contains(manifest.Canonical(spec), "ignoreMissingValueFiles") {
		resolved = append(resolved, n) // It may have further values.
	}
	return resolved
}

// valuesInPaths returns "hub" for {{name}} in the text $values/sites/{{name}}.yaml, if u reads sites/hub.yaml.
func (u *Unit) valuesInPaths(parameter string, field model.Value) []string {
	before, after, found := strings.Cut(parameterAction.ReplaceAllString(pathEnds.ReplaceAllString(field.Text(), ""), "{{$1}}"), parameter)
	isPath := strings.HasSuffix(field.Path(), ".path") || strings.ContainsAny(globOfTemplate(before)+globOfTemplate(after), "/.")
	if !found || !isPath {
		return nil
	}
	quote := func(s string) string { return strings.ReplaceAll(regexp.QuoteMeta(globOfTemplate(s)), `\*`, ".*?") }
	pattern := regexp.MustCompile(`^(?:.*?[/:])??` + quote(before) + `([^/]+)` + quote(after) + `(?:/.*)?$`)
	items := lists.FlatMap(u.Gaps, func(gap Gap) []GapItem { return gap.Items }) // They may be in another repository.
	paths := slices.Concat(u.InputFiles, lists.Map(items, func(item GapItem) string { return item.Folder }))
	values := lists.Map(lists.Filter(paths, pattern.MatchString), func(p string) string { return pattern.ReplaceAllString(p, "$1") })
	if strings.HasSuffix(before, "}}-") || strings.HasPrefix(after, "-{{") {
		return lists.FlatMap(values, wordSequences) // Any hyphen may be the one between two parameters.
	}
	return values
}

// wordSequences returns hub, hub-eu and eu for hub-eu.
func wordSequences(name string) (found []string) {
	words := strings.Split(name, "-")
	for first := range words {
		for last := first; last < len(words); last++ {
			found = append(found, strings.Join(words[first:last+1], "-"))
		}
	}
	return found
}
