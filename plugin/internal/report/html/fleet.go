package html

import (
	"cmp"
	"html/template"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// maxDetailBytes limits the total size of the pools' detail texts. The worst pools come first, so their
// details are included.
const maxDetailBytes = 3 << 20

// fleetPage is the data for fleet.html, the page for many pools. A script builds the rows and details
// from Data.
type fleetPage struct {
	*explain.Explain
	Version string
	Style   template.CSS
	Script  template.JS
	// Hash of the script, the only one that the page lets run.
	Hash    string
	Healths []healthCount
	Bar     []barPart
	Data    fleetData
}

// fleetData is the JSON that the page's script reads.
//
// Each pool has a page of text, and thousands of pages would make the file too large. But they differ mostly in
// names and hashes. With placeholders for those, "token-drained-1fae70fb" and "token-infra-aecfbb3f" are the same
// text. So each distinct line and paragraph is stored once, and pools refer to it by index.
type fleetData struct {
	Lines []string `json:"texts"`
	// Paragraphs are lists of indexes into Lines.
	Paragraphs [][]int    `json:"blocks"`
	Pools      []fleetRow `json:"pools"`
}

// fleetRow has the table cells of one pool. Names begins with its name, namespace and cluster. In its details,
// the private-use character U+E000+i is the placeholder for Names[i].
type fleetRow struct {
	Names     []string `json:"n"`
	Kind      string   `json:"k,omitempty"`
	Context   string   `json:"x,omitempty"`
	State     string   `json:"s"`
	Health    string   `json:"h"`
	Cause     string   `json:"u"`
	Tone      string   `json:"t"`
	Rollout   string   `json:"r"`
	Issues    string   `json:"i"`
	IssueTone string   `json:"c,omitempty"`
	Worst     string   `json:"w"`
	Payload   string   `json:"p"`
	Release   string   `json:"v"`
	// Details are indexes of Paragraphs. It is empty once maxDetailBytes is reached.
	Details []int `json:"d,omitempty"`
}

func newFleetPage(d *explain.Explain, c document.Context) *fleetPage {
	p := &fleetPage{Explain: d, Version: c.Version, Style: htmlStyle}
	p.Script, p.Hash = scriptWithHash(htmlScript)
	lines, healths := explain.Views(d), map[health.Health]int{}
	b := &fleetBuilder{lineIndex: map[string]int{}, paragraphIndex: map[string]int{}}
	for _, l := range lines {
		healths[l.Health]++
		b.add(l)
	}
	p.Data = b.data
	p.Healths, p.Bar = healthTilesAndBar(healths)
	return p
}

// fleetBuilder adds pools to fleetData without repeating a line or paragraph.
type fleetBuilder struct {
	data                      fleetData
	lineIndex, paragraphIndex map[string]int
	// detailBytes estimates the size of the details in JSON.
	detailBytes int
}

// These estimate what JSON needs for an index with its comma, and for the punctuation around a line.
const bytesPerIndex, bytesAroundLine = 6, 4

func (b *fleetBuilder) add(v explain.View) {
	errors, warnings, _ := model.CountBySeverity(v.Findings())
	row := fleetRow{
		Names:     []string{display.Clean(v.Name), display.Clean(v.Namespace), display.Clean(v.Cluster)},
		Kind:      v.Kind,
		Context:   display.Clean(v.Context),
		State:     v.BriefState(),
		Health:    string(v.Health),
		Cause:     display.Clean(v.BriefCause()),
		Tone:      healthTone(v.Health),
		Rollout:   display.Clean(v.Progress()),
		Issues:    v.Issues(),
		IssueTone: issueTone(errors, warnings),
		Worst:     display.Clean(v.Worst()),
		Payload:   display.Clean(v.Payload),
		Release:   display.Clean(v.Release),
	}
	if b.detailBytes < maxDetailBytes {
		row.Names = append(row.Names, v.PageValues()...)
		page := nameReplacer(row.Names).Replace(v.PageText())
		row.Details = lists.Map(strings.Split(strings.TrimSpace(page), "\n\n"), b.storeParagraph)
		b.detailBytes += bytesPerIndex * len(row.Details)
	}
	b.data.Pools = append(b.data.Pools, row)
}

// storeParagraph returns the index of a paragraph, and adds the paragraph if it is new.
func (b *fleetBuilder) storeParagraph(text string) int {
	i, seen := b.paragraphIndex[text]
	if !seen {
		lines := lists.Map(strings.Split(text, "\n"), b.storeLine)
		i = len(b.data.Paragraphs)
		b.paragraphIndex[text] = i
		b.data.Paragraphs = append(b.data.Paragraphs, lines)
		b.detailBytes += bytesPerIndex * len(lines)
	}
	return i
}

func (b *fleetBuilder) storeLine(text string) int {
	i, seen := b.lineIndex[text]
	if !seen {
		i = len(b.data.Lines)
		b.lineIndex[text] = i
		b.data.Lines = append(b.data.Lines, text)
		b.detailBytes += len(text) + bytesAroundLine
	}
	return i
}

// nameReplacer replaces names by private-use characters, which cannot occur in a text after
// display.Clean.
func nameReplacer(names []string) *strings.Replacer {
	order := make([]int, len(names))
	for i := range names {
		order[i] = i
	}
	// Longest first: a longer name may contain a shorter one, and the replacer takes the first match.
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(len(names[b]), len(names[a])) })
	var pairs []string
	for _, i := range order {
		if utf8.RuneCountInString(names[i]) > 2 { // A placeholder takes three bytes.
			pairs = append(pairs, names[i], string(rune(0xe000+i)))
		}
	}
	return strings.NewReplacer(pairs...)
}
