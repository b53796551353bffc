package explainrun

import (
	"cmp"
	"context"
	"errors"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// globalFindingsDelay is how long global findings (those about no single pool, such as an unused
// suppression) may lag behind a change. Only an evaluation of all pools updates them.
const globalFindingsDelay = 5 * time.Minute

// Pause is how long to wait after a poll that began at some time.
type Pause func(begun time.Time) time.Duration

// tracker keeps the status of the selected pools current, for wait, --watch and the exporter. It
// evaluates a cluster again only if an object has changed, or a pool is due (a time limit has ended). A
// view is one evaluation's objects and pools. A watch ends unless its lease is renewed.
type tracker struct {
	*run
	watch *source.Watch
	// withFindings is true if findings are wanted, with their suppressions, and the filters apply.
	withFindings            bool
	publishesGlobalFindings bool
	namespace               string
	// widenedNamespaces replaces namespace if an argument names a NodePool's MachineDeployment, because
	// the NodePool is in another namespace.
	widenedNamespaces []string
	// warnedOfPolling and warnedOfThrottling keep a note from being repeated.
	warnedOfPolling, warnedOfThrottling bool

	// cluster is the client of the latest sync.
	cluster *source.Cluster
	// listed has the listed objects and the selection, but no explained pools. It is nil until a sync
	// has succeeded, and again after a failure.
	listed *view
	// lease keeps the lists watched.
	lease *source.Lease
	pools []trackedPool
	// relatedObjects were read for single pools, in addition to the lists.
	relatedObjects  map[model.Reference]*model.Object
	progressTracker progressTracker
	// evaluationCount counts the syncs in which anything was read or evaluated.
	evaluationCount int

	// The rest is from the last time at which all pools were evaluated.
	totalPools int
	// skipMachineObjectsOfSettledPools is true if their bootstrap and infrastructure objects are too many.
	skipMachineObjectsOfSettledPools bool
	globalFindings                   []metrics.FindingClass
	// suppressionCount counts the entries of the settings and the baseline.
	suppressionCount int
	// baseline identifies the version of the baseline file, and is nil without one.
	baseline os.FileInfo
	// nextFullEvaluation is zero for never.
	nextFullEvaluation time.Time
}

// trackedPool is what is kept of an explained pool.
type trackedPool struct {
	Observed
	// shown is true if the filters select the pool.
	shown    bool
	findings []metrics.FindingClass
	// lease keeps watching the related objects that its evaluation read.
	lease *source.Lease
	// requested are the objects and lists that its diagnosis needed, in any namespace.
	requested []model.Reference
}

func newTracker(ctx context.Context, r *run, pause Pause) (*tracker, error) {
	flags := r.Config
	name := live.ContextName(flags)
	if err := live.ValidateContext(flags, name); err != nil {
		return nil, err
	}
	r.selection.names = r.namesWithNamespaces(ctx, flags)
	namespace, err := r.liveNamespace(flags, r.selection.names)
	if err != nil {
		return nil, err
	}
	access := func() source.Getter { return live.Reloaded(flags, name) }
	return &tracker{run: r, namespace: namespace, watch: source.NewWatch(name, access, pause)}, nil
}

// update brings the pools up to date as of now. It retries once after a connection error.
func (t *tracker) update(ctx context.Context, now time.Time) error {
	t.Now = now.UTC()
	t.Parameters.Now = t.Now
	connected := t.listed != nil
	err := t.sync(ctx)
	// After a timeout, another attempt would only delay the error.
	timedOut := ctx.Err() != nil || errors.Is(err, context.DeadlineExceeded)
	if err != nil && connected && !timedOut {
		// A new connection may have renewed credentials, or reach another replica of the server.
		t.reset()
		err = t.sync(ctx)
	}
	if err != nil {
		t.reset()
	}
	return err
}

// reset makes the next sync read and evaluate everything.
func (t *tracker) reset() {
	t.watch.Reset()
	t.cluster = nil
	t.listed = nil
	t.pools = nil
	t.relatedObjects = nil
}

// sync applies the watched changes, and evaluates as few clusters as possible.
func (t *tracker) sync(ctx context.Context) error {
	t.renewLeases()
	c, changes, err := t.watch.Begin(ctx)
	if err != nil {
		return err
	}
	t.cluster = c
	c.Read = t.progress.Add

	changes = slices.DeleteFunc(changes, t.isIgnoredChange)
	baselineChanged := t.baselineChanged()
	needsFullEvaluation := t.listed == nil || t.reached(t.nextFullEvaluation) || baselineChanged
	if !needsFullEvaluation && len(changes) == 0 {
		return t.evaluateDue(ctx)
	}

	before := t.listed
	begun := time.Now()
	if t.listed, err = t.readLists(ctx); err != nil {
		return err
	}
	t.lease = t.watch.Lease(begun)
	t.evaluationCount++

	if needsFullEvaluation || !sameKinds(before.snapshot, t.listed.snapshot) {
		return t.evaluateAll(ctx)
	}
	stale := t.staleClusters(changes)
	if stale.allStale {
		return t.evaluateAll(ctx)
	}
	t.forgetChangedObjects(changes)
	if len(stale.staleKeys) == 0 {
		return nil
	}
	return t.evaluateStale(ctx, stale)
}

// baselineChanged reports whether the file was edited, replaced or removed since the last call.
func (t *tracker) baselineChanged() bool {
	before := t.baseline
	now := t.statBaseline()
	t.baseline = now
	if before == nil || now == nil {
		return before != now
	}
	return !os.SameFile(before, now) || !before.ModTime().Equal(now.ModTime()) || before.Size() != now.Size()
}

// statBaseline returns nil on any error, which reading the file reports later.
func (t *tracker) statBaseline() os.FileInfo {
	info, _ := os.Stat(t.Suppressions.Baseline)
	return info
}

func (t *tracker) renewLeases() {
	if t.listed == nil {
		return
	}
	now := time.Now()
	t.lease.Renew(now)
	for i := range t.pools {
		t.pools[i].lease.Renew(now)
	}
}

// forgetChangedObjects drops the objects that have changed, or are no longer watched.
func (t *tracker) forgetChangedObjects(changes []source.Change) {
	changed := map[model.Reference]bool{}
	for _, c := range changes {
		changed[c.Reference] = true
	}
	for ref := range t.relatedObjects {
		wholeList := model.Reference{GroupKind: ref.GroupKind, Namespace: ref.Namespace}
		if changed[ref] || changed[wholeList] {
			delete(t.relatedObjects, ref)
		}
	}
}

// evaluateDue evaluates the clusters in which a time limit has ended, without listing again.
func (t *tracker) evaluateDue(ctx context.Context) error {
	if !slices.ContainsFunc(t.pools, t.isDue) {
		return nil
	}
	t.evaluationCount++
	return t.evaluateStale(ctx, t.staleClusters(nil))
}

// evaluateStale evaluates the stale clusters again, and keeps the pools of the others.
func (t *tracker) evaluateStale(ctx context.Context, stale *staleness) error {
	t.pools = slices.DeleteFunc(t.pools, func(p trackedPool) bool { return !stale.isFresh(p.Object) })
	_, globalFindings, err := t.evaluate(ctx, t.listed.snapshot.Without(stale.canOmit))
	if err != nil {
		return err
	}
	t.progressTracker.keepOnly(t.hasObject)
	mayHaveGlobalFindings := len(globalFindings)+len(t.globalFindings)+t.suppressionCount > 0
	if t.publishesGlobalFindings && mayHaveGlobalFindings {
		t.nextFullEvaluation = earliest(t.nextFullEvaluation, t.Now.Add(globalFindingsDelay))
	}
	return nil
}

func (t *tracker) hasObject(ref model.Reference) bool {
	_, listed := t.listed.snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
	return listed || t.relatedObjects[ref] != nil
}

// isIgnoredChange is true for a ConfigMap, unless payloads are read. No shipped RBAC role may watch
// those.
func (t *tracker) isIgnoredChange(c source.Change) bool {
	return !t.Parameters.Payloads && c.GroupKind == source.ConfigMapResource().GroupKind()
}

func (t *tracker) isDue(p trackedPool) bool { return t.reached(p.Due) }

func (t *tracker) reached(due time.Time) bool { return !due.IsZero() && !t.Now.Before(due) }

// sameKinds is false if a list was added, refused or granted, which no watch event shows.
func sameKinds(a, b *model.Snapshot) bool {
	return slices.Equal(a.Kinds(), b.Kinds()) && slices.Equal(a.Problems(), b.Problems())
}

func (t *tracker) newView() *view { return &view{run: t.run, namespace: t.namespace} }

// evaluateAll evaluates a large fleet in batches, because full explanations need much memory.
func (t *tracker) evaluateAll(ctx context.Context) error {
	snapshots := batches(t.listed.snapshot)
	large := len(snapshots) > 1
	t.pools = nil
	t.relatedObjects = map[model.Reference]*model.Object{}
	t.skipMachineObjectsOfSettledPools = large
	t.totalPools = 0
	if large {
		debug.SetGCPercent(lastGCPercent) // most of the heap is text that stays, and cheap to scan
		defer debug.FreeOSMemory()
	}

	var findingsByBatch [][]model.Finding
	for _, s := range snapshots {
		total, findings, err := t.evaluate(ctx, s)
		if err != nil {
			return err
		}
		t.totalPools += total
		findingsByBatch = append(findingsByBatch, findings)
	}

	// Clusters are in every batch, and so are the findings about them.
	duplicates := lists.GroupBy(report.Agreed(findingsByBatch), func(f model.Finding) string { return f.Fingerprint() })
	t.globalFindings = findingMetrics(lists.Map(duplicates, func(same []model.Finding) model.Finding { return same[0] }))
	t.listed.totalPools = t.totalPools
	t.progressTracker.keepOnly(t.hasObject)

	if t.withFindings {
		s, err := t.Suppressions.Suppressor("explain", suppression.RunInputs{Clock: t.Now})
		if err != nil {
			return err
		}
		t.suppressionCount = len(s.Ignores) + len(s.Baseline)
		t.nextFullEvaluation = s.NextExpiry()
	}
	return t.listed.refusedError()
}

// evaluate explains and tracks the selected pools of a snapshot. It returns the number of all its
// pools, and the global findings.
func (t *tracker) evaluate(ctx context.Context, s *model.Snapshot) (total int, globalFindings []model.Finding, err error) {
	t.progressTracker.observe(s.All(), t.Now)
	t.Parameters.Clock.Advanced = t.progressTracker.progressAt

	begun := time.Now()
	v := t.newView()
	v.skipMachineObjectsOfSettledPools = t.skipMachineObjectsOfSettledPools
	v.explainSnapshot(s)
	if err := v.addDetails(ctx, t.cluster); err != nil {
		return 0, nil, err
	}
	if progressed := t.progressTracker.observe(t.keepRelatedObjects(s, v.snapshot), t.Now); progressed {
		// An object that was just read shows progress, so apply the time limits again. Each is read
		// only once.
		return t.evaluate(ctx, s)
	}
	t.skipMachineObjectsOfSettledPools = v.skippedMachineObjectsNote != ""

	records := v.records()
	redact := v.redactor()
	lease := t.watch.Lease(begun)
	if t.withFindings {
		doc, err := v.finalReport()
		if err != nil {
			return 0, nil, err
		}
		globalFindings = doc.Result.Findings
	}

	for _, r := range records {
		p := t.track(r, redact, lease)
		p.requested = v.requestedByPool[r.Object.Reference()]
		if slices.ContainsFunc(p.requested, func(ref model.Reference) bool { return v.failedReads[ref] }) {
			p.Due = earliest(p.Due, t.Now.Add(clock.Refresh)) // a failed read starts no watch, so try again later
		}
		t.pools = append(t.pools, p)
	}

	slices.SortFunc(t.pools, inReportOrder)
	// A pool without a cluster is in every batch.
	t.pools = slices.CompactFunc(t.pools, func(a, b trackedPool) bool { return a.Object == b.Object })
	return v.totalPools, globalFindings, nil
}

// keepRelatedObjects stores and returns the objects that an evaluation read in addition to the lists.
func (t *tracker) keepRelatedObjects(listed, read *model.Snapshot) []*model.Object {
	if read == listed {
		return nil
	}
	added := lists.Filter(read.All(), func(o *model.Object) bool {
		_, known := listed.Get(o.GroupKind(), o.Namespace, o.Name)
		return !known
	})
	for _, o := range added {
		t.relatedObjects[o.Reference()] = o
	}
	return added
}

func (t *tracker) track(r poolRecord, redact func(string) string, lease *source.Lease) trackedPool {
	return trackedPool{
		Observed: Observed{r.Redacted(redact), r.Object}, findings: findingMetrics(r.result.Findings),
		shown: t.Filter.shows(r) && (!t.Filter.Issues || r.hasIssues()), lease: lease,
	}
}

func findingMetrics(findings []model.Finding) []metrics.FindingClass {
	return lists.FilterMap(findings, func(f model.Finding) (metrics.FindingClass, bool) {
		return metrics.FindingClass{Rule: f.Rule, Severity: string(f.Severity)}, f.Suppressed == nil
	})
}

// inReportOrder puts NodePools first, by name, and then each Cluster's control plane before its workers.
func inReportOrder(a, b trackedPool) int {
	switch {
	case a.IsNodePool() && b.IsNodePool():
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	case a.IsNodePool():
		return -1
	case b.IsNodePool():
		return 1
	}
	rank := func(id pool.ID) int { return slices.Index([]string{"MachineDeployment", "MachinePool"}, id.Kind) }
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(rank(a.ID), rank(b.ID)),
		cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
}

// watchNote returns a warning that watches are impossible or throttled, each only once.
func (t *tracker) watchNote() string {
	if note := t.pollingNote(); note != "" {
		return note
	}
	return t.throttlingNote()
}

// briefThrottling is how long a watch may back off without a warning.
const briefThrottling = 30 * time.Second

func (t *tracker) throttlingNote() string {
	throttled := t.watch.Throttled(briefThrottling)
	if t.warnedOfThrottling || len(throttled) == 0 {
		return ""
	}
	t.warnedOfThrottling = true
	return "the cluster answers the watch of " + strings.Join(throttled, ", ") +
		" with 429 (too many requests), so what is shown can be up to 3 minutes old: check the load of the API server"
}

// pollingNote is empty except the first time that a kind cannot be watched.
func (t *tracker) pollingNote() string {
	unwatched := t.watch.Unwatched()
	if t.warnedOfPolling || len(unwatched) == 0 {
		return ""
	}
	t.warnedOfPolling = true
	return "the cluster refuses to watch " + strings.Join(unwatched, ", ") +
		", or keeps ending the watch, so they are read again at every --interval: " + watchAdvice(t.watch.Failure())
}

// watchAdvice says why a watch may fail. It blames the RBAC role only if the server answered Forbidden.
func watchAdvice(failure error) string {
	switch {
	case failure == nil:
		return "the server gives no reason, so check for a proxy or load balancer that ends long requests"
	case apierrors.IsForbidden(failure):
		return "check that the role grants the verb watch, as those in gitops/rbac do"
	}
	return report.Clean(failure.Error())
}
