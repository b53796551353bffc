package evaluate

import (
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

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
	pool := manifest.EditedCopy(old, func(root *yaml.Node) {
		root.Content = nil
		for path, text := range map[string]string{
			"apiVersion":         old.APIVersion,
			"kind":               manifest.NodePool.Kind,
			"metadata.name":      old.Name,
			"spec.clusterName":   old.Name,
			"spec.release.image": old.Find("spec", "release", "image").Text(),
			"spec.platform.type": old.Find("spec", "platform", "type").Text(),
		} {
			manifest.SetAt(root, strings.Split(path, "."), manifest.StringNode(text))
		}
	})
	pool.Kind = manifest.NodePool.Kind
	empty := model.NewBuilder().Snapshot()
	verdicts, _ := predict.Evaluate(&predict.Input{
		New: empty.With(changed, pool), Base: empty.With(old, pool), Whole: true, Parameters: nodepool.Parameters{Now: now},
	})
	return len(verdicts) != 1 || verdicts[0].Rolls != nodepool.No
}

func infrastructurePoolRolls(old, changed *model.Object) bool {
	before := provider.State{Object: manifest.ToMap(old)}
	after := provider.State{Object: manifest.ToMap(changed)}
	if before.Object == nil || after.Object == nil {
		return true
	}
	return len(provider.MachinePool(old.Group(), old.Kind).Compare(before, after, time.Time{}).Changes) > 0
}

// providerClusterChange looks up the edited fields of an infrastructure cluster, such as an AWSCluster, or of
// a hosted control plane in what is known about its provider. Unknown fields are listed as Unclassified.
// The result is empty for other objects.
func (c *objectChange) providerClusterChange() provider.ClusterChange {
	if c.isAcceptedUpdate() && c.role == kinds.InfrastructureCluster && !kinds.IsMachineAPIGroup(c.new.Group()) {
		return provider.ClusterChange{Unclassified: paths(lists.Filter(c.fields, c.mayHaveEffect))} // the provider has no description
	}
	if !c.isAcceptedUpdate() || !provider.IsClusterLevel(c.new.Group(), c.new.Kind) {
		return provider.ClusterChange{}
	}
	change := provider.CompareCluster(manifest.ToMap(c.old), manifest.ToMap(c.new))
	if ownership.IsFromCluster(c.old) && c.old.APIVersion == c.new.APIVersion {
		// A stored object also differs in what its controller filled in.
		change.Unclassified = lists.Filter(change.Unclassified, c.touchesPath)
	}
	return change
}

// touchesPath reports whether the change edits the field at path, or one above or below it.
func (c *objectChange) touchesPath(path string) bool {
	return slices.ContainsFunc(paths(c.fields), func(changed string) bool {
		return strings.HasPrefix(changed, path) || strings.HasPrefix(path, changed)
	})
}
