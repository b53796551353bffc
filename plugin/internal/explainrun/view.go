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

// view holds the selected pools of one input (files or a live cluster) with their explanations. Each
// time that more objects are read, explainSnapshot computes them again.
type view struct {
	*run
	snapshot  *model.Snapshot
	namespace string
	// totalPools counts the pools of the input, selected or not.
	totalPools int
	// nodePools and clusterAPIPools are the selected pools.
	nodePools       []*nodepool.Pool
	clusterAPIPools []*pools.Pool
	unmatchedNames  []poolname.Ref
	// resolvedNames are the selection's names, with ambiguous ones resolved against the input.
	resolvedNames []poolname.Ref
	// inputPools is set only if the selection has names.
	inputPools            []poolname.Pool
	poolsInAllNamespaces  []poolname.Pool
	searchedAllNamespaces bool
	// parts are the Machines and Secrets that the user named instead of a pool.
	parts        []namedPart
	missingParts []poolname.Part
	// emptyClusters are the named clusters that have no pool.
	emptyClusters            []*health.Report
	secretReports            []secretstate.Judgement
	observationsOutsidePools []health.Observation
	// rows replace the pools if only a table is printed.
	rows report.Rows
	// excluded are the pools of the input that the report leaves out.
	excluded map[*model.Object]bool
	// comparison is that with an earlier input (--since), or nil.
	comparison                *since.Comparison
	skippedMachineObjectsNote string
	// managementCluster is nil for files.
	managementCluster *source.Cluster
	emptyFiles        coverage.Inputs
	// workloadGaps and trustBundleGaps are notes about workload clusters and trust bundles that were
	// not read.
	workloadGaps    []model.NotEvaluated
	trustBundleGaps []model.NotEvaluated
	// requestedByPool has the objects that each pool's diagnosis needs.
	requestedByPool map[model.Reference][]model.Reference
	failedReads     map[model.Reference]bool
	// skipMachineObjectsOfSettledPools is true if their bootstrap and infrastructure objects are too many.
	skipMachineObjectsOfSettledPools bool
	// inScope limits the view to some pools, such as those of one source folder. It is nil for all.
	inScope func(*model.Object) bool
}

// readAndExplain reads an input and explains the chosen pools.
func (o *run) readAndExplain(ctx context.Context, flags *genericclioptions.ConfigFlags) (*view, error) {
	if len(o.Workload) == 0 {
		return o.explainManagementCluster(ctx, flags)
	}

	// A wrong value is refused before a large input is read.
	reader, err := live.NewWorkloadReader(flags, workload.Options{Values: o.Workload, Events: true})
	if err != nil {
		return nil, err
	}
	v, err := o.explainManagementCluster(ctx, flags)
	if err != nil {
		return nil, err
	}
	return v, v.addWorkloadClusters(ctx, reader)
}

