package render

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Helm values that are embedded as text count as unchanged if they parse to the same values.

// digestPartsWithValues returns the digest inputs for an Argo CD source or a HelmChart's spec, ignoring
// how its embedded values are formatted. It returns nil if there are no values as text.
func (g *Graph) digestPartsWithValues(v model.Value, except []string) []string {
	without := func(key string) string { return manifest.Canonical(v, append([]string{key}, except...)...) }
	if text := v.Find("helm", "values").Text(); text != "" {
		return []string{without("helm"), manifest.Canonical(v.Find("helm"), "values"), g.valuesDigest(text)}
	}
	if text := v.Find("valuesContent").Text(); text != "" {
		return []string{without("valuesContent"), g.valuesDigest(text)}
	}
	return nil
}

type valuesTextKey string

// valuesDigest is the same for texts that give the same values. It returns the text itself if ytt or
// variable substitution may change it first, or if it is not a single YAML mapping.
func (g *Graph) valuesDigest(text string) string {
	if strings.Contains(text, manifest.YttMarker) || strings.Contains(text, "${") {
		return text
	}
	return OncePerRenderer(g, valuesTextKey(text), func() string {
		f := g.Parse("values.yaml", []byte(text), 0)
		isOneDocument := f.Stats.Documents == 0 && len(f.Other) == 1
		if f.Err != nil || !isOneDocument || !f.Document().IsMap() {
			return text
		}
		parsed, err := manifest.ToJSON(f.Document())
		if err != nil {
			return text
		}
		return manifest.Hash(string(parsed), manifest.Canonical(f.Document()))
	})
}
