package snapshot

import (
	"cmp"
	"fmt"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/desired"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	gatesnapshot "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/snapshot"
)

// prepareForStorage turns rendered objects into those of a snapshot, which a hook in the cluster, such as
// an Argo CD PreSync Job, compares with the live objects. A snapshot is committed to git and stored in
// ConfigMaps, so it keeps only the kinds that the hook reads, and no secret value.
func (o *snapshotOptions) prepareForStorage(objects []*model.Object, secrets *mask.Secrets) *model.Snapshot {
	objects = lists.Filter(objects, func(object *model.Object) bool { return desired.Reads(object.GroupKind()) })
	// Skip the objects of the previous snapshot, which the application delivers too. If the input is
	// nothing but a snapshot, keep it.
	if manifests := slices.DeleteFunc(slices.Clone(objects), format.HasVersion); len(manifests) > 0 {
		objects = manifests
	}
	isSecret := secretMatcher(objects, secrets)
	b := model.NewBuilder()
	seen := map[model.Reference]*model.Object{}
	for _, object := range objects {
		if earlier := seen[object.Reference()]; earlier != nil {
			o.warnIfDefinitionsDiffer(earlier, object)
		}
		seen[object.Reference()] = object
		if len(object.Duplicates) > 0 {
			b.Add(object) // Run refuses an object with duplicate keys, so it is never stored.
			continue
		}
		object = o.withPlaceholders(object)
		// LeaveOut replaces scripts and secrets by checksums. So first copy the flags of Kubernetes
		// components from ClusterClass patches into an annotation, where the hook can still read them.
		object = gatesnapshot.WithArguments(object, secrets.Contains)
		b.Add(desired.LeaveOut(object, isSecret))
	}
	return b.Snapshot()
}

func (o *snapshotOptions) warnIfDefinitionsDiffer(earlier, object *model.Object) {
	if !kinds.DescribesMachines(object.GroupKind()) || manifest.Equal(earlier, object) {
		return
	}
	warning := fmt.Sprintf("warning: %s %s/%s is defined more than once, and the snapshot holds only one of the definitions; pass only the manifests of one management cluster",
		object.Kind, object.Namespace, object.Name)
	fmt.Fprintln(o.ErrOut, display.Clean(o.Variables.Mask(warning)))
}

// withPlaceholders puts variables such as ${NAME} back in place of two kinds of values: guessed ones,
// which the hook may know better, and secret ones, because a snapshot is committed to git.
func (o *snapshotOptions) withPlaceholders(object *model.Object) *model.Object {
	if len(object.Placeholders) == 0 && !o.Variables.Secret() {
		return object
	}
	edited := model.EditedCopy(object, func(root *yaml.Node) {
		// A secret value may have been copied into any field. Mask turns it into the name of its variable.
		manifest.VisitScalars(object.Value, func(v model.Value) {
			if masked := o.Variables.Mask(v.Text()); masked != v.Text() && v.Path() != "apiVersion" && v.Path() != "kind" {
				manifest.SetAt(root, manifest.SplitPath(v.Path()), manifest.StringNode(masked))
			}
		})
		// Placeholders record the fields in which rendering substituted a variable, with their original text.
		for _, p := range object.Placeholders {
			if mustRestore(object, p) {
				manifest.SetAt(root, manifest.SplitPath(p.Field), manifest.StringNode(p.Text))
			}
		}
	})
	edited.Name = edited.Get("metadata", "name").Text()
	edited.Namespace = cmp.Or(edited.Get("metadata", "namespace").Text(), edited.Namespace)
	return edited
}

// mustRestore reports whether the field in which a variable was substituted gets its original text back.
func mustRestore(object *model.Object, p model.Placeholder) bool {
	if p.Field == "" {
		return false
	}
	if p.Secret {
		return true
	}
	// For a variable without a value, rendering uses the default of ${NAME:=default}, makes up a name, or
	// drops the field.
	wasGuessed := p.Use == model.DefaultUsed || p.Use == model.ReplacedByName || p.Use == model.FieldDropped
	return wasGuessed && !object.Follow(p.Field).IsMap()
}
