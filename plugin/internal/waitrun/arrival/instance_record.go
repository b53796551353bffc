package arrival

import (
	"context"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// instanceRecord is what one poll shows of a MachinePool and its instance group, such as an AWSMachinePool.
type instanceRecord struct {
	// group names the instance group, and version is the Kubernetes version that the pool asks for.
	group   model.Reference
	version string
	// autoUpgradeVersion is the version to which AKS has upgraded the cluster by itself, or "".
	autoUpgradeVersion string

	// instances are the ids that either object lists, and listedAt is when the provider last wrote them.
	instances []string
	listedAt  time.Time

	// isUpdating is true while the provider says that it updates the pool. updatedAt is when it last began or
	// ended an update, or zero if the kind has no condition for that.
	isUpdating bool
	updatedAt  time.Time

	// fails is true while the provider reports an error, and failsSince is the time of its oldest such condition.
	// readyAt is when it last became ready.
	fails               bool
	failsSince, readyAt time.Time
}

func (p *poll) instanceRecordOf(live propagation.Pool) instanceRecord {
	r := instanceRecord{group: propagation.InstanceGroupOf(live), version: live.Find("spec", "template", "spec", "version").Text()}
	ids, all := live.Find("spec", "providerIDList").Items(), conditions.Of(live.Object)

	if cluster := p.find(clusterOf(live.Kind, live.Namespace, live.Cluster)); cluster != nil {
		ref := cluster.Find("spec", "controlPlaneRef")
		if controlPlane := p.find(model.Reference{GroupKind: model.RefKind(ref), Namespace: live.Namespace, Name: ref.Find("name").Text()}); controlPlane != nil {
			r.autoUpgradeVersion = controlPlane.Find("status", "autoUpgradeVersion").Text()
		}
	}
	if group := p.find(r.group); group != nil {
		ids = slices.Concat(ids, group.Find("spec", "providerIDList").Items())
		all = slices.Concat(all, conditions.Of(group))
		r.listedAt = propagation.InstancesListedAt(group)
		r.isUpdating = slices.ContainsFunc(provider.UpdatingStates(), func(s provider.StatusValue) bool { return group.Find("status", s.Field).Text() == s.Value })
		for _, c := range lists.Filter(conditions.Of(group), conditions.IsReadinessType) {
			if conditions.IsFailure(c) && (!r.fails || c.Changed.Before(r.failsSince)) {
				r.fails, r.failsSince = true, c.Changed
			}
			if c.True() && c.Changed.After(r.readyAt) {
				r.readyAt = c.Changed
			}
		}
	}
	r.instances = lists.SortedUnique(lists.Map(ids, model.Value.Text))

	if r.hasUpdateCondition() {
		c := all.Get(provider.UpdateCondition(r.group.Kind))
		r.isUpdating, r.updatedAt = conditions.IsAbnormal(c), c.Changed
	}
	return r
}

func (r instanceRecord) hasUpdateCondition() bool {
	return provider.UpdateCondition(r.group.Kind) != ""
}

// countAlsoIn returns how many instances an earlier poll has shown too.
func (r instanceRecord) countAlsoIn(earlier instanceRecord) int {
	return len(lists.Filter(r.instances, func(id string) bool {
		_, found := slices.BinarySearch(earlier.instances, id)
		return found
	}))
}

// fetchInstanceGroups reads the groups of the rolling MachinePools that the poll lacks, as it may in a large fleet.
func (p *poll) fetchInstanceGroups(ctx context.Context, live map[*Pool][]propagation.Pool) error {
	var missing []model.Reference
	for _, pool := range lists.Filter(p.follower.plan.Pools, (*Pool).rollsInstances) {
		groups := lists.Map(live[pool], propagation.InstanceGroupOf)
		missing = append(missing, lists.Filter(groups, func(ref model.Reference) bool { return ref.Name != "" && p.find(ref) == nil })...)
	}
	if len(missing) == 0 {
		return nil
	}
	found, err := p.input.Fetch(ctx, missing, nil)
	if err != nil {
		return err
	}
	p.fetched = p.fetched.With(found.All()...)
	return nil
}
