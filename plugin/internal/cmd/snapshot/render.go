package snapshot

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/desired"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

// render returns the objects as Flux or Argo CD would apply them, ready to be stored.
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
	for _, u := range side.Selected() {
		for _, gap := range u.Gaps {
			isKustomizeInput := o.Kustomize != "" && u.Definition == nil
			if isKustomizeInput || pipeline.IsFatalGap(u, gap) {
				return nil, pipeline.Fault(u, gap)
			}
		}
	}
	o.WarnOfSkippedInputs(inputs.With(coverage.Blank, coverage.Foreign, coverage.EmptyList, coverage.ErrorMessage))

	rendered := side.Snapshot()
	for _, p := range rendered.Problems() {
		if !p.Idle {
			fmt.Fprintln(o.ErrOut, report.Clean(o.Variables.Mask("warning: not in the snapshot: "+p.File+": "+p.Message+"; "+p.How)))
		}
	}
	return o.prepareForStorage(rendered.Every(), o.SecretsOf(rendered)), nil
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
				"warning: %s %s/%s is defined more than once, and the snapshot holds one definition; name the manifests of one management cluster", object.Kind, object.Namespace, object.Name))))
		}
		seen[object.Reference()] = object
		object = o.withPlaceholders(object)
		if len(object.Duplicates) == 0 { // Run refuses an object with duplicate keys.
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

// withPlaceholders restores ${NAME} where a value was guessed, since the hook may know it, or is
// secret, since a snapshot is committed.
func (o *snapshotOptions) withPlaceholders(object *model.Object) *model.Object {
	if len(object.Duplicates) > 0 || len(object.Placeholders) == 0 && !o.Variables.Secret() {
		return object
	}
	out := manifest.EditedCopy(object, func(root *yaml.Node) {
		manifest.VisitScalars(object.Value, func(v model.Value) {
			if masked := o.Variables.Mask(v.Text()); masked != v.Text() && v.Path() != "apiVersion" && v.Path() != "kind" {
				manifest.SetAt(root, manifest.SplitPath(v.Path()), manifest.StringNode(masked))
			}
		})
		for _, p := range object.Placeholders {
			guessed := p.Use == model.DefaultUsed || p.Use == model.ReplacedByName || p.Use == model.FieldDropped
			if p.Field != "" && (p.Secret || guessed && !object.Follow(p.Field).IsMap()) {
				manifest.SetAt(root, manifest.SplitPath(p.Field), manifest.StringNode(p.Text))
			}
		}
	})
	out.Name = out.Get("metadata", "name").Text()
	out.Namespace = cmp.Or(out.Get("metadata", "namespace").Text(), out.Namespace)
	return out
}
