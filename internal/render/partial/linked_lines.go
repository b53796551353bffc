package partial

import (
	"regexp"
	"slices"
	"strings"
)

// Each line of a rendered YAML document has a path, such as a.b, and dependencies: the unknown values and
// conditions that make it uncertain. This file passes dependencies between lines that YAML itself links.

// markRepeatedKeys handles a key that a template writes twice:
//
//	a:
//	  b: 1
//	{{- if .on }}
//	a: 1
//	{{- end }}
//
// If .on is unknown, so is whether the second key hides a.b. So all lines below a repeated key become as
// uncertain as any of them. documentGuards, the conditions around the whole document, do not count.
func (d *documentDraft) markRepeatedKeys(documentGuards []dependency) {
	counts := map[string]int{}
	for _, l := range d.lines {
		// Skip the lines of branches that are not rendered, and those that only continue a value.
		if l.notTaken || !l.opensPath {
			continue
		}
		key := strings.Join(l.path, "\x00")
		counts[key]++
		if counts[key] == 2 {
			d.shareCauses(l.path, documentGuards)
		}
	}
}

// shareCauses makes each line below path uncertain for all the reasons for which any of them is.
func (d *documentDraft) shareCauses(path []string, documentGuards []dependency) {
	shared := dependency{role: placementRole} // It decides where a line ends up, and not what it says.
	for _, l := range d.lines {
		for _, dep := range l.dependencies {
			if l.isBelow(path) && !hasGuard(documentGuards, dep) {
				shared.causes = shared.causes.With(dep.causes)
			}
		}
	}
	for i, l := range d.lines {
		if l.isBelow(path) {
			d.lines[i].dependencies = append(slices.Clip(l.dependencies), shared)
		}
	}
}

// anchorOrAlias matches &name or *name at the start of a value. An unknown part of the name is unknownMark.
var anchorOrAlias = regexp.MustCompile(`(?:^\s*|[-:?,\[{]\s+|[\[{,])([&*])([^\s,\[\]{}]*)`)

// followAliases makes each YAML alias depend on all lines of its anchor. Here d is as uncertain as a.b:
//
//	a: &x
//	  b: {{ .secret }}
//	d: *x
func (d *documentDraft) followAliases() {
	anchorPaths := map[string][][]string{}
	for i, l := range d.lines {
		if l.inMultilineScalar || !strings.ContainsAny(l.knownText, "&*") {
			continue
		}
		for _, match := range anchorOrAlias.FindAllStringSubmatch(l.knownText, -1) {
			sign, name := match[1], match[2]
			if sign == "&" {
				anchorPaths[name] = append(anchorPaths[name], l.path)
				continue
			}
			d.lines[i].dependencies = slices.Concat(d.lines[i].dependencies, d.aliasDependencies(anchorPaths, name, i))
		}
	}
}

// aliasDependencies returns a dependency on each line that the alias on aliasLine may repeat.
func (d *documentDraft) aliasDependencies(anchorPaths map[string][][]string, alias string, aliasLine int) (dependencies []dependency) {
	aliasIsUncertain := len(d.lines[aliasLine].dependencies) > 0
	var paths [][]string
	for anchor, at := range anchorPaths {
		// If either name is uncertain, the real names may be equal.
		anchorIsUncertain := strings.Contains(anchor, unknownMark)
		if anchor == alias || aliasIsUncertain || anchorIsUncertain {
			paths = append(paths, at...)
		}
	}
	for _, l := range d.lines[:aliasLine] {
		if slices.ContainsFunc(paths, l.isBelow) {
			dependencies = append(dependencies, l.digest()) // covers the line's text and its own dependencies
		}
	}
	return dependencies
}
