package render

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// prefetch starts the downloads of some units before they are rendered, since rendering has only one
// worker per processor. Errors are ignored: the render steps download again and report them.
func (g *Graph) prefetch(nodes []*node) {
	if g.Remote == nil {
		return
	}
	var downloads []func()
	for _, n := range nodes {
		if n.Remote && n.lastChart() != nil {
			downloads = append(downloads, n.lastChart().Prefetch)
		}
		downloads = append(downloads, n.downloads...)
	}
	downloadInParallel(downloads)
}

func downloadInParallel(downloads []func()) {
	parallel.Each(fetch.ParallelDownloads, downloads, func(_ int, download func()) {
		_ = panics.Catch(download) // The unit asks for the content again, and reports any failure.
	})
}

// IsExcluded reports whether the user has declared that the unit need not be downloaded.
func (r *Recipe) IsExcluded() bool {
	id := r.node.id
	return r.isIgnored || r.node.offline || r.SkipsDownload(id.Name, id.Namespace+"/"+id.Name, id.Kind+"/"+id.Name, id.Key())
}

// IsOCI reports whether a URL names an OCI artifact.
func IsOCI(url string) bool { return strings.HasPrefix(url, "oci://") }

// LayerSelection is how an OCIRepository selects content, beside its URL and version.
type LayerSelection struct{ TagFilter, MediaType string }

// Artifact returns the download request for a version of an OCI artifact.
func (s LayerSelection) Artifact(url, version string) fetch.Artifact {
	return fetch.Artifact{URL: url, Version: version, TagFilter: s.TagFilter, MediaType: s.MediaType}
}

// DownloadArtifact gets the selected layer of an OCI artifact.
func (g *Graph) DownloadArtifact(a fetch.Artifact) ([]byte, error) {
	return GetArtifact(g.ctx, g, a)
}

// GetArtifact is DownloadArtifact with another context.
func GetArtifact(ctx context.Context, g *Graph, a fetch.Artifact) ([]byte, error) {
	if g.Remote == nil || g.Remote.Artifact == nil {
		return nil, fetch.ErrDisabled
	}
	return g.Remote.Artifact(ctx, a)
}

// DownloadSource gets the files of a git repository or an OCI artifact.
func (g *Graph) DownloadSource(src GitSource) (*revision.Tree, error) {
	if !IsOCI(src.URL) {
		return g.DownloadCommit(src.URL, cmp.Or(src.Ref, "HEAD"))
	}
	archive, err := g.DownloadArtifact(src.Layer.Artifact(src.URL, src.Ref))
	if err != nil {
		return nil, err
	}
	key := [2]string{src.URL, manifest.Hash(src.Ref, src.Layer.TagFilter, src.Layer.MediaType)}
	t := g.commits.Get(key, func() *revision.Tree {
		t, _ := revision.Archive(archive) // a failure gives nil, which is reported below
		return t
	})
	if t == nil {
		return nil, errors.New("its artifact cannot be unpacked")
	}
	return t, nil
}

// DownloadCommit gets the files of a git repository at a ref.
func (g *Graph) DownloadCommit(url, ref string) (*revision.Tree, error) {
	return g.getCommit(g.ctx, url, ref)
}

// OfflineCommit is DownloadCommit with only local copies and the cache.
func (g *Graph) OfflineCommit(url, ref string) (*revision.Tree, error) {
	return g.getCommit(fetch.Offline(g.ctx), url, ref)
}

func (g *Graph) getCommit(ctx context.Context, url, ref string) (*revision.Tree, error) {
	if g.Remote == nil || g.Remote.Git == nil || !strings.Contains(url, ":") {
		return nil, fetch.ErrDisabled
	}
	dir, commit, err := g.Remote.Git(ctx, url, ref)
	if err != nil {
		return nil, err
	}
	t := g.treeAtCommit(dir, commit)
	if t == nil {
		return nil, errors.New("its commit cannot be read")
	}
	return t, nil
}

// DownloadText gets a file by its URL.
func (g *Graph) DownloadText(url string) ([]byte, error) { return g.getText(g.ctx, url) }

// OfflineText is DownloadText with only local copies and the cache.
func (g *Graph) OfflineText(url string) ([]byte, error) { return g.getText(fetch.Offline(g.ctx), url) }

func (g *Graph) getText(ctx context.Context, url string) ([]byte, error) {
	if g.Remote == nil || g.Remote.File == nil {
		return nil, fetch.ErrDisabled
	}
	return g.Remote.File(ctx, url)
}

// WillDownload registers a download that the render steps need, so that it can be prefetched. It does
// nothing if the part is skipped because of --unrelated.
func (r *Recipe) WillDownload(name string, download func()) {
	if !r.SkipsDownload(name) {
		r.downloads = append(r.downloads, download)
	}
}
