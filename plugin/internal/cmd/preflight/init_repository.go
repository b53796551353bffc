package preflight

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// objectsInRepository renders the working directory if it is in a git repository, without downloads.
func objectsInRepository(ctx context.Context, kind model.GroupKind) ([]*model.Object, error) {
	if _, found := workdir.RepositoryRoot(); !found {
		return nil, nil
	}

	// Given a set of variables, even an empty one, source.Load renders Flux and Argo CD objects. That
	// finds generated objects too, and shows which parent applies each.
	delivered, err := loadKind(ctx, kind, source.NewVariables())
	if err != nil {
		return nil, err
	}

	// That leaves out a manifest which its folder's parent skips, such as one that is applied by hand.
	// Loading without variables finds those.
	written, err := loadKind(ctx, kind, nil)
	if err != nil {
		return nil, err
	}
	deliveredFiles := map[string]bool{}
	for _, object := range delivered {
		deliveredFiles[object.Origin.File] = true
	}
	skipped := lists.Filter(written, func(object *model.Object) bool { return !deliveredFiles[object.Origin.File] })
	return append(delivered, skipped...), nil
}

func loadKind(ctx context.Context, kind model.GroupKind, variables *source.Variables) ([]*model.Object, error) {
	objects, err := source.Load(ctx, source.Options{
		Filenames: []string{"."}, Recursive: true, Tolerant: true, Variables: variables,
		Kinds: func(other model.GroupKind) bool { return other == kind },
	})
	if err != nil {
		return nil, err
	}
	return lists.Filter(objects.Every(), func(o *model.Object) bool { return o.GroupKind() == kind }), nil
}
