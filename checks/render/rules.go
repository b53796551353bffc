package render

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// Rules lists the rules of the render/ group.
func Rules() []checks.Rule[*Comparison] { return rules }

// SideRules are the rules about how a side was rendered; in the GitOps form,
// where the others run object by object, they run once.
func SideRules() []checks.Rule[*Comparison] { return rules[len(rules)-1:] }

const source = "renderer versions: a changed renderer is a changed desired state"

var rules = []checks.Rule[*Comparison]{
	{
		Meta: checks.Meta{
			ID: "render/version-unreadable", Severity: checks.Error,
			Title:  "The render version cannot be read",
			Why:    "The change cannot be evaluated without the version, so the check fails.",
			Fix:    "Point the version source at one integer or semantic version.",
			Source: source,
			Fails:  gitopsExample("", ""),
			Passes: gitopsExample("3", "4"),
		},
		Check: func(c *Comparison, out *checks.Sink) {
			for _, side := range []*Side{c.Base, c.Head} {
				if side != nil && side.VersionErr != nil {
					f := c.finding("the render version cannot be read: " + side.VersionErr.Error())
					out.Report(withFix(f, "write one integer or semantic version there, or name the place that has it"))
					return
				}
			}
		},
	},
	{
		Meta: checks.Meta{
			ID: "render/unequal-bundles", Severity: checks.Error,
			Title:  "The renders of a case contain different documents",
			Why:    "Secrets are found by comparing renders of the same inputs. A document that only one render has means that the inputs differ.",
			Fix:    "Produce all renders of the case from the same inputs with the same renderer.",
			Source: source,
			Fails:  bundlesExample("kind: Other"),
			Passes: bundlesExample("kind: NodeConfig"),
		},
		Check: func(c *Comparison, out *checks.Sink) {
			if names := c.Unequal(); len(names) > 0 {
				f := c.finding("only some renders have " + strings.Join(names, ", "))
				out.Report(withFix(f, "render them again from the same inputs, so that only the secrets differ"))
			}
		},
	},
	{
		Meta: checks.Meta{
			ID: "render/version-lowered", Severity: checks.Error,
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
		Meta: checks.Meta{
			ID: "render/missing-bump", Severity: checks.Error,
			Title:  "The rendered output changed and the render version did not",
			Why:    "Machines that are updated only when the render version changes keep the old output.",
			Fix:    "Raise the render version in the same change and pin the new state.",
			Source: source,
			Fails:  diffExample("3", "3", "hostname: pool-b"),
			Passes: diffExample("3", "4", "hostname: pool-b"),
		},
		Check: func(c *Comparison, out *checks.Sink) {
			skipDropped(c, out)
			onVerdict(MissingBump, func(c *Comparison) string {
				base, what := c.before()
				return fmt.Sprintf("the output%s differs from %s but the render version is %s on both sides, so machines may not get the change; raise it%s",
					c.moved(base), what, base.Version.Text(), c.Head.Version.place())
			})(c, out)
		},
	},
	{
		Meta: checks.Meta{
			ID: "render/stale-pin", Severity: checks.Error,
			Title:  "The version and the output changed, but the pin was not updated",
			Why:    "With an outdated pin, the next change would be compared with the wrong output.",
			Fix:    "Run `kubectl rollout-pin render-version pin` and commit the file.",
			Source: source,
			Fails:  pinExample(8, 7, zeroFingerprint),
			Passes: pinExample(7, 7, exampleFingerprint),
		},
		Check: onVerdict(StalePin, func(c *Comparison) string {
			return fmt.Sprintf("the version was raised from %s to %s and the output%s changed, but the pin was not updated: run %s",
				c.Pinned.Side().Version.Text(), c.Head.Version.Text(), c.moved(c.Pinned.Side()), c.PinCommand)
		}),
	},
	{
		Meta: checks.Meta{
			ID: "render/needless-bump", Severity: checks.Warning,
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
		Meta: checks.Meta{
			ID: "render/version-skipped", Severity: checks.Info,
			Title:  "The render version was raised by more than one",
			Why:    "This is normal after merging two changes, but it may be a typo.",
			Fix:    "None is needed if this is intended.",
			Source: source,
			Fails:  diffExample("3", "6", "hostname: pool-b"),
			Passes: diffExample("3", "4", "hostname: pool-b"),
		},
		Check: func(c *Comparison, out *checks.Sink) {
			if n := c.Skipped(); n > 0 {
				out.Report(c.finding(fmt.Sprintf("the version was raised by %d at once, to %d", n+1, c.Head.Version.Number)))
			}
		},
	},
	{
		Meta: checks.Meta{
			ID: "render/unpinned", Severity: checks.Info,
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
		Meta: checks.Meta{
			ID: "render/files-unpinned", Severity: checks.Warning,
			Title:  "The pin does not cover all of the renders",
			Why:    "A pin of an earlier release may cover only YAML and JSON files, without first lines such as #cloud-config. A change of such a line, a script or an Ignition file goes unnoticed.",
			Fix:    "Run `kubectl rollout-pin render-version pin` and commit the file. The version can stay.",
			Source: source,
			Fails:  folderExample("-- a/user-data.sh --\necho\n-- b/user-data.sh --\necho\n"),
			Passes: folderExample(""),
		},
		Check: func(c *Comparison, out *checks.Sink) {
			checkFilesUnpinned(c, out)
			checkFirstLinesUnpinned(c, out)
		},
	},
	{
		Meta: checks.Meta{
			ID: "render/single-bundle", Severity: checks.Warning,
			Title:  "There is only one render, so secrets are part of the fingerprint",
			Why:    "Secrets are found by rendering the same inputs twice with different secrets. With one render a new secret looks like a changed output, and the fingerprint depends on secret values.",
			Fix:    "Render the case a second time with other secrets, or exclude their paths with ignorePaths.",
			Source: source,
			Fails:  diffExample("3", "3", "hostname: pool-a"),
			Passes: bundlesExample("kind: NodeConfig"),
		},
		Check: func(c *Comparison, out *checks.Sink) {
			checkSingleBundle(c, out)
			skipUnread(c, out)
		},
	},
}

// finding fills in what all findings of a comparison share.
func (c *Comparison) finding(message string) checks.Finding {
	return checks.Finding{Message: message, Object: c.Object, Position: c.Where}
}

// withFix is for a finding whose message does not say what to do.
func withFix(f checks.Finding, action string) checks.Finding {
	f.Fix = &checks.Fix{Description: action}
	return f
}

// before describes the state whose comparison with the head decided.
func (c *Comparison) before() (base *Side, what string) {
	if c.Base != nil && c.againstBase() == c.Verdict() {
		return c.Base, "the base"
	}
	return c.Pinned.Side(), "the pin"
}

// fewMoved is how many documents a message names.
const fewMoved = 3

// moved names the documents that differ from others, for a message about all of them.
func (c *Comparison) moved(base *Side) string {
	if c.Object != nil {
		return ""
	}

	changes := c.HeadAgainst(base).ChangesSince(base)
	if len(changes) == 0 {
		return ""
	}
	return " (" + lists.Few(lists.Distinct(lists.Map(changes, func(ch Change) string { return inCase(ch.Case, ch.Document) })), fewMoved) + ")"
}

// onVerdict makes the function of a rule that speaks exactly when the verdict is its own.
func onVerdict(v Verdict, message func(c *Comparison) string) func(*Comparison, *checks.Sink) {
	return func(c *Comparison, out *checks.Sink) {
		if c.Verdict() == v {
			out.Report(c.finding(message(c)))
		}
	}
}

// skipDropped tells which documents inside strings drop out as a whole for a secret in
// them, so that an output which changed there does not pass for the same.
func skipDropped(c *Comparison, out *checks.Sink) {
	var dropped []string
	for _, o := range c.Head.Outputs {
		for _, d := range o.Documents {
			for _, e := range d.Entries {
				if e.Document {
					dropped = append(dropped, e.Path+" of "+inCase(o.Case, d.Label))
				}
			}
		}
	}
	if len(dropped) > 0 {
		out.Skip(checks.NotEvaluated{
			ID: "embedded", Because: "these values are embedded documents that contain a secret, so other changes in them are not detected: " + lists.Few(dropped, fewMoved),
			How: "set spec.openEmbedded: true in the pin, or use --open-embedded",
		})
	}
}

func checkNeedlessBump(c *Comparison, out *checks.Sink) {
	if c.Verdict() != NeedlessBump {
		return
	}

	base, what := c.before()
	f := c.finding(fmt.Sprintf("the version was raised from %s to %s but the output equals that of %s", base.Version.Text(), c.Head.Version.Text(), what))
	out.Report(withFix(f, "revert the bump, unless it is for a change that this output does not show"))
}

func checkSingleBundle(c *Comparison, out *checks.Sink) {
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
			out.Report(withFix(f, c.singleRenderAction(side, o)))
		}
	}
}

// singleRenderAction depends on where the render comes from: only a case can have a second one.
func (c *Comparison) singleRenderAction(side *Side, o Output) string {
	switch {
	case side != c.Head:
		return "none is needed: only the base lacks a second render"
	case c.HasPin, o.Case != "":
		return "render the case again with other secrets, and add the result to its renders in the pin"
	}
	return "if the output has secrets, leave each out with --ignore-path, such as --ignore-path /data/token; otherwise ignore this warning"
}