func (o *run) explainManagementCluster(ctx context.Context, flags *genericclioptions.ConfigFlags) (*view, error) {
	v := &view{run: o, namespace: o.selection.namespace}
	if !o.isLive() {
		s, err := v.readFiles(ctx)
		if err != nil {
			return nil, err
		}
		if v.shardFilter != nil {
			v.shardFilter.setHostedClusters(s.List(nodepool.HostedClusterKind, ""))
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
	v.managementCluster = c
	c.Read = o.progress.Add
	s, err := o.readLive(ctx, c, v.namespace)
	if err != nil {
		return nil, err
	}
	v.explainSnapshot(s)
	if err := v.addOwningNodePools(ctx, c); err != nil {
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

// addTrustBundles reads the NodePools' trust bundles, and explains again if one is broken. A watch must
// not call it, as no shipped RBAC role may watch ConfigMaps.
func (v *view) addTrustBundles(ctx context.Context, c *source.Cluster) {
	broken, gaps := live.BrokenTrustBundles(ctx, c, v.nodePools)
	v.trustBundleGaps = gaps
	if len(broken) > 0 {
		v.explainSnapshot(v.snapshot.With(broken...))
	}
}

// addDetails reads what the chosen pools refer to, and explains again.
func (v *view) addDetails(ctx context.Context, c *source.Cluster) error {
	if err := v.addMachineObjects(ctx, c); err != nil {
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

// selectPools applies the selection to a snapshot. It returns the selected NodePools, and stores the
// selected Cluster API pools in the view.
func (v *view) selectPools(s *model.Snapshot) (*nodepool.Fleet, []*model.Object) {
	v.snapshot = s
	fleet, allNodePools := nodepool.NewFleet(s, v.Parameters), s.List(nodepool.NodePoolKind, "")
	isNotClusterAPIPool := func(o *model.Object) bool { return health.IsEvidenceOnly(o.GroupKind()) || fleet.Claims(o) }
	allClusterAPIPools := pools.Find(pools.Input{Snapshot: withTopologyPools(s), Now: v.Parameters.Now, Clock: v.Parameters.Clock, Controllers: v.Controllers, Claimed: isNotClusterAPIPool})
	if v.inScope != nil {
		allNodePools = lists.Filter(allNodePools, v.inScope)
		allClusterAPIPools = lists.Filter(allClusterAPIPools, func(p *pools.Pool) bool { return v.inScope(p.Object) })
	}

	v.totalPools = len(allNodePools) + len(allClusterAPIPools)
	selection := v.selection
	selection.namespace, selection.shardFilter = v.namespace, v.shardFilter
	selection.nodePoolsNamedByDeployment = ownersOfNamedDeployments(s, selection)
	if len(selection.names) > 0 {
		v.inputPools = describePools(allNodePools, allClusterAPIPools)
		v.resolvedNames = selection.resolveNames(v.inputPools)
	}
	selection.names = v.resolvedNames

	var selectedNodePools []*model.Object
	selectedNodePools, v.clusterAPIPools, v.unmatchedNames = selection.apply(allNodePools, allClusterAPIPools)
	if v.isSingleReport {
		selectedNodePools = v.selectPoolsOfParts(allNodePools, allClusterAPIPools, selectedNodePools)
		v.selectEmptyClusters()
	}

	// Strangers are the pools that a flag names and the input lacks. They are not found either.
	for _, name := range v.Parameters.Strangers(allNodePools) {
		v.unmatchedNames = append(v.unmatchedNames, poolname.Ref{Text: name, Name: name})
	}
	v.recordExcluded(allNodePools, allClusterAPIPools, selectedNodePools)
	return fleet, selectedNodePools
}

// explainSnapshot selects the pools of a snapshot and explains them, replacing the earlier results.
func (v *view) explainSnapshot(s *model.Snapshot) {
	fleet, selectedNodePools := v.selectPools(s)
	evidence := v.newEvidenceCollector(len(selectedNodePools) + len(v.clusterAPIPools) + len(v.emptyClusters))
	defer evidence.finish()

	if len(selectedNodePools)+len(v.clusterAPIPools) > 1 && v.inScope == nil && v.needsOnlyRows() {
		v.explainAsRows(fleet, selectedNodePools, evidence)
		return
	}

	noteDumpAge := v.dumpAgeNoter()
	v.nodePools = make([]*nodepool.Pool, len(selectedNodePools))
	parallel.Each(parallel.Processors, selectedNodePools, func(i int, o *model.Object) {
		v.nodePools[i] = fleet.Pool(o)
		hazards.Explain(v.nodePools[i])
		noteDumpAge(v.nodePools[i].Health())
		evidence.observe(v.nodePools[i].Health())
	})
	parallel.Each(parallel.Processors, v.clusterAPIPools, func(_ int, p *pools.Pool) {
		p.Explain()
		noteDumpAge(p.Health())
		evidence.observe(p.Health())
	})
}

// needsOnlyRows reports whether the output is a plain table, so that full explanations can be dropped.
func (v *view) needsOnlyRows() bool {
	if len(v.Workload) > 0 || len(v.parts) > 0 {
		return false // later stages add to the full explanation
	}

	filtered := len(v.Filter.States)+len(v.Filter.Rolls)+len(v.Filter.Healths)+len(v.Upgrades) > 0 || v.Filter.Issues
	compared := len(v.Since) > 0 || v.History || v.Shard != nil
	return !v.isLive() && !filtered && !compared && v.Detail != FullPages
}

// explainAsRows explains the pools but keeps only their table rows, to save memory in a large fleet.
func (v *view) explainAsRows(fleet *nodepool.Fleet, selectedNodePools []*model.Object, evidence *evidenceCollector) {
	noteDumpAge := v.dumpAgeNoter()
	tuner := newGCTuner(len(selectedNodePools) + len(v.clusterAPIPools))
	rows := report.RowMaker{
		Rows:    make(report.Rows, len(selectedNodePools)+len(v.clusterAPIPools)),
		Reasons: v.Detail == RowsWithReasons,
	}
	parallel.Each(parallel.Processors, selectedNodePools, func(i int, o *model.Object) {
		p := fleet.Pool(o)
		p.Brief = true
		hazards.Explain(p)
		noteDumpAge(p.Health())
		evidence.observe(p.Health())
		rows.NodePool(i, p)
		tuner.rowAdded()
	})
	parallel.Each(parallel.Processors, v.clusterAPIPools, func(i int, p *pools.Pool) {
		p.Explain()
		noteDumpAge(p.Health())
		evidence.observe(p.Health())
		rows.ClusterPool(len(selectedNodePools)+i, p)
		v.clusterAPIPools[i] = nil
		tuner.rowAdded()
	})
	v.rows, v.nodePools, v.clusterAPIPools = rows.Rows, nil, nil
}

func (v *view) recordExcluded(allNodePools []*model.Object, allClusterAPIPools []*pools.Pool, selectedNodePools []*model.Object) {
	v.excluded = map[*model.Object]bool{}
	for _, o := range slices.Concat(allNodePools, objectsOf(allClusterAPIPools)) {
		v.excluded[o] = true
	}
	for _, o := range slices.Concat(selectedNodePools, objectsOf(v.clusterAPIPools)) {
		delete(v.excluded, o)
	}
}

func objectsOf(list []*pools.Pool) []*model.Object {
	return lists.Map(list, func(p *pools.Pool) *model.Object { return p.Object })
}

func (v *view) buildReport() *report.Explain {
	stats := v.snapshot.Stats()
	doc := &report.Explain{At: v.Now, Pools: v.nodePools, ClusterPools: v.clusterAPIPools, Rows: v.rows, Read: &stats, Table: v.Table, Past: v.History, Since: v.comparison, Shard: v.Shard, Unreadable: unreadableKinds(v.snapshot)}
	doc.Clusters = v.emptyClusters
	doc.Secrets = v.secretReports
	doc.Others = v.observationsOutsidePools
	doc.Result.Findings = lists.FlatMap(v.emptyClusters, clusterFindings)
	v.addCoverageNotes(doc)
	doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, v.workloadGaps...)
	doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, v.trustBundleGaps...)
	doc.Result.Merge(v.upgradeResult())
	if v.skippedMachineObjectsNote != "" {
		doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, model.NotEvaluated{
			ID: "pool-origins", Because: v.skippedMachineObjectsNote, Rules: []string{"rollout/engine-newer"}, How: "specify a pool or a Cluster",
		})
	}
	if _, hidden := v.poolRefusal(); doc.Count() > 0 || hidden {
		doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, live.RefusedKinds(v.snapshot)...)
	}
	return doc
}

// suppressionInputs tells the suppressions which objects the report covers.
func (v *view) suppressionInputs() suppression.RunInputs {
	return suppression.RunInputs{Clock: v.Now, Snapshots: []*model.Snapshot{v.snapshot}, Covers: func(o *model.Object) bool { return !v.excluded[o] && v.shardFilter.includes(o) }}
}

func (v *view) missingError() error {
	if len(v.unmatchedNames) == 0 {
		return nil
	}
	if workloads := namedDeployments(v.snapshot, v.namespace, v.unmatchedNames[0]); len(workloads) > 0 {
		return errors.New(missingNodePoolMessage(workloads[0]))
	}
	elsewhere := v.otherNamespaces(v.unmatchedNames[0])
	where := "in the cluster"
	switch {
	case !v.isLive() && v.namespace != "" && elsewhere != "":
		where = "in namespace " + v.namespace + " of the input"
	case !v.isLive():
		where = "in the input, which has " + poolCount(v.totalPools)
	case v.namespace != "":
		where = "in namespace " + v.namespace + " of the cluster"
	}
	others := lists.SortedUnique(lists.Map(slices.Collect(maps.Keys(v.excluded)), func(o *model.Object) string { return o.Name }))
	near, isNear := model.ClosestWord(v.unmatchedNames[0].Name, others)
	switch {
	case elsewhere != "":
		where += ": " + elsewhere
	case isNear:
		where += ": did you mean " + near + "?"
	case v.hasNoPools():
		where += ", which has no pools: " + live.ManagementClusterHint
	}
	return fmt.Errorf("%w%s", notFound(v.unmatchedNames, where), v.refusedHint())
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

func (v *view) noPoolsMessage() string {
	switch {
	case v.totalPools > 0:
		return "No pool matches the filters; the input has " + poolCount(v.totalPools) + "."
	case !v.isLive():
		return "No pools found in the input." + v.incompleteDumpHint()
	case v.namespace != "":
		return fmt.Sprintf("No pools found in namespace %s.%s", v.namespace, asSentence(v.noPoolsHint()))
	}
	return "No pools found." + asSentence(v.noPoolsHint())
}

// incompleteDumpHint says what to add to a dump that has Machines, MachineSets or a Cluster, but no
// pool.
func (v *view) incompleteDumpHint() string {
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

// dumpCommand returns the command that saves the Cluster API objects in an object's namespace.
func dumpCommand(o *model.Object) string {
	return "kubectl get cluster-api -n " + cmp.Or(o.Namespace, "default") + " -o yaml --show-managed-fields"
}

// liveNamespace returns the namespace to read, or "" for all. In order of precedence, it comes from -A,
// -n, the pools' names, or the kubeconfig's context.
func (o *run) liveNamespace(flags *genericclioptions.ConfigFlags, names []poolname.Ref) (string, error) {
	if o.Selection.AllNamespaces {
		return "", nil
	}
	if o.Selection.Namespace == "" && len(names) > 0 {
		if namespaces, ok := namespacesOf(names); ok {
			if len(namespaces) == 1 {
				return namespaces[0], nil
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
			n.Namespace = n.KindWord // "clusters" is also HyperShift's default namespace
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
	var namespaces []string
	if namespace != "" {
		namespaces = []string{namespace}
	}
	if o.shardFilter == nil {
		return live.Pools(ctx, c, namespaces, nil)
	}
	namespaces, err := o.shardFilter.findNamespaces(ctx, c, namespaces)
	if err != nil || len(namespaces) == 0 {
		return model.NewBuilder().Snapshot(), err
	}
	return live.Pools(ctx, c, namespaces, o.shardFilter.includes)
}

func (v *view) addPayloads(ctx context.Context, c *source.Cluster) error {
	found, err := live.Payloads(ctx, c, v.nodePools)
	if len(found) > 0 {
		v.explainSnapshot(v.snapshot.With(found...))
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
	v.explainSnapshot(v.snapshot.With(found...))
	return nil
}
