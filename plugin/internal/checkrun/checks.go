package checkrun

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// The groups that --checks can add. Render finds output that changed without a version bump, lint
// checks Terraform modules, and explain reports unhealthy pools.
const (
	RenderGroup  = "render"
	LintGroup    = "lint"
	ExplainGroup = "explain"
)

// GroupNames are the groups that the KRM function accepts. The check command always runs the first
// three.
var GroupNames = []string{"topology", "machinepool", "nodepool", RenderGroup, ExplainGroup, LintGroup}

// maxPipedBytes bounds standard input that is kept for a second reading.
const maxPipedBytes = 1 << 30

func (req *Request) runsGroup(group string) bool { return slices.Contains(req.Checks, group) }

func (req *Request) runsExtraChecks() bool {
	return slices.ContainsFunc([]string{RenderGroup, LintGroup, ExplainGroup}, req.runsGroup)
}

// groupResult is what one group of --checks found, and what it examined.
type groupResult struct {
	model.Result
	coverage coverage.Result
	// These hold the suppressions after and before the change. Only the earlier ones are trusted.
	headSuppressions, baseSuppressions suppression.RunInputs
	lintedDirs                         []string
}

// extraChecks joins the results of the groups of --checks.
type extraChecks struct {
	model.Result
	// coverage is keyed by the name of the group.
	coverage                           map[string]coverage.Result
	headSuppressions, baseSuppressions suppression.RunInputs
	lintedDirs                         []string
}

// runExtraChecks runs the groups of --checks. The input is read again with every kind, so that
// requesting a group changes no verdict about machines.
func (r reader) runExtraChecks(ctx context.Context, input *wholeInput, evaluation *evaluate.Result) (extraChecks, error) {
	from, ok := r.Source.(contentSource)
	if !ok || !r.runsExtraChecks() {
		return extraChecks{}, nil
	}
	r.readsEveryKind = true
	all, err := from.contents(ctx, r, input.first)
	if err != nil {
		return extraChecks{}, err
	}
	all.unreadParts = append(all.unreadParts, unrenderedChangedUnits(evaluation.Gaps)...)

	out := extraChecks{coverage: map[string]coverage.Result{}}
	if r.runsGroup(RenderGroup) {
		found, err := r.checkRenderWithCoverage(ctx, all, input)
		if err != nil {
			return out, fmt.Errorf("--checks render: %w", err)
		}
		out.add(RenderGroup, found)
	}
	if r.runsGroup(LintGroup) {
		found, err := r.checkLint(ctx, all)
		if err != nil {
			return out, fmt.Errorf("--checks lint: %w", err)
		}
		out.add(LintGroup, found)
	}
	if r.runsGroup(ExplainGroup) {
		found, err := r.checkExplain(ctx, all)
		if err != nil {
			return out, fmt.Errorf("--checks explain: %w", err)
		}
		out.add(ExplainGroup, found)
	}
	return out, nil
}

// checkRenderWithCoverage runs the render group. If that examines nothing only because all versioned
// objects are unchanged, it counts as not needed instead of not evaluated.
func (r reader) checkRenderWithCoverage(ctx context.Context, all *contents, input *wholeInput) (groupResult, error) {
	found, err := r.checkRender(ctx, all)
	if err != nil || !found.coverage.FoundNoSubject() {
		return found, err
	}

	// The group reads only the changed units, such as Kustomizations, so search the others.
	inUnchangedUnits, _, err := input.search(func(o *model.Object) bool { return rendercheck.HasVersion(o.Value) && r.Selects(o) })
	found.coverage.NotNeeded = inUnchangedUnits
	return found, err
}

func (o *extraChecks) add(group string, more groupResult) {
	o.coverage[group] = more.coverage
	o.Merge(more.Result)
	o.headSuppressions = o.headSuppressions.With(more.headSuppressions)
	o.baseSuppressions = o.baseSuppressions.With(more.baseSuppressions)
	o.lintedDirs = append(o.lintedDirs, more.lintedDirs...)
}

