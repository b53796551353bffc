package main

import (
	_ "embed"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// page is the format of docs/performance.md.
//
//go:embed page.txt
var page string

// goalsHeader begins the table that is printed during the run, which also says whether the goals are met.
const goalsHeader = "| Row | Work; peer | Wall | CPU | Peer CPU | Ratio | Memory | Goal | Met |\n|---|---|---|---|---|---|---|---|---|\n"

// headline is a row that a user would ask about, in the words of the page.
type headline struct {
	id, task string
	// peer names the tool that the row is compared with, if there is one.
	peer string
}

// headlines are the rows of the page, which are measured unless -rows selects others.
// The README quotes the first three.
var headlines = []headline{
	{"flux/one", "`check --changed-only` checks an edit of one Cluster in the Flux repository.", "kubeconform"},
	{"flux/addon", "`check --changed-only` checks the same edit when each overlay also has an add-on.", "kubeconform"},
	{"flux/class", "`check` checks a ClusterClass edit that replaces the workers of every Cluster in the Flux repository.", "kubeconform"},
	{"helm/one", "`check --changed-only` checks an edit of one Cluster in the Helm repository.", "kubeconform"},
	{"explain/folder", "`explain` diagnoses every pool of a large must-gather.", "`cat` and `grep`"},
	{"explain/json", "`explain` diagnoses 1,200 pools that were saved as one JSON list.", ""},
	{"lint", "`lint --recursive` checks 200 Terraform modules.", "`terraform fmt`"},
}

func isHeadline(id string) bool {
	return slices.ContainsFunc(headlines, func(h headline) bool { return h.id == id })
}

// pageTable returns the lines of the page's table, given the measured rows by id.
func pageTable(rows map[string]row) string {
	var lines []string
	for _, h := range headlines {
		r := rows[h.id]
		comparison := "-"
		if h.peer != "" && r.missing == "" {
			comparison = fmt.Sprintf("%.2f times that of %s", r.ratio, h.peer)
		}
		lines = append(lines, fmt.Sprintf("| `%s` | %s | %.2f s | %.0f MB | %.2f s | %s |\n", h.id, h.task, r.we.wall, r.we.resident, r.we.cpu, comparison))
	}
	return strings.Join(lines, "")
}

// String is a line of the table that is printed during the run.
func (r row) String() string {
	peer, ratio := "-", "-"
	if r.missing != "" {
		peer = r.missing
	} else if len(r.peer.args) > 0 {
		peer, ratio = fmt.Sprintf("%.2f s", r.they.cpu), fmt.Sprintf("%.2f", r.ratio)
	}
	memory := fmt.Sprintf("%.0f MB", r.we.resident)
	for _, f := range r.we.figures {
		if f.format != inAll { // that repeats the first figure, and serves only as a goal
			memory += ", " + fmt.Sprintf(f.format, f.value)
		}
	}
	return fmt.Sprintf("| `%s` | %s | %.2f s | %.2f s | %s | %s | %s |", r.id, r.name, r.we.wall, r.we.cpu, peer, ratio, memory)
}

func hardware() string {
	text := fmt.Sprintf("%s/%s with %d cores", runtime.GOOS, runtime.GOARCH, runtime.GOMAXPROCS(0))
	info, _ := os.ReadFile("/proc/cpuinfo") // only Linux has it
	if model := regexp.MustCompile(`model name\s*: (.+)`).FindSubmatch(info); model != nil {
		text += " (" + string(model[1]) + ")"
	}
	return text
}

// judge names the goals and whether all are met.
func (r row) judge() (goal, met string) {
	var goals, missed []string
	demand := func(limit, value float64, form string) {
		text := fmt.Sprintf(form, limit)
		if goals = append(goals, text); value > limit {
			missed = append(missed, text)
		}
	}
	check := func(limit, value float64, form string) {
		if limit != 0 {
			demand(limit, value, form)
		}
	}
	if r.missing == "" {
		check(r.work.ratio, r.ratio, "ratio %.2g")
	}
	check(r.seconds, r.we.cpu, "%.0f s")
	check(r.work.resident, r.we.resident-r.idle, "%.0f MB above start-up")
	for _, f := range r.we.figures {
		if limit, ok := r.limits[f.format]; ok {
			demand(limit, f.value, f.format)
		}
	}
	switch {
	case len(goals) == 0:
		return "-", "not compared"
	case len(missed) > 0:
		return strings.Join(goals, ", "), "no: " + strings.Join(missed, ", ")
	}
	return strings.Join(goals, ", "), "yes"
}
