package onboard

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Release is a proposed entry for the setting "releases".
//
// A repository may hold a chart that a person or a script installs, so that no HelmRelease or Application
// gives its values. If the default values render no pool, no rollout can be predicted for an edit of the
// chart. The entry supplies values, and `init` proposes those of the chart's tests or examples.
type Release struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
	Chart     string `json:"chart"`
	// Values is empty if none of the chart's test or example values renders pools.
	Values []string `json:"values"`
}

// proposeRelease returns an entry if u is a chart that has templates of pools but needs values to render
// them, and that the user has not excluded. mask hides secret values.
func proposeRelease(u *render.Unit, mask func(string) string) (Release, bool) {
	if u.Excluded || !needsValues(u) || !u.ShowsPools() {
		return Release{}, false
	}
	r, ok := chart.ExampleRelease(u)
	return Release{Name: mask(r.Name), Namespace: mask(r.Namespace), Chart: mask(r.Chart), Values: lists.NonNil(lists.Map(r.Values, mask))}, ok
}

// addRelease adds one entry for each chart. It numbers duplicate names, which the settings reject.
func (s *Survey) addRelease(r Release) {
	name := r.Name
	for i, other := range s.releases {
		if other.Chart == r.Chart {
			return
		}
		if other.Name == r.Name {
			r.Name = name + "-" + strconv.Itoa(i+2)
		}
	}
	s.releases = append(s.releases, r)
}

func (r Release) yamlEntry() string {
	values := "VALUES_FILE"
	if len(r.Values) > 0 {
		values = strconv.Quote(r.Values[0])
	}
	return fmt.Sprintf("{name: %q, namespace: %q, chart: %q, values: [%s]}", r.Name, r.Namespace, r.Chart, values)
}

// needsValues reports whether a chart fails to render for lack of valid values, or renders no pool.
func needsValues(u *render.Unit) bool {
	if u.Rendered() {
		return !target.HoldsPools(u, u.Kinds().ShapesMachines)
	}
	return slices.ContainsFunc(u.Gaps, func(problem render.Gap) bool {
		return problem.Cause == render.LacksValues || problem.Cause == render.RejectsValues
	})
}

const declareReleaseAdvice = "give the chart its values with an entry in the setting releases"

func releasesNote(entries []string) string {
	return "Some charts render their pools only with values. To supply the values, add `releases: [" + strings.Join(entries, ", ") + "]` to the settings. " +
		"The gate then checks the charts only with those values, so prefer the values files of real clusters."
}

func writeReleases(b *strings.Builder, entries []string) {
	b.WriteString("\n# These charts render their pools only with values. The gate checks the charts only with the values\n# that are listed here, so prefer the values files of real clusters.\n# releases:\n")
	for _, entry := range entries {
		b.WriteString("# - " + entry + "\n")
	}
}
