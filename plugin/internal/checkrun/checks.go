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

// The groups of checks that a gate runs on request.
const (
	RenderGroup  = "render"
	LintGroup    = "lint"
	ExplainGroup = "explain"
)

// GroupNames are those of the KRM function. A gate always runs the first three.
var GroupNames = []string{"topology", "machinepool", "nodepool", RenderGroup, ExplainGroup, LintGroup}

// maxPipedBytes bounds standard input that is kept for a second reading.
const maxPipedBytes = 1 << 30

func (req *Request) runs(group string) bool { return slices.Contains(req.Checks, group) }

func (req *Request) runsOtherChecks() bool {
	return slices.ContainsFunc([]string{RenderGroup, LintGroup, ExplainGroup}, req.runs)
}

// otherChecks is what the groups of --checks have found.
type otherChecks struct {
	model.Result
	// head is what may suppress these findings, and base the part that the change cannot have added.
	head, base suppression.Judged
	// linted are the folders of the pool modules.
	linted []string
}

// checkOthers runs the groups of --checks. They judge a reading of their own, with objects of every
// kind, so that asking for them changes no verdict about machines.
func (r reader) checkOthers(ctx context.Context, input *wholeInput, evaluation *evaluate.Result, record *coverage.Record) (otherChecks, error) {
	from, ok := r.Source.(contentSource)
	if !ok || !r.runsOtherChecks() {
		return otherChecks{}, nil
	}
	r.everyKind = true
	all, err := from.contents(ctx, r, input.first)
	if err != nil {
		return otherChecks{}, err
	}
	all.unseen = append(all.unseen, unrenderedChanges(evaluation.Gaps)...)

	var out otherChecks
	if r.runs(RenderGroup) {
		found, err := r.coverRender(ctx, all, input, record.Entry(coverage.RenderVersions))
		if err != nil {
			return out, fmt.Errorf("--checks render: %w", err)
		}
		out.add(found)
	}
	if r.runs(LintGroup) {
		found, err := r.checkLint(ctx, all, record.Entry(coverage.Modules))
		if err != nil {
			return out, fmt.Errorf("--checks lint: %w", err)
		}
		out.add(found)
	}
	if r.runs(ExplainGroup) {
		found, err := r.checkPools(ctx, all, record.Entry(coverage.PoolStates))
		if err != nil {
			return out, fmt.Errorf("--checks explain: %w", err)
		}
		out.Merge(found)
	}
	return out, nil
}

// coverRender runs the group render, and looks further if that finds no subject.
func (r reader) coverRender(ctx context.Context, all *contents, input *wholeInput, entry *coverage.Entry) (otherChecks, error) {
	found, err := r.checkRender(ctx, all, entry)
	if err != nil || !entry.Silent() {
		return found, err
	}

	// The group reads only the units that change.
	elsewhere, _, err := input.search(func(o *model.Object) bool { return rendercheck.HasVersion(o.Value) && r.Selects(o) })
	if elsewhere {
		entry.NotNeeded()
	}
	return found, err
}

func (o *otherChecks) add(more otherChecks) {
	o.Merge(more.Result)
	o.head = o.head.With(more.head)
	o.base = o.base.With(more.base)
	o.linted = append(o.linted, more.linted...)
}

// addTo adds what a report does not have yet: explain shares rules with the gate, and
// several management clusters may share a manifest.
func (o *otherChecks) addTo(doc *report.Check) {
	type identity struct {
		rule, message string
		object        model.ObjectRef
		at            model.Position
	}
	identify := func(f *model.Finding) identity {
		return identity{f.Rule, f.Message, *cmp.Or(f.Object, &model.ObjectRef{}), f.Position}
	}

	told := map[identity]bool{}
	for _, f := range doc.Findings() {
		told[identify(f)] = true
	}
	fresh := model.Result{NotEvaluated: o.NotEvaluated}
	for _, f := range o.Findings {
		if id := identify(&f); !told[id] {
			told[id] = true
			fresh.Findings = append(fresh.Findings, f)
		}
	}
	doc.Merge(fresh)

	// No unit reads the files of a module, but lint has.
	for i, c := range doc.Changes {
		if c.PassesUnread && o.hasLinted(c.Name) {
			doc.Changes[i].PassesUnread = false
		}
	}
}

func (o *otherChecks) hasLinted(file string) bool {
	isCode := module.IsModuleFile(path.Base(file)) || path.Ext(file) == ".tftpl"
	return isCode && slices.Contains(o.linted, workdir.RelativePath(path.Dir(file)))
}

// unrenderedChanges names the changed units whose objects are not known.
func unrenderedChanges(gaps []evaluate.Gap) []unseen {
	var names []string
	for _, g := range gaps {
		if g.Excluded || g.Unit.Idle {
			continue
		}
		if g.Changed {
			names = append(names, g.Unit.String())
		}
	}
	if len(names) == 0 {
		return nil
	}
	return []unseen{{"what is not rendered of " + lists.Few(lists.Set(names), fewNames), "give its sources with --fetch or --source, or name it with --unrelated"}}
}

// Explainer returns the findings of explain about the clusters of some manifests. It reads their
// state from a dump or, if that is nil, from the live cluster.
type Explainer func(ctx context.Context, now time.Time, manifests []*model.Object, dump *model.Snapshot) (model.Result, error)

func (r reader) checkPools(ctx context.Context, all *contents, entry *coverage.Entry) (model.Result, error) {
	manifests := all.manifests()
	var dump *model.Snapshot
	if !all.live {
		dump = cmp.Or(all.plainBase, model.NewBuilder().Snapshot()).With(lists.Filter(manifests, conditions.HasStatus)...)
		if !slices.ContainsFunc(dump.All(), conditions.HasStatus) {
			entry.Missed(model.NotEvaluated{
				ID: "explain-check", Because: "the state of pools is not known, since neither side is from a cluster", How: "use --base live, or a dump as --base",
			})
			return model.Result{}, nil
		}
	}

	entry.Examined(len(lists.Filter(manifests, func(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) })))
	return r.Explain(ctx, r.Now, manifests, dump)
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
