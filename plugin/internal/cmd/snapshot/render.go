package snapshot

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/desired"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	gatesnapshot "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/snapshot"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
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
	side, err := checkrun.Render(ctx, req)
	if err != nil {
		return nil, err
	}
	for _, unit := range side.Selected() {
		for _, gap := range unit.Gaps { // A gap is a part that could not be rendered.
			isKustomizeInput := o.Kustomize != "" && unit.Definition == nil // No Flux or Argo CD object defines it.
			if isKustomizeInput || pipeline.IsFatalGap(unit, gap) {
				return nil, pipeline.Fault(unit, gap)
			}
		}
	}
	// Warn of the inputs that gave no object, which suggests that the command that made them failed.
	o.WarnOfSkippedInputs(inputs.With(coverage.Blank, coverage.Foreign, coverage.EmptyList, coverage.ErrorMessage))

	rendered := side.Snapshot()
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

func (o *snapshotOptions) warnOfOmission(text string) {
	fmt.Fprintln(o.ErrOut, report.Clean(o.Variables.Mask("warning: not in the snapshot: "+text)))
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

// prepareForStorage keeps the objects that the hook reads, and removes secret values from them.
func (o *snapshotOptions) prepareForStorage(objects []*model.Object, secrets *mask.Secrets) *model.Snapshot {
	objects = lists.Filter(objects, func(object *model.Object) bool { return desired.Reads(object.GroupKind()) })
	// Skip the objects of the previous snapshot, which the application delivers too.
	if manifests := slices.DeleteFunc(slices.Clone(objects), isFromSnapshot); len(manifests) > 0 {
		objects = manifests
	}
	isSecret := secretMatcher(objects, secrets)
	b := model.NewBuilder()
	seen := map[model.Reference]*model.Object{}
	for _, object := range objects {
		if other := seen[object.Reference()]; other != nil && kinds.DescribesMachines(object.GroupKind()) && !manifest.Equal(other, object) {
			fmt.Fprintln(o.ErrOut, report.Clean(o.Variables.Mask(fmt.Sprintf(
				"warning: %s %s/%s is defined more than once, and the snapshot holds only one of the definitions; pass only the manifests of one management cluster", object.Kind, object.Namespace, object.Name))))
		}
		seen[object.Reference()] = object
		object = o.withPlaceholders(object)
		if len(object.Duplicates) == 0 { // Run refuses an object with duplicate keys.
			// Copy the flags of Kubernetes components from ClusterClass patches into an annotation,
			// because LeaveOut then replaces scripts and secrets by checksums.
			object = desired.LeaveOut(gatesnapshot.WithArguments(object, secrets.Contains), isSecret)
		}
		b.Add(object)
	}
	return b.Snapshot()
}

func isFromSnapshot(o *model.Object) bool {
	_, marked := o.Annotation(format.VersionAnnotation)
	return marked
}

// withPlaceholders puts variables such as ${NAME} back in place of two kinds of values: guessed ones,
// which the hook may know better, and secret ones, because a snapshot is committed to git.
func (o *snapshotOptions) withPlaceholders(object *model.Object) *model.Object {
	if len(object.Duplicates) > 0 || len(object.Placeholders) == 0 && !o.Variables.Secret() {
		return object
	}
	edited := manifest.EditedCopy(object, func(root *yaml.Node) {
		manifest.VisitScalars(object.Value, func(v model.Value) {
			if masked := o.Variables.Mask(v.Text()); masked != v.Text() && v.Path() != "apiVersion" && v.Path() != "kind" {
				manifest.SetAt(root, manifest.SplitPath(v.Path()), manifest.StringNode(masked))
			}
		})
		// A placeholder is a use of a variable. It is guessed if the input gave the variable no value.
		for _, p := range object.Placeholders {
			guessed := p.Use == model.DefaultUsed || p.Use == model.ReplacedByName || p.Use == model.FieldDropped
			if p.Field != "" && (p.Secret || guessed && !object.Follow(p.Field).IsMap()) {
				manifest.SetAt(root, manifest.SplitPath(p.Field), manifest.StringNode(p.Text))
			}
		}
	})
	edited.Name = edited.Get("metadata", "name").Text()
	edited.Namespace = cmp.Or(edited.Get("metadata", "namespace").Text(), edited.Namespace)
	return edited
}
