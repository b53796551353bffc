package checkrun

import (
	"bytes"
	"context"
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// GiveBase tells the user of the function how to name a base.
const GiveBase = "give spec.base.files or spec.base.objects in the functionConfig"

// Items compares the items of a KRM function with the base of its functionConfig.
type Items struct {
	// List is the items as one document. The Input must name standard input, which it replaces.
	List []byte
	// Base names the files of the base, and "-" stands for BaseList. Without any, the base is unknown.
	Base     []string
	BaseList []byte
}

func (s Items) compare(ctx context.Context, r reader) (*comparison, error) {
	files := r.files()
	files.Stdin = bytes.NewReader(s.List)
	w, err := r.openWorkTree(ctx, files, nil)
	if err != nil {
		return nil, err
	}
	base, err := s.loadBase(ctx, r, w.options)
	if err != nil {
		return nil, err
	}
	head, err := w.load(ctx)
	if err != nil {
		return nil, err
	}

	change, err := pipeline.Compare(head, base, r.mode())
	if err != nil {
		return nil, err
	}

	c := r.compared(w, change)
	c.rereading = rereadable // unlike a pipe
	c.baseUnknown = base == nil
	c.approvals.DeliveredFrom = "."
	return c, nil
}

// loadBase reads the base as the items are read. It returns nil without one.
func (s Items) loadBase(ctx context.Context, r reader, options pipeline.Options) (*pipeline.Side, error) {
	if len(s.Base) == 0 {
		return nil, nil
	}

	files := r.files()
	files.Filenames = s.Base
	files.Stdin = bytes.NewReader(s.BaseList)
	files.Follow = false
	in, err := r.inputAt(ctx, files, "")
	if err != nil {
		return nil, err
	}

	base, err := pipeline.Load(ctx, options, in)
	if err != nil {
		return nil, err
	}
	if r.Policy.Gates() && isEmpty(base.Snapshot()) {
		return nil, errors.New("functionConfig: the base holds nothing that the gate can compare with: give the current state")
	}
	return base, nil
}

func (Items) finish(_ *Request, doc *report.Check, c *comparison, _ *evaluate.Result) {
	if c.baseUnknown { // also where pools are optional
		doc.Merge(model.Result{NotEvaluated: []model.NotEvaluated{noBase}})
	}
}
