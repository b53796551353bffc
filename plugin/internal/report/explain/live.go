package explain

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// LiveRows lays out the live view in at most maxRows rows of a terminal. What matters most comes first,
// because a low window loses the bottom.
func LiveRows(view pool.View, style display.Style, maxRows int) []string {
	v := liveView{View: view, style: style}
	var rows []string
	if len(v.Pools) == 1 {
		rows = v.onePool(v.Pools[0], maxRows)
	} else {
		rows = append(v.severalPools(maxRows), lists.FlatMap(v.Pools, v.revertNotes)...)
	}
	return firstOf(rows, maxRows)
}

type liveView struct {
	pool.View
	style display.Style
}

// onePool is a short form of the pool's page:
//
//	MachineDeployment fleet/shop-api  Progressing for 52m  (as of 12:00:00Z)
//	Change: v1.32.5 -> v1.33.2
//	30 of 30 machines are available; 31 exist (1 extra): 13 up to date, 18 outdated.
//	About 70m left if the recent pace holds (one machine every 4m).
//	  NAME                   VERSION   UP-TO-DATE   STATUS             AGE
//	  shop-api-l2xlf-jjqz6   v1.32.5   no           draining for 40s   30d
func (v liveView) onePool(p *pool.Status, maxRows int) []string {
	headline, target, summary := v.paragraph(v.Headline), v.target(p), v.paragraph(p.Summary)
	title := v.head(poolTitle(v.style, *p, v.ReadAt))
	situation := slices.Concat(v.paragraph(display.Sentence(v.situation(p))), v.indented(v.reportedError(p), sectionIndent))

	// In a low window, these give way to a blocker, in this order.
	for _, part := range []*[]string{&summary, &headline, &target} {
		if isBlocked(p) && len(headline)+len(title)+len(target)+len(summary)+len(situation) > maxRows {
			*part = nil
		}
	}
	rows := slices.Concat(headline, title, target, summary, situation, v.revertNotes(p))

	const headerAndOneMachine = 2
	machines := newMachineTable(liveOf(p).Machines, machineTableOptions{now: v.ReadAt})
	if len(machines.Rows) == 0 || maxRows-len(rows) < headerAndOneMachine {
		return rows
	}
	for _, line := range machines.lines(v.style) {
		rows = append(rows, display.ScreenRows(v.style, sectionIndent+line)...)
	}
	return rows
}

// revertNotes returns the rows with the notes about a reverted update in place. Nothing else shows that the nodes of a
// Healthy pool differ.
func (v liveView) revertNotes(p *pool.Status) []string {
	return lists.FlatMap(p.RevertNotes, func(note string) []string {
		return display.ScreenRows(v.style, v.style.Wrap(display.Sentence(display.Clean(note)), "", "  "))
	})
}

func isBlocked(p *pool.Status) bool { return p.Failing() || p.Obstacle != nil }

// target returns at most one row, such as "Change: 4.19.5 -> 4.20.9  Secrets: NewRollout".
func (v liveView) target(p *pool.Status) []string {
	change, secrets := "", ""
	if state := liveOf(p).SecretState; state != "" {
		secrets = "Secrets: " + state
	}
	if text := p.Rollout.Target.Text; text != "" {
		const shortest = len("Change: v1.33.2...")
		change = display.WithoutEnd("Change: "+display.Clean(text), max(shortest, v.style.Width-len("  "+secrets)))
	}

	row := display.JoinNonEmpty("  ", change, secrets)
	if row == "" {
		return nil
	}
	return firstOf(display.ScreenRows(v.style, row), 1)
}

// situation says how long the pool will take, or else what holds it up.
func (v liveView) situation(p *pool.Status) string {
	switch {
	case v.showsTimeLeft(p):
		return timeLeftWithPace(p.Live.TimeLeft)
	case p.Failing() && p.Cause != nil:
		return cmp.Or(p.Cause.Summary, p.Cause.String())
	case p.Obstacle != nil:
		return p.Obstacle.Sentence
	case liveOf(p).Waiting != "":
		return p.Live.Waiting
	case p.WaitingFor != "":
		return "waiting for " + p.WaitingFor
	}
	return ""
}

