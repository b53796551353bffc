package render

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Rules lists the rules of the render/ group.
func Rules() []model.Rule[*Comparison] { return rules }

// SideRules are the rules about how a side was rendered; in the GitOps form,
// where the others run object by object, they run once.
func SideRules() []model.Rule[*Comparison] { return rules[len(rules)-1:] }

const source = "renderer versions: a changed renderer is a changed desired state"

var rules = []model.Rule[*Comparison]{
	{
		Meta: model.Meta{
			ID: "render/version-unreadable", Severity: model.Error,
			Title:  "The render version cannot be read",
			Why:    "The change cannot be evaluated without the version, so the check fails.",
			Fix:    "Point the version source at one integer or semantic version.",
			Source: source,
			Fails:  gitopsExample("", ""),
			Passes: gitopsExample("3", "4"),
		},
		Check: func(c *Comparison, out *model.Sink) {
			if err := c.versionErr(); err != nil {
				f := c.finding("the render version cannot be read: " + err.Error())
				out.Report(withFix(f, "write one integer or semantic version there, or name the place that has it"))
			}
		},
	},
	{
		Meta: model.Meta{
			ID: "render/unequal-bundles", Severity: model.Error,
			Title:  "The renders of a case contain different documents",
			Why:    "Secrets are found by comparing renders of the same inputs. A document that only one render has means that the inputs differ.",
			Fix:    "Produce all renders of the case from the same inputs with the same renderer.",
			Source: source,
			Fails:  bundlesExample("kind: Other"),
			Passes: bundlesExample("kind: NodeConfig"),
		},
		Check: func(c *Comparison, out *model.Sink) {
			if names := c.Unequal(); len(names) > 0 {
				f := c.finding("only some renders have " + strings.Join(names, ", "))
				out.Report(withFix(f, "render them again from the same inputs, so that only the secrets differ"))
			}
		},
	},
	{
		Meta: model.Meta{
			ID: "render/version-lowered", Severity: model.Error,
			Title:  "The render version is lower than before",
			Why:    "The version may have been used before, so a machine may treat new output as already applied.",
			Fix:    "Raise the version above the highest one ever released, even when you revert the output.",
			Source: source,
			Fails:  diffExample("4", "3", "hostname: pool-b"),
			Passes: diffExample("4", "5", "hostname: pool-b"),
		},
		Check: onVerdict(VersionLowered, func(c *Comparison) string {
			base, what := c.before()
			return fmt.Sprintf("the version is %s, but %s has %s: raise it%s", c.Head.Version.Text(), what, base.Version.Text(), c.Head.Version.place())
		}),
	},
	{
		Meta: model.Meta{
			ID: "render/missing-bump", Severity: model.Error,
			Title:  "The rendered output changed and the render version did not",
			Why:    "Machines that are updated only when the render version changes keep the old output.",
			Fix:    "Raise the render version in the same change and pin the new state.",
			Source: source,
			Fails:  diffExample("3", "3", "hostname: pool-b"),
			Passes: diffExample("3", "4", "hostname: pool-b"),
		},
		Check: checkMissingBump,
	},
	{
		Meta: model.Meta{
			ID: "render/stale-pin", Severity: model.Error,
			Title:  "The pin was not updated for a new version or a new case",
			Why:    "With an outdated pin, the next change would be compared with the wrong output.",
			Fix:    "Run `kubectl rollout-pin render-version pin` and commit the file.",
			Source: source,
			Fails:  pinExample(8, 7, zeroFingerprint),
			Passes: pinExample(7, 7, exampleFingerprint),
		},
		Check: onVerdict(StalePin, stalePinMessage),
	},
	{
		Meta: model.Meta{
			ID: "render/needless-bump", Severity: model.Warning,
			Title:  "The render version was raised although the output is the same",
			Why:    "A new version may update, restart or replace every machine, here for nothing.",
			Fix:    "Revert the bump. If it is needed for a change that no case covers, pin the new version.",
			Source: source,
			Fails:  diffExample("3", "4", "hostname: pool-a"),
			Passes: diffExample("3", "3", "hostname: pool-a"),
		},
		Check: checkNeedlessBump,
	},
	{
		Meta: model.Meta{
			ID: "render/version-skipped", Severity: model.Info,
			Title:  "The render version was raised by more than one",
			Why:    "This is normal after merging two changes, but it may be a typo.",
			Fix:    "None is needed if this is intended.",
			Source: source,
			Fails:  diffExample("3", "6", "hostname: pool-b"),
			Passes: diffExample("3", "4", "hostname: pool-b"),
		},
		Check: func(c *Comparison, out *model.Sink) {
			if n := c.Skipped(); n > 0 {
				out.Report(c.finding(fmt.Sprintf("the version was raised by %d at once, to %d", n+1, c.Head.Version.Number)))
			}
		},
	},
	{
		Meta: model.Meta{
			ID: "render/unpinned", Severity: model.Info,
			Title:  "Nothing is pinned yet",
			Why:    "Changes to the output cannot be detected until it is pinned.",
			Fix:    "Run `kubectl rollout-pin render-version pin` and commit the file.",
			Source: source,
			Fails:  pinExample(7, 0, ""),
			Passes: pinExample(7, 7, exampleFingerprint),
		},
		Check: onVerdict(Unpinned, func(c *Comparison) string {
			return "nothing is pinned yet: run " + c.PinCommand
		}),
	},
	{
		Meta: model.Meta{
			ID: "render/files-unpinned", Severity: model.Warning,
			Title:  "The pin does not cover all of the renders",
			Why:    "A pin of an earlier release may cover only YAML and JSON files, without first lines such as #cloud-config. A change of such a line, a script or an Ignition file goes unnoticed.",
			Fix:    "Run `kubectl rollout-pin render-version pin` and commit the file. The version can stay.",
			Source: source,
			Fails:  folderExample("-- a/user-data.sh --\necho\n-- b/user-data.sh --\necho\n"),
			Passes: folderExample(""),
		},
		Check: func(c *Comparison, out *model.Sink) {
			checkFilesUnpinned(c, out)
			checkFirstLinesUnpinned(c, out)
		},
	},
	{
		Meta: model.Meta{
			ID: "render/single-bundle", Severity: model.Warning,
			Title:  "There is only one render, so secrets are part of the fingerprint",
			Why:    "Secrets are found by rendering the same inputs twice with different secrets. With one render a new secret looks like a changed output, and the fingerprint depends on secret values.",
			Fix:    "Render the case a second time with other secrets, or exclude their paths with ignorePaths.",
			Source: source,
			Fails:  diffExample("3", "3", "hostname: pool-a"),
			Passes: bundlesExample("kind: NodeConfig"),
		},
		Check: func(c *Comparison, out *model.Sink) {
			checkSingleBundle(c, out)
			skipUnread(c, out)
		},
	},
}
