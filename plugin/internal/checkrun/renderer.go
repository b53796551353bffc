package checkrun

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
	"golang.org/x/term"
	"helm.sh/helm/v4/pkg/chart/common"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// renderer holds what is needed to render both sides of a change.
type renderer struct {
	options   pipeline.Options
	downloads *fetch.Client
}

// newRenderer prepares rendering and downloads. If cluster is not nil, Helm charts may query it.
func (r reader) newRenderer(ctx context.Context, cluster *live.Connection) (renderer, error) {
	if err := r.validateUnrelatedGlobs(); err != nil {
		return renderer{}, err
	}
	options, _ := r.sourceOptions().Pipeline() // The second result describes the files to read.
	options.Unrelated = r.Policy.options.Unrelated
	options = pipeline.WithChartCache(options, r.chartCache)
	if r.allowsUntracedAddOns {
		options = pipeline.WithUntracedAddOns(options, r.textsThatChecksRead()...)
	}

	sourcesAsWritten, resolvedSources, err := localSources(r.Input.Sources)
	if err != nil {
		return renderer{}, err
	}
	chartCluster, err := offlineChartCluster(r.Input.Capabilities)
	if err != nil {
		return renderer{}, err
	}
	if cluster != nil {
		chartCluster = cluster.WithLiveChartQueries(ctx, chartCluster)
	}

	fetching := fetch.Options{
		Enabled: r.Policy.options.Fetch && !r.offline, Strict: r.Input.FetchStrict, Allowed: r.mayContact, Local: sourcesAsWritten,
		Outages: r.outages, UseCacheInOutage: r.usesCacheInOutage,
	}
	log := &downloadLog{request: r.Request}
	fetching.OnSlowDownload = log.printWaiting
	fetching.Public = r.publicHosts(ctx)
	options.Conceal = log.synchronized(options.Conceal)
	if file, ok := r.Log.(interface{ Fd() uintptr }); ok && term.IsTerminal(int(file.Fd())) {
		fetching.Progress = r.Log
	}
	client := fetch.New(fetching)

	options.Remote = &render.Remote{Chart: client.Chart, Git: client.Git, Artifact: client.Artifact, File: client.File, Local: resolvedSources, Cluster: chartCluster}
	return renderer{options: options, downloads: client}, nil
}

// validateUnrelatedGlobs checks the globs by which users name charts that create no machines: first those
// in the settings file, and then those of --unrelated. The settings of a base revision never fail here,
// since their invalid globs were dropped when they were read.
func (r reader) validateUnrelatedGlobs() error {
	settingsFile := r.Policy.base // that of the work tree, if there is no base revision
	if err := settings.CheckUnrelated(settingsFile); err != nil {
		return err
	}
	for _, glob := range r.Policy.options.Unrelated {
		if !doublestar.ValidatePattern(glob) {
			return fmt.Errorf("--unrelated %q is not a valid glob: close its brackets and braces", glob)
		}
	}
	return nil
}

// localSources parses the URL=PATH pairs of --source. given has them as written, and resolved has
// normalized URLs and absolute paths.
func localSources(pairs []string) (given, resolved map[string]string, err error) {
	given = map[string]string{}
	resolved = map[string]string{}
	for _, pair := range pairs {
		url, dir, _ := strings.Cut(pair, "=")
		abs, err := realpath.Abs(dir)
		if err == nil {
			abs, err = filepath.EvalSymlinks(abs)
		}
		if url == "" || dir == "" || err != nil {
			return nil, nil, invalidSourceError(url)
		}
		given[url] = dir
		resolved[fetch.NormalizeURL(url)] = abs
	}
	return given, resolved, nil
}

// invalidSourceError returns the error for an invalid --source. It names only the host, because the rest of the URL
// may hold a token. A word without a dot may be one too.
func invalidSourceError(url string) error {
	const advice = "use URL=PATH, with a path that exists"
	if host := fetch.Host(url); strings.ContainsAny(host, ".:") && strings.ContainsAny(url, "/:") {
		return fmt.Errorf("--source for %s: %s", host, advice)
	}
	return errors.New("--source: " + advice)
}

// offlineChartCluster returns what charts know about the cluster without contacting it.
func offlineChartCluster(given render.Capabilities) (render.Cluster, error) {
	if version := given.KubeVersion; version != "" {
		if _, err := common.ParseKubeVersion(version); err != nil {
			return render.Cluster{}, fmt.Errorf("--kube-version %q is not a version: use one like 1.33.2", version)
		}
	}
	return render.Cluster{Given: given, ParserFor: parserFor}, nil
}

// parserFor returns a parser that keeps the objects of a kind, even if that kind affects no machines.
func parserFor(kind model.GroupKind) manifest.Parser {
	options, _ := source.Options{Kinds: func(gk model.GroupKind) bool { return gk == kind }}.Pipeline()
	return options.Parse
}

// trustURL allows downloads from the URL's host. It is called for each URL that the state before the
// change uses, so that a change cannot make this program contact a new host.
func (r reader) trustURL(url string) {
	if host := fetch.Host(url); host != "" {
		r.baseHosts.Store(host, true)
	}
}

func (r reader) mayContact(host string) bool {
	_, used := r.baseHosts.Load(host)
	return used || r.Policy.allowsHost(host)
}

// Render renders the input of a request as Run does, without evaluating it. Parts are rendered on
// demand until ctx ends.
func Render(ctx context.Context, req Request) (*pipeline.Side, error) {
	r := newReader(&req)
	rendering, err := r.newRenderer(ctx, nil)
	if err != nil {
		return nil, err
	}
	in, err := r.inputAt(ctx, r.sourceOptions(), workTreeRef)
	if err != nil {
		return nil, err
	}
	return pipeline.Load(ctx, rendering.options, in)
}