// reportedError returns the controller's message if the cause of a failure is not a recognized one. The situation
// then says little more than "the in-place update of Node rack-6 has failed".
func (v liveView) reportedError(p *pool.Status) string {
	if !p.Failing() || p.Cause == nil || p.Cause.Summary == "" || p.Cause.Brief != "" {
		return ""
	}
	return causeText(v.line(p))
}

// severalPools is the table of the pools that are not Healthy:
//
//	9 pools: 1 Stuck, 2 Progressing, 6 Healthy  (as of 12:00:00Z)
//	NAME       HEALTH   UP-TO-DATE   READY   SINCE
//	shop-web   Stuck    3/6          6/6     47m
//	  budget payments/ledger blocks a drain
//	and 2 pools: 2 Progressing
func (v liveView) severalPools(maxRows int) []string {
	rows := v.head(cmp.Or(v.Headline, countByHealth(v.Pools)))
	listed := lists.Filter(v.Pools, func(p *pool.Status) bool { return p.Health != health.Healthy })
	if len(listed) == 0 {
		return rows
	}
	slices.SortStableFunc(listed, compareUrgency)

	// Only the pools that can fit are laid out, so that a frame is cheap in a large fleet.
	t := table{report: &Explain{}, lines: lists.Map(firstOf(listed, maxRows), v.line), style: v.style}
	t.keepsNamespace = slices.ContainsFunc(v.Pools, func(p *pool.Status) bool { return p.Namespace != listed[0].Namespace })
	header, texts := t.briefRows()
	rows = append(rows, display.ScreenRows(v.style, header)...)
	entries := make([][]string, len(texts))
	for i, text := range texts {
		entries[i] = slices.Concat(display.ScreenRows(v.style, text), v.indented(v.remark(listed[i]), sectionIndent))
	}

	heights := v.shareRows(listed, entries, maxRows-len(rows))
	if len(heights) == 0 {
		return append(v.head(cmp.Or(v.Headline, countByHealth(v.Pools))), v.hiddenPools(listed)...)
	}
	for i, height := range heights {
		rows = append(rows, v.shortened(entries[i], height)...)
	}
	return append(rows, v.hiddenPools(listed[len(heights):])...)
}

// shareRows returns how many rows each of the first pools gets. An entry is a pool's row and the messages below
// it. The pools that fail or are blocked all get their row first, and then one row of their messages at a time.
// The other pools get what is left.
func (v liveView) shareRows(listed []*pool.Status, entries [][]string, room int) []int {
	var heights []int
	used := 0
	fits := func(shownPools int) bool { return used+1+len(v.hiddenPools(listed[shownPools:])) <= room }
	addPool := func() bool {
		if len(heights) == len(entries) || !fits(len(heights)+1) {
			return false
		}
		heights = append(heights, 1)
		used++
		return true
	}
	addMessages := func() {
		for height := 2; slices.ContainsFunc(entries[:len(heights)], func(e []string) bool { return len(e) >= height }); height++ {
			for i := range heights {
				if heights[i] < height && height <= len(entries[i]) && fits(len(heights)) {
					heights[i]++
					used++
				}
			}
		}
	}

	for slices.ContainsFunc(listed[len(heights):], isBlocked) {
		if !addPool() {
			break
		}
	}
	addMessages()
	for addPool() {
		addMessages()
	}
	return heights
}

// shortened cuts an entry to height rows. The last row keeps the end of the message, which has the root cause.
func (v liveView) shortened(entry []string, height int) []string {
	if height == 1 || height == len(entry) {
		return entry[:height]
	}

	rest := strings.Join(lists.Map(entry[height-1:], strings.TrimSpace), " ")
	last := display.ScreenRows(v.style, sectionIndent+display.WithoutMiddle(rest, v.style.Width-len(sectionIndent)))
	return append(slices.Clone(entry[:height-1]), last[0])
}

