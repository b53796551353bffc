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

// recountDelay is how long the findings about no single pool, such as an unused suppression,
// may lag behind a change. Only an evaluation of all pools gives them.
const recountDelay = 5 * time.Minute

// Pause is how long to wait after a poll that began at some time.
type Pause func(begun time.Time) time.Duration

// tracker keeps the records of the selected pools current, for wait, --watch and the exporter.
// It evaluates only the clusters in which an object has changed or a pool is due.
type tracker struct {
	*run
	source *source.Watch
	// reports is true if findings are wanted, with their suppressions, and the filters apply.
	reports bool
	// recounts is true if the findings about no single pool are published, and must not go stale.
	recounts  bool
	namespace string
	// namespaces replace the one if a name is that of a NodePool's MachineDeployment.
	namespaces []string
	// warnedOfPolling and warnedOfThrottling keep a note from being repeated.
	warnedOfPolling, warnedOfThrottling bool

	// cluster is that of the latest round.
	cluster *source.Cluster
	// listed has the lists and the selection, but no explained pools. It is nil until a
	// round has succeeded, and again after a failure.
	listed *view
	// lease keeps the lists watched.
	lease *source.Lease
	pools []tracked
	// behind are the objects that were read for the pools, beside the lists.
	behind map[model.Reference]*model.Object
	marks  progressMarks
	// evaluations counts the rounds in which anything was read or evaluated.
	evaluations int

	// The rest is from the last time at which all pools were evaluated.
	total int
	// sparing is true if the origins of pools at rest were too many to read.
	sparing bool
	// findings are about no single pool.
	findings []metrics.Finding
	// suppressions counts the entries of the settings and the baseline.
	suppressions int
	// baseline is the version of its file, nil without one.
	baseline os.FileInfo
	// allDue is when all pools are evaluated again, zero for never.
	allDue time.Time
}

// tracked is what is kept of an explained pool.
type tracked struct {
	Observed
	// shown is true if the filters select the pool.
	shown    bool
	findings []metrics.Finding
	// lease keeps watched what its evaluation has read beside the lists.
	lease *source.Lease
	// asked are the objects and lists that it wanted for its cause, in any namespace.
	asked []model.Reference
}

func newTracker(ctx context.Context, o *run, pause Pause) (*tracker, error) {
	flags := o.Config
	name := live.ContextName(flags)
	if err := live.Reachable(flags, name); err != nil {
		return nil, err
	}
	o.selection.names = o.placedNames(ctx, flags)
	namespace, err := o.liveNamespace(flags, o.selection.names)
	if err != nil {
		return nil, err
	}
	access := func() source.Getter { return live.Reloaded(flags, name) }
	return &tracker{run: o, namespace: namespace, source: source.NewWatch(name, access, pause)}, nil
}

// update brings the records up to date, and judges ages by the given time.
func (t *tracker) update(ctx context.Context, now time.Time) error {
	t.Now = now.UTC()
	t.Parameters.Now = t.Now
	connected := t.listed != nil
	err := t.round(ctx)
	// After a timeout, another attempt would only put off the news.
	timedOut := ctx.Err() != nil || errors.Is(err, context.DeadlineExceeded)
	if err != nil && connected && !timedOut {
		// A new connection may have renewed credentials, or reach another replica of the server.
		t.reset()
		err = t.round(ctx)
	}
	if err != nil {
		t.reset()
	}
	return err
}

// reset makes the next round read and evaluate everything.
func (t *tracker) reset() {
	t.source.Reset()
	t.cluster, t.listed, t.pools, t.behind = nil, nil, nil, nil
}

func (t *tracker) round(ctx context.Context) error {
	t.renewLeases()
	c, changes, err := t.source.Begin(ctx)
	if err != nil {
		return err
	}
	t.cluster, c.Read = c, t.progress.Add
	changes = slices.DeleteFunc(changes, t.ignores)
	edited := t.noticeBaseline()
	all := t.listed == nil || t.reached(t.allDue) || edited
	if !all && len(changes) == 0 {
		return t.evaluateDue(ctx)
	}
	before, begun := t.listed, time.Now()
	if t.listed, err = t.readLists(ctx); err != nil {
		return err
	}
	t.lease = t.source.Lease(begun)
	t.evaluations++
	if all || !sameKinds(before.snapshot, t.listed.snapshot) {
		return t.evaluateAll(ctx)
	}
	stale := t.staleClusters(changes)
	if stale.all {
		return t.evaluateAll(ctx)
	}
	t.forgetBehind(changes)
	if len(stale.keys) == 0 {
		return nil
	}
	return t.evaluateStale(ctx, stale)
}

