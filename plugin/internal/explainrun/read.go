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

func (v *view) readFiles(ctx context.Context) (*model.Snapshot, error) {
	if v.Demo {
		opts := v.Files
		opts.Kinds = isRelevantKind
		opts.Tolerant = true
		return LoadDemo(ctx, opts)
	}

	s, err := v.readDump(ctx, v.Files)
	if err != nil {
		return nil, err
	}
	return s, checkSingleManagementCluster(s)
}

// readDump loads files, and fails if all are empty, as a failed kubectl leaves them. Single empty files
// are recorded in v.emptyFiles.
func (v *view) readDump(ctx context.Context, opts source.Options) (*model.Snapshot, error) {
	var inputs coverage.Inputs
	opts.Kinds = isRelevantKind
	opts.Tolerant = true
	opts.Inputs = &inputs
	s, err := source.Load(ctx, opts)
	if err != nil {
		return nil, err
	}

	withoutObjects := inputs.Lost()
	v.emptyFiles = append(v.emptyFiles, withoutObjects...)
	if s.Objects()+len(s.Problems()) > 0 || opts.Kustomize != "" {
		return s, nil
	}

	const advice = "check that the command that writes the dump succeeded"
	switch {
	case len(withoutObjects) > 0 && len(withoutObjects) == s.Stats().Files:
		return nil, errors.New(withoutObjects[0].Note().Because + ": " + advice)
	case s.Stats().Documents == 0 && len(inputs) == len(withoutObjects):
		return nil, errors.New(strings.Join(opts.Filenames, " ") + " contains no manifests: " + advice)
	}
	return s, nil
}

// addCoverageNotes records how many pools were examined, so that unread input becomes a "not evaluated"
// note in the report, and never looks like a pass.
func (v *view) addCoverageNotes(doc *report.Explain) {
	record := new(coverage.Record)
	entry := record.Open(coverage.PoolStates, model.NotEvaluated{})
	entry.AddGaps(coverage.Part, v.emptyFiles.Notes()...)
	entry.AddGaps(coverage.Part, unreadableFiles(v.snapshot)...)

	if note, misspelt := v.unknownNamespace(); misspelt {
		entry.Missed(note)
	} else {
		entry.Examined(max(1, v.totalPools)) // a list without pools is an answer too
	}
	record.Close(new(coverage.Holder), &doc.Result)
}

// unknownNamespace returns a note if --namespace matches no object of the files, and so hides their
// pools.
func (v *view) unknownNamespace() (model.NotEvaluated, bool) {
	if v.isLive() || v.namespace == "" || v.totalPools == 0 {
		return model.NotEvaluated{}, false
	}
	for _, gk := range v.snapshot.Kinds() {
		if len(v.snapshot.List(gk, v.namespace)) > 0 {
			return model.NotEvaluated{}, false
		}
	}

	var existing []string
	for pool := range v.excluded {
		existing = append(existing, pool.Namespace)
	}
	return model.NotEvaluated{
		ID:      "input",
		Because: fmt.Sprintf("--namespace %q matches no object", v.namespace),
		How:     "the input has pools in " + lists.JoinAtMost(lists.SortedUnique(existing), 5),
	}, true
}

// checkSingleManagementCluster fails if two dumps have a pool or cluster of the same name with
// different UIDs, because their objects would be mixed up.
func checkSingleManagementCluster(s *model.Snapshot) error {
	poolAndClusterKinds := []model.GroupKind{nodepool.NodePoolKind, nodepool.HostedClusterKind, pools.ClusterKind}
	for _, r := range s.Repeats() {
		keptUID, droppedUID := r.Kept.Get("metadata", "uid").Text(), r.Dropped.Get("metadata", "uid").Text()
		if keptUID == "" || droppedUID == "" || keptUID == droppedUID || !slices.Contains(poolAndClusterKinds, r.Kept.GroupKind()) {
			continue
		}
		one, other, inDifferentFolders := model.DivergingFolders(r.Dropped, r.Kept)
		if !inDifferentFolders {
			one, other = r.Dropped.Origin.File, r.Kept.Origin.File
		}
		return fmt.Errorf("%s %s/%s has different UIDs in %s and %s: explain dumps from different management clusters or times separately",
			r.Kept.Kind, r.Kept.Namespace, r.Kept.Name, one, other)
	}
	return nil
}

func isRelevantKind(gk model.GroupKind) bool {
	return nodepool.Relevant(gk) || pools.Relevant(gk) || install.IsInstallerKind(gk) || health.CanExplainHealth(gk)
}

// unreadableFiles returns a note for each file in a directory that could not be read or rendered.
func unreadableFiles(s *model.Snapshot) []model.NotEvaluated {
	// Broken files go first: a summary names only one, and hundreds of charts may be remote.
	var broken, unrendered []model.Problem
	for _, p := range s.Problems() {
		if p.Idle { // the file is not applied to any cluster
			continue
		}
		if p.Unrendered { // its own advice names flags of check
			p.How = "if it makes pools, render it and give explain the output, or use check"
			unrendered = append(unrendered, p)
		} else {
			broken = append(broken, p)
		}
	}
	return checkrun.UnreadFileNotes(append(broken, unrendered...))
}
