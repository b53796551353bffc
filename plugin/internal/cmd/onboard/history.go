package onboard

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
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

	// unrelatedGlobs are entries for the setting "unrelated" that would exempt the unrendered parts.
	unrelatedGlobs []string
	// needsRelease is true if Next advises to declare a Helm release for File.
	needsRelease bool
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

// CheckOutcome is the raw result of running `check` on a commit.
type CheckOutcome struct {
	// Err is set if the run would have ended with exit code 2.
	Err     error
	Verdict string
	// Rolls is true if a pool is certain to be replaced or deleted.
	Rolls bool
	// Failing are the findings that fail the run.
	Failing []*model.Finding
	Gaps    []evaluate.Gap // The parts that could not be rendered.
	// UnusedValuesFiles are failing Helm values files that may lack an entry in the setting "releases".
	UnusedValuesFiles []string
	// ClusterctlTemplates is a set of file names.
	ClusterctlTemplates map[string]bool
	// NotEvaluated says why the effect on some pools is unknown.
	NotEvaluated []model.NotEvaluated
	// Incomplete is true if the run fails only under requireComplete.
	Incomplete bool
	NewHosts   []string
}

// notKnownRule reports a change whose effect is unknown. Findings of other rules are "certain".
const notKnownRule = "rollout/not-known"

// Record stores the outcome in the commit. mask hides the values of Secrets.
func (c *Commit) Record(outcome CheckOutcome, mask func(string) string) {
	c.Result = outcome.result()
	c.Verdict = mask(outcome.Verdict)
	c.NewHosts = lists.Map(outcome.NewHosts, mask)
	if outcome.Err != nil {
		c.Reasons = []string{mask(outcome.Err.Error())}
	}
	if outcome.Incomplete {
		c.Reasons = []string{"something was not evaluated, and the setting requireComplete is on"}
	}
	// List the certain findings first. Distinct removes their second copy.
	certain := lists.Filter(outcome.Failing, func(f *model.Finding) bool { return f.Rule != notKnownRule })
	for _, f := range slices.Concat(certain, outcome.Failing) {
		c.Reasons = append(c.Reasons, mask(f.Rule+": "+outcome.messageWithReason(f)))
	}
	c.Reasons = lists.Distinct(c.Reasons)
	if c.Result != Passes {
		file, next := outcome.advice(slices.Concat(certain, outcome.Failing), ShortID(c.Parent))
		c.File, c.Next = mask(strings.TrimPrefix(file, c.Parent+":")), mask(next)
		c.needsRelease = len(certain) == 0 && outcome.needsRelease()
	}
	for _, gap := range outcome.Gaps {
		if gap.Blocks() && c.Result != Passes {
			c.unrelatedGlobs = append(c.unrelatedGlobs, unrelatedGlobs(gap.Unit.Unit, gap.Gap)...)
		}
	}
}

// messageWithReason returns a finding's message. If a pool's verdict is unknown, it adds the reason.
func (a CheckOutcome) messageWithReason(f *model.Finding) string {
	causedByGap := slices.ContainsFunc(a.Gaps, func(g evaluate.Gap) bool { return g.Causes(f) })
	if f.Rule != notKnownRule || f.Object == nil || causedByGap {
		return f.Message
	}

	notes := lists.Filter(a.NotEvaluated, func(n model.NotEvaluated) bool {
		return n.Object != nil && n.Object.Reference() == f.Object.Reference()
	})
	switch {
	case len(notes) == 0:
		return f.Message + " (" + a.Verdict + ")" // The note is about an object that the pool uses.
	case f.RepeatedNote != "":
		return f.Message
	}
	return cmp.Or(f.Statement, f.Message) + ": " + notes[0].Because
}

func (a CheckOutcome) result() Result {
	isCertain := func(f *model.Finding) bool { return f.Rule != notKnownRule }
	needsDownload := func(g evaluate.Gap) bool { return g.Blocks() && errors.Is(g.Err, fetch.ErrDisabled) }
	switch {
	case a.Err != nil:
		return Invalid
	case len(a.Failing) == 0 && !a.Incomplete:
		return Passes
	case a.Rolls:
		return Rolls
	case slices.ContainsFunc(a.Failing, isCertain):
		return Invalid
	case slices.ContainsFunc(a.Gaps, needsDownload):
		return NeedsDownload
	}
	return NotKnown
}
