package helm

import (
	"path"
	"slices"
	"strings"
)

// ignoreRules are the patterns of a .helmignore. They match as Helm's do on Linux, where Flux and Argo CD run. Helm's
// own matcher lets * match a slash on Windows, so that /*.tgz would hide charts/pools.tgz.
type ignoreRules []string

func parseIgnoreRules(text string) ignoreRules {
	rules := ignoreRules{"templates/.?*"} // Helm's default
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			rules = append(rules, line)
		}
	}
	return rules
}

// ignore takes a path within the chart. Unlike in git, a rule with ! ignores all that it does not match.
func (rules ignoreRules) ignore(name string, isDir bool) bool {
	return slices.ContainsFunc(rules, func(rule string) bool {
		pattern, isNegated := strings.CutPrefix(rule, "!")
		pattern, needsDir := strings.CutSuffix(pattern, "/")
		subject := name
		if !strings.Contains(pattern, "/") {
			subject = path.Base(name)
		}
		matches, _ := path.Match(strings.TrimPrefix(pattern, "/"), subject) // Helm takes a bad pattern for a mismatch.
		return (matches && (isDir || !needsDir)) != isNegated
	})
}
