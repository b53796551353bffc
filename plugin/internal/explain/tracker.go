package explain

import (
	"cmp"
	"context"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Findings and secret states also depend on the time, but do not say when they are due.
const (
	// resync is how often every pool is evaluated. It also renews the lease of what they read.
	resync = 5 * time.Minute
	// recheck is that period for a pool that is not Healthy.
	recheck = 30 * time.Second
)

// tracker keeps the records of the selected pools current, for wait, --watch and the exporter.
// It evaluates only the clusters in which an object has changed or a limit is due.
type tracker struct {
	*Options
	source *source.Watch
	// reports is true if findings are wanted, with their suppressions, and the filters apply.
	reports   bool
	namespace string
	// namespaces replace the one if a name is that of a NodePool's MachineDeployment.
	namespaces []string
	warned     bool

	// cluster is that of the latest round.
	cluster *source.Cluster
	// listed has the lists and the selection, but no explained pools. It is nil until a
	// round has succeeded, and again after a failure.
	listed *view
	pools  []tracked
	// behind are the objects that were read for the pools, beside the lists.
	behind map[checks.Reference]*checks.Object
	marks  progressMarks
	// evaluations counts the rounds in which anything was read or evaluated.
	evaluations int

	// The rest is from the last time at which all pools were evaluated.
	synced time.Time
	total  int
	// sparing is true if the origins of pools at rest were too many to read.
	sparing bool
	// findings are about no single pool.
	findings []metrics.Finding
}

// tracked is what is kept of an explained pool.
type tracked struct {
	Observed
	// shown is true if the filters select the pool.
	shown    bool
	findings []metrics.Finding
	// due is when the pool is evaluated although nothing has changed.
	due time.Time
}

func newTracker(o *Options, interval *feed.Interval) (*tracker, error) {
	flags := o.InputOptions.Config
	name := cli.ContextName(flags)
	if err := cli.Reachable(flags, name); err != nil {
		return nil, err
	}
	namespace, err := o.liveNamespace(flags)
	if err != nil {
		return nil, err
	}
	access := func() source.Getter { return cli.Reloaded(flags, name) }
	return &tracker{Options: o, namespace: namespace, source: source.NewWatch(name, access, interval.After)}, nil
}

// update brings the records up to date, and judges ages by the given time.
func (t *tracker) update(ctx context.Context, now time.Time) error {
	t.Clock = now.UTC()
	t.params.Now = t.Clock
	connected := t.listed != nil
	err := t.round(ctx)
	if err != nil && connected && ctx.Err() == nil {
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
	c, changes, err := t.source.Begin(ctx)
	if err != nil {
		return err
	}
	t.cluster, c.Read = c, t.progress.Add
	changes = slices.DeleteFunc(changes, t.ignores)
	all := t.listed == nil || t.Clock.Sub(t.synced) >= resync
	if !all && len(changes) == 0 && !slices.ContainsFunc(t.pools, t.isDue) {
		return nil
	}
	before := t.listed
	if t.listed, err = t.readLists(ctx); err != nil {
		return err
	}
	t.evaluations++
	if all || !sameKinds(before.snapshot, t.listed.snapshot) {
		return t.evaluateAll(ctx)
	}
	stale := t.staleClusters(changes)
	switch {
	case stale.all:
		return t.evaluateAll(ctx)
	case len(stale.keys) == 0:
		return nil
	}
	for _, change := range changes {
		delete(t.behind, change.Reference)
	}
	t.pools = slices.DeleteFunc(t.pools, func(p tracked) bool { return !stale.spares(p.Object) })
	_, _, err = t.evaluate(ctx, t.listed.snapshot.Without(stale.leavesOut))
	return err
}

// ignores is true for the ConfigMaps that only wait reads. No shipped role may watch them.
func (t *tracker) ignores(c source.Change) bool {
	return !t.Payloads && c.GroupKind == source.ConfigMapResource().GroupKind()
}

func (t *tracker) isDue(p tracked) bool { return !t.Clock.Before(p.due) }

// sameKinds is false if a list was added, refused or granted, which no event tells.
func sameKinds(a, b *checks.Snapshot) bool {
	return slices.Equal(a.Kinds(), b.Kinds()) && slices.Equal(a.Problems(), b.Problems())
}

func (t *tracker) newView() *view { return &view{Options: t.Options, namespace: t.namespace} }

// evaluateAll takes a large fleet in batches, because explanations are much larger than records.
func (t *tracker) evaluateAll(ctx context.Context) error {
	parts := batches(t.listed.snapshot)
	large := len(parts) > 1
	t.pools, t.behind, t.sparing, t.total = nil, map[checks.Reference]*checks.Object{}, large, 0
	if large {
		debug.SetGCPercent(20) // most of the heap is text that stays, and cheap to scan
		defer debug.FreeOSMemory()
	}
	var runs [][]checks.Finding
	for _, s := range parts {
		total, findings, err := t.evaluate(ctx, s)
		if err != nil {
			return err
		}
		t.total, runs = t.total+total, append(runs, findings)
	}
	// Clusters are in every batch, and so are the findings about them.
	alike := lists.Groups(report.Agreed(runs), func(f checks.Finding) string { return f.Fingerprint() })
	t.findings = findingClasses(lists.Map(alike, func(same []checks.Finding) checks.Finding { return same[0] }))
	t.synced, t.listed.total = t.Clock, t.total
	t.marks.forgetBefore(t.Clock)
	return t.listed.refusedError()
}

// evaluate adds the records of the selected pools of a snapshot. It returns the number of
// all its pools, and the findings that are about none of them.
func (t *tracker) evaluate(ctx context.Context, s *checks.Snapshot) (total int, others []checks.Finding, err error) {
	t.params.Clock.Advanced = t.marks.see(s.All(), t.Clock)
	v := t.newView()
	v.sparing = t.sparing
	v.judge(s)
	if err := v.addDetails(ctx, t.cluster); err != nil {
		return 0, nil, err
	}
	t.sparing = v.unread != ""
	t.keepBehind(s, v.snapshot)
	records, redact := v.records(), v.redactor()
	if t.reports {
		doc, err := v.Settled()
		if err != nil {
			return 0, nil, err
		}
		others = doc.Result.Findings
	}
	for _, r := range records {
		t.pools = append(t.pools, t.track(r, redact))
	}
	slices.SortFunc(t.pools, inReportOrder)
	// A pool without a cluster is in every batch.
	t.pools = slices.CompactFunc(t.pools, func(a, b tracked) bool { return a.Object == b.Object })
	return v.total, others, nil
}

// keepBehind keeps what an evaluation has added to the lists.
func (t *tracker) keepBehind(listed, read *checks.Snapshot) {
	if read == listed {
		return
	}
	added := lists.Filter(read.All(), func(o *checks.Object) bool {
		_, known := listed.Get(o.GroupKind(), o.Namespace, o.Name)
		return !known
	})
	for _, o := range added {
		t.behind[o.Reference()] = o
	}
	t.marks.see(added, t.Clock)
}

func (t *tracker) track(r record, redact func(string) string) tracked {
	p := tracked{
		Observed: Observed{r.Redacted(redact), r.Object}, findings: findingClasses(r.result.Findings),
		shown: t.shows(r) && (!t.issues || r.hasIssues()), due: t.Clock.Add(resync),
	}
	if p.Health != health.Healthy {
		p.due = t.Clock.Add(recheck)
	}
	if !p.Due.IsZero() && p.Due.Before(p.due) {
		p.due = p.Due
	}
	return p
}

// findingClasses are those of the findings that are not suppressed.
func findingClasses(findings []checks.Finding) []metrics.Finding {
	return lists.Pick(findings, func(f checks.Finding) (metrics.Finding, bool) {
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

// pollingNote is empty except the first time that a kind may not be watched.
func (t *tracker) pollingNote() string {
	unwatched := t.source.Unwatched()
	if t.warned || len(unwatched) == 0 {
		return ""
	}
	t.warned = true
	return "the cluster refuses to watch " + strings.Join(unwatched, ", ") +
		", so they are listed again at every --interval: grant the verb watch, as the roles in gitops/rbac do"
}
