package tree

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// read parses one object without following its references.
func (in *Input) read(source *model.Object) *Object {
	o := &Object{
		Object:             source,
		CreatedAt:          source.Find("metadata", "creationTimestamp").Time(),
		DeletedAt:          source.Find("metadata", "deletionTimestamp").Time(),
		Deleting:           conditions.IsDeleting(source),
		WatchSawProgressAt: in.WatchSawProgressAt[source.Reference()],
		UpToDate:           in.UpToDate[source],
		Warnings:           in.Relations.warningsOf(source),
	}

	// A working Node has warnings too, so they are read only if everything is to be listed.
	if source.GroupKind() == nodeKind && !in.IncludeAll {
		o.Warnings = nil
	}

	o.setConditions(slices.DeleteFunc(conditions.Of(source), func(c Condition) bool { return in.isFalseAlarm(source, c) }))
	return o
}

func (o *Object) setConditions(all conditions.List) {
	o.conditions = all
	o.abnormal = abnormalConditions(all)
}

// isFalseAlarm reports whether a condition stays abnormal even on a healthy pool.
func (in *Input) isFalseAlarm(o *model.Object, c Condition) bool {
	// With external etcd, a KubeadmControlPlane never writes this again once it is initialized.
	if c.Type == "EtcdClusterHealthy" && c.Status == "Unknown" {
		return hasExternalEtcd(o)
	}
	callsOutdated := c.Type == "UpToDate" && c.False() || kubelet.IsOutdatedSummary(c)
	return callsOutdated && in.onlySeemsOutdated(o)
}

// abnormalConditions returns the abnormal conditions, each type once. An object can have a type in both
// API versions, and all lists v1beta2 first. That copy decides whether the type is abnormal. The v1beta1
// copy replaces it if only that one reports a failure, as by its severity, or has a specific reason.
func abnormalConditions(all conditions.List) conditions.List {
	var abnormal conditions.List
	for i, c := range all {
		if !conditions.IsAbnormal(c) {
			continue
		}
		isFirstOfType := all[:i].Get(c.Type).Type == ""
		if isFirstOfType {
			abnormal = append(abnormal, c)
			continue
		}

		newer := slices.IndexFunc(abnormal, func(other Condition) bool { return other.Type == c.Type })
		if newer < 0 || conditions.IsFailure(abnormal[newer]) {
			continue
		}
		if conditions.IsFailure(c) || isMoreSpecific(c, abnormal[newer]) {
			c.Changed = timestamps.Earliest(c.Changed, abnormal[newer].Changed)
			abnormal[newer] = c
		}
	}
	return abnormal
}
