package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// noteDroppedDocuments adds a not-evaluated note for the embedded documents in which an edit may go unnoticed, because
// they contain a secret.
func noteDroppedDocuments(c *Comparison, out *model.Sink) {
	names := c.entryNames(Entry.isDroppedDocument)
	if len(names) == 0 {
		return
	}
	how := "set spec.openEmbedded: true in the RenderPin, or use --open-embedded"
	if c.HasPin {
		how = "run `render-version pin --open-embedded`, which sets spec.openEmbedded in the RenderPin"
	}
	out.Skip(model.NotEvaluated{
		ID: "embedded", How: how,
		Because: "these values are embedded documents that contain a secret, so other changes in them are not detected: " + lists.JoinAtMost(names, maxNamedStrings),
	})
}

func (e Entry) isDroppedDocument() bool { return e.Document && e.scriptDigest() == "" }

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
