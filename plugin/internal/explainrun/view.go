package explainrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/since"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live/workload"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// view is what one input, files or a cluster, says about the chosen pools.
type view struct {
	*run
	snapshot  *model.Snapshot
	namespace string
	total     int
	// pools are NodePools, clusterPools those of Cluster API alone; both are
	// explained. Missing are the names that no pool has.
	pools        []*nodepool.Pool
	clusterPools []*pools.Pool
	missing      []poolname.Ref
	// names are those of the selection, with the meaning that the input gives them.
	names []poolname.Ref
	// named are all pools of the input, if the selection has names.
	named []poolname.Pool
	// everywhere are the pools of all namespaces, if surveyed is true.
	everywhere []poolname.Pool
	surveyed   bool
	// parts are the named Machines and Secrets, and unfound those that the input lacks.
	parts   []namedPart
	unfound []poolname.Part
	// clusters are the named ones that have no pool, and judgements the answers about named Secrets.
	clusters   []*health.Report
	judgements []secretstate.Judgement
	// others is what is abnormal in objects that belong to no pool.
	others []health.Observation
	// rows stand for the pools where nobody asks for more.
	rows report.Rows
	// left are pools of the input that the report does not speak about.
	left map[*model.Object]bool
	// changes are those since an earlier input, nil when none was given.
	changes *since.Comparison
	// unread says what was left out to spare the cluster, "" when nothing was.
	unread string
	// management is the cluster that was read, nil for files.
	management *source.Cluster
	// lost are the named files that gave no object.
	lost coverage.Inputs
	// workloadGaps say what --workload could not read.
	workloadGaps []model.NotEvaluated
	// bundleGaps say that a trust bundle could not be read.
	bundleGaps []model.NotEvaluated
	// asked has what each pool wanted for its cause, and unanswered the reads that ended in an error.
	asked      map[model.Reference][]model.Reference
	unanswered map[model.Reference]bool
	// sparing is true for a part of a fleet whose origins are too many to read.
	sparing bool
	// holds tells the pools that are this view's where manifests define a name twice, else it is nil.
	holds func(*model.Object) bool
}

// look reads an input and explains the chosen pools.
func (o *run) look(ctx context.Context, flags *genericclioptions.ConfigFlags) (*view, error) {
	if len(o.Workload) == 0 {
		return o.lookAtManagement(ctx, flags)
	}

	// A wrong value is refused before a large input is read.
	reader, err := live.NewWorkloadReader(flags, workload.Options{Values: o.Workload, Events: true})
	if err != nil {
		return nil, err
	}
	v, err := o.lookAtManagement(ctx, flags)
	if err != nil {
		return nil, err
	}
	return v, v.addWorkloadClusters(ctx, reader)
}

func (o *run) lookAtManagement(ctx context.Context, flags *genericclioptions.ConfigFlags) (*view, error) {
	v := &view{run: o, namespace: o.selection.namespace}
	if !o.isLive() {
		s, err := v.readFiles(ctx)
		if err != nil {
			return nil, err
		}
		if v.part != nil {
			v.part.setHostedClusters(s.List(nodepool.HostedClusterKind, ""))
		}
		v.explainSources(s)
		return v, nil
	}
	c, err := live.Open(flags)
	if err != nil {
		return nil, err
	}
	if v.namespace, err = o.liveNamespace(flags, o.namesWithNamespaces(ctx, flags)); err != nil {
		return nil, err
	}
	v.management = c
	c.Read = o.progress.Add
	s, err := o.readLive(ctx, c, v.namespace)
	if err != nil {
		return nil, err
	}
	v.judge(s)
	if err := v.addOwners(ctx, c); err != nil {
		return nil, err
	}
	if err := v.addParts(ctx, c); err != nil {
		return nil, err
	}
	if err := v.refusedError(); err != nil {
		return nil, err
	}
	v.addTrustBundles(ctx, c)
	return v, v.addDetails(ctx, c)
}

// addTrustBundles is not for a watch: no shipped role may watch ConfigMaps.
func (v *view) addTrustBundles(ctx context.Context, c *source.Cluster) {
	broken, gaps := live.BrokenTrustBundles(ctx, c, v.pools)
	v.bundleGaps = gaps
	if len(broken) > 0 {
		v.judge(v.snapshot.With(broken...))
	}
}

