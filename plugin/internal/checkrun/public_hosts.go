package checkrun

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// publicHosts returns the terms of --fetch-public, or nil without that flag.
func (r reader) publicHosts(ctx context.Context, cluster render.Cluster, log *downloadLog) *fetch.PublicHosts {
	if !r.Input.FetchPublic {
		return nil
	}
	return &fetch.PublicHosts{UncommittedInput: r.uncommittedInput(ctx, cluster), HasSecret: log.hasSecret}
}

// uncommittedInput names a source of values that the author of a change cannot read in git, or returns "".
// A pull request could otherwise make a chart send a decrypted password to a host of its choice:
//
//	repoURL: https://charts.example.com/{{ .Values.password }}
func (r reader) uncommittedInput(ctx context.Context, cluster render.Cluster) string {
	if len(r.Input.Placeholders.Set) > 0 {
		return "--set"
	}
	if cluster.Get != nil {
		return "a live cluster, which charts can read with lookup"
	}
	for _, name := range r.filesOfValues() {
		if r.isOutsideCommit(ctx, name) {
			return "the uncommitted content of " + name
		}
	}
	return ""
}

// filesOfValues lists the files from which flags and settings give values to the render.
func (r reader) filesOfValues() []string {
	current := r.Policy.revisions.Current
	files := slices.Concat(
		r.Input.Placeholders.SetFrom, lists.Map(current.SetFrom, current.Path),
		r.Input.Values, lists.FlatMap(releasesOf(current), func(release render.Release) []string { return release.Values }),
		r.Input.Lookup, lookupPaths(r.Policy.base),
	)
	if len(current.Set) > 0 {
		files = append(files, current.File)
	}
	return files
}

// isOutsideCommit reports whether a file has content that HEAD of the checked repository lacks, as when a CI job
// has written or decrypted it. A second clone, such as one with a team's secrets, is outside too.
func (r reader) isOutsideCommit(ctx context.Context, name string) bool {
	if workdir.IsPipe(name) { // It can be read only once.
		return true
	}
	if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) {
		return false
	}
	if root, found := workdir.RepositoryOf(name); !found || root != r.Policy.Repository() {
		return true
	}
	committed, commitErr := source.ReadFile(ctx, "HEAD", name)
	onDisk, diskErr := workdir.ReadWorkTree(name)
	return commitErr != nil || diskErr != nil || !bytes.Equal(onDisk, committed)
}

// argsForApprove returns the flags with which approve sees the same change on the author's computer. Instead
// of --fetch-public, they name each new host, so that the author sees what will be contacted.
func (req *Request) argsForApprove(c *comparison) []string {
	return append(req.ApproveArgs(), lists.Map(c.downloads.Admitted(), func(host string) string {
		return shell.Command("--fetch-allow %s", host)
	})...)
}
