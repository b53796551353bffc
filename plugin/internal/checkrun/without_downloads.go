package checkrun

import (
	"context"
	"errors"
	"io"
	"maps"
	"os"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

// RunWithoutDownloadsOf evaluates a change as a CI job does that cannot get the remote charts and sources of
// some units, which are given as "Kind/namespace/name". The input must be one that CanRunAgain.
//
// Only a failed download shows which unit needed it. So the first round refuses all downloads, and each
// further round allows those that left no gap in these units. Two rounds are enough, unless a downloaded
// source names further ones.
func RunWithoutDownloadsOf(ctx context.Context, req Request, units []string) (Result, error) {
	ctx, done := context.WithCancel(ctx) // ends the git processes
	defer done()

	filter := &downloadFilter{repository: req.Policy.Repository(), states: map[download]downloadState{}}
	req.downloadFilter = filter
	req.sharedChartCache = helm.NewCache(helm.KeepAll)
	req.Log = io.Discard
	for {
		compared, _, err := firstRead(ctx, &req)
		if err != nil {
			return Result{}, req.MaskError(err)
		}
		for _, u := range slices.Concat(compared.change.Units.Head, compared.change.Units.Base) {
			if slices.Contains(units, u.Key()) {
				filter.withhold(u.Gaps)
			}
		}
		if !filter.allowUndecided() { // Nothing more was allowed.
			filter.allowsOthers = true
			return Run(ctx, req)
		}
	}
}

// download identifies a version of a chart, a file, or a whole git or OCI repository.
type download struct{ url, chart, version string }

type downloadState int

const (
	undecided downloadState = iota
	allowed
	withheld
)

// downloadFilter makes downloads fail, even if the cache or a local copy has their content.
type downloadFilter struct {
	// repository is the one that is checked, which --source may declare to have a URL.
	repository string
	// allowsOthers is set once all withheld downloads are known.
	allowsOthers bool

	mutex  sync.Mutex
	states map[download]downloadState
}

// filteredError carries a refused download into the gap that it causes.
type filteredError struct{ download download }

func (filteredError) Error() string { return fetch.ErrDisabled.Error() }
func (filteredError) Unwrap() error { return errors.Join(fetch.ErrDisabled, fetch.ErrFailed) }

// request records that a download is needed, and fails unless it is allowed.
func (f *downloadFilter) request(d download) error {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	state := f.states[d]
	if state == allowed || state == undecided && f.allowsOthers {
		return nil
	}
	f.states[d] = state
	return filteredError{d}
}

func (f *downloadFilter) withhold(gaps []render.Gap) {
	for _, gap := range gaps {
		if refused, ok := errors.AsType[filteredError](gap.Err); ok {
			f.states[refused.download] = withheld
		}
	}
}

func (f *downloadFilter) allowUndecided() (allowedMore bool) {
	for d, state := range f.states {
		if state == undecided {
			f.states[d], allowedMore = allowed, true
		}
	}
	return allowedMore
}

// wrap returns a Remote that gets only the allowed downloads from another.
func (f *downloadFilter) wrap(remote render.Remote) *render.Remote {
	filtered := remote
	filtered.Chart = func(ctx context.Context, url, name, version string) ([]byte, error) {
		if err := f.request(download{url, name, version}); err != nil {
			return nil, err
		}
		return remote.Chart(ctx, url, name, version)
	}
	filtered.Artifact = func(ctx context.Context, a fetch.Artifact) ([]byte, error) {
		if err := f.request(download{url: fetch.NormalizeURL(a.URL)}); err != nil {
			return nil, err
		}
		return remote.Artifact(ctx, a)
	}
	filtered.File = func(ctx context.Context, url string) ([]byte, error) {
		if err := f.request(download{url: url}); err != nil {
			return nil, err
		}
		return remote.File(ctx, url)
	}
	filtered.Git = func(ctx context.Context, url, ref string) (dir, commit string, err error) {
		if err := f.request(download{url: fetch.NormalizeURL(url)}); err != nil {
			return "", "", err
		}
		return remote.Git(ctx, url, ref)
	}
	filtered.Local = maps.Clone(remote.Local)
	maps.DeleteFunc(filtered.Local, func(url, dir string) bool {
		return !isSameFolder(dir, f.repository) && f.request(download{url: url}) != nil
	})
	return &filtered
}

func isSameFolder(a, b string) bool {
	first, firstErr := os.Stat(a)
	second, secondErr := os.Stat(b)
	return firstErr == nil && secondErr == nil && os.SameFile(first, second)
}
