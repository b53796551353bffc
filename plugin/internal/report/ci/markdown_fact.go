package ci

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// factWithCode shows the fields, values and files of a fact as code:
//
//	`spec.version` `v1.33.1` → `v1.33.2` (`values.yaml:1` via `templates/pools.yaml`)
//
// Secrets are recognized by their context, so the whole text is masked first. A part that masking has
// altered is no longer found in it, and stays plain text.
func factWithCode(f check.Fact) string {
	var out strings.Builder
	rest := display.Clean(mask.Text(f.Text))
	replace := func(plain, formatted string) bool {
		before, after, found := strings.Cut(rest, plain)
		// Next to other text, the backticks of two code spans could join.
		beginsWord := before == "" && out.Len() == 0 || strings.HasSuffix(before, " ")
		if plain == "" || !found || !beginsWord || !wordEnd.MatchString(after) {
			return false
		}
		out.WriteString(escapeMarkdown(before) + formatted)
		rest = after
		return true
	}

	for _, edit := range f.Edits {
		if replace(edit.String(), editWithCode(edit)) || !replace(edit.Path, codeSpan(edit.Path)) {
			continue
		}
		// A NodePool's cause may describe the values: "spec.release.image: version 4.19.5 -> 4.19.6".
		if match := describedValues.FindStringSubmatch(rest); match != nil {
			replace(match[1]+" -> "+match[2], codeSpan(match[1])+" → "+codeSpan(match[2]))
		}
	}
	if !replace(f.PlacesText(document.Place), f.PlacesText(placeWithCode)) {
		replace(f.PlaceList(document.Place), f.PlaceList(placeWithCode)) // The line "source" has only places.
	}
	return out.String() + escapeMarkdown(rest)
}

var (
	wordEnd         = regexp.MustCompile(`^[,:;]?(?: |$)`)
	describedValues = regexp.MustCompile(`^: \w+ ([\w.+-]+) -> ([\w.+-]*\w)`)
	// leadingKind matches the kind in a path such as "AWSMachineTemplate spec.template.spec.instanceType".
	leadingKind = regexp.MustCompile(`^[A-Z][a-zA-Z0-9]* `)
)

func editWithCode(edit wording.Edit) string {
	kind := leadingKind.FindString(edit.Path)
	shown := wording.Edit{Path: kind + codeSpan(edit.Path[len(kind):]), From: valueWithCode(edit.From), To: valueWithCode(edit.To)}
	if shown.From == "" || shown.To == "" || shown.From == shown.To {
		return shown.String()
	}
	return shown.Path + " " + shown.From + " → " + shown.To
}

func valueWithCode(value string) string {
	if value == wording.HiddenValue {
		return value
	}
	return codeSpan(value)
}

// placeWithCode shows a position's file, line and template as code. It omits the column, which a reader of a comment
// has no use for.
func placeWithCode(at model.Position) string {
	place := codeSpan(document.Place(model.Position{File: at.File, Line: at.Line}))
	if !strings.HasSuffix(at.File, at.Template) {
		place += " via " + codeSpan(display.Clean(at.Template))
	}
	return place
}

// codeSpan shows one line as code, outside a table. Its delimiter is longer than any run of backticks in the text.
func codeSpan(text string) string {
	if text == "" {
		return ""
	}
	delimiter := "`"
	for strings.Contains(text, delimiter) {
		delimiter += "`"
	}
	if len(delimiter) > 1 { // Markdown strips these spaces.
		text = " " + text + " "
	}
	return delimiter + text + delimiter
}
