package html

import (
	"fmt"
	"html/template"
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/flowchart"
)

// htmlPage is the data for page.html, which has a card for each pool.
type htmlPage struct {
	*explain.Explain
	Version string
	Style   template.CSS
	// Filters is CSS that shows only the pools of the selected health, without a script.
	Filters template.CSS
	Totals  explain.Summary
	Charts  []flowchart.Drawing
	// Rows and Cards are in the order of the table. A card is a nodePoolCard, clusterPoolCard or
	// manifestCard.
	Rows    []htmlRow
	Cards   []any
	Healths []healthCount
	Bar     []barPart
	Open    bool
}

func newHTMLPage(d *explain.Explain, c document.Context) *htmlPage {
	p := &htmlPage{
		Explain: d,
		Version: c.Version,
		Style:   htmlStyle,
		Totals:  explain.SummaryOf(d),
		Charts:  flowchart.Drawings(),
		Open:    d.Count() <= maxOpenCards,
	}
	chartByName := map[string]flowchart.Drawing{}
	for _, chart := range p.Charts {
		chartByName[chart.Name] = chart
	}

	poolsByHealth := map[health.Health]int{}
	for i, view := range explain.Views(d) {
		row := htmlRow{View: view, Anchor: "pool-" + strconv.Itoa(i+1)}
		p.Rows = append(p.Rows, row)
		p.Cards = append(p.Cards, newPoolCard(row, chartByName))
		poolsByHealth[view.Health]++
	}
	p.Healths, p.Bar = healthTilesAndBar(poolsByHealth)
	p.Filters = healthFilters(p.Healths)
	return p
}

func newPoolCard(row htmlRow, chartByName map[string]flowchart.Drawing) any {
	if row.Manifest() != nil { // A manifest has no status.
		return manifestCard{Row: row}
	}
	if p := row.NodePool(); p != nil {
		return nodePoolCard{Pool: p, Row: row, Charts: flowchart.Marked(p, chartByName), Timeline: newSecretTimeline(row.Anchor, p)}
	}
	if p := row.ClusterPool(); p != nil {
		return clusterPoolCard{Pool: p, Row: row, Timeline: newMachineTimeline(row.Anchor, p)}
	}
	return manifestCard{Row: row} // A cluster without pools has no details either.
}

// healthFilters returns a CSS rule for each health, which hides all other pools while its input is checked.
func healthFilters(tiles []healthCount) template.CSS {
	var rules strings.Builder
	for _, tile := range tiles {
		fmt.Fprintf(&rules, "body:has(#only-%[1]s:checked) [data-health]:not([data-health=%[1]s]){display:none}", tile.Health)
	}
	return template.CSS(rules.String())
}

// Now returns the time at which the pools were evaluated.
func (p *htmlPage) Now() string {
	switch {
	case len(p.Pools) > 0:
		return p.Pools[0].Now().UTC().Format(time.RFC3339)
	case len(p.ClusterPools) > 0:
		return p.ClusterPools[0].Now().UTC().Format(time.RFC3339)
	}
	return ""
}

// Clusters counts the clusters that the pools belong to.
func (p *htmlPage) Clusters() int {
	ids := lists.Map(p.Rows, func(r htmlRow) string { return r.Namespace + "/" + r.Cluster })
	return len(lists.SortedUnique(ids))
}

// htmlRow is a pool of any kind in the table of the page.
type htmlRow struct {
	explain.View
	// Anchor is the fragment that the table links to.
	Anchor string
}

// IssueTone returns the CSS color class of the worst finding.
func (r htmlRow) IssueTone() string {
	errors, warnings, _ := model.CountBySeverity(r.Findings())
	return issueTone(errors, warnings)
}