// addTo adds the findings that the report does not have yet. Duplicates arise because explain shares
// rules with check.
func (o *extraChecks) addTo(doc *report.Check) {
	type identity struct {
		rule, message string
		object        model.ObjectRef
		at            model.Position
	}
	identify := func(f *model.Finding) identity {
		return identity{f.Rule, f.Message, *cmp.Or(f.Object, &model.ObjectRef{}), f.Position}
	}

	reported := map[identity]bool{}
	for _, f := range doc.Findings() {
		reported[identify(f)] = true
	}
	added := model.Result{NotEvaluated: o.NotEvaluated}
	for _, f := range o.Findings {
		if !reported[identify(&f)] {
			added.Findings = append(added.Findings, f)
		}
	}
	doc.Merge(added)

	// A changed file that nothing renders is reported as unread (PassesUnread). Clear that mark for the
	// files of linted modules, since lint has read them.
	for i, c := range doc.Changes {
		if c.PassesUnread && o.hasLinted(c.Name) {
			doc.Changes[i].PassesUnread = false
		}
	}
}

func (o *extraChecks) hasLinted(file string) bool {
	isCode := module.IsModuleFile(path.Base(file)) || path.Ext(file) == ".tftpl"
	return isCode && slices.Contains(o.lintedDirs, workdir.RelativePath(path.Dir(file)))
}

// unrenderedChangedUnits names the changed units (such as HelmReleases) that have gaps, which are parts
// that could not be rendered. It skips gaps that the user excluded, and units that nothing applies.
func unrenderedChangedUnits(gaps []evaluate.Gap) []unreadPart {
	var names []string
	for _, g := range gaps {
		if g.Excluded || g.Unit.NotApplied {
			continue
		}
		if g.Changed {
			names = append(names, g.Unit.String())
		}
	}
	if len(names) == 0 {
		return nil
	}
	return []unreadPart{{"the unrendered parts of " + lists.JoinAtMost(lists.SortedUnique(names), fewNames), "supply the missing charts and sources with --fetch or --source, or use --unrelated to name what creates no machines"}}
}

// Explainer returns the findings of explain about the clusters of some manifests. It reads their state
// from dump (saved cluster objects) or, if that is nil, from the live cluster.
type Explainer func(ctx context.Context, now time.Time, manifests []*model.Object, dump *model.Snapshot) (model.Result, error)

func (r reader) checkExplain(ctx context.Context, all *contents) (groupResult, error) {
	// For this group, a file that was saved from a cluster is a dump even if it is committed.
	manifests := lists.Map(all.manifests(), func(o *model.Object) *model.Object { return model.WithoutEmptyStatus(model.AsRead(o)) })
	var dump *model.Snapshot
	if !all.baseIsLive {
		dump = cmp.Or(all.plainBase, model.NewBuilder().Snapshot()).With(lists.Filter(manifests, model.IsExport)...)
		if !slices.ContainsFunc(dump.All(), conditions.HasStatus) {
			missed := coverage.Missed(model.NotEvaluated{
				ID: "explain-check", Because: "the health of the pools is unknown, because neither the input nor the base comes from a cluster", How: "use --base live, or pass a dump of the cluster to --base",
			})
			return groupResult{coverage: missed}, nil
		}
	}

	pools := lists.Filter(manifests, func(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) })
	found, err := r.Explain(ctx, r.Now, manifests, dump)
	return groupResult{Result: found, coverage: coverage.Result{Examined: len(pools)}}, err
}

// UsefulChecks names the groups for which the repository of a request has a RenderPin or a pool module.
func UsefulChecks(ctx context.Context, req Request) ([]string, error) {
	r := newReader(&req)
	folders, err := r.repositories(ctx)
	if err != nil {
		return nil, err
	}

	var groups []string
	if slices.ContainsFunc(folders, func(f folder) bool { return len(f.pins(f.head)) > 0 }) {
		groups = append(groups, RenderGroup)
	}
	// A pool module that does not parse is one too.
	if modules, err := r.lintFolders(ctx, folders); len(modules) > 0 || err != nil {
		groups = append(groups, LintGroup)
	}
	return groups, ctx.Err()
}