// addDetails reads what the chosen pools refer to, and explains again.
func (v *view) addDetails(ctx context.Context, c *source.Cluster) error {
	if err := v.addOrigins(ctx, c); err != nil {
		return err
	}
	if err := v.addInstallations(ctx, c); err != nil {
		return err
	}
	if v.Parameters.Payloads {
		if err := v.addPayloads(ctx, c); err != nil {
			return err
		}
	}
	return v.readCauseObjects(ctx, c)
}

// choose applies the selection to a snapshot. It returns the NodePools, and keeps the others.
func (v *view) choose(s *model.Snapshot) (*nodepool.Fleet, []*model.Object) {
	v.snapshot = s
	fleet, all := nodepool.NewFleet(s, v.Parameters), s.List(nodepool.NodePoolKind, "")
	claimed := func(o *model.Object) bool { return health.IsEvidenceOnly(o.GroupKind()) || fleet.Claims(o) }
	own := pools.Find(pools.Input{Snapshot: withTopologyPools(s), Now: v.Parameters.Now, Clock: v.Parameters.Clock, Controllers: v.Controllers, Claimed: claimed})
	if v.holds != nil {
		all = lists.Filter(all, v.holds)
		own = lists.Filter(own, func(p *pools.Pool) bool { return v.holds(p.Object) })
	}
	v.total = len(all) + len(own)
	selection := v.selection
	selection.namespace, selection.part = v.namespace, v.part
	selection.owners = ownersOfWorkloads(s, selection)
	if len(selection.names) > 0 {
		v.named = describePools(all, own)
		v.names = selection.resolveNames(v.named)
	}
	selection.names = v.names
	var chosen []*model.Object
	chosen, v.clusterPools, v.missing = selection.pick(all, own)
	if v.isSingleRead {
		chosen = v.chooseByParts(all, own, chosen)
		v.chooseClusters()
	}
	for _, name := range v.Parameters.Strangers(all) {
		v.missing = append(v.missing, poolname.Ref{Text: name, Name: name})
	}
	v.leave(all, own, chosen)
	return fleet, chosen
}

// judge links and explains the chosen pools of a snapshot.
func (v *view) judge(s *model.Snapshot) {
	fleet, chosen := v.choose(s)
	observer := v.newObserver(len(chosen) + len(v.clusterPools) + len(v.clusters))
	defer observer.finish()

	if len(chosen)+len(v.clusterPools) > 1 && v.holds == nil && v.tabular() {
		v.list(fleet, chosen, observer)
		return
	}

	noteDumpAge := v.dumpAgeNoter()
	v.pools = make([]*nodepool.Pool, len(chosen))
	parallel.Each(parallel.Processors, chosen, func(i int, o *model.Object) {
		v.pools[i] = fleet.Pool(o)
		hazards.Explain(v.pools[i])
		noteDumpAge(v.pools[i].Health())
		observer.observe(v.pools[i].Health())
	})
	parallel.Each(parallel.Processors, v.clusterPools, func(_ int, p *pools.Pool) {
		p.Explain()
		noteDumpAge(p.Health())
		observer.observe(p.Health())
	})
}

// tabular reports whether rows are all that is shown of several pools.
func (v *view) tabular() bool {
	if len(v.Workload) > 0 || len(v.parts) > 0 {
		return false // a row cannot be refined
	}

	filtered := len(v.Filter.States)+len(v.Filter.Rolls)+len(v.Filter.Healths)+len(v.Upgrades) > 0 || v.Filter.Issues
	compared := len(v.Since) > 0 || v.History || v.Shard != nil
	return !v.isLive() && !filtered && !compared && v.Detail != Pages
}

