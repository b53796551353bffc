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

// fleetData is the JSON that the script reads. Each distinct line and paragraph is stored once, and
// pools refer to it by index.
type fleetData struct {
	Texts []string `json:"texts"`
	// Blocks are paragraphs, as indexes of texts.
	Blocks [][]int    `json:"blocks"`
	Pools  []fleetRow `json:"pools"`
}

// fleetRow is one pool. In its details, the private-use character U+E000+i stands for Names[i], so that
// pools can share texts.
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
	// Details are indexes of Blocks. It is empty once maxDetailBytes is reached.
	Details []int `json:"d,omitempty"`
}

func newFleetPage(d *explain.Explain, c document.Context) *fleetPage {
	p := &fleetPage{Explain: d, Version: c.Version, Style: htmlStyle}
	p.Script, p.Hash = scriptWithHash(htmlScript)
	lines, healths := explain.Views(d), map[health.Health]int{}
	b := &fleetBuilder{texts: map[string]int{}, blocks: map[string]int{}}
	for _, l := range lines {
		healths[l.Health]++
		b.add(l)
	}
	p.Data = b.fleetData
	p.Healths, p.Bar = healthTilesAndBar(healths)
	return p
}

// fleetBuilder builds fleetData. Its maps give the index of each text and block, and size estimates the
// bytes of JSON.
type fleetBuilder struct {
	fleetData
	texts, blocks map[string]int
	size          int
}

func (b *fleetBuilder) add(l explain.View) {
	errors, warnings, _ := model.CountBySeverity(l.Findings())
	row := fleetRow{
		Names: []string{l.Name, l.Namespace, l.Cluster}, Kind: l.Kind, Context: l.Context, State: l.BriefState(),
		Health: string(l.Health), Tone: healthTone(l.Health), Cause: l.BriefCause(),
		Rollout: l.Progress(), Issues: l.Issues(), IssueTone: issueTone(errors, warnings), Worst: l.Worst(),
		Payload: l.Payload, Release: l.Release,
	}
	for _, text := range []*string{&row.Names[0], &row.Names[1], &row.Names[2], &row.Context, &row.Cause, &row.Rollout, &row.Worst, &row.Payload, &row.Release} {
		*text = display.Clean(*text)
	}
	if b.size < maxDetailBytes {
		row.Names = append(row.Names, l.PageValues()...)
		b.addDetails(&row, l.PageText())
	}
	b.Pools = append(b.Pools, row)
}

// addDetails adds the text of a pool's page, paragraph by paragraph.
func (b *fleetBuilder) addDetails(row *fleetRow, page string) {
	const bytesPerIndex = 6
	page = nameReplacer(row.Names).Replace(page)
	for _, paragraph := range strings.Split(strings.TrimSpace(page), "\n\n") {
		i, seen := b.blocks[paragraph]
		if !seen {
			texts := lists.Map(strings.Split(paragraph, "\n"), b.textIndex)
			i = len(b.Blocks)
			b.blocks[paragraph] = i
			b.Blocks = append(b.Blocks, texts)
			b.size += bytesPerIndex * len(texts)
		}
		row.Details = append(row.Details, i)
		b.size += bytesPerIndex
	}
}

func (b *fleetBuilder) textIndex(text string) int {
	i, seen := b.texts[text]
	if !seen {
		i = len(b.Texts)
		b.texts[text] = i
		b.Texts = append(b.Texts, text)
		b.size += len(text) + 4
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
