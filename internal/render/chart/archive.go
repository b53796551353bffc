package chart

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/hashicorp/go-version"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

type archiveKey string

// packagedChart returns the chart in a committed archive, or nil if the file is not a chart archive.
func packagedChart(g *render.Graph, name string) *helm.Chart {
	if !strings.HasSuffix(name, ".tgz") {
		return nil
	}
	return render.OncePerRenderer(g, archiveKey(g.Tree.ID(name)), func() *helm.Chart {
		data, _ := g.Tree.ReadFile(name) // an unreadable file is then read as manifests, which reports it
		c, _ := helm.LoadArchive(data)
		return c
	})
}

// IsCandidate reports whether something that discovery found is a chart. Discovery takes an archive for
// a file of manifests, so that has to be opened.
func IsCandidate(g *render.Graph, c discover.Candidate) bool {
	if c.Kind == discover.Manifests {
		return packagedChart(g, c.File) != nil
	}
	return c.Kind == discover.Chart
}

// archiveDestination returns the key by which an archive is paired with one in the other revision. A change
// that adds pool-1.1.0.tgz beside pool-1.0.0.tgz is an upgrade, so the newest version in a folder always
// has the key "packaged pool". Older versions use their file name.
func archiveDestination(g *render.Graph, name string) string {
	thisChart := packagedChart(g, name)
	ownVersion, err := version.NewVersion(thisChart.Version())
	hasValidVersion := err == nil
	entries, _ := g.Tree.ReadDir(path.Dir(name)) // the archive was just read from there
	for _, entry := range entries {
		other := packagedChart(g, path.Join(path.Dir(name), entry.Name()))
		if other == nil || other.Name() != thisChart.Name() {
			continue
		}
		if !hasValidVersion { // so it cannot be the newest
			return path.Base(name)
		}
		if otherVersion, err := version.NewVersion(other.Version()); err == nil && otherVersion.GreaterThan(ownVersion) {
			return path.Base(name)
		}
	}
	return "packaged " + thisChart.Name()
}

// packagedTemplateGaps handles a new archive that edits a template for machines, or a helper. Rendering with
// the default values need not show that edit. So it returns a gap, a part whose output is unknown, with a
// digest of those templates. If the digest differs between the revisions, the gate asks for the real values.
func packagedTemplateGaps(g *render.Graph, name string, c *helm.Chart) []render.Gap {
	machines, templates := surveyOf(g, c).machineTemplates, c.Templates()
	if len(machines) == 0 {
		return nil
	}
	var texts []string
	for _, template := range slices.Sorted(maps.Keys(templates)) {
		if machines[template] || isPartial(template) {
			texts = append(texts, templates[template])
		}
	}
	const line = 1
	return []render.Gap{valuesGap(name, line, "the chart's templates change, and with values other than the defaults the edit may replace machines", manifest.Hash(texts...))}
}