// list explains the pools and keeps their rows: a large fleet costs little more than
// its table.
func (v *view) list(fleet *nodepool.Fleet, chosen []*model.Object, observer *evidenceObserver) {
	noteDumpAge := v.dumpAgeNoter()
	collector := newGCTuner(len(chosen) + len(v.clusterPools))
	rows := report.RowMaker{
		Rows:    make(report.Rows, len(chosen)+len(v.clusterPools)),
		Reasons: v.Detail == RowsWithReasons,
	}
	parallel.Each(parallel.Processors, chosen, func(i int, o *model.Object) {
		p := fleet.Pool(o)
		p.Brief = true
		hazards.Explain(p)
		noteDumpAge(p.Health())
		observer.observe(p.Health())
		rows.NodePool(i, p)
		collector.rowAdded()
	})
	parallel.Each(parallel.Processors, v.clusterPools, func(i int, p *pools.Pool) {
		p.Explain()
		noteDumpAge(p.Health())
		observer.observe(p.Health())
		rows.ClusterPool(len(chosen)+i, p)
		v.clusterPools[i] = nil
		collector.rowAdded()
	})
	v.rows, v.pools, v.clusterPools = rows.Rows, nil, nil
}

// leave notes the pools that are not reported: neither the chosen NodePools nor the
// pools of Cluster API that are left.
func (v *view) leave(all []*model.Object, own []*pools.Pool, chosen []*model.Object) {
	v.left = map[*model.Object]bool{}
	for _, o := range slices.Concat(all, objectsOf(own)) {
		v.left[o] = true
	}
	for _, o := range slices.Concat(chosen, objectsOf(v.clusterPools)) {
		delete(v.left, o)
	}
}

func objectsOf(own []*pools.Pool) []*model.Object {
	return lists.Map(own, func(p *pools.Pool) *model.Object { return p.Object })
}

// document is the report of the view.
func (v *view) document() *report.Explain {
	stats := v.snapshot.Stats()
	doc := &report.Explain{At: v.Now, Pools: v.pools, ClusterPools: v.clusterPools, Rows: v.rows, Read: &stats, Table: v.Table, Past: v.History, Since: v.changes, Shard: v.Shard, Unreadable: unreadableKinds(v.snapshot)}
	doc.Clusters = v.clusters
	doc.Secrets = v.judgements
	doc.Others = v.others
	doc.Result.Findings = lists.FlatMap(v.clusters, clusterFindings)
	v.addCoverageNotes(doc)
	doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, v.workloadGaps...)
	doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, v.bundleGaps...)
	doc.Result.Merge(v.upgradeResult())
	if v.unread != "" {
		doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, model.NotEvaluated{
			ID: "pool-origins", Because: v.unread, Rules: []string{"rollout/engine-newer"}, How: "specify a pool or a Cluster",
		})
	}
	if _, hidden := v.poolRefusal(); doc.Count() > 0 || hidden {
		doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, live.RefusedKinds(v.snapshot)...)
	}
	return doc
}

// judged tells that the report speaks about everything but the pools that were not
// chosen.
func (v *view) judged() suppression.RunInputs {
	return suppression.RunInputs{Clock: v.Now, Snapshots: []*model.Snapshot{v.snapshot}, Covers: func(o *model.Object) bool { return !v.left[o] && v.part.includes(o) }}
}

// missingError is about names that no pool has.
func (v *view) missingError() error {
	if len(v.missing) == 0 {
		return nil
	}
	if workloads := namedWorkloads(v.snapshot, v.namespace, v.missing[0]); len(workloads) > 0 {
		return errors.New(missingNodePoolMessage(workloads[0]))
	}
	elsewhere := v.otherNamespaces(v.missing[0])
	where := "in the cluster"
	switch {
	case !v.isLive() && v.namespace != "" && elsewhere != "":
		where = "in namespace " + v.namespace + " of the input"
	case !v.isLive():
		where = "in the input, which has " + poolCount(v.total)
	case v.namespace != "":
		where = "in namespace " + v.namespace + " of the cluster"
	}
	others := lists.SortedUnique(lists.Map(slices.Collect(maps.Keys(v.left)), func(o *model.Object) string { return o.Name }))
	near, isNear := model.ClosestWord(v.missing[0].Name, others)
	switch {
	case elsewhere != "":
		where += ": " + elsewhere
	case isNear:
		where += ": did you mean " + near + "?"
	case v.hasNoPools():
		where += ", which has no pools: " + live.ManagementClusterHint
	}
	return fmt.Errorf("%w%s", notFound(v.missing, where), v.refusedHint())
}

func poolCount(n int) string {
	switch n {
	case 0:
		return "no pools"
	case 1:
		return "1 pool"
	}
	return fmt.Sprintf("%d pools", n)
}

