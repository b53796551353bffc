package explain

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// StuckCluster is a Cluster or HostedCluster that is Stuck in deletion after its last pool has gone.
type StuckCluster struct {
	pool.ID
	// Since is when the deletion began.
	Since time.Time `json:"since,omitzero"`
	// HeldBy is "Kind/name" of the object that the deletion waits for, which may be the cluster itself.
	HeldBy string `json:"heldBy"`
	// Message is what that object reports.
	Message string `json:"message"`
	// Command shows the details and the advice.
	Command string `json:"command"`
}

// NewStuckCluster sums up the health report of a cluster. inputFlags make a command read the same objects.
func NewStuckCluster(r *health.Report, inputFlags string) StuckCluster {
	status := clusterStatus(r)
	kind := "cluster"
	if status.Kind == "HostedCluster" {
		kind = "hostedcluster"
	}

	command := shell.Command("kubectl rollout-pin explain %s/%s -n %s", kind, status.Name, status.Namespace) + inputFlags
	stuck := StuckCluster{ID: status.ID, Since: status.Since, Command: command}
	if cause := status.Cause; cause != nil {
		stuck.HeldBy, stuck.Message = cause.Object, cause.Message
	}
	return stuck
}

// AddStuckClusters adds clusters to a report, which keeps them sorted.
func AddStuckClusters(d *Explain, clusters ...StuckCluster) {
	d.stuckClusters = append(d.stuckClusters, clusters...)
	slices.SortFunc(d.stuckClusters, func(a, b StuckCluster) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Context, b.Context))
	})
}

// StuckClusters returns the report's own list, so that secrets in it can be masked.
func StuckClusters(d *Explain) []StuckCluster { return d.stuckClusters }

// StuckClusterLines returns a paragraph for each stuck cluster.
func StuckClusterLines(d *Explain) []string {
	return lists.Map(d.stuckClusters, func(c StuckCluster) string {
		name := c.ID.String()
		if d.Contexts {
			name += " in context " + c.Context
		}
		return name + " has no pool left, but is Stuck in deletion. " + c.HeldBy + ": " + display.WithoutMiddle(c.Message, quoteLength) + ". For details, run: " + c.Command
	})
}

// stuckClustersText returns the lines below the table. Scripts that pass --no-headers get only the rows.
func (d *Explain) stuckClustersText(style display.Style) string {
	if d.NoHeaders {
		return ""
	}

	text := ""
	for _, line := range StuckClusterLines(d) {
		text += paragraphBelow(display.Clean(line), style)
	}
	return text
}
