package snapshot

import (
	"context"
	"fmt"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/desired"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
)

// render returns the objects as Flux or Argo CD would apply them, ready to be stored for a hook: a Job
// in the cluster that compares them with the live objects.
func (o *snapshotOptions) render(ctx context.Context) (*model.Snapshot, error) {
	ctx, done := context.WithCancel(ctx) // Canceling ends the git processes.
	defer done()
	req, err := o.flags.UngatedRequest(ctx)
	if err != nil {
		return nil, err
	}
	var inputs coverage.Inputs
	req.Input.Files.Inputs = &inputs
	workTree, err := checkrun.Render(ctx, req)
	if err != nil {
		return nil, err
	}
	if err := o.firstRenderError(workTree); err != nil {
		return nil, err
	}
	// Warn of the inputs that gave no object, which suggests that the command that made them failed.
	o.WarnOfSkippedInputs(inputs.With(coverage.Blank, coverage.Foreign, coverage.EmptyList, coverage.ErrorMessage))

	rendered := model.MapObjects(workTree.Snapshot(), manifest.AsKubectlReads) // What kustomize has built stays as it is.
	for _, problem := range rendered.Problems() {
		if !problem.Idle { // An idle file is not applied to any cluster.
			o.warnOfOmission(problem.File + ": " + problem.Message + "; " + problem.How)
		}
	}

	stored := o.prepareForStorage(rendered.Every(), o.SecretsOf(rendered))
	for _, in := range omittedInstallations(rendered, stored) {
		o.warnOfOmission(fmt.Sprintf("%s %s installs or configures %s, so a check of the snapshot misses the rollouts that an edit of it causes; check the manifests themselves, or use the preflight command",
			in.Object.Kind, path.Join(in.Object.Namespace, in.Object.Name), in.Controller.Name))
	}
	return stored, nil
}

// firstRenderError returns the first problem in rendering a chart, kustomization or the like that must
// stop the command. With --kustomize, every problem of that kustomization itself does.
func (o *snapshotOptions) firstRenderError(workTree *pipeline.Side) error {
	for _, part := range workTree.Selected() {
		definedByFluxOrArgoCD := part.Definition != nil
		isKustomizeInput := o.Kustomize != "" && !definedByFluxOrArgoCD
		for _, problem := range part.Gaps {
			if isKustomizeInput || pipeline.IsFatalGap(part, problem) {
				return pipeline.Fault(part, problem)
			}
		}
	}
	return nil
}

func (o *snapshotOptions) warnOfOmission(text string) {
	fmt.Fprintln(o.ErrOut, display.Clean(o.Variables.Mask("warning: not in the snapshot: "+text)))
}

// omittedInstallations returns the installations of controllers that the snapshot leaves out. Their
// scripts and arguments may hold credentials.
func omittedInstallations(rendered, stored *model.Snapshot) []*install.Installation {
	kept := lists.Map(desired.Objects(stored), (*model.Object).Reference)
	return lists.FilterMap(rendered.All(), func(object *model.Object) (*install.Installation, bool) {
		in := install.Of(object)
		return in, in != nil && !slices.Contains(kept, object.Reference())
	})
}
