package chart

import (
	"cmp"
	"context"
	"errors"
	"path"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Remote returns a chart from a Helm repository or OCI registry, and records it as an input of the
// release that r plans. An approval of that release then holds only for this name and version.
// Since the user's repository names the host, --fetch may download from it.
func Remote(r *render.Recipe, url, name, version string) *Chart {
	addPublishedChartToApproval(r, name, version)
	return publishedAndTrusted(r, url, name, version)
}

// RemoteByURL is Remote for a URL that names the chart itself. label takes the name's place in the digest.
func RemoteByURL(r *render.Recipe, url, label, version string) *Chart {
	addPublishedChartToApproval(r, label, version)
	return publishedAndTrusted(r, url, "", version)
}

func publishedAndTrusted(r *render.Recipe, url, name, version string) *Chart {
	// A pull request that adds an entry to the setting `releases` must not thereby make its own host trusted.
	entry, isFromSettings := r.Release()
	isAddedByChange := isFromSettings && entry.State == render.Adopted
	if !isAddedByChange {
		r.Graph.NoteURL(url) // lets --fetch download from this host
	}
	return PublishedUntrusted(r, url, name, version)
}

// PublishedUntrusted records a published chart without making its host trusted for downloads.
func PublishedUntrusted(r *render.Recipe, url, name, version string) *Chart {
	g := r.Graph
	r.RecordInput(url)
	r.Names = append(r.Names, cmp.Or(name, path.Base(url))) // for --unrelated NAME
	r.Content = render.AnyContent                           // nothing is known until it is downloaded
	r.Remote = true
	r.PublishedCharts = append(r.PublishedCharts, render.PublishedChart{Name: cmp.Or(name, path.Base(url)), Version: version})
	return fromArchive(g, manifest.Hash(url, name, version), func(ctx context.Context) ([]byte, error) {
		archive, err := download(ctx, g, "its chart is remote", url, name, version)
		if remote, ok := errors.AsType[*render.RemoteError](err); ok {
			remote.Detail = chartTitle(url, name, version)
		}
		return archive, err
	})
}

// FromArtifact is the chart of an OCIRepository, whose tags and layers Flux selects by other
// rules than Helm. The caller has recorded it with Remote.
func FromArtifact(r *render.Recipe, a fetch.Artifact) *Chart {
	g := r.Graph
	a.Chart = true
	r.RecordInput(manifest.Hash(cmp.Or(a.Version, "latest"), a.TagFilter, a.MediaType))
	return fromArchive(g, manifest.Hash("artifact", a.URL, a.Version, a.TagFilter, a.MediaType), func(ctx context.Context) ([]byte, error) {
		archive, err := render.GetArtifact(ctx, g, a)
		if err != nil {
			return nil, &render.RemoteError{What: "its chart is remote", Detail: chartTitle(a.URL, "", a.Version), URL: a.URL, Err: err}
		}
		return archive, nil
	})
}

// chartTitle names a chart for messages, as in "cilium 1.16.0".
func chartTitle(url, name, version string) string {
	return strings.TrimSpace(cmp.Or(name, render.URLTitle(url)) + " " + version)
}

// fromArchive returns the chart with an id, which is downloaded when it is first loaded. Most charts are
// add-ons that need not be rendered, so a Chart consists of lazy functions. Releases of one chart share them.
func fromArchive(g *render.Graph, id string, getArchive func(context.Context) ([]byte, error)) *Chart {
	load := func() (*helm.Chart, error) {
		archive, err := getArchive(g.Context())
		if err != nil {
			return nil, err
		}
		return helm.LoadArchive(archive)
	}
	archiveDigest := func() (digest string, ok bool) {
		archive, err := getArchive(g.Context())
		return manifest.Hash(string(archive)), err == nil
	}
	anyTextMayMatch := func(matches func(string) bool) bool {
		archive, err := getArchive(g.Context())
		return err != nil || anyArchiveFileMatches(archive, matches)
	}
	isUnrelatedToMachines := func() bool { return !anyTextMayMatch(NamesMachines) }
	hasPoolsWithoutDownload := func() bool {
		archive, err := getArchive(fetch.Offline(g.Context()))
		return err == nil && archiveShowsPools(archive)
	}
	return render.OncePerRenderer(g, sharedChartKey(id), func() *Chart {
		c := &Chart{
			Load:            loadOnce(load),
			downloads:       sync.OnceValues(archiveDigest),
			anyTextMatches:  anyTextMayMatch,
			isUnrelated:     sync.OnceValue(isUnrelatedToMachines),
			hasPoolsOffline: sync.OnceValue(hasPoolsWithoutDownload),
		}
		valuesReadByMachineTemplates := func() (*valuesfile.Chart, bool) { return keysInLoadedChart(g, c) }
		c.machineKeys = sync.OnceValues(valuesReadByMachineTemplates)
		return c
	})
}

// download returns the archive of a chart. what begins the message of an error.
func download(ctx context.Context, g *render.Graph, what, url, name, version string) ([]byte, error) {
	if g.Remote == nil {
		return nil, &render.RemoteError{What: what, Name: name, URL: url, Err: fetch.ErrDisabled}
	}
	archive, err := g.Remote.Chart(ctx, url, name, version)
	if err != nil {
		return nil, &render.RemoteError{What: what, Name: name, URL: url, Err: err}
	}
	return archive, nil
}
