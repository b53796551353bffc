package helm

import (
	"context"
	"slices"
	"text/template"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// StandIn takes the place of a hidden or missing text in RenderUntraced. It is valid in names, and no chart has it.
const StandIn = "hidden0value"

// UntracedOutput is the result of RenderUntraced. Its manifests have only Template and Text.
type UntracedOutput struct {
	Output
	// LacksLookups has the templates that called `lookup`, and got no complete answer.
	LacksLookups map[string]bool
}

// renderUntraced does the work of Cache.RenderUntraced. The real values may satisfy the chart's schema, `required`
// and `fail`, so none of those ends the run. Its error may quote a secret, and must not be shown.
func (c *Chart) renderUntraced(ctx context.Context, release Release) (UntracedOutput, error) {
	credentials := mask.Credentials([]any{release.Values, release.Defaults, c.root.Values})
	release.SkipSchema = true
	release.Values = replaceHidden(release.Values, func(_ string, standIn any, _ bool) any {
		if _, isText := standIn.(string); isText {
			return StandIn
		}
		return standIn
	}).(map[string]any)

	result, err := c.runEngine(ctx, release, runOptions{skipsValueChecks: true})
	if err != nil {
		return UntracedOutput{}, err
	}
	output := Output{Manifests: c.manifests(release, result, result), Credentials: credentials, MayDifferInHelm3: c.mayDifferInHelm3(release, result)}
	return UntracedOutput{Output: output, LacksLookups: result.lacksLookups}, nil
}

// skippedValueChecks replace the functions with which a chart rejects its values.
var skippedValueChecks = template.FuncMap{
	"fail": func(string) string { return "" },
	"required": func(_ string, value any) any {
		if value == nil || value == "" {
			return StandIn
		}
		return value
	},
}

// AssumedTexts lists the strings among the values whose real content may differ, such as the default
// of a ${variable}.
func AssumedTexts(release Release) (texts []string) {
	for _, path := range release.Assumed {
		if text, _ := valueAt(release.Values, path).(string); text != "" {
			texts = append(texts, text)
		}
	}
	return texts
}

// DefaultValues returns the parsed values.yaml of a chart and of each of its dependencies.
func DefaultValues(c *Chart) (all []map[string]any) {
	all = append(all, c.root.Values)
	for queue := slices.Clone(c.root.Dependencies()); len(queue) > 0; queue = append(queue[1:], queue[0].Dependencies()...) {
		all = append(all, queue[0].Values)
	}
	return all
}
