package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var inseparableSecretRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/inseparable-secret", Severity: model.Error,
		Title:  "A secret cannot be separated from the text around it",
		Why:    "`render-version` stores no secret, so it leaves out any text that may be part of one, such as the path of a URL with a token. An edit of that text would pass without a new render version.",
		Fix:    "Give the secret the same dummy value in all renders. If you use a RenderPin file, then run `kubectl rollout-pin render-version pin --allow-unbumped REASON`.",
		Source: ruleSource,
		Fails:  urlTokenExample("2222222222222222"),
		Passes: urlTokenExample("1111111111111111"),
	},
	Check: func(c *Comparison, out *model.Sink) {
		names := c.entryNames(Entry.hasInseparableSecret)
		if len(names) == 0 {
			return
		}
		advice := "give each secret in them the same dummy value in all renders"
		if c.HasPin {
			advice += ", and then run `render-version pin --allow-unbumped REASON`"
		}
		f := c.finding("the secrets in these scripts or values cannot be separated safely from the other text, so it is unknown whether that text changes: " +
			lists.JoinAtMost(names, maxNamedStrings))
		out.Report(withFix(f, advice))
	},
}

func (e Entry) hasInseparableSecret() bool { return e.isIncompleteScript() && !e.isDroppedDocument() }

// urlTokenExample checks two bundles with a token in a URL. That of the first is 1111111111111111.
func urlTokenExample(secondToken string) model.Example {
	withURL := func(name, token string) string {
		return bundle(name, "kind: NodeConfig") + "  join: curl https://join.example.com/v1/" + token + "/worker.sh | sh\n"
	}
	return model.Example{Args: "render-version check -c renderpin.yaml", Files: pinFile(7, "") + withURL("a", "1111111111111111") + withURL("b", secondToken)}
}