// nothing says that no pool was found, as kubectl does for an empty list.
func (v *view) nothing() string {
	switch {
	case v.total > 0:
		return "No pool matches the filters; the input has " + poolCount(v.total) + "."
	case !v.isLive():
		return "No pools found in the input." + v.ownerless()
	case v.namespace != "":
		return fmt.Sprintf("No pools found in namespace %s.%s", v.namespace, asSentence(v.noPoolsHint()))
	}
	return "No pools found." + asSentence(v.noPoolsHint())
}

// ownerless says what to do with a dump that has parts of pools, or a Cluster, but no pool. That of
// a hosted control plane's namespace has the workloads of NodePools alone.
func (v *view) ownerless() string {
	for _, gk := range []model.GroupKind{nodepool.MachineDeploymentKind, nodepool.MachineSetKind, machineKind} {
		for _, o := range v.snapshot.List(gk, "") {
			if _, ok := nodepool.Owner(o); ok {
				return " " + missingNodePoolMessage(o)
			}
		}
	}

	for _, gk := range []model.GroupKind{machineKind, nodepool.MachineSetKind} {
		if parts := v.snapshot.List(gk, ""); len(parts) > 0 {
			return fmt.Sprintf(" %ss are explained with their pools. To add those: %s", gk.Kind, dumpCommand(parts[0]))
		}
	}

	for _, cluster := range v.snapshot.List(pools.ClusterKind, "") {
		if !cluster.Rendered() {
			return fmt.Sprintf(" For the health of the Cluster itself, name cluster/%s. To add its pools: %s", cluster.Name, dumpCommand(cluster))
		}
	}
	return ""
}

// dumpCommand saves the objects of Cluster API in the namespace of an object.
func dumpCommand(o *model.Object) string {
	return "kubectl get cluster-api -n " + cmp.Or(o.Namespace, "default") + " -o yaml --show-managed-fields"
}

// liveNamespace is the namespace to read, "" for all: -A, -n, the one that the
// named pools carry, else that of the context.
func (o *run) liveNamespace(flags *genericclioptions.ConfigFlags, names []poolname.Ref) (string, error) {
	if o.Selection.AllNamespaces {
		return "", nil
	}
	if o.Selection.Namespace == "" && len(names) > 0 {
		if spaces, ok := namespacesOf(names); ok {
			if len(spaces) == 1 {
				return spaces[0], nil
			}
			return "", nil
		}
	}
	ns, _, err := flags.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("read the kubeconfig: %w", err)
	}
	return ns, nil
}

// namespacesOf lists the namespaces of names of the form NAMESPACE/NAME; ok is
// false when one has none.
func namespacesOf(names []poolname.Ref) (out []string, ok bool) {
	for _, n := range names {
		if n.KindWord == "clusters" && n.Namespace == "" {
			n.Namespace = n.KindWord
		}
		if n.Namespace == "" {
			return nil, false
		}
		out = append(out, n.Namespace)
	}
	return lists.SortedUnique(out), true
}

// readLive reads a namespace, or all of them, as far as the shard needs it.
func (o *run) readLive(ctx context.Context, c *source.Cluster, namespace string) (*model.Snapshot, error) {
	var own []string
	if namespace != "" {
		own = []string{namespace}
	}
	if o.part == nil {
		return live.Pools(ctx, c, own, nil)
	}
	own, err := o.part.findNamespaces(ctx, c, own)
	if err != nil || len(own) == 0 {
		return model.NewBuilder().Snapshot(), err
	}
	return live.Pools(ctx, c, own, o.part.includes)
}

// addPayloads reads the payloads of the NodePools, and explains again.
func (v *view) addPayloads(ctx context.Context, c *source.Cluster) error {
	found, err := live.Payloads(ctx, c, v.pools)
	if len(found) > 0 {
		v.judge(v.snapshot.With(found...))
	}
	return err
}

// addObjects reads single objects, and explains again with them.
func (v *view) addObjects(ctx context.Context, c *source.Cluster, wanted []model.Reference) error {
	if len(wanted) == 0 {
		return nil
	}
	found, err := live.GetObjects(ctx, c, wanted)
	if err != nil {
		return err
	}
	v.judge(v.snapshot.With(found...))
	return nil
}
