package render

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Helm values that a definition, ConfigMap or Secret holds as text are unchanged if they parse equal.

// withParsedValues identifies a source of Argo CD or the spec of a HelmChart, with its values
// however they are written. It returns nil if there are no values as text.
func (g *Graph) withParsedValues(v model.Value, except []string) []string {
	without := func(key string) string { return manifest.Canonical(v, append([]string{key}, except...)...) }
	if text := v.Find("helm", "values").Text(); text != "" {
		return []string{without("helm"), manifest.Canonical(v.Find("helm"), "values"), g.valuesIdentity(text)}
	}
	if text := v.Find("valuesContent").Text(); text != "" {
		return []string{without("valuesContent"), g.valuesIdentity(text)}
	}
	return nil
}

type valuesTextKey string

// valuesIdentity is the same for texts that give the same values. A text stands for itself if ytt or
// a substitution may act on it first, or if it is not one mapping.
func (g *Graph) valuesIdentity(text string) string {
	if strings.Contains(text, manifest.YttMarker) || strings.Contains(text, "${") {
		return text
	}
	return OncePerRenderer(g, valuesTextKey(text), func() string {
		f := g.Parse("values.yaml", []byte(text), 0)
		isOneDocument := f.Stats.Documents == 0 && len(f.Other) == 1
		if f.Err != nil || !isOneDocument || !f.Document().IsMap() {
			return text
		}
		parsed, err := manifest.JSON(f.Document())
		if err != nil {
			return text
		}
		return manifest.Hash(string(parsed), manifest.Canonical(f.Document()))
	})
}
