package main

import (
	_ "embed"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"strings"
)

// page is the format of docs/performance.md.
//
//go:embed page.txt
var page string

// The page has the figures. Whether they meet their goals is printed during the run.
const (
	header      = "| Row | Work; peer | Wall | CPU | Peer CPU | Ratio | Memory |\n|---|---|---|---|---|---|---|\n"
	goalsHeader = "| Row | Work; peer | Wall | CPU | Peer CPU | Ratio | Memory | Goal | Met |\n|---|---|---|---|---|---|---|---|---|\n"
)

// leadingRows are those that a user would ask about.
var leadingRows = []string{"flux/one", "flux/class", "helm/one", "explain/folder", "lint", "workload"}

// String is a line of the table.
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
