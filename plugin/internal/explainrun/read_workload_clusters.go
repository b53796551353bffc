package explainrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pods"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live/workload"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// workloadReaders bounds the workload clusters that are in memory at once.
const workloadReaders = 4

// refinablePool is a NodePool or a pool of Cluster API.
type refinablePool interface {
	Health() *health.Report
	Refine(cluster *health.WorkloadCluster, find health.EvidenceFinder) *workloadcluster.UnavailableError
}

type poolInCluster struct {
	cluster workloadcluster.ID
	pool    refinablePool
}

// newWorkloadReader returns nil without --workload.
func newWorkloadReader(req *Request) (*workload.Reader, error) {
	if len(req.Workload) == 0 {
		return nil, nil
	}
	return live.NewWorkloadReader(req.Config, workload.Options{Values: req.Workload, Events: true})
}

// refineFromWorkloadClusters implements --workload. The management cluster may show only that a drain is
// stuck, while the workload cluster shows what blocks it. So this reads the cluster of each pool that is
// not Healthy or whose update in place was reverted, and refines the pool's cause and advice.
//
// It returns notes about what could not be read. management is nil for files.
func refineFromWorkloadClusters(ctx context.Context, reader *workload.Reader, management *source.Cluster, explained explanation) ([]model.NotEvaluated, error) {
	clusters := lists.GroupBy(poolsToRefine(explained), func(m poolInCluster) workloadcluster.ID { return m.cluster })
	notes := make([][]model.NotEvaluated, len(clusters))
	errs := make([]error, len(clusters))
	parallel.Each(workloadReaders, clusters, func(i int, members []poolInCluster) {
		notes[i], errs[i] = refineFromCluster(ctx, reader, management, members)
	})
	if err := cmp.Or(errs...); err != nil {
		return nil, err
	}
	// A dump that no pool needed is checked too, or a broken one would go unnoticed until it is needed.
	return slices.Concat(notes...), reader.ProbeUnread(ctx)
}

func poolsToRefine(explained explanation) []poolInCluster {
	var members []poolInCluster
	for _, p := range explained.nodePools {
		id := workloadcluster.ID{Namespace: p.Namespace, Name: p.ClusterName, Hosted: true}
		if p.HostedCluster != nil {
			id.InfraID = p.HostedCluster.Find("spec", "infraID").Text()
		}
		members = append(members, poolInCluster{id, p})
	}
	for _, p := range explained.clusterAPIPools {
		members = append(members, poolInCluster{workloadcluster.ID{Namespace: p.Namespace, Name: p.Cluster}, p})
	}
	return lists.Filter(members, poolInCluster.canBeRefined)
}

func (m poolInCluster) canBeRefined() bool {
	report := m.pool.Health()
	if report.Pool == nil || m.cluster.Name == "" {
		return false
	}

	cause, _ := report.Assessment.Cause()
	isOnlyManifest := cause.Reason == health.Manifest // Without a status, there is nothing to refine.
	mayHaveMixedNodes := len(report.Assessment.RevertNotes) > 0
	return mayHaveMixedNodes || report.Assessment.Health != health.Healthy && !isOnlyManifest
}

// refineFromCluster reads one workload cluster, and refines the causes of its pools. It returns a note
// for each thing that could not be read.
func refineFromCluster(ctx context.Context, reader *workload.Reader, management *source.Cluster, members []poolInCluster) ([]model.NotEvaluated, error) {
	id := members[0].cluster
	wanted := slices.ContainsFunc(members, func(m poolInCluster) bool { return m.pool.Health().Assessment.NeedsWorkloadCluster })
	if !wanted && !reader.Selects(id) {
		return nil, nil // No cause needs it, and --workload does not cover it.
	}

	objects, err := reader.Read(ctx, id)
	if unavailable, ok := errors.AsType[*workloadcluster.UnavailableError](err); ok {
		return []model.NotEvaluated{unreadWorkloadNote(id, *unavailable)}, nil
	}
	if err != nil {
		return nil, err
	}

	cluster, err := health.NewWorkloadCluster(objects)
	if err != nil {
		return nil, fmt.Errorf("workload cluster %s: %w", id, err)
	}

	cluster.DrainRules = liveDrainRules(ctx, management, health.MachineNamespace(members[0].pool.Health()))

	var notes []model.NotEvaluated
	seen := map[workloadcluster.UnavailableError]bool{}
	for _, m := range members {
		if unavailable := m.pool.Refine(cluster, pods.Find); unavailable != nil && !seen[*unavailable] {
			seen[*unavailable] = true
			notes = append(notes, unreadWorkloadNote(id, *unavailable))
		}
	}
	return notes, nil
}

// liveDrainRules returns the MachineDrainRules, or none if they cannot be listed. That is no error,
// because what blocks a drain is also checked against the Machine's message.
func liveDrainRules(ctx context.Context, management *source.Cluster, namespace string) []*model.Object {
	if management == nil {
		return nil
	}

	rules, _ := live.DrainRules(ctx, management, namespace)
	return rules
}

func unreadWorkloadNote(id workloadcluster.ID, e workloadcluster.UnavailableError) model.NotEvaluated {
	return model.NotEvaluated{ID: "workload-cluster", Because: "workload cluster " + id.String() + ": " + mask.Message(e.Because), How: e.How}
}
