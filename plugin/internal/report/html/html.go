package html

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"errors"
	"fmt"
	"html/template"
	"io"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/merge"
)

var (
	//go:embed assets/*.html
	htmlFiles embed.FS
	//go:embed assets/style.css
	htmlStyle template.CSS
	//go:embed assets/fleet.js
	htmlScript string
)

// maxOpenCards is the number of pools up to which the page shows every card open.
const maxOpenCards = 12

// maxCards is the number of pools up to which each gets a card with a chart and a timeline. More
// pools get a searchable table, since browsers cannot cope with thousands of charts.
const maxCards = 40

// maxNotes limits the "not evaluated" notes of a page.
const maxNotes = 200

// Write writes the page of a document.
func Write(w io.Writer, doc document.Document, c document.Context) error {
	var page any
	name := "fleet.html"
	switch d := doc.(type) {
	case *merge.Joined:
		page = newFleetPage(&d.Explain, c)
	case *explain.Explain:
		if d.Count() > maxCards {
			page = newFleetPage(d, c)
		} else {
			name, page = "page.html", newHTMLPage(d, c)
		}
	case *check.Check:
		name, page = "check.html", newCheckPage(d, c)
	default:
		return errors.New("only the reports of explain --shard can be merged into an HTML page: use -o markdown for other reports")
	}
	t, err := template.New(name).Funcs(htmlFuncs(c.Style)).ParseFS(htmlFiles, "assets/*.html")
	if err != nil {
		return fmt.Errorf("read the template of the page: %w", err)
	}
	var b bytes.Buffer
	if err := t.Execute(&b, page); err != nil {
		return fmt.Errorf("fill in the page: %w", err)
	}
	_, err = w.Write(b.Bytes())
	return err
}

// htmlFuncs returns the functions that the templates call.
func htmlFuncs(style display.Style) template.FuncMap {
	return template.FuncMap{
		// Text
		"clean":     display.Clean,
		"plain":     explain.ShortenAndClean,
		"count":     display.Count,
		"thousands": display.Thousands,
		"sentence":  display.Sentence,
		"prose":     prose,
		"withCode":  withCode,

		// Pools
		"ownVersion": explain.ClusterVersion,
		"release":    explain.ReleaseText,
		"causes":     explain.CauseTexts,
		"stateText":  explain.StateText,

		// Findings and "not evaluated" notes
		"entries": func(list []model.Finding) []document.Entry { return document.Entries(lists.Pointers(list), style) },
		"notes":   func(list []model.NotEvaluated) []document.Note { return document.Notes(list, style) },
		"first":   firstNotes,
		"named":   func(p document.Places) string { return p.String() + ": " + strings.Join(p.Named(style.Limit), "; ") },
		"place":   document.Place,
		"about":   document.About,
		"related": document.RelatedText,

		// CSS classes for colors
		"tone":         healthTone,
		"fateTone":     fateTone,
		"severityTone": severityTone,
	}
}

// firstNotes keeps maxNotes notes, and counts the others.
func firstNotes(list []document.Note) []document.Note {
	if more := len(list) - maxNotes; more > 0 {
		text := display.Thousands(more) + " more notes, listed with each pool"
		return append(list[:maxNotes:maxNotes], document.Note{NotEvaluated: model.NotEvaluated{ID: "more", Because: text, How: "-o json has them all"}})
	}
	return list
}

// scriptWithHash returns a script, and the hash by which the page's Content Security Policy allows it.
func scriptWithHash(script string) (template.JS, string) {
	script = strings.TrimSpace(embedded.Text(script)) // A browser hashes the script with LF line ends.
	hash := sha256.Sum256([]byte(script))
	return template.JS(script), base64.StdEncoding.EncodeToString(hash[:])
}
