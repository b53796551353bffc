package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var filesUnpinnedRule = model.Rule[*Comparison]{
	Meta: model.Meta{
		ID: "render/files-unpinned", Severity: model.Error,
		Title:  "The RenderPin file does not cover all of the rendered output",
		Why:    "A RenderPin file may lack the digests of files other than YAML and JSON, of scripts that contain a secret, or of first lines such as #cloud-config. It then cannot show whether they have changed.",
		Fix:    "Run `kubectl rollout-pin render-version pin` to record the whole output in the RenderPin file, and commit that file. Raise the version first only if you have changed that part of the output.",
		Source: ruleSource,
		Fails:  folderExample("-- a/user-data.sh --\necho\n-- b/user-data.sh --\necho\n"),
		Passes: folderExample(""),
	},
	Check: func(c *Comparison, out *model.Sink) {
		checkFilesUnpinned(c, out)
		checkScriptsUnpinned(c, out)
		checkFirstLinesUnpinned(c, out)
		checkWordsUnpinned(c, out)
	},
}

func checkFilesUnpinned(c *Comparison, out *model.Sink) {
	if c.Pinned == nil || c.Pinned.coversAllFiles {
		return
	}
	if names := c.documentNames(func(doc Content) bool { return doc.isFile }); len(names) > 0 {
		f := c.finding("the RenderPin covers only YAML and JSON files, not " + lists.JoinAtMost(names, maxNamed) + ": run " + c.PinCommand)
		if !c.comparesOnlyWithPin() {
			f.Severity = model.Warning // The earlier output shows whether they have changed.
		}
		out.Report(f)
	}
}

func checkScriptsUnpinned(c *Comparison, out *model.Sink) {
	if names := c.unpinnedScripts(); len(names) > 0 {
		out.Report(c.finding("the RenderPin does not cover the text around the secrets in " + lists.JoinAtMost(names, maxNamedStrings) +
			", so it cannot show whether that text has changed: run " + c.PinCommand))
	}
}

// unpinnedScripts names the strings with a secret whose earlier text is unknown, because the pin omits
// them and no earlier output is available. Any verdict but OK already asks for a new pin.
func (c *Comparison) unpinnedScripts() []string {
	if !c.comparesOnlyWithPin() || c.Verdict() != OK || !c.HeadAgainst(c.Pinned.Side()).omitsScripts() {
		return nil
	}
	return c.entryNames(func(e Entry) bool { return e.scriptDigest() != "" })
}

func checkFirstLinesUnpinned(c *Comparison, out *model.Sink) {
	if c.Pinned == nil || c.Pinned.coversFirstLines {
		return
	}
	if names := c.documentNames(Content.hasFirstLine); len(names) > 0 {
		f := c.finding("the RenderPin does not cover the first line, such as #cloud-config, of " + lists.JoinAtMost(names, maxNamed) + ": run " + c.PinCommand)
		f.Severity = model.Warning
		out.Report(f)
	}
}

// checkWordsUnpinned reports only an info, so that a pin that passed with --fail-on warning still does.
func checkWordsUnpinned(c *Comparison, out *model.Sink) {
	if c.Pinned == nil {
		return
	}
	if names := c.documentNames(Content.isPartlyPinnedFile); len(names) > 0 {
		f := c.finding("the RenderPin does not cover the words next to the secrets in " + lists.JoinAtMost(names, maxNamed) + ", so edits of those words pass: run " + c.PinCommand)
		f.Severity = model.Info
		out.Report(f)
	}
}

// documentNames names the matching documents of the output that is compared with the pin.
func (c *Comparison) documentNames(matches func(Content) bool) []string {
	var names []string
	for _, o := range c.headHashedLike(c.Pinned.Side()).Outputs {
		for _, doc := range lists.Filter(o.Documents, matches) {
			names = append(names, c.withCaseName(o.Case, doc.Label))
		}
	}
	return names
}
