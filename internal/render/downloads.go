package render

import (
	"cmp"
	"errors"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// prefetch downloads what units are about to need. Rendering has one worker per processor,
// which is too few to wait for servers. Failures are left to the steps, which ask again.
func (g *Graph) prefetch(nodes []*node) {
	if g.Remote == nil {
		return
	}
	var downloads []func()
	for _, n := range nodes {
		if n.remote && n.chart != nil {
			downloads = append(downloads, func() { _, _ = n.chart.load() })
		}
		downloads = append(downloads, n.downloads...)
	}
	inParallel(downloads)
}

func inParallel(downloads []func()) {
	parallel.Each(fetch.ParallelDownloads, downloads, func(_ int, download func()) { download() })
}

// excluded reports whether the user has declared that the unit need not be downloaded.
func (r *recipe) excluded() bool {
	id := r.node.id
	return r.ignored || r.graph.unrelated(id.Name, id.Namespace+"/"+id.Name, id.Kind+"/"+id.Name, id.Key())
}

func isOCI(url string) bool { return strings.HasPrefix(url, "oci://") }

// layerSelection is how an OCIRepository selects content, beside its URL and version.
type layerSelection struct{ tagFilter, mediaType string }

func layerSelectionOf(spec checks.Value) layerSelection {
	return layerSelection{spec.Find("ref", "semverFilter").Text(), spec.Find("layerSelector", "mediaType").Text()}
}

func (s layerSelection) artifact(url, version string) fetch.Artifact {
	return fetch.Artifact{URL: url, Version: version, TagFilter: s.tagFilter, MediaType: s.mediaType}
}

// artifactChart is the chart of an OCIRepository, whose tags and layers Flux selects by other
// rules than Helm. The caller has recorded it with remoteChart.
func (r *recipe) artifactChart(spec checks.Value) *chart {
	g := r.graph
	version, _ := revisionOf(spec)
	a := layerSelectionOf(spec).artifact(spec.Find("url").Text(), version)
	a.Chart = true
	id := manifest.Hash("artifact", a.URL, a.Version, a.TagFilter, a.MediaType)
	r.dependSecretly(manifest.Hash(cmp.Or(a.Version, "latest"), a.TagFilter, a.MediaType))
	return g.charts.Get(id, func() *chart {
		return &chart{load: sync.OnceValues(func() (*helm.Chart, error) {
			archive, err := g.downloadArtifact(a)
			if err != nil {
				return nil, &remoteError{"its chart is remote", "", err}
			}
			return helm.LoadArchive(archive)
		})}
	})
}

func (g *Graph) downloadArtifact(a fetch.Artifact) ([]byte, error) {
	if g.Remote == nil || g.Remote.Artifact == nil {
		return nil, fetch.ErrDisabled
	}
	return g.Remote.Artifact(g.ctx, a)
}

// downloadSource gets the files of a git repository or an OCI artifact.
func (g *Graph) downloadSource(src gitSource) (*revision.Tree, error) {
	if !isOCI(src.url) {
		return g.downloadCommit(src.url, cmp.Or(src.ref, "HEAD"))
	}
	archive, err := g.downloadArtifact(src.layer.artifact(src.url, src.ref))
	if err != nil {
		return nil, err
	}
	key := [2]string{src.url, manifest.Hash(src.ref, src.layer.tagFilter, src.layer.mediaType)}
	t := g.commits.Get(key, func() *revision.Tree {
		t, _ := revision.Archive(archive) // the download was tested
		return t
	})
	if t == nil {
		return nil, errors.New("its artifact cannot be unpacked")
	}
	return t, nil
}

func (g *Graph) downloadCommit(url, ref string) (*revision.Tree, error) {
	if g.Remote == nil || g.Remote.Git == nil || !strings.Contains(url, ":") {
		return nil, fetch.ErrDisabled
	}
	dir, commit, err := g.Remote.Git(g.ctx, url, ref)
	if err != nil {
		return nil, err
	}
	t := g.commit(dir, commit)
	if t == nil {
		return nil, errors.New("its commit cannot be read")
	}
	return t, nil
}

func (g *Graph) downloadText(url string) ([]byte, error) {
	if g.Remote == nil || g.Remote.File == nil {
		return nil, fetch.ErrDisabled
	}
	return g.Remote.File(g.ctx, url)
}

// downloadFile gets YAML for kustomize, which must not see text past the limits of our parser.
func (g *Graph) downloadFile(url string) ([]byte, *manifest.File, error) {
	text, err := g.downloadText(url)
	if err != nil {
		return nil, nil, err
	}
	f := g.Parse("remote.yaml", text, 0)
	if f.Err != nil {
		return nil, nil, errors.New(f.Err.Problem)
	}
	return text, f, nil
}
