package pipeline

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

// Overlays of Carvel's ytt are not applied. They are searched for the kinds that they select.

var (
	overlayMatch = regexp.MustCompile(`#@overlay/match .*`)
	matchedKind  = regexp.MustCompile(`["']kind["']\s*:\s*["'](\w+)`)
)

func overlaidKinds(text []byte) []string {
	var out []string
	for _, line := range overlayMatch.FindAll(text, -1) {
		for _, match := range matchedKind.FindAllSubmatch(line, -1) {
			out = append(out, string(match[1]))
		}
	}
	return out
}

// OverlaysMachines reports whether a side is an overlay that selects a machine-related kind.
func (f ChangedFile) OverlaysMachines() bool {
	if !discover.IsManifest(f.name) {
		return false
	}
	before, after := f.Texts()
	selected := slices.Concat(overlaidKinds(before), overlaidKinds(after))
	return slices.ContainsFunc(selected, func(kind string) bool { return kinds.MayDescribe("", kind) })
}

// KindsOverlaidWith lists the kinds that the overlays of the head select, if they contain a text.
func (c *Change) KindsOverlaidWith(text string) []string {
	var out []string
	for _, g := range c.head.Graphs {
		for _, name := range g.ManifestsWith(text) {
			if content, err := g.Tree.ReadFile(name); err == nil && !g.Ignored(name) {
				out = append(out, overlaidKinds(content)...)
			}
		}
	}
	return out
}
