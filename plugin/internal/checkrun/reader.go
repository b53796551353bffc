package checkrun

import (
	"path/filepath"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Input says what is read, and how it is rendered.
type Input struct {
	// Files names the proposed manifests. Its Kinds and Ignore are overwritten.
	Files        source.Options
	Placeholders settings.Placeholders
	// Values and Lookup name the files of --values and --lookup.
	Values, Lookup []string
	Capabilities   render.Capabilities
	// Sources are local copies of repositories, as URL=PATH.
	Sources []string

	// These are the flags --fetch-strict, --fetch-public, --prune and --changed-only.
	FetchStrict, FetchPublic, Prune, ChangedOnly bool
	// KeepsMissingPools is true if Prune was set to false, and not merely left out.
	KeepsMissingPools bool
	// Version and Commit identify this program in the cache of renders.
	Version, Commit string
}

// reader reads the manifests of a Request. A fleet is large, so the first read keeps only the kinds that
// can affect machines, and with --changed-only it skips the unchanged Kustomizations and HelmReleases. A later
// step that needs more copies the reader, widens the copy, and reads again.
type reader struct {
	*Request
	// referencedKinds are further kinds to read, because the first read found references to them.
	referencedKinds []kinds.Link
	// hasPipe is true if -f or --base names standard input or a named pipe.
	hasPipe bool
	// readsEveryKind keeps the kinds that cannot affect machines too, as --checks needs.
	readsEveryKind bool
	// stdin is a copy of standard input, if that may be read again.
	stdin      *stdinCopy
	pipedFiles pipedFiles
	// rendersEveryUnit overrides --changed-only. A unit is what is rendered as a whole, such as a
	// Kustomization.
	rendersEveryUnit bool
	// allowsUntracedAddOns is set only for a comparison whose add-ons read then checks.
	allowsUntracedAddOns bool
	// offline forbids downloads, also with --fetch.
	offline bool
	// baseHosts are the hosts from which the base downloads. The change may use them too.
	baseHosts *sync.Map
	// outages are shared by all reads, and usesCacheInOutage is set by retryWithCache.
	outages           *fetch.Outages
	usesCacheInOutage bool
	// chartCache is shared by all reads too.
	chartCache *helm.Cache
}

func newReader(req *Request) reader {
	r := reader{Request: req, pipedFiles: newPipedFiles(req.Input), baseHosts: new(sync.Map), outages: new(fetch.Outages), chartCache: chartCacheFor(req)}
	if _, inMemory := req.Source.(Items); !inMemory {
		r.hasPipe = slices.ContainsFunc(r.filenames(), workdir.IsPipe)
	}
	return r
}

// chartCacheFor spends memory on rendered charts only if the run is likely to need them again.
func chartCacheFor(req *Request) *helm.Cache {
	switch {
	case req.sharedChartCache != nil:
		return req.sharedChartCache
	case req.runsExtraChecks(), len(req.Policy.options.Unrelated) > 0:
		return helm.NewCache(helm.KeepAll)
	}
	return helm.NewCache(helm.KeepLimits)
}

// filenames returns the paths of both sides.
func (r reader) filenames() []string {
	if files, ok := r.Source.(Files); ok {
		return slices.Concat(r.Input.Files.Filenames, files.Base)
	}
	return r.Input.Files.Filenames
}

func (r reader) sourceOptions() source.Options {
	files := r.Input.Files
	files.Ignore = r.Policy.options.Ignore
	files.Kinds, files.MachineKinds = r.readsKind, r.Policy.machineKinds
	files.Follow = true // Flux and Argo CD objects elsewhere in the repository may apply the input
	if r.stdin != nil {
		files.Stdin = r.stdin.fromStart()
	}
	return files
}

func (r reader) compareOptions() pipeline.Mode {
	return pipeline.Mode{
		Prune:              r.Input.Prune,
		ChangedOnly:        r.changedOnly(),
		OnlySelected:       !r.Affected,
		KustomizeFlagGiven: r.Input.Files.Kustomize != "",
		IsNamedFile:        r.isNamedFile,
		Pruning:            r.pruningSettings(),
	}
}

func (r reader) pruningSettings() inventory.Settings {
	return inventory.Settings{MachineKinds: r.Policy.machineKinds, Unrelated: r.Policy.options.Unrelated}
}

// changedOnly reports whether unchanged units are skipped. The read for --checks ignores
// --changed-only: the render group needs only the changed units, but lint and explain need all.
func (r reader) changedOnly() bool {
	if r.rendersEveryUnit {
		return false
	}
	if r.readsEveryKind {
		return !r.runsGroup(LintGroup) && !r.runsGroup(ExplainGroup)
	}
	return r.Input.ChangedOnly
}

// isNamedFile reports whether the command line names a file itself, not a directory above it.
func (r reader) isNamedFile(file string) bool {
	return slices.ContainsFunc(r.Input.Files.Filenames, func(name string) bool { return name == "-" || filepath.Clean(name) == filepath.Clean(file) })
}
