package render

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/hashicorp/go-version"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// packagedChart returns the chart in a committed archive, or nil if the file is none.
func (g *Graph) packagedChart(name string) *helm.Chart {
	if !strings.HasSuffix(name, ".tgz") {
		return nil
	}
	return g.archives.Get(g.Tree.ID(name), func() *helm.Chart {
		data, _ := g.Tree.ReadFile(name) // then it is read as manifests, which reports that
		c, _ := helm.LoadArchive(data)
		return c
	})
}

// isChart reports whether a candidate is a chart, as a folder or packaged.
func (g *Graph) isChart(c discover.Candidate) bool {
	return c.Kind == discover.Chart || c.Kind == discover.Manifests && g.packagedChart(c.File) != nil
}

// archiveTarget keeps the versions of a chart in one folder apart. The newest one has the
// same target in every revision, so that a new version is compared with the one before.
func (g *Graph) archiveTarget(name string) string {
	own := g.packagedChart(name)
	ownVersion, err := version.NewVersion(own.Version())
	entries, _ := g.Tree.ReadDir(path.Dir(name)) // it holds the archive
	for _, entry := range entries {
		other := g.packagedChart(path.Join(path.Dir(name), entry.Name()))
		if other == nil || other.Name() != own.Name() {
			continue
		}
		if v, invalid := version.NewVersion(other.Version()); err != nil || invalid == nil && v.GreaterThan(ownVersion) {
			return path.Base(name)
		}
	}
	return "packaged " + own.Name()
}

// packagedTemplates stands for the templates of an archive that may describe machines. Its
// defaults need not exercise what changes in them.
func (g *Graph) packagedTemplates(name string, c *helm.Chart) []Gap {
	machines, templates := g.survey(c).machines, c.Templates()
	if len(machines) == 0 {
		return nil
	}
	var texts []string
	for _, template := range slices.Sorted(maps.Keys(templates)) {
		if machines[template] || isPartial(template) {
			texts = append(texts, string(templates[template]))
		}
	}
	return []Gap{valuesGap(name, 1, "its templates change, and other values than the defaults may give other machines", manifest.Hash(texts...))}
}
