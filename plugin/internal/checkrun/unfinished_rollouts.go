package checkrun

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// unfinishedRolloutNotes names each pool that the change rolls although its last rollout has not ended. What
// blocks that rollout, such as a drain, may block the new one too, or be why the change is refused. It is no
// finding, because the change may be the repair.
func (req *Request) unfinishedRolloutNotes(change *pipeline.Change, evaluation *evaluate.Result) []string {
	type poolID struct{ kind, namespace, name string }
	rolled := map[poolID]bool{}
	for _, p := range verdict.Join(evaluation.Rollouts, evaluation.NodePools) {
		if p.Rolls == rollout.Refused || p.Rolls == rollout.Yes && !p.UnderWay && p.How != rollout.Deleted {
			rolled[poolID{p.Kind, p.Namespace, p.Name}] = true
		}
	}
	// Only an object from a cluster has a status, and so can show a rollout.
	isCandidate := func(o *model.Object) bool {
		return rolled[poolID{o.Kind, o.Namespace, o.Name}] && o.Find("status").Exists()
	}

	isSkipped := func(o *model.Object) bool { return !isCandidate(o) }

	var unfinished []*model.Object
	for _, scope := range change.Scopes {
		if scope.Base == nil || len(rolled) == 0 || !slices.ContainsFunc(scope.Base.All(), isCandidate) {
			continue
		}
		for _, p := range pools.Find(pools.Input{Snapshot: scope.Base, Now: req.Now, Claimed: isSkipped}) {
			if hasOutdatedMachines(p) {
				unfinished = append(unfinished, p.Object)
			}
		}
		for _, o := range scope.Base.List(model.NodePoolKind, "") {
			if isCandidate(o) && isNodePoolUpdating(o) {
				unfinished = append(unfinished, o)
			}
		}
	}
	return lists.SortedUnique(lists.Map(unfinished, req.unfinishedRolloutNote))
}

// hasOutdatedMachines takes the counts of `explain`, which corrects those that Cluster API gets wrong.
func hasOutdatedMachines(p *pools.Pool) bool {
	p.Explain()
	counts := p.Health().Assessment.Counts
	return counts.Total != nil && counts.UpToDate != nil && *counts.UpToDate < *counts.Total
}

func isNodePoolUpdating(o *model.Object) bool {
	reported := conditions.Of(o)
	return slices.ContainsFunc([]string{nodepool.UpdatingVersion, nodepool.UpdatingConfig, nodepool.UpdatingTemplate}, func(name string) bool {
		return reported.Get(name).True()
	})
}

func (req *Request) unfinishedRolloutNote(o *model.Object) string {
	explain := shell.Command("kubectl rollout-pin explain %s/%s -n %s", strings.ToLower(o.Kind), o.Name, o.Namespace) + shell.Suffix(req.flagsToReadBase())
	return fmt.Sprintf("The last rollout of %s %s/%s is unfinished. To see why, run `%s`.", o.Kind, o.Namespace, o.Name, explain)
}

// flagsToReadBase returns the flags with which `explain` reads the base of this run.
func (req *Request) flagsToReadBase() []string {
	var args []string
	switch s := req.Source.(type) {
	case Cluster:
		args = req.Cluster.Args()
	case Files:
		if !slices.ContainsFunc(s.Base, workdir.IsPipe) {
			args = lists.FlatMap(s.Base, func(name string) []string { return []string{"-f", filepath.ToSlash(name)} })
		}
	}
	return args
}
