package ci

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Escapes for the messages and for the properties of GitHub workflow commands.
var (
	githubData     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	githubProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// githubLimit is how many annotations of one level GitHub accepts from a step. It silently drops the
// others.
const githubLimit = 10

// annotation is a workflow command that shows in a pull request.
type annotation struct {
	level       string
	location    []string
	title, text string
}

// GitHub writes an annotation for each unsuppressed finding, the worst first, and for each check that
// was not evaluated.
func GitHub(w io.Writer, doc document.Document, c document.Context) error {
	unsuppressed := lists.Filter(worstFirst(doc.Findings()), func(f *model.Finding) bool { return f.Suppressed == nil })
	findings := lists.Map(unsuppressed, func(f *model.Finding) annotation {
		return annotation{githubLevel(f.Severity), githubLocation(doc, f, c), f.Rule, githubText(f)}
	})
	for _, a := range fitGitHubLimit(findings, document.Notes(doc.NotEvaluated(), c.Style)) {
		properties := slices.Concat(a.location, []string{"title=" + githubProperty.Replace(display.Clean(a.title))})
		if _, err := fmt.Fprintf(w, "::%s %s::%s\n", a.level, strings.Join(properties, ","), githubData.Replace(a.text)); err != nil {
			return err
		}
	}
	return nil
}

// fitGitHubLimit returns the annotations for findings and notes. If GitHub would drop some, the notes
// are combined into one annotation, and another counts the omitted findings.
func fitGitHubLimit(findings []annotation, notes []document.Note) []annotation {
	// Each note is a notice, so the notes take room from the findings of that level.
	room := map[string]int{"error": githubLimit, "warning": githubLimit, "notice": githubLimit - len(notes)}
	for _, a := range findings {
		room[a.level]--
	}
	if min(room["error"], room["warning"], room["notice"]) >= 0 {
		return append(findings, lists.Map(notes, noteAnnotation)...)
	}

	combinedNotes := combineNotes(notes)
	room = map[string]int{"error": githubLimit, "warning": githubLimit, "notice": githubLimit - len(combinedNotes) - 1} // 1 for "more findings"
	var out []annotation
	omitted := map[string]int{}
	for _, a := range findings {
		if room[a.level]--; room[a.level] >= 0 {
			out = append(out, a)
		} else {
			omitted[a.level]++
		}
	}

	out = append(out, combinedNotes...)
	if len(omitted) == 0 {
		return out
	}
	text := fmt.Sprintf("GitHub shows only %d annotations of each severity, so %s, %s and %s are left out; to see them all, use another output format",
		githubLimit, display.Count(omitted["error"], "error"), display.Count(omitted["warning"], "warning"), display.Count(omitted["notice"], "info"))
	return append(out, annotation{"notice", nil, "more findings", text})
}

func noteAnnotation(n document.Note) annotation {
	text := display.JoinNonEmpty(": ", document.About(n.Object, "")+n.Places.String(), display.Clean(n.Because))
	return annotation{"notice", nil, "not evaluated: " + n.ID, display.JoinNonEmpty("\n", text, display.Clean(n.How))}
}

// combineNotes returns at most one annotation, which names all notes.
func combineNotes(missing []document.Note) []annotation {
	if len(missing) < 2 {
		return lists.Map(missing, noteAnnotation)
	}
	ids := lists.Map(missing, func(n document.Note) string { return n.ID })
	text := display.Clean(strings.Join(lists.SortedUnique(ids), ", ")) + "\nto see which input these checks lack, and how to supply it, use -o wide"
	return []annotation{{"notice", nil, "not evaluated: " + display.Count(len(missing), "note"), text}}
}

// worstFirst orders findings by severity, those that are suppressed last.
func worstFirst(list []*model.Finding) []*model.Finding {
	rank := func(f *model.Finding) int {
		if f.Suppressed != nil {
			return model.Severity("").Rank() // after every known severity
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

// githubLocation returns the properties for file, line and column, as far as they are known.
func githubLocation(doc document.Document, f *model.Finding, c document.Context) []string {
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
	text := document.WithSubject(f)
	if len(f.Path) > 0 {
		text += "\nflow: " + display.Clean(strings.Join(f.Path, " -> "))
	}
	if f.Fix != nil && f.Fix.Description != "" {
		text += "\nfix: " + display.Clean(f.Fix.Description)
	}
	return text
}
