package explainrun

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// readFiles loads the sample or the files of a request. It also returns the files that held no object.
func readFiles(ctx context.Context, req *Request) (*model.Snapshot, coverage.Inputs, error) {
	if req.Demo {
		opts := req.Files
		opts.Kinds = isRelevantKind
		opts.Tolerant = true
		s, err := LoadDemo(ctx, opts)
		return s, nil, err
	}

	s, emptyFiles, err := readDump(ctx, req.Files)
	if err != nil {
		return nil, nil, err
	}
	return s, emptyFiles, checkSingleManagementCluster(s)
}

// readDump loads files, and also returns those that held no object. It fails if all are empty, as a
// failed kubectl leaves them.
func readDump(ctx context.Context, opts source.Options) (*model.Snapshot, coverage.Inputs, error) {
	var inputs coverage.Inputs
	opts.Kinds = isRelevantKind
	opts.Tolerant = true
	opts.Inputs = &inputs
	s, err := source.Load(ctx, opts)
	if err != nil {
		return nil, nil, err
	}
	s = model.MapObjects(s, (*model.Object).WithoutEmptyStatus)

	withoutObjects := inputs.Lost() // blank files, saved error messages and other text
	if s.Objects()+len(s.Problems()) > 0 || opts.Kustomize != "" {
		return s, withoutObjects, nil
	}

	// Nothing was read. That is an answer only if a file had a document, such as an empty list.
	const advice = "check that the command that writes the dump succeeded"
	filesRead := s.Stats().Files // also those in folders, whereas inputs has only the named ones
	everyFileReadIsEmpty := len(withoutObjects) > 0 && len(withoutObjects) == filesRead
	allNamedFilesAreEmpty := len(inputs) == len(withoutObjects)
	switch {
	case everyFileReadIsEmpty:
		return nil, nil, errors.New(withoutObjects[0].Note().Because + ": " + advice)
	case s.Stats().Documents == 0 && allNamedFilesAreEmpty: // as for an empty folder
		return nil, nil, errors.New(strings.Join(opts.Filenames, " ") + " contains no manifests: " + advice)
	}
	return s, withoutObjects, nil
}

// checkSingleManagementCluster fails if two dumps have a pool or cluster of the same name with
// different UIDs, because their objects would be mixed up.
func checkSingleManagementCluster(s *model.Snapshot) error {
	poolAndClusterKinds := []model.GroupKind{model.NodePoolKind, nodepool.HostedClusterKind, model.ClusterKind}
	for _, r := range s.Repeats() {
		if !slices.Contains(poolAndClusterKinds, r.Kept.GroupKind()) || !haveDifferentUIDs(r.Kept, r.Dropped) {
			continue
		}

		one, other, inDifferentFolders := model.DivergingFolders(r.Dropped, r.Kept)
		if !inDifferentFolders {
			one = r.Dropped.Origin.File
			other = r.Kept.Origin.File
		}
		return fmt.Errorf("%s %s/%s has different UIDs in %s and %s: explain dumps from different management clusters or times separately",
			r.Kept.Kind, r.Kept.Namespace, r.Kept.Name, one, other)
	}
	return nil
}

// haveDifferentUIDs is false if either object has no UID.
func haveDifferentUIDs(a, b *model.Object) bool {
	first := a.Get("metadata", "uid").Text()
	second := b.Get("metadata", "uid").Text()
	return first != "" && second != "" && first != second
}

func isRelevantKind(gk model.GroupKind) bool {
	return nodepool.Relevant(gk) || pools.Relevant(gk) || install.IsInstallerKind(gk) || health.CanExplainHealth(gk)
}
