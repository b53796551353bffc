package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var singleBundleRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/single-bundle", Severity: model.Warning,
		Title:  "There is only one render, so secrets are part of the fingerprint",
		Why:    "Secrets are found by rendering the same inputs twice with different secrets. With one render a new secret looks like a changed output, and the fingerprint depends on secret values.",
		Fix:    "Render the case a second time with other secrets, or exclude their paths with ignorePaths.",
		Source: ruleSource,
		Fails:  diffExample("3", "3", "hostname: pool-a"),
		Passes: bundlesExample("kind: NodeConfig"),
	},
	Check: func(c *Comparison, out *model.Sink) {
		checkSingleBundle(c, out)
		noteIncomparableFiles(c, out)
	},
}

func checkSingleBundle(c *Comparison, out *model.Sink) {
	reported := map[string]bool{}
	for _, side := range []*Side{c.Head, c.Base} {
		if side == nil {
			continue
		}
		for i, o := range side.Outputs {
			if !o.Single || reported[o.Case] {
				continue
			}
			reported[o.Case] = true
			f := c.finding("there is only one render, so secrets cannot be detected and are part of the fingerprint")
			f.Subject = o.Case
			f.Order = i
			out.Report(withFix(f, c.singleRenderAdvice(side, o)))
		}
	}
}

// singleRenderAdvice returns the advice for a single render. Only a case of a pin can be given a second
// one.
func (c *Comparison) singleRenderAdvice(side *Side, o Output) string {
	switch {
	case side != c.Head:
		return "none is needed: only the base lacks a second render"
	case c.HasPin, o.Case != "":
		return "render the case again with other secrets, and add the result to its renders in the pin"
	}
	return "if the output has secrets, leave each out with --ignore-path, such as --ignore-path /data/token; otherwise ignore this warning"
}
