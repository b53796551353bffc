package appset

import (
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// These placeholders replace data from outside the repository, such as the results of a pullRequest
// generator. They are valid in names, paths and YAML.
const (
	opaquePrefix = "opaque0"
	// anyText stands for any text.
	anyText = opaquePrefix + "text"
	// otherCluster stands for the name of a cluster whose Secret is not in the input.
	otherCluster = opaquePrefix + "cluster"
)

// UnknownText is the placeholder for a field that may have any value.
const UnknownText = anyText

// IsOpaque reports whether a text contains a placeholder for data from outside the repository.
func IsOpaque(text string) bool { return strings.Contains(text, opaquePrefix) }

// FixedFolder returns the folder above the first placeholder of a path.
func FixedFolder(name string) string {
	fixed, _, _ := strings.Cut(name, opaquePrefix)
	if i := strings.LastIndex(fixed, "/"); i > 0 {
		return fixed[:i]
	}
	return "."
}

// wildcards turns placeholders into a doublestar glob. anyText may span folders, but a cluster's name cannot.
var wildcards = strings.NewReplacer("{", `\{`, "}", `\}`, anyText, "*{,/**/*}", otherCluster, "*")

// MayName reports whether a path or glob with placeholders may name a file or folder. The known
// clusters have Applications of their own, so their paths do not count.
func MayName(pattern, name string, known []Cluster) bool {
	match := func(pattern string) bool { return doublestar.MatchUnvalidated(wildcards.Replace(pattern), name) }
	if !match(pattern) {
		return false
	}
	onlyClusterIsUnknown := strings.Contains(pattern, otherCluster) && !strings.Contains(pattern, anyText)
	if !onlyClusterIsUnknown {
		return true
	}
	return !slices.ContainsFunc(known, func(c Cluster) bool {
		return match(strings.ReplaceAll(pattern, otherCluster, c.Name)) || match(strings.ReplaceAll(pattern, otherCluster, normalize(c.Name)))
	})
}

// HasFixedText reports whether a name has more than placeholders and separators, as {{name}}-ca has.
func HasFixedText(name string) bool { return strings.Trim(wildcards.Replace(name), "*{,/}-.") != "" }

// NameGlob puts a * in place of each placeholder in a name.
var NameGlob = strings.NewReplacer(anyText, "*", otherCluster, "*").Replace