// noticeBaseline reports whether the file was edited, replaced or removed since the last call.
func (t *tracker) noticeBaseline() bool {
	before, now := t.baseline, t.statBaseline()
	t.baseline = now
	if before == nil || now == nil {
		return before != now
	}
	return !os.SameFile(before, now) || !before.ModTime().Equal(now.ModTime()) || before.Size() != now.Size()
}

// statBaseline is nil without a file: reading it tells why.
func (t *tracker) statBaseline() os.FileInfo {
	info, _ := os.Stat(t.Suppressions.Baseline)
	return info
}

// renewLeases keeps watched what the records were made from.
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

// forgetBehind drops the objects that have changed, or are no longer watched.
func (t *tracker) forgetBehind(changes []source.Change) {
	changed := map[model.Reference]bool{}
	for _, c := range changes {
		changed[c.Reference] = true
	}
	for ref := range t.behind {
		if changed[ref] || changed[model.Reference{GroupKind: ref.GroupKind, Namespace: ref.Namespace}] {
			delete(t.behind, ref)
		}
	}
}

// evaluateDue keeps the lists as they are, since nothing has changed.
func (t *tracker) evaluateDue(ctx context.Context) error {
	if !slices.ContainsFunc(t.pools, t.isDue) {
		return nil
	}
	t.evaluations++
	return t.evaluateStale(ctx, t.staleClusters(nil))
}

func (t *tracker) evaluateStale(ctx context.Context, stale *staleness) error {
	t.pools = slices.DeleteFunc(t.pools, func(p tracked) bool { return !stale.spares(p.Object) })
	_, others, err := t.evaluate(ctx, t.listed.snapshot.Without(stale.leavesOut))
	if err != nil {
		return err
	}
	t.marks.keepOnly(t.knows)
	if t.recounts && len(others)+len(t.findings)+t.suppressions > 0 {
		t.allDue = earliest(t.allDue, t.Now.Add(recountDelay))
	}
	return nil
}

func (t *tracker) knows(ref model.Reference) bool {
	_, listed := t.listed.snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
	return listed || t.behind[ref] != nil
}

// ignores is true for the ConfigMaps that only wait reads. No shipped role may watch them.
func (t *tracker) ignores(c source.Change) bool {
	return !t.Parameters.Payloads && c.GroupKind == source.ConfigMapResource().GroupKind()
}

func (t *tracker) isDue(p tracked) bool { return t.reached(p.Due) }

func (t *tracker) reached(due time.Time) bool { return !due.IsZero() && !t.Now.Before(due) }

// sameKinds is false if a list was added, refused or granted, which no event tells.
func sameKinds(a, b *model.Snapshot) bool {
	return slices.Equal(a.Kinds(), b.Kinds()) && slices.Equal(a.Problems(), b.Problems())
}

func (t *tracker) newView() *view { return &view{run: t.run, namespace: t.namespace} }

// evaluateAll takes a large fleet in batches, because explanations are much larger than records.
func (t *tracker) evaluateAll(ctx context.Context) error {
	parts := batches(t.listed.snapshot)
	large := len(parts) > 1
	t.pools, t.behind, t.sparing, t.total = nil, map[model.Reference]*model.Object{}, large, 0
	if large {
		debug.SetGCPercent(12) // most of the heap is text that stays, and cheap to scan
		defer debug.FreeOSMemory()
	}
	var runs [][]model.Finding
	for _, s := range parts {
		total, findings, err := t.evaluate(ctx, s)
		if err != nil {
			return err
		}
		t.total, runs = t.total+total, append(runs, findings)
	}
	// Clusters are in every batch, and so are the findings about them.
	alike := lists.Groups(report.Agreed(runs), func(f model.Finding) string { return f.Fingerprint() })
	t.findings = findingClasses(lists.Map(alike, func(same []model.Finding) model.Finding { return same[0] }))
	t.listed.total = t.total
	t.marks.keepOnly(t.knows)
	if t.reports {
		s, err := t.Suppressions.Suppressor("explain", suppression.Judged{Clock: t.Now})
		if err != nil {
			return err
		}
		t.suppressions, t.allDue = len(s.Ignores)+len(s.Baseline), s.NextExpiry()
	}
	return t.listed.refusedError()
}

