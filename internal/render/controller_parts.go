package render

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The manifests of Cluster API make no machines, so --unrelated may name them. But pruning their CRDs
// deletes all machines. This file recognizes such manifests by their URL or chart.

// controllerNames are the repositories, charts and release files of machine controllers.
var controllerNames = []string{
	`cluster-api(-core|-operator|-k3s|-crds)?`,
	`cluster-api-((bootstrap|control-?plane|infrastructure)-)?provider-[a-z0-9-]+`,
	`capi(-core|-operator|-providers?)?`,
	`(core|bootstrap|control-plane|infrastructure|cluster-api)-components(-[a-z]+)?\.yaml`,
	`hypershift(-operator)?`,
	`k0smotron`,
	`(rancher-)?turtles`,
}

var (
	// controllerName matches one of those as a whole element of a path.
	controllerName = regexp.MustCompile(`(^|[/:])(` + strings.Join(controllerNames, "|") + `)(\.git)?($|[/?])`)
	// versionInURL matches the parts of a URL that select a version.
	versionInURL = regexp.MustCompile(`\?.*|v?\d+\.\d+[\w.+-]*?(/|\.yaml$|$)|\b[0-9a-f]{7,40}/|\b(latest|main|master|release-|refs/(heads|tags))/?`)
)

// ControllersIn names the known machine controllers that a gap installs. The names hold no version.
func (u *Unit) ControllersIn(gap Gap) []string {
	names := []string{gap.Name}
	if gap.Kind == NotDownloaded {
		names = u.node.Names
	}

	return lists.FilterMap(names, func(name string) (string, bool) {
		return versionInURL.ReplaceAllString(fetch.NormalizeURL(name), ""), controllerName.MatchString(name)
	})
}

// LosesController reports whether a gap of u, a unit of the base, installs a machine controller that no gap of the
// same unit in the head does. head is nil if the unit is removed.
func (u *Unit) LosesController(gap Gap, head *Unit) bool {
	var kept []string
	if head != nil {
		kept = lists.FlatMap(head.Gaps, func(other Gap) []string { return head.ControllersIn(other) })
	}
	return slices.ContainsFunc(u.ControllersIn(gap), func(name string) bool { return !slices.Contains(kept, name) })
}
