package onboard

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

// Result is the outcome of the gate (`check --require-approval`) for a past commit.
type Result string

// The results. All but Passes block the commit.
const (
	Passes Result = "passes"
	// Rolls means that machines are replaced or deleted, which is what the gate is for.
	Rolls Result = "rolls"
	// NeedsDownload means that a changed chart or source was not available locally.
	NeedsDownload Result = "needs download"
	// NotKnown means that the effect could not be determined.
	NotKnown Result = "not known"
	// Invalid means that the commit breaks a build or a rule.
	Invalid Result = "invalid"
)

// Commit is a past commit with the result of the gate.
type Commit struct {
	ID      string    `json:"id"`
	Parent  string    `json:"parent"`
	Time    time.Time `json:"time"`
	Subject string    `json:"subject"`
	Result  Result    `json:"result"`
	// Verdict is the verdict of `check`, and Reasons are the findings that fail it.
	Verdict string   `json:"verdict,omitempty"`
	Reasons []string `json:"reasons,omitempty"`
	// File is the location of the first reason. Next says what to do about a blocked commit.
	File string `json:"file,omitempty"`
	Next string `json:"next,omitempty"`
	// NewHosts are the hosts that the parent did not use, and that no setting allows.
	NewHosts []string `json:"newHosts,omitempty"`

	obstacles []obstacle
}

// ShortID abbreviates the id of a commit.
func ShortID(id string) string { return id[:min(len(id), 10)] }

// LastCommits returns up to n commits of HEAD, newest first. A merge counts as one change, like its
// pull request. note explains why there are fewer, as in a shallow clone.
func LastCommits(ctx context.Context, dir string, n int) (commits []Commit, note string, err error) {
	commits = []Commit{}
	repository := git.Repository{Dir: dir}
	switch {
	case n == 0:
		return commits, "", nil
	case repository.Commit(ctx, "HEAD") == "":
		return commits, "The repository has no commits yet, so there is nothing to replay.", ctx.Err()
	case repository.Partial(ctx):
		return commits, "This is a partial clone, which lacks the files of older commits, so none was replayed. Clone without --filter to see what the gate would have blocked.", nil
	}
	log, err := git.Run(ctx, dir, "log", "--first-parent", "--no-show-signature", "--encoding=UTF-8", "-z", "--max-count="+strconv.Itoa(n), "--format=%H%n%P%n%ct%n%s", "HEAD", "--")
	if err != nil {
		return nil, "", fmt.Errorf("list the commits: %w", err)
	}
	for record := range strings.SplitSeq(log, "\x00") {
		fields := strings.SplitN(record, "\n", 4)
		if len(fields) < 4 || fields[1] == "" {
			continue // The first commit has no parent to compare with.
		}
		parent, _, _ := strings.Cut(fields[1], " ")
		seconds, _ := strconv.ParseInt(fields[2], 10, 64) // A commit may lack its time.
		commits = append(commits, Commit{ID: fields[0], Parent: parent, Time: time.Unix(seconds, 0).UTC(), Subject: fields[3]})
	}
	switch {
	case len(commits) < n && repository.Shallow(ctx):
		note = fmt.Sprintf("This is a shallow clone, so only %d of %d commits could be replayed. Run `git fetch --unshallow` for the rest.", len(commits), n)
	case len(commits) == 0:
		note = "The repository has only its first commit, so there is nothing to replay."
	}
	return commits, note, nil
}
