package render

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// finding fills in what all findings of a comparison share.
func (c *Comparison) finding(message string) model.Finding {
	return model.Finding{Message: message, Object: c.Object, Position: c.Where}
}

// withFix is for a finding whose message does not say what to do.
func withFix(f model.Finding, action string) model.Finding {
	f.Fix = &model.Fix{Description: action}
	return f
}

// before describes the state whose comparison with the head decided.
func (c *Comparison) before() (base *Side, what string) {
	if c.Base != nil && c.againstBase() == c.Verdict() {
		return c.Base, "the base"
	}
	return c.Pinned.Side(), "the pin"
}

// fewMoved is how many documents a message names, and how many fields of each.
const fewMoved = 3

// moved names the documents and fields that differ from an earlier side. A pin has no fields to name.
func (c *Comparison) moved(earlier *Side) string {
	changes := c.HeadAgainst(earlier).changesSince(earlier, pathsOnly)

	var documents []string
	for len(changes) > 0 {
		first := changes[0]
		end := slices.IndexFunc(changes, func(ch Change) bool { return ch.Document != first.Document || ch.Case != first.Case })
		if end < 0 {
			end = len(changes)
		}

		document := inCase(first.Case, first.Document)
		switch fields := lists.Few(changedFields(changes[:end]), fewMoved); {
		case fields == "":
			documents = append(documents, document)
		case c.Object != nil:
			documents = append(documents, fields)
		default:
			documents = append(documents, fields+" in "+document)
		}
		changes = changes[end:]
	}

	if len(documents) == 0 {
		return ""
	}
	return " (" + lists.Few(documents, fewMoved) + ")"
}

// changedFields lets a map or list that comes or goes stand for all that is in it.
func changedFields(changes []Change) []string {
	fields := make([]string, 0, len(changes))
	for _, ch := range changes {
		inLast := len(fields) > 0 && strings.HasPrefix(ch.Path, fields[len(fields)-1]+"/")
		if ch.Path != "" && !inLast {
			fields = append(fields, ch.Path)
		}
	}
	return fields
}

// onVerdict makes the function of a rule that speaks exactly when the verdict is its own.
func onVerdict(v Verdict, message func(c *Comparison) string) func(*Comparison, *model.Sink) {
	return func(c *Comparison, out *model.Sink) {
		if c.Verdict() == v {
			out.Report(c.finding(message(c)))
		}
	}
}

// skipDropped tells which documents inside strings drop out as a whole for a secret in
// them, so that an output which changed there does not pass for the same.
func skipDropped(c *Comparison, out *model.Sink) {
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
		out.Skip(model.NotEvaluated{
			ID: "embedded", Because: "these values are embedded documents that contain a secret, so other changes in them are not detected: " + lists.Few(dropped, fewMoved),
			How: "set spec.openEmbedded: true in the pin, or use --open-embedded",
		})
	}
}

func checkMissingBump(c *Comparison, out *model.Sink) {
	skipDropped(c, out)
	skipNewCases(c, out)
	if c.Verdict() != MissingBump {
		return
	}

	base, what := c.before()
	out.Report(c.finding(fmt.Sprintf("the output%s differs from %s but the render version is %s on both sides, so machines may not get the change; raise it%s",
		c.moved(base), what, base.Version.Text(), c.Head.Version.place())))
}

// skipNewCases names the cases for which nothing shows whether they need a bump.
func skipNewCases(c *Comparison, out *model.Sink) {
	if c.Base == nil || c.Head.Version.since(c.Base.Version) != unbumped {
		return
	}
	if added := c.Head.casesAddedSince(c.Base); len(added) > 0 && c.Verdict() != MissingBump {
		out.Skip(model.NotEvaluated{
			ID: "base", Because: "the base has no output for these new cases: " + lists.Few(added, fewMoved),
			How: "raise the version if the change alters what their inputs render",
		})
	}
}

func stalePinMessage(c *Comparison) string {
	pin := c.Pinned.Side()
	if c.outputSince(pin) == inputsWidened {
		return fmt.Sprintf("the pin lacks new cases (%s), which alone need no new version: run %s", lists.Few(c.Head.casesAddedSince(pin), fewMoved), c.PinCommand)
	}
	return fmt.Sprintf("the version was raised from %s to %s and the output%s changed, but the pin was not updated: run %s",
		pin.Version.Text(), c.Head.Version.Text(), c.moved(pin), c.PinCommand)
}

func checkNeedlessBump(c *Comparison, out *model.Sink) {
	if c.Verdict() != NeedlessBump {
		return
	}

	base, what := c.before()
	f := c.finding(fmt.Sprintf("the version was raised from %s to %s but the output equals that of %s", base.Version.Text(), c.Head.Version.Text(), what))
	out.Report(withFix(f, "revert the bump, unless it is for a change that this output does not show"))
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
