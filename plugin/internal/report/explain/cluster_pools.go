package explain

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// clusterPoolLine returns the table row of a Cluster API pool. Cells that only NodePools have are "-".
func clusterPoolLine(p *pools.Pool) *Line {
	candidates := lists.Map(p.Candidates, func(s pools.State) nodepool.State { return nodepool.State(s) })
	return &Line{
		Status:             clusterPoolStatus(p),
		Payload:            "-",
		Rollout:            clusterPoolRolloutText(p),
		Release:            ClusterVersion(p),
		operatorGeneration: "-",
		platform:           "-",
		upgradeType:        p.Rollout.How,
		candidates:         lists.NonNil(candidates),
		findings:           p.Findings,
		notEvaluated:       p.NotEvaluated,
		now:                p.Now(),
		object:             p.Object,
		resourceName:       document.ObjectName(p.Object.Ref()),
		clusterPool:        p,
	}
}

func clusterPoolStatus(p *pools.Pool) pool.Status {
	return pool.New(p.Object, p.Cluster, string(p.State), p.Health().Assessment)
}

// clusterPoolRolloutText returns the ROLLOUT cell, such as "rolling 2/5".
func clusterPoolRolloutText(p *pools.Pool) string {
	if hasOnlyManifest(p.Health()) {
		return "-"
	}
	r, progress := p.Rollout, ""
	if r.UpToDate != nil && r.Desired != nil {
		progress = fmt.Sprintf(" %d/%d", *r.UpToDate, *r.Desired)
	}
	switch p.State {
	case pools.Settled:
		return "complete"
	case pools.Scaling:
		return "scaling" + progress
	case pools.RollingOut:
		return "rolling" + progress
	case pools.WillRoll:
		return "next reconcile"
	case pools.Paused:
		return "paused" + progress
	case pools.Blocked:
		return "blocked" + progress
	case pools.Waiting:
		return "waits for " + strings.Join(p.WaitingFor, ", ")
	case pools.Deleting:
		return "-"
	}
	return "?"
}

// ClusterVersion returns the desired Kubernetes version of a pool, or "v1.30.0 to v1.31.0" if machines
// still run another. A Healthy pool is not on its way to any version, so it shows what its machines run.
func ClusterVersion(p *pools.Pool) string {
	var otherVersions []string
	for _, v := range p.Versions.Running {
		if v.Version != p.Versions.Wanted {
			otherVersions = append(otherVersions, v.Version)
		}
	}
	if len(otherVersions) == 0 {
		return cmp.Or(p.Versions.Wanted, "?")
	}
	if p.Health().Assessment.Health == health.Healthy || p.Versions.Wanted == "" {
		return strings.Join(lists.Map(p.Versions.Running, func(v pools.Running) string { return v.Version }), ", ")
	}
	return strings.Join(otherVersions, ", ") + " to " + p.Versions.Wanted
}

// clusterPoolDetails returns what -o wide adds to the page of a Cluster API pool.
func clusterPoolDetails(p *pools.Pool, shown quotations, style display.Style) string {
	s := &display.Page{Style: style}
	s.Heading("Details")
	s.Line(s.Wrap(display.Clean(clusterPoolIntro(p))+".", "  ", "    "))
	s.Line(s.Wrap(display.Clean("State "+StateText(string(p.State))+". "+p.Headline()), "  ", "    "))
	writeBullets(s, "Blocked by", p.BlockedBy, func(b pools.Block) string { return shown.omitFrom(blockText(b)) })
	if p.State == pools.Undetermined {
		writeBullets(s, "Possible states", p.Candidates, func(c pools.State) string { return string(c) })
	}
	if len(p.Health().Machines) == 0 { // Most MachinePools have no Machines that the page could list.
		writeBullets(s, "Versions", p.Versions.Running, func(r pools.Running) string {
			return display.Count(r.Machines, "machine") + " with " + cmp.Or(r.Version, "no version")
		})
	}
	writeBullets(s, "History", p.History, func(r pools.Revision) string {
		return display.JoinNonEmpty("  ", r.At, r.Object, r.Version, display.Count(r.Replicas, "machine"))
	})
	return s.String()
}

func blockText(b pools.Block) string { return b.Object + " (" + b.Reason + "): " + b.Message }

func clusterPoolIntro(p *pools.Pool) string {
	parts := []string{"Cluster " + cmp.Or(p.Cluster, "unknown")}
	if p.Entry != "" {
		parts = append(parts, "pool "+p.Entry+" of its topology")
	}
	return strings.Join(append(parts, "strategy "+p.Rollout.How, "evaluated with "+p.Engine), ", ") + controllerVersionText(p.Controllers)
}

// controllerVersionText warns if the cluster runs another release of Cluster API than the one built into this
// program, since the two may disagree on which machines are up to date. Otherwise it returns "".
func controllerVersionText(c *pools.Controllers) string {
	if c == nil || c.Age == pools.Same {
		return ""
	}

	var consequence string
	switch {
	case c.Age == pools.Newer:
		consequence = "this report trusts them about which machines are up to date"
	case c.UpgradeRolls == nodepool.Yes:
		consequence = "upgrading the controllers would replace machines without any spec change"
	case c.UpgradeRolls == nodepool.No:
		consequence = "upgrading the controllers would replace no machines of this pool"
	case c.UpgradeRolls == nodepool.Unknown:
		consequence = "the effect of upgrading the controllers is unknown"
	}
	return "; the running controllers are " + cmp.Or(c.Version, c.Age) + ": " + consequence
}

func writeBullets[T any](p *display.Page, title string, list []T, text func(T) string) {
	p.Bullets(title, lists.Map(list, text))
}
