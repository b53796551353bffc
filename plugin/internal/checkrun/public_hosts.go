package checkrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// publicHosts returns the terms of --fetch-public, or nil without that flag.
func (r reader) publicHosts(ctx context.Context) *fetch.PublicHosts {
	if !r.Input.FetchPublic {
		return nil
	}
	repository := git.Repository{Dir: r.Policy.Repository()}
	var searches manifest.Memo[string, bool]
	return &fetch.PublicHosts{IsCommitted: func(text string) bool {
		return searches.Get(text, func() bool { return repository.HeadHasText(ctx, text) })
	}}
}

// argsForApprove returns the flags with which approve sees the same change on the author's computer. Instead
// of --fetch-public, they name each new host, so that the author sees what will be contacted.
func (req *Request) argsForApprove(c *comparison) []string {
	return append(req.ApproveArgs(), lists.Map(c.downloads.Admitted(), func(host string) string {
		return shell.Command("--fetch-allow %s", host)
	})...)
}
