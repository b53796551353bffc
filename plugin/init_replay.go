package plugin

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/onboard"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// replayer runs `check --changed-only` on commits, with the settings of the work tree.
type replayer struct {
	check   *checkOptions
	options pipeline.Options
	history *pipeline.History
}

func newReplayer(ctx context.Context, c *checkOptions) (*replayer, error) {
	if err := errors.Join(c.applyGateSettings(ctx), c.findMachineKinds(ctx)); err != nil {
		return nil, err
	}
	options, err := c.pipelineOptions(ctx)
	if err != nil {
		return nil, err
	}
	r := &replayer{check: c, options: options}
	return r, r.open(ctx)
}

// open starts over with the kinds that `check` reads by now.
func (r *replayer) open(ctx context.Context) (err error) {
	current, _ := r.check.checkFiles().Pipeline()
	r.options.Parse = current.Parse
	r.history, err = pipeline.OpenHistory(ctx, r.options, r.check.filenames[0])
	return err
}

func (r *replayer) mask(text string) string { return mask.Text(r.check.maskSecrets(text)) }

// replay records the gate's answer in each commit. They are given newest first.
func (r *replayer) replay(ctx context.Context, commits []onboard.Commit) error {
	progress := onboard.NewProgress(r.check.inputOptions.ErrOut, len(commits))
	defer progress.Stop()
	for i := range slices.Backward(commits) {
		answer := r.judge(ctx, commits[i])
		if ctx.Err() != nil {
			return ctx.Err()
		}
		commits[i].Subject = r.mask(commits[i].Subject)
		commits[i].Record(answer, r.mask)
		progress.Step()
	}
	return nil
}

func (r *replayer) judge(ctx context.Context, commit onboard.Commit) onboard.Answer {
	c := r.check
	c.clock, c.approvals = commit.Time, approvalOptions{}
	change, newHosts, err := r.compare(ctx, commit)
	if err != nil {
		return onboard.Answer{Err: err}
	}
	if unread := evaluate.UnreadKinds(change, c.reads); len(unread) > 0 {
		c.linkedKinds = append(c.linkedKinds, unread...)
		if err = r.open(ctx); err == nil {
			change, _, err = r.compare(ctx, commit)
		}
	}
	var doc *report.Check
	if err == nil {
		doc, err = c.evaluate(ctx, change, nil)
	}
	if err != nil {
		return onboard.Answer{Err: err}
	}

	if c.inputOptions.variables.Secret() {
		doc.Mask(c.maskSecrets)
	}
	doc.Seal()
	answer := onboard.Answer{Verdict: doc.Verdict(), Gaps: c.gaps, NewHosts: newHosts, Rolls: rollsMachines(doc)}
	switch c.exitCode(doc) {
	case exitFailed:
		answer.Err = fmt.Errorf("a rule failed; run `check --base-ref %s` on this commit for details", onboard.Short(commit.Parent))
	case exitFindings:
		answer.Failing = lists.Filter(doc.Findings(), c.context().Fails)
	case exitIncomplete:
		answer.Incomplete = true
	}
	return answer
}

func rollsMachines(doc *report.Check) bool {
	if slices.ContainsFunc(doc.Rollouts, func(r rollout.Rollout) bool { return r.Rolls == rollout.Yes }) {
		return true
	}
	return slices.ContainsFunc(doc.NodePools, func(n nodepools.Change) bool { return rollout.Answer(n.Rolls) == rollout.Yes })
}

// compare also returns the hosts from which a pull request could not have downloaded.
func (r *replayer) compare(ctx context.Context, commit onboard.Commit) (change *pipeline.Change, newHosts []string, err error) {
	var baseHosts, headHosts sync.Map
	head, headErr := r.input(ctx, commit.ID, &headHosts)
	base, baseErr := r.input(ctx, commit.Parent, &baseHosts)
	if err := errors.Join(headErr, baseErr); err != nil {
		return nil, nil, err
	}
	revisions, err := r.history.Revisions(ctx, head, base, commit.ID, commit.Parent)
	if err != nil {
		return nil, nil, err
	}
	r.check.approvals.desired, r.check.approvals.base = revisions.Head.Approvals(), revisions.Base.Approvals()
	change, err = revisions.Compare(pipeline.Mode{ChangedOnly: true})

	named := repositoryOptions{fetchAllow: r.check.repository.fetchAllow, settingsHosts: r.check.repository.settingsHosts}
	for key := range headHosts.Range {
		host, _ := key.(string)
		if _, known := baseHosts.Load(host); !known && host != "" && !named.allowed(host) {
			newHosts = append(newHosts, host)
		}
	}
	slices.Sort(newHosts)
	return change, newHosts, err
}

// input describes a revision, "" for the work tree. Its hosts may be contacted: unlike those
// of a pull request, they were merged.
func (r *replayer) input(ctx context.Context, ref string, hosts *sync.Map) (in pipeline.Input, err error) {
	c := r.check
	settings, err := c.inputOptions.settings()
	if err != nil {
		return in, err
	}
	files := c.checkFiles()
	if ref != "" && len(settings.SetFrom) > 0 {
		if files.Variables, err = c.variablesAt(ctx, ref); err != nil {
			return in, err
		}
	}
	_, in = files.Pipeline()
	in.NoteURL = func(url string) {
		c.repository.noteBaseURL(url)
		hosts.Store(fetch.Host(url), true)
	}
	in.Lookup, err = c.lookupAt(ctx, ref)
	return in, err
}

func (r *replayer) survey(ctx context.Context) (onboard.Survey, error) {
	in, err := r.input(ctx, "", new(sync.Map))
	if err != nil {
		return onboard.Survey{}, err
	}
	side, err := r.history.WorkTree(ctx, in)
	if err != nil {
		return onboard.Survey{}, r.check.maskError(err)
	}
	return onboard.NewSurvey(side, r.mask), nil
}
