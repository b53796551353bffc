package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Fact is a line of a section. The state of an approval has no label, and may have a tag.
type Fact struct {
	Label, Text string
	Tag         Tag
	// Edits and Places are what Text quotes, for a format that shows fields, values and files as code.
	Edits  []wording.Edit
	Places []model.Position
	// statement is what the line says, without its places and the name of a template. Equal edits in
	// several files have the same statement.
	statement string
}

// String returns the line without its label.
func (f Fact) String() string { return f.Text + f.Tag.Suffix() }

// newFact returns a line about some edits. Its Text lacks the position until mergeEqualFacts adds that.
func newFact(c document.Context, text string, at model.Position, causes ...rollout.Cause) Fact {
	f := Fact{Text: text, statement: text}
	f.Edits = lists.Map(causes, func(cause rollout.Cause) wording.Edit {
		return wording.Edit{Path: cmp.Or(cause.Field, cause.Path), From: cause.From, To: cause.To}
	})
	if at.File != "" {
		at.File = document.Relative(c, at.File)
		f.Places = []model.Position{at}
	}
	return f
}

// mergeEqualFacts returns one labelled line for each statement, which ends with its places:
//
//	cause: spec.version v1.33.1 -> v1.33.2 (east.yaml:9:12, west.yaml:9:12)
func mergeEqualFacts(label string, facts []Fact) []Fact {
	return lists.Map(lists.GroupBy(facts, func(f Fact) string { return f.statement }), func(same []Fact) Fact {
		merged := same[0]
		if slices.ContainsFunc(same, func(f Fact) bool { return f.Text != merged.Text }) {
			merged.Text = merged.statement
		}
		merged.Label = label
		merged.Places = lists.Distinct(lists.FlatMap(same, func(f Fact) []model.Position { return f.Places }))
		merged.Text = display.JoinNonEmpty(" ", merged.Text, merged.PlacesText(document.Place))
		return merged
	})
}

// PlacesText returns the first places in parentheses, and counts the others. It returns "" if there is none.
func (f Fact) PlacesText(format func(model.Position) string) string {
	if len(f.Places) == 0 {
		return ""
	}
	return "(" + f.PlaceList(format) + ")"
}

// PlaceList is PlacesText without the parentheses.
func (f Fact) PlaceList(format func(model.Position) string) string {
	if len(f.Places) <= shownExamples {
		return strings.Join(lists.Map(f.Places, format), ", ")
	}
	return format(f.Places[0]) + " and " + display.Count(len(f.Places)-1, "other place")
}

// firstFacts keeps limit lines, and counts the others. Limit 0 keeps all.
func firstFacts(facts []Fact, limit int) []Fact {
	if limit == 0 || len(facts) <= limit+1 {
		return facts
	}
	return append(facts[:limit:limit], Fact{Label: facts[0].Label, Text: "and " + display.Thousands(len(facts)-limit) + " more (--limit 0 lists all)"})
}

// shownExamples is how many different values of a fact are shown.
const shownExamples = 3

// causeLimit is how many causes a paragraph lists, or 0 for all. An approval accepts each of them, so they get
// twice the room of other lists.
func causeLimit(style display.Style) int {
	if style.Wide {
		return 0
	}
	return 2 * style.Limit
}

// withSharedPlaceOnce moves the place that many facts share to a line of its own. The upgrade of a chart, for example,
// is the one edit behind all changed fields. The facts are returned as they are if their places differ.
func withSharedPlaceOnce(facts []Fact) []Fact {
	placed := lists.Filter(facts, func(f Fact) bool { return len(f.Places) > 0 })
	if len(placed) <= shownExamples {
		return facts
	}
	source := Fact{Label: "source", Places: placed[0].Places}
	for _, f := range placed {
		if !slices.Equal(f.Places, source.Places) {
			source.Places = withoutTemplates(source.Places)
			if !slices.Equal(withoutTemplates(f.Places), source.Places) {
				return facts
			}
		}
	}

	source.Text = source.PlaceList(document.Place)
	return append(lists.Map(facts, func(f Fact) Fact {
		f.Text, f.Places = strings.TrimSuffix(f.Text, " "+f.PlacesText(document.Place)), nil
		return f
	}), source)
}

func withoutTemplates(places []model.Position) []model.Position {
	return lists.Distinct(lists.Map(places, func(at model.Position) model.Position {
		at.Template = ""
		return at
	}))
}
