package check

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Unit is rendered and applied as a whole: a Flux Kustomization, a HelmRelease, an Argo CD Application,
// a kustomization, a chart or a folder.
type Unit struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
	// Target is the management cluster that receives the manifests.
	Target   string `json:"target"`
	Changed  bool   `json:"changed"`
	Rendered bool   `json:"rendered"`
	// Reason says why the unit was not rendered.
	Reason string `json:"reason,omitempty"`
	// Skipped is true when the unit was left out on purpose, by --unrelated or
	// --changed-only. Such a unit does not make the verdict unknown.
	Skipped bool `json:"skipped,omitempty"`
	// FailsToBuild is true if the unit changes, and Flux or Argo CD cannot build it either.
	FailsToBuild bool `json:"-"`
}

func (u Unit) failedToRender() bool { return !u.Rendered && !u.Skipped }

// changedUnrenderedUnits returns the units that make the verdict unknown: the change affects them, and
// their manifests could not be compared.
func (d *Check) changedUnrenderedUnits() []Unit {
	return lists.Filter(d.Units, func(u Unit) bool { return u.failedToRender() && u.Changed })
}

// OmissionTexts returns the sentences at the end of the report that say which parts of the repository the
// check left out. Changed units that failed to render are not among them, since the verdict names those.
func OmissionTexts(d *Check, style display.Style) []string {
	var out []string
	unchanged := lists.Filter(d.Units, func(u Unit) bool { return u.failedToRender() && !u.Changed })
	if len(unchanged) > 0 {
		adjective := "unchanged"
		if d.Files == nil { // only a git base shows whether a unit changed
			adjective = ""
		}
		out = append(out, countByKind(unchanged, adjective)+" could not be rendered: "+someTitles(unchanged)+".")
	}
	if text := d.filesText(style); text != "" {
		out = append(out, text)
	}
	return append(out, d.abbreviatedNotes(style)...)
}

func (u Unit) title() string { return u.Kind + " " + display.JoinNonEmpty("/", u.Namespace, u.Name) }

// titleWithCount names units that have the same title in several management clusters.
func titleWithCount(units []Unit) string {
	if len(units) == 1 {
		return units[0].title()
	}
	return units[0].title() + " (" + display.Count(len(units), "time") + ")"
}

// kindNouns name the kinds of units that are files or folders, and not Kubernetes objects.
var kindNouns = map[discover.Kind]string{
	discover.Manifests: "manifest folder",
	discover.Kustomize: "kustomize folder",
	discover.Chart:     "Helm chart",
	discover.Fleet:     "Fleet bundle",
	discover.Submodule: "git submodule",
	discover.Template:  "template",
	discover.Values:    "values file",
	discover.Settings:  "settings file",
	discover.Link:      "symbolic link",
}

// countByKind returns a text such as "2 changed HelmReleases and 1 changed Helm chart".
func countByKind(units []Unit, adjective string) string {
	counts := lists.Map(lists.GroupBy(units, func(u Unit) string { return u.Kind }), func(same []Unit) string {
		noun := display.JoinNonEmpty(" ", adjective, cmp.Or(kindNouns[discover.Kind(same[0].Kind)], same[0].Kind))
		if len(same) > 1 && strings.HasSuffix(noun, "y") { // Count adds the "s" of "HelmChartProxies".
			noun = strings.TrimSuffix(noun, "y") + "ie"
		}
		return display.Count(len(same), display.Clean(noun))
	})

	last := len(counts) - 1
	return display.JoinNonEmpty(" and ", strings.Join(counts[:last], ", "), counts[last])
}

// someTitles names the first few units. The rest is counted in units, not in titles, so that the
// numbers add up to the total.
func someTitles(units []Unit) string {
	const shown = 3

	groups := lists.GroupBy(units, Unit.title)
	if len(groups) <= shown {
		return display.SomeOf(groups, shown, titleWithCount)
	}

	omitted := 0
	for _, same := range groups[shown:] {
		omitted += len(same)
	}
	return display.SomeOf(groups[:shown], shown, titleWithCount) + ", and " + display.Thousands(omitted) + " more"
}
