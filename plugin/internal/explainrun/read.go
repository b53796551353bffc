package explainrun

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// read reads files.
func (v *view) read(ctx context.Context) (*model.Snapshot, error) {
	if v.Demo {
		opts := v.Files
		opts.Kinds = explained
		opts.Tolerant = true
		return LoadDemo(ctx, opts)
	}

	s, err := v.readDump(ctx, v.Files)
	if err != nil {
		return nil, err
	}
	return s, oneOrigin(s)
}

// readDump refuses a dump that is empty, as a failed kubectl leaves it. If only some of its files are, it notes those.
func (v *view) readDump(ctx context.Context, opts source.Options) (*model.Snapshot, error) {
	var named coverage.Inputs
	opts.Kinds = explained
	opts.Tolerant = true
	opts.Inputs = &named
	s, err := source.Load(ctx, opts)
	if err != nil {
		return nil, err
	}

	lost := named.Lost()
	v.lost = append(v.lost, lost...)
	if s.Objects()+len(s.Problems()) > 0 || opts.Kustomize != "" {
		return s, nil
	}

	const advice = "check that the command that writes the dump succeeded"
	switch {
	case len(lost) > 0 && len(lost) == s.Stats().Files:
		return nil, errors.New(lost[0].Note().Because + ": " + advice)
	case s.Stats().Documents == 0 && len(named) == len(lost):
		return nil, errors.New(strings.Join(opts.Filenames, " ") + " contains no manifests: " + advice)
	}
	return s, nil
}

// cover notes in the report what the input lacks.
func (v *view) cover(doc *report.Explain) {
	record := new(coverage.Record)
	entry := record.Open(coverage.PoolStates, model.NotEvaluated{})
	entry.AddGaps(coverage.Part, v.lost.Notes()...)
	entry.AddGaps(coverage.Part, unreadable(v.snapshot)...)

	if note, misspelt := v.unknownNamespace(); misspelt {
		entry.Missed(note)
	} else {
		entry.Examined(max(1, v.total)) // a list without pools is an answer too
	}
	record.Close(new(coverage.Holder), &doc.Result)
}

// unknownNamespace reports whether --namespace matches no object of the files, and so hides their pools.
func (v *view) unknownNamespace() (model.NotEvaluated, bool) {
	if v.live() || v.namespace == "" || v.total == 0 {
		return model.NotEvaluated{}, false
	}
	for _, gk := range v.snapshot.Kinds() {
		if len(v.snapshot.List(gk, v.namespace)) > 0 {
			return model.NotEvaluated{}, false
		}
	}

	var existing []string
	for pool := range v.left {
		existing = append(existing, pool.Namespace)
	}
	return model.NotEvaluated{
		ID:      "input",
		Because: fmt.Sprintf("--namespace %q matches no object", v.namespace),
		How:     "the input has pools in " + lists.Few(lists.Set(existing), 5),
	}, true
}

// oneOrigin refuses dumps of several management clusters that have a pool or a cluster of
// the same name: what belongs to one would be told of the other.
func oneOrigin(s *model.Snapshot) error {
	roots := []model.GroupKind{nodepool.NodePoolKind, nodepool.HostedClusterKind, pools.ClusterKind}
	for _, r := range s.Repeats() {
		a, b := r.Kept.Get("metadata", "uid").Text(), r.Dropped.Get("metadata", "uid").Text()
		if a == "" || b == "" || a == b || !slices.Contains(roots, r.Kept.GroupKind()) {
			continue
		}
		one, other, folders := model.Environments(r.Dropped, r.Kept)
		if !folders {
			one, other = r.Dropped.Origin.File, r.Kept.Origin.File
		}
		return fmt.Errorf("%s %s/%s has different UIDs in %s and %s: explain dumps from different management clusters or times separately",
			r.Kept.Kind, r.Kept.Namespace, r.Kept.Name, one, other)
	}
	return nil
}

// explained reports whether objects of the kind can matter to an explanation.
func explained(gk model.GroupKind) bool {
	return nodepool.Relevant(gk) || pools.Relevant(gk) || install.Reads(gk) || health.Reads(gk)
}

// unreadable lists files below directories that could not be read although the
// rest was.
func unreadable(s *model.Snapshot) []model.NotEvaluated {
	// Broken files go first: a summary names only one, and hundreds of charts may be remote.
	var broken, unrendered []model.Problem
	for _, p := range s.Problems() {
		switch {
		case p.Idle:
		case p.Unrendered: // its own advice names flags of check
			p.How = "if it makes pools, render it and give explain the output, or use check"
			unrendered = append(unrendered, p)
		default:
			broken = append(broken, p)
		}
	}
	return checkrun.Unread(append(broken, unrendered...))
}