// evaluate adds the records of the selected pools of a snapshot. It returns the number of
// all its pools, and the findings that are about none of them.
func (t *tracker) evaluate(ctx context.Context, s *model.Snapshot) (total int, others []model.Finding, err error) {
	t.marks.see(s.All(), t.Now)
	t.Parameters.Clock.Advanced = t.marks.advanced
	v, begun := t.newView(), time.Now()
	v.sparing = t.sparing
	v.judge(s)
	if err := v.addDetails(ctx, t.cluster); err != nil {
		return 0, nil, err
	}
	if advanced := t.marks.see(t.keepBehind(s, v.snapshot), t.Now); advanced {
		// The limits were judged without that progress. A round reads an object once, so this ends.
		return t.evaluate(ctx, s)
	}
	t.sparing = v.unread != ""
	records, redact, lease := v.records(), v.redactor(), t.source.Lease(begun)
	if t.reports {
		doc, err := v.settled()
		if err != nil {
			return 0, nil, err
		}
		others = doc.Result.Findings
	}
	for _, r := range records {
		p := t.track(r, redact, lease)
		p.asked = v.asked[r.Object.Reference()]
		if slices.ContainsFunc(p.asked, func(ref model.Reference) bool { return v.unanswered[ref] }) {
			p.Due = earliest(p.Due, t.Now.Add(clock.Refresh)) // after a failed discovery, nothing is watched
		}
		t.pools = append(t.pools, p)
	}
	slices.SortFunc(t.pools, inReportOrder)
	// A pool without a cluster is in every batch.
	t.pools = slices.CompactFunc(t.pools, func(a, b tracked) bool { return a.Object == b.Object })
	return v.total, others, nil
}

// keepBehind keeps and returns what an evaluation has added to the lists.
func (t *tracker) keepBehind(listed, read *model.Snapshot) []*model.Object {
	if read == listed {
		return nil
	}
	added := lists.Filter(read.All(), func(o *model.Object) bool {
		_, known := listed.Get(o.GroupKind(), o.Namespace, o.Name)
		return !known
	})
	for _, o := range added {
		t.behind[o.Reference()] = o
	}
	return added
}

func (t *tracker) track(r record, redact func(string) string, lease *source.Lease) tracked {
	return tracked{
		Observed: Observed{r.Redacted(redact), r.Object}, findings: findingClasses(r.result.Findings),
		shown: t.Filter.shows(r) && (!t.Filter.Issues || r.hasIssues()), lease: lease,
	}
}

// findingClasses are those of the findings that are not suppressed.
func findingClasses(findings []model.Finding) []metrics.Finding {
	return lists.Pick(findings, func(f model.Finding) (metrics.Finding, bool) {
		return metrics.Finding{Rule: f.Rule, Severity: string(f.Severity)}, f.Suppressed == nil
	})
}

// inReportOrder puts NodePools first, by name, and then each Cluster's control plane before its workers.
func inReportOrder(a, b tracked) int {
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

// watchNote says, once each, that watches are impossible or throttled.
func (t *tracker) watchNote() string {
	if note := t.pollingNote(); note != "" {
		return note
	}
	return t.throttlingNote()
}

// briefThrottling is how long a watch may back off without a warning.
const briefThrottling = 30 * time.Second

func (t *tracker) throttlingNote() string {
	throttled := t.source.Throttled(briefThrottling)
	if t.warnedOfThrottling || len(throttled) == 0 {
		return ""
	}
	t.warnedOfThrottling = true
	return "the cluster answers the watch of " + strings.Join(throttled, ", ") +
		" with 429 (too many requests), so what is shown can be up to 3 minutes old: check the load of the API server"
}

// pollingNote is empty except the first time that a kind cannot be watched.
func (t *tracker) pollingNote() string {
	unwatched := t.source.Unwatched()
	if t.warnedOfPolling || len(unwatched) == 0 {
		return ""
	}
	t.warnedOfPolling = true
	return "the cluster refuses to watch " + strings.Join(unwatched, ", ") +
		", or keeps ending the watch, so they are read again at every --interval: " + watchAdvice(t.source.Failure())
}

// watchAdvice blames the role only for a refusal.
func watchAdvice(failure error) string {
	switch {
	case failure == nil:
		return "the server gives no reason, so check for a proxy or load balancer that ends long requests"
	case apierrors.IsForbidden(failure):
		return "check that the role grants the verb watch, as those in gitops/rbac do"
	}
	return report.Clean(failure.Error())
}
