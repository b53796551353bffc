package checkrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// checkNamedFiles finds mistakes in the files that are needed only after rendering, which can take long.
// It returns the errors that the later stages would, and keeps the parsed baseline for them.
func (req *Request) checkNamedFiles(ctx context.Context) error {
	for _, path := range lists.Filter(req.Schemas.CRDs, workdir.IsMissing) {
		if _, err := (crdSource{origin: "--crds", path: path}).read(ctx); err != nil {
			return err
		}
	}
	if req.VerdictsOnly {
		return nil
	}
	var err error
	if req.Suppressions, err = req.Suppressions.Load(); err != nil {
		return err
	}
	req.Policy = req.Policy.withBaselineOfFlag(ctx, req.Suppressions)
	return nil
}

// checkInputExists returns the error of reading a mistyped --filename or --kustomize.
func (r reader) checkInputExists(ctx context.Context) error {
	files := r.sourceOptions()
	files.Filenames = lists.Filter(files.Filenames, workdir.IsMissing)
	if len(files.Filenames) == 0 && !workdir.IsMissing(files.Kustomize) {
		return nil
	}
	_, err := source.Load(ctx, files)
	return err
}
