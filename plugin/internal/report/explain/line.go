package explain

import (
	"cmp"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Line is a pool of any kind as a row of the table of `explain`. It comes about in one of three ways, which
// differ in what is available for the pool's own page:
//
//   - From a pool that was just explained. The page is built from nodePool, clusterPool or cluster.
//   - From RowMaker, which drops those details to save memory. There is no page.
//   - From the JSON report of a run with --shard. The page is only text, in stored.
type Line struct {
	pool.Status

	// These are table cells. Payload is the hash of a NodePool's ignition payload.
	Payload, Rollout, Release                 string
	operatorGeneration, platform, upgradeType string
	secretState                               string

	// editPending is true if Status.UpToDate describes an earlier spec.
	editPending bool
	// tokenAtRisk is the result of IsTokenAtRisk.
	tokenAtRisk bool
	// candidates are the states that the pool may be in.
	candidates   []nodepool.State
	findings     []model.Finding
	notEvaluated []model.NotEvaluated
	// now is the time at which the pool was explained.
	now time.Time
	// object is nil in a line that was read from a shard's report.
	object *model.Object
	// sortValue is the value of the --sort-by field.
	sortValue any
	// resourceName is the name that -o name prints.
	resourceName string

	// At most one of these is set.
	nodePool    *nodepool.Pool
	clusterPool *pools.Pool    // a pool of Cluster API
	cluster     *health.Report // a cluster that has no pools
	stored      storedPage
}

// storedPage holds what pageText, PageValues and WhyAndNext returned when a shard wrote its report.
type storedPage struct {
	text      string
	values    []string
	why, next []string
}

func nodePoolLine(p *nodepool.Pool) *Line {
	return &Line{
		Status:             nodePoolStatus(p),
		Payload:            cmp.Or(p.EffectiveHash, "?"),
		Rollout:            rolloutText(p),
		Release:            ReleaseText(p),
		operatorGeneration: storedGeneration(p.Operator),
		platform:           p.Platform,
		upgradeType:        p.UpgradeType,
		secretState:        secretstate.Of(p).Brief(),
		editPending:        health.EditPending(p.Health()),
		tokenAtRisk:        IsTokenAtRisk(p),
		candidates:         p.Candidates,
		findings:           p.Findings,
		notEvaluated:       p.NotEvaluated,
		now:                p.Now(),
		object:             p.Object,
		resourceName:       "nodepool.hypershift.openshift.io/" + p.Name,
		nodePool:           p,
	}
}

func nodePoolStatus(p *nodepool.Pool) pool.Status {
	return pool.New(p.Object, p.ClusterName, string(p.State), p.Health().Assessment)
}

// page returns the content of the pool's page, or false for a line without details.
func (l *Line) page() (poolPage, bool) {
	switch {
	case l.nodePool != nil:
		return nodePoolPage(l.nodePool), true
	case l.clusterPool != nil:
		return clusterPoolPage(l.clusterPool), true
	case l.cluster != nil:
		return clusterPage(l.cluster), true
	}
	return poolPage{}, false
}

// pageText returns the pool's page without its findings.
func (l *Line) pageText(style display.Style) string {
	if page, hasDetails := l.page(); hasDetails {
		return page.text(style)
	}
	return l.stored.text
}

// PageValues returns the namespace, hashes and versions on the page of a NodePool. The HTML report replaces
// them by placeholders, so that thousands of similar pages can share their text.
func (l *Line) PageValues() []string {
	if l.nodePool == nil {
		return l.stored.values
	}
	values := lists.Map(NamedFacts(l.nodePool), func(f namedFact) string { return display.Clean(f.Fact.Value) })
	return append([]string{l.nodePool.ControlPlaneNamespace}, values...)
}
