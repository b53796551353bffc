package ci

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// Escapes of GitHub workflow commands: in messages, and in properties, where
// more characters separate.
var (
	githubData     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	githubProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// githubLimit is how many annotations of a level GitHub takes from one step; it drops
// the others without a word.
const githubLimit = 10

// annotation is a workflow command that shows in a pull request.
type annotation struct {
	level       string
	place       []string
	title, text string
}

// GitHub writes an annotation for each finding that counts, the worst first, and
// for what is missing.
func GitHub(w io.Writer, doc document.Document, c document.Context) error {
	open := lists.Filter(worstFirst(doc.Findings()), func(f *model.Finding) bool { return f.Suppressed == nil })
	findings := lists.Map(open, func(f *model.Finding) annotation {
		return annotation{githubLevel(f.Severity), githubPlace(doc, f, c), f.Rule, githubText(f)}
	})
	for _, a := range within(findings, document.Notes(doc.NotEvaluated(), c.Style)) {
		properties := slices.Concat(a.place, []string{"title=" + githubProperty.Replace(display.Clean(a.title))})
		if _, err := fmt.Fprintf(w, "::%s %s::%s\n", a.level, strings.Join(properties, ","), githubData.Replace(a.text)); err != nil {
			return err
		}
	}
	return nil
}

// within keeps what GitHub shows. Where it is too much, one annotation names all that
// could not be evaluated, and one says how many findings are left out.
func within(findings []annotation, notes []document.Note) []annotation {
	room := map[string]int{"error": githubLimit, "warning": githubLimit, "notice": githubLimit - len(notes)}
	for _, a := range findings {
		room[a.level]--
	}
	if min(room["error"], room["warning"], room["notice"]) >= 0 {
		return append(findings, lists.Map(notes, noteAnnotation)...)
	}
	missing := inOne(notes)
	room = map[string]int{"error": githubLimit, "warning": githubLimit, "notice": githubLimit - len(missing) - 1}
	var out []annotation
	left := map[string]int{}
	for _, a := range findings {
		if room[a.level]--; room[a.level] >= 0 {
			out = append(out, a)
		} else {
			left[a.level]++
		}
	}
	out = append(out, missing...)
	if len(left) == 0 {
		return out
	}
	text := fmt.Sprintf("left out, because GitHub shows %d annotations of a level: %s, %s, %s; the other formats have them all",
		githubLimit, display.Count(left["error"], "error"), display.Count(left["warning"], "warning"), display.Count(left["notice"], "info"))
	return append(out, annotation{"notice", nil, "more findings", text})
}

func noteAnnotation(n document.Note) annotation {
	text := display.Joined(": ", document.About(n.Object, "")+n.Places.String(), display.Clean(n.Because))
	return annotation{"notice", nil, "not evaluated: " + n.ID, display.Joined("\n", text, display.Clean(n.How))}
}

// inOne names all missing evidence in one annotation.
func inOne(missing []document.Note) []annotation {
	if len(missing) < 2 {
		return lists.Map(missing, noteAnnotation)
	}
	ids := lists.Map(missing, func(n document.Note) string { return n.ID })
	text := display.Clean(strings.Join(lists.Set(ids), ", ")) + "\nthe other formats say why, and how to get it"
	return []annotation{{"notice", nil, "not evaluated: " + display.Count(len(missing), "note"), text}}
}

// worstFirst orders findings by severity, those that are suppressed last.
func worstFirst(list []*model.Finding) []*model.Finding {
	rank := func(f *model.Finding) int {
		if f.Suppressed != nil {
			return model.Severity("").Rank()
		}
		return f.Severity.Rank()
	}
	out := slices.Clone(list)
	slices.SortStableFunc(out, func(a, b *model.Finding) int { return cmp.Compare(rank(a), rank(b)) })
	return out
}

func githubLevel(s model.Severity) string {
	if s == model.Info {
		return "notice"
	}
	return string(s)
}

// githubPlace is file, line and column, as far as they are known.
func githubPlace(doc document.Document, f *model.Finding, c document.Context) []string {
	if f.File == "" {
		return nil
	}
	out := []string{"file=" + githubProperty.Replace(display.Clean(document.Relative(c, pathInDiff(doc, f.File))))}
	if f.Line > 0 {
		out = append(out, "line="+strconv.Itoa(f.Line))
		if f.Column > 0 {
			out = append(out, "col="+strconv.Itoa(f.Column))
		}
	}
	return out
}

func githubText(f *model.Finding) string {
	text := display.Joined(": ", document.About(f.Object, f.Subject), display.Clean(f.Message))
	if len(f.Path) > 0 {
		text += "\nflow: " + display.Clean(strings.Join(f.Path, " -> "))
	}
	if f.Fix != nil && f.Fix.Description != "" {
		text += "\nfix: " + display.Clean(f.Fix.Description)
	}
	return text
}
