package checkrun

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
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

func (req *Request) runsGroup(group string) bool { return slices.Contains(req.Checks, group) }

func (req *Request) runsExtraChecks() bool {
	return slices.ContainsFunc([]string{RenderGroup, LintGroup, ExplainGroup}, req.runsGroup)
}

// runExtraChecks runs the groups of --checks. The input is read again with every kind, so that
// requesting a group changes no verdict about machines.
func (r reader) runExtraChecks(ctx context.Context, input *wholeInput, evaluation *evaluate.Result) (extraChecks, error) {
	from, ok := r.Source.(contentSource)
	if !ok || !r.runsExtraChecks() {
		return extraChecks{}, nil
	}
	r.readsEveryKind = true
	all, err := from.contents(ctx, r, input.reported)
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
		found, err := r.checkLint(all)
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

// checkRenderWithCoverage runs the render group, and tells apart two reasons for which it may examine nothing.
// If all objects with a render version are unchanged, it was not needed. If the input has none at all, the
// user is told that it was not evaluated.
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

// unrenderedChangedUnits names the changed HelmReleases, Kustomizations and the like that could not be
// rendered in full. It skips those that the user excluded, and those that nothing applies.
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
	return []unreadPart{{"the unrendered parts of " + lists.JoinAtMost(lists.SortedUnique(names), maxNamesInMessage), "supply the missing charts and sources with --fetch or --source, or use --unrelated to name what creates no machines"}}
}

// UsefulChecks suggests values for --checks: render if the repository has a RenderPin file, and lint if it
// has a Terraform module for a MachinePool.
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
	// A module that fails to parse is a reason to lint too.
	if modules, err := r.lintFolders(folders); len(modules) > 0 || err != nil {
		groups = append(groups, LintGroup)
	}
	return groups, ctx.Err()
}