// compareUrgency puts the worst health first, and within it the pools that something blocks.
func compareUrgency(a, b *pool.Status) int {
	blockedFirst := func(p *pool.Status) int {
		if p.Obstacle != nil {
			return 0
		}
		return 1
	}
	if a.Health != b.Health {
		return cmp.Compare(a.Health.Rank(), b.Health.Rank())
	}
	return cmp.Compare(blockedFirst(a), blockedFirst(b))
}

func (v liveView) line(p *pool.Status) *Line {
	l := &Line{Status: *p, now: v.ReadAt, editPending: liveOf(p).EditPending, secretState: liveOf(p).SecretState}
	if waitsForEdit(p) {
		l.WaitingFor = "" // The remark has it in full.
	}
	return l
}

// waitsForEdit reports whether a rollout has yet to begin, so that the counts do not show what is happening.
func waitsForEdit(p *pool.Status) bool {
	return p.Health == health.Progressing && p.WaitingFor != "" && (p.Live == nil || p.Live.EditPending)
}

// remark returns the text below a pool's row, or "".
func (v liveView) remark(p *pool.Status) string {
	switch {
	case p.Obstacle != nil:
		return "" // The table has it.
	case waitsForEdit(p):
		return "waiting for " + p.WaitingFor
	case v.showsTimeLeft(p):
		return timeLeftText(p.Live.TimeLeft)
	}
	return ""
}

func (v liveView) hiddenPools(hidden []*pool.Status) []string {
	if len(hidden) == 0 {
		return nil
	}
	return v.paragraph("and " + countByHealth(hidden))
}

func countByHealth(pools []*pool.Status) string {
	if len(pools) == 0 {
		return "No pool is selected"
	}
	counts := map[health.Health]int{}
	for _, p := range pools {
		counts[p.Health]++
	}
	return healthCountsText(counts)
}

// showsTimeLeft is asked at every draw, because a rollout that slows down causes no new assessment.
func (v liveView) showsTimeLeft(p *pool.Status) bool {
	return v.Err == nil && !v.Stale && liveOf(p).TimeLeft.HoldsAt(v.ReadAt)
}

// head returns the title with the time of the reading, followed by the error and the notes.
func (v liveView) head(title string) []string {
	title += "  (as of " + v.ReadAt.UTC().Format("15:04:05Z") + ")"
	rows := display.ScreenRows(v.style, title)
	if len(rows) > 1 {
		rows = display.ScreenRows(v.style, v.style.Wrap(title, "", "  "))
	}
	if v.Err != nil {
		// One row is enough, because the whole error is printed above the view.
		problem := display.WithoutMiddle("The cluster cannot be read: "+display.Clean(v.Err.Error()), v.style.Width)
		rows = append(rows, display.ScreenRows(v.style, v.style.Red(problem))...)
	}
	return append(rows, lists.FlatMap(v.Notes, v.paragraph)...)
}

func (v liveView) paragraph(text string) []string { return v.indented(text, "") }

func (v liveView) indented(text, indent string) []string {
	if text == "" {
		return nil
	}
	text = imageDigest.ReplaceAllString(display.Clean(text), "${1}...")
	return display.ScreenRows(v.style, v.style.Wrap(display.WithoutMiddle(text, quoteLength), indent, "  "))
}

// imageDigest matches a digest, which would make the name of an image too long for a row. Its first twelve
// digits identify the image, and the pool's page has the rest.
var imageDigest = regexp.MustCompile(`(@sha256:[0-9a-f]{12})[0-9a-f]{52}`)

// liveOf returns zero for a pool that does not exist yet.
func liveOf(p *pool.Status) *pool.Live { return cmp.Or(p.Live, &pool.Live{}) }

func firstOf[T any](list []T, n int) []T { return list[:min(len(list), n)] }
