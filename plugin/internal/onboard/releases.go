package onboard

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
)

// proposeRelease is for a chart of pools that gives none until it gets values.
func proposeRelease(u *render.Unit) (entry string, ok bool) {
	if u.Excluded || !needsValues(u) || !render.ShowsPools(u) {
		return "", false
	}
	release, ok := chart.ExampleRelease(u)
	if !ok {
		return "", false
	}

	values := "VALUES_FILE"
	if len(release.Values) > 0 {
		values = strconv.Quote(release.Values[0])
	}
	return fmt.Sprintf("{name: %q, namespace: %q, chart: %q, values: [%s]}", release.Name, release.Namespace, release.Chart, values), true
}

func needsValues(u *render.Unit) bool {
	if u.Rendered() {
		return !target.HoldsPools(u, target.ShapesMachines(nil))
	}
	return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool {
		return gap.Cause == render.LacksValues || gap.Cause == render.RejectsValues
	})
}

const declareChart = "give it values with an entry of releases, as shown below"

func releasesNote(entries []string) string {
	return "To render the charts of pools that need values, add `releases: [" + strings.Join(entries, ", ") + "]` to the settings. " +
		"Verdicts then hold for those values only, so prefer the files of real clusters."
}

func writeReleases(b *strings.Builder, entries []string) {
	b.WriteString("\n# These charts of pools need values. Verdicts hold for those only, so prefer the files of real clusters.\n# releases:\n")
	for _, entry := range entries {
		b.WriteString("# - " + entry + "\n")
	}
}
