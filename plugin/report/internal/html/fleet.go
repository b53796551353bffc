package html

import (
	"cmp"
	"html/template"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

// detailBytes bounds the stories that a page of many pools carries. The worst pools
// come first, so that theirs are there.
const detailBytes = 3 << 20

// fleetPage is the page of many pools: a script makes rows and details of the data.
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

// fleetData is what the script reads. Texts are there once, and pools refer to them.
type fleetData struct {
	Texts []string `json:"texts"`
	// Blocks are paragraphs, as indexes of texts.
	Blocks [][]int    `json:"blocks"`
	Pools  []fleetRow `json:"pools"`
}

// fleetRow is a pool. In its texts the private characters from U+E000 on stand for its
// Names, so that pools share texts.
type fleetRow struct {
	Names   []string `json:"n"`
	Kind    string   `json:"k,omitempty"`
	Context string   `json:"x,omitempty"`
	State   string   `json:"s"`
	Health  string   `json:"h"`
	Cause   string   `json:"u"`
	Tone    string   `json:"t"`
	Rollout string   `json:"r"`
	Issues  string   `json:"i"`
	Ink     string   `json:"c,omitempty"`
	Worst   string   `json:"w"`
	Payload string   `json:"p"`
	Release string   `json:"v"`
	// Story lists blocks, nothing where the page has no room for it.
	Story []int `json:"d,omitempty"`
}

func newFleetPage(d *explain.Explain, c document.Context) *fleetPage {
	p := &fleetPage{Explain: d, Version: c.Version, Style: htmlStyle}
	p.Script, p.Hash = hashed(htmlScript)
	lines, healths := explain.Views(d), map[health.Health]int{}
	b := &fleetBuilder{texts: map[string]int{}, blocks: map[string]int{}}
	for _, l := range lines {
		healths[l.Health]++
		b.add(l)
	}
	p.Data = b.fleetData
	p.Healths, p.Bar = shares(healths)
	return p
}

// fleetBuilder collects data without repetition.
type fleetBuilder struct {
	fleetData
	texts, blocks map[string]int
	size          int
}

func (b *fleetBuilder) add(l explain.View) {
	errors, warnings, _ := model.Count(l.Findings())
	row := fleetRow{
		Names: []string{l.Name, l.Namespace, l.Cluster}, Kind: l.Kind, Context: l.Context, State: l.BriefState(),
		Health: string(l.Health), Tone: healthTone(l.Health), Cause: l.BriefCause(),
		Rollout: l.Progress(), Issues: l.Issues(), Ink: issueTone(errors, warnings), Worst: l.Worst(),
		Payload: l.Payload, Release: l.Release,
	}
	for _, text := range []*string{&row.Names[0], &row.Names[1], &row.Names[2], &row.Context, &row.Cause, &row.Rollout, &row.Worst, &row.Payload, &row.Release} {
		*text = display.Clean(*text)
	}
	if b.size < detailBytes {
		row.Names = append(row.Names, l.Values()...)
		b.tell(&row, l.Story())
	}
	b.Pools = append(b.Pools, row)
}

// tell adds a story, paragraph by paragraph.
func (b *fleetBuilder) tell(row *fleetRow, story string) {
	story = standIns(row.Names).Replace(story)
	for _, paragraph := range strings.Split(strings.TrimSpace(story), "\n\n") {
		i, seen := b.blocks[paragraph]
		if !seen {
			texts := lists.Map(strings.Split(paragraph, "\n"), b.text)
			i, b.size = len(b.Blocks), b.size+6*len(texts)
			b.blocks[paragraph], b.Blocks = i, append(b.Blocks, texts)
		}
		row.Story = append(row.Story, i)
		b.size += 6
	}
}

func (b *fleetBuilder) text(text string) int {
	i, seen := b.texts[text]
	if !seen {
		i = len(b.Texts)
		b.texts[text], b.Texts = i, append(b.Texts, text)
		b.size += len(text) + 4
	}
	return i
}

// standIns replaces names by private characters, which Clean leaves in no text.
func standIns(names []string) *strings.Replacer {
	order := make([]int, len(names))
	for i := range names {
		order[i] = i
	}
	// A longer name may hold a shorter one, and the replacer takes the first that fits.
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(len(names[b]), len(names[a])) })
	var pairs []string
	for _, i := range order {
		if utf8.RuneCountInString(names[i]) > 2 {
			pairs = append(pairs, names[i], string(rune(0xe000+i)))
		}
	}
	return strings.NewReplacer(pairs...)
}

func issueTone(errors, warnings int) string {
	switch {
	case errors > 0:
		return "alert"
	case warnings > 0:
		return "move"
	}
	return ""
}
