package evaluate

import (
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"
	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// hostedClusterRolls reports whether an edit of a HostedCluster may roll its NodePools. They may not be
// in the input, so it evaluates a minimal NodePool in their place.
func hostedClusterRolls(old, changed *model.Object, now time.Time) bool {
	pool := minimalNodePool(old)
	empty := model.NewBuilder().Snapshot()
	verdicts, _ := predict.Evaluate(&predict.Input{
		New: empty.With(changed, pool), Base: empty.With(old, pool), Whole: true, Parameters: nodepool.Parameters{Now: now},
	})
	certainlyStays := len(verdicts) == 1 && verdicts[0].Rolls == nodepool.No
	return !certainlyStays
}

// minimalNodePool starts from a copy of the HostedCluster, to keep its name, namespace and origin, and
// replaces all of its YAML.
func minimalNodePool(cluster *model.Object) *model.Object {
	pool := model.EditedCopy(cluster, func(root *yaml.Node) {
		root.Content = nil
		for path, text := range map[string]string{
			"apiVersion":         cluster.APIVersion,
			"kind":               model.NodePoolKind.Kind,
			"metadata.name":      cluster.Name,
			"spec.clusterName":   cluster.Name,
			"spec.release.image": cluster.Find("spec", "release", "image").Text(),
			"spec.platform.type": cluster.Find("spec", "platform", "type").Text(),
		} {
			manifest.SetAt(root, strings.Split(path, "."), manifest.StringNode(text))
		}
	})
	pool.Kind = model.NodePoolKind.Kind
	return pool
}

// infrastructurePoolRolls reports whether an edit of an AWSMachinePool or the like may replace machines. That
// is assumed if either version cannot be decoded.
func infrastructurePoolRolls(old, changed *model.Object) bool {
	before := provider.State{Object: manifest.ToMap(old)}
	after := provider.State{Object: manifest.ToMap(changed)}
	if before.Object == nil || after.Object == nil {
		return true
	}
	return len(provider.MachinePool(old.Group(), old.Kind).Compare(before, after, time.Time{}).Changes) > 0
}

// isHarmlessInHostedTemplate reports whether a field of a template only configures the pods of a hosted control plane.
// Replicas of zero would stop the control plane of every Cluster that sets none of its own.
func (c *objectChange) isHarmlessInHostedTemplate(f field) bool {
	made, isTemplate := strings.CutSuffix(c.new.Kind, "Template")
	if !isTemplate || !f.within(patterns("spec.template.spec")) || !provider.ControlPlane(c.new.Group(), made).AffectsNoMachines() {
		return false
	}
	editsReplicas := f.is("spec.template.spec") || f.is("spec.template.spec.replicas")
	replicas := c.new.Get("spec", "template", "spec", "replicas")
	mayBeZero := replicas.Exists() && ptr.Deref(replicas.Count(), 0) <= 0 || lacksVariableAt(c.new, replicas.Path())
	return !editsReplicas || !mayBeZero
}

// isProviderAnnotation reports whether a field is an annotation that the provider reads like a field of the spec.
func (c *objectChange) isProviderAnnotation(f field) bool {
	description, isDescribed := provider.Lookup(c.object().Group(), c.object().Kind)
	return isDescribed && slices.ContainsFunc(description.Annotations, func(key string) bool {
		return slices.Equal(f.path, []string{"metadata", "annotations", key})
	})
}

// providerClusterChange looks up the edited fields of an infrastructure cluster, such as an AWSCluster, or of
// a hosted control plane in what is known about its provider. Unknown fields are listed as Unclassified.
// The result is empty for other objects.
func (c *objectChange) providerClusterChange() provider.ClusterChange {
	if !c.isAcceptedUpdate() {
		return provider.ClusterChange{}
	}
	if c.role == kinds.InfrastructureCluster && !kinds.IsMachineAPIGroup(c.new.Group()) {
		return provider.ClusterChange{Unclassified: paths(lists.Filter(c.fields, c.mayHaveEffect))} // the provider has no description
	}
	if !provider.IsClusterLevel(c.new.Group(), c.new.Kind) {
		return provider.ClusterChange{}
	}
	before, after := manifest.ToMap(c.old), manifest.ToMap(c.new)
	if before == nil || after == nil { // JSON cannot hold one of its values, such as a very large number.
		return provider.ClusterChange{Unclassified: paths(lists.Filter(c.fields, c.mayHaveEffect))}
	}
	change := provider.CompareCluster(before, after)
	if ownership.IsFromCluster(c.old) && c.old.APIVersion == c.new.APIVersion {
		// An object from the cluster also has fields that its controller filled in. Omitting those is no edit.
		change.Unclassified = lists.Filter(change.Unclassified, c.touchesPath)
	}
	if isStoredInOtherVersion(c.old, c.new) && len(change.Unconverted) > 0 {
		dropped := paths(droppedRenamedFields(c.old, c.new))
		change.Unclassified = slices.Concat(lists.Filter(change.Unconverted, c.touchesPath), dropped)
	}
	return change
}

// touchesPath reports whether the change edits the field at path, or one above or below it.
func (c *objectChange) touchesPath(path string) bool {
	return slices.ContainsFunc(paths(c.fields), func(changed string) bool {
		return strings.HasPrefix(changed, path) || strings.HasPrefix(path, changed)
	})
}
