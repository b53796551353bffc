package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// noteUncheckedStrings adds not-evaluated notes for the scripts and embedded documents in which an edit may go
// unnoticed, because they contain a secret.
func noteUncheckedStrings(c *Comparison, out *model.Sink) {
	note := func(because string, matches func(Entry) bool, how string) {
		if names := c.entryNames(matches); len(names) > 0 {
			out.Skip(model.NotEvaluated{ID: "embedded", Because: because + ": " + lists.JoinAtMost(names, maxNamedStrings), How: how})
		}
	}

	openDocuments := "set spec.openEmbedded: true in the RenderPin, or use --open-embedded"
	if c.HasPin {
		openDocuments = "run `render-version pin --open-embedded`, which sets spec.openEmbedded in the RenderPin"
	}
	isDroppedDocument := func(e Entry) bool { return e.Document && e.scriptDigest() == "" }
	note("these values are embedded documents that contain a secret, so other changes in them are not detected", isDroppedDocument, openDocuments)

	useDummySecret := "give each secret in them the same dummy value in all renders"
	if c.HasPin {
		useDummySecret += ", and then run `render-version pin --allow-unbumped REASON`"
	}
	note("the secrets in these scripts or values cannot be separated safely from the other text, so some edits are not checked",
		func(e Entry) bool { return e.isIncompleteScript() && !isDroppedDocument(e) }, useDummySecret)
}

// maxNamedStrings is how many strings a note names. No other part of a report lists them.
const maxNamedStrings = 10

// comparesOnlyWithPin reports whether the RenderPin is all that is known of the earlier output.
func (c *Comparison) comparesOnlyWithPin() bool {
	return c.Pinned != nil && (c.Base == nil || c.Base.hasOnlyDigests())
}

// entryNames names the matching entries of the new output, as in "/data/join.sh of ConfigMap/bootstrap".
func (c *Comparison) entryNames(matches func(Entry) bool) []string {
	var names []string
	for _, o := range c.comparedHead().Outputs {
		for _, doc := range o.Documents {
			for _, e := range lists.Filter(doc.Entries, matches) {
				name := c.withCaseName(o.Case, doc.Label)
				if e.Path != "" {
					name = e.Path + " of " + name
				}
				names = append(names, name)
			}
		}
	}
	return names
}
