package html

import "github.com/rollout-pin/kubectl-rollout-pin/internal/health"

// healthTilesAndBar returns the top of the page of `explain`: a tile that counts the pools of each health, and
// a stacked bar in which healths of the same color share a segment.
func healthTilesAndBar(poolsByHealth map[health.Health]int) ([]healthCount, []barPart) {
	var tiles []healthCount
	poolsByTone, total := map[string]int{}, 0
	for _, h := range health.All() {
		if n := poolsByHealth[h]; n > 0 {
			tiles = append(tiles, healthCount{Health: h, Count: n, Meaning: healthMeaning[h]})
			poolsByTone[healthTone(h)] += n
			total += n
		}
	}

	var bar []barPart
	x := 0
	for _, tone := range []string{toneTrouble, toneChanging, toneInactive, toneHealthy} {
		if n := poolsByTone[tone]; n > 0 {
			width := n * barWidth / total
			bar = append(bar, barPart{X: x, Width: max(width, minVisibleWidth), Count: n, Tone: tone})
			x += width
		}
	}
	return tiles, bar
}

// healthCount is a health with the number of its pools.
type healthCount struct {
	Health  health.Health
	Count   int
	Meaning string
}

var healthMeaning = map[health.Health]string{
	health.Stuck: "a step has failed or takes too long", health.Degraded: "machines or conditions have failed",
	health.Unknown: "the input does not show the health", health.Suspended: "waiting on purpose", health.Deleting: "being deleted",
	health.Progressing: "machines are changing", health.Healthy: "up to date and available",
}

// barPart is a segment of the bar that shows the share of each health. Tone is the CSS class of its
// color.
type barPart struct {
	X, Width, Count int
	Tone            string
}

// barWidth is the width of the bar in units of its view box.
const barWidth = 1000

// Meaning returns the legend of the segment's color.
func (b barPart) Meaning() string {
	return map[string]string{toneTrouble: "stuck or degraded", toneChanging: "changing or waiting", toneInactive: "unknown or being deleted", toneHealthy: "healthy"}[b.Tone]
}
