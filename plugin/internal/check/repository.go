package check

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/bmatcuk/doublestar/v4"
	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// RepositoryOptions are the flags that say how a repository is rendered.
type RepositoryOptions struct {
	Fetch, fetchStrict, Prune, ChangedOnly bool
	FetchAllow, sources, Unrelated, values []string
	Cluster                                clusterOptions

	flags  *pflag.FlagSet
	Client *fetch.Client
	// baseHosts are the hosts that the base uses, which a change may use too.
	baseHosts sync.Map
	// SettingsHosts is the setting fetchAllow of the base.
	SettingsHosts []string
}

func (o *RepositoryOptions) addFlags(fs *pflag.FlagSet) {
	o.AddRemoteFlags(fs)
	fs.StringArrayVar(&o.values, "values", nil, "values file for charts that no HelmRelease or Application names; repeatable")
	o.Cluster.addFlags(fs)
	fs.BoolVar(&o.Prune, "prune", false, "the input is the whole desired state: treat pools that only the base has as deleted")
	fs.BoolVar(&o.ChangedOnly, "changed-only", false, "render and report only what the change can affect")
}

// AddRemoteFlags adds the flags for downloads and local copies of sources.
func (o *RepositoryOptions) AddRemoteFlags(fs *pflag.FlagSet) {
	o.flags = fs
	fs.BoolVar(&o.Fetch, "fetch", false, "download remote charts, artifacts, files and git sources from the hosts that the base uses")
	fs.StringArrayVar(&o.FetchAllow, "fetch-allow", nil, "another host that --fetch may contact, such as charts.example.com or *.example.com; repeatable")
	fs.BoolVar(&o.fetchStrict, "fetch-strict", false, "follow redirects, token services and index URLs only to hosts that the base uses or --fetch-allow names")
	fs.StringArrayVar(&o.sources, "source", nil, "local copy of a git or chart repository, as URL=PATH; repeatable")
	fs.StringArrayVar(&o.Unrelated, "unrelated", nil, "glob of units or charts that make no machines, and need not be rendered; repeatable")
}

// NoteBaseURL allows downloads from a host that the base uses.
func (o *RepositoryOptions) NoteBaseURL(url string) {
	if host := fetch.Host(url); host != "" {
		o.baseHosts.Store(host, true)
	}
}

// Allowed reports whether --fetch may contact a host.
func (o *RepositoryOptions) Allowed(host string) bool {
	_, used := o.baseHosts.Load(host)
	return used || slices.ContainsFunc(strings.Split(strings.Join(slices.Concat(o.FetchAllow, o.SettingsHosts), ","), ","), func(glob string) bool {
		if strings.Contains(glob, "://") {
			glob = fetch.Host(glob)
		}
		return glob == host || doublestar.MatchUnvalidated(strings.ToLower(glob), host)
	})
}

// PipelineOptions resolves the flags and settings. A change cannot switch on fetching or
// declare itself unrelated, so those settings are the base revision's.
func (o *Options) PipelineOptions(ctx context.Context) (pipeline.Options, error) {
	r := &o.Repository
	if err := o.FindMachineKinds(ctx); err != nil {
		return pipeline.Options{}, err
	}
	options, _ := o.CheckFiles().Pipeline()
	settings, err := o.InputOptions.SettingsAt(ctx, o.Ref)
	if err != nil {
		return options, err
	}
	options.Unrelated = slices.Concat(r.Unrelated, settings.Unrelated)
	for _, glob := range options.Unrelated {
		if !doublestar.ValidatePattern(glob) {
			return options, fmt.Errorf("--unrelated %q is not a valid glob: close its brackets and braces", glob)
		}
	}
	r.SettingsHosts = settings.FetchAllow
	config := fetch.Options{Enabled: r.Fetch, Strict: r.fetchStrict, Allowed: r.Allowed, Local: map[string]string{}}
	if settings.Fetch != nil && (r.flags == nil || !r.flags.Changed("fetch")) {
		config.Enabled = *settings.Fetch
	}
	if file, ok := o.InputOptions.ErrOut.(interface{ Fd() uintptr }); ok && term.IsTerminal(int(file.Fd())) {
		config.Progress = o.InputOptions.ErrOut
	}
	local := map[string]string{}
	for _, pair := range r.sources {
		url, dir, _ := strings.Cut(pair, "=")
		abs, err := filepath.Abs(dir)
		if err == nil {
			abs, err = filepath.EvalSymlinks(abs)
		}
		if url == "" || dir == "" || err != nil {
			return options, fmt.Errorf("--source %s: use URL=PATH, with a path that exists", mask.Text(pair))
		}
		config.Local[url], local[fetch.NormalizeURL(url)] = dir, abs
	}
	r.Client = fetch.New(config)
	options.Remote = &render.Remote{Chart: r.Client.Chart, Git: r.Client.Git, Artifact: r.Client.Artifact, File: r.Client.File, Local: local}
	options.Remote.Cluster, err = o.chartCluster(ctx)
	return options, err
}

// valuesAt reads the --values files of a revision, "" for the work tree. A file that git
// does not track holds for both sides.
func (o *RepositoryOptions) valuesAt(ctx context.Context, ref string) ([]render.File, error) {
	return filesAt(ctx, ref, "--values", o.values)
}

func filesAt(ctx context.Context, ref, flag string, names []string) ([]render.File, error) {
	var files []render.File
	for _, name := range names {
		text, err := source.ReadFile(ctx, ref, name)
		if ref != "" && err != nil {
			if err = nil; !source.Tracked(ctx, name) {
				text, err = cli.ReadNow(name)
			}
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", flag, err)
		}
		files = append(files, render.File{Name: filepath.ToSlash(filepath.Clean(name)), Text: text})
	}
	return files, nil
}

// noteDownloads says what version ranges and branches stood for.
func (o *RepositoryOptions) noteDownloads(doc *report.Check) {
	if o.Client == nil {
		return
	}
	doc.AddNotes(lists.Map(o.Client.Resolved(), func(r fetch.Resolution) string {
		note := fmt.Sprintf("%s %s was resolved to %s for both sides", r.Source, r.Requested, r.Resolved)
		if r.Cached {
			note += ", by an earlier run"
		}
		return note + "."
	}))
	if hosts := o.Client.Refused(); len(hosts) > 0 {
		doc.Notes = append(doc.Notes, "Downloads were refused. If you trust these hosts, add --fetch-allow "+strings.Join(hosts, ",")+" or the setting fetchAllow.")
	}
}
