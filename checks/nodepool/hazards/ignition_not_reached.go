package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var ignitionNotReached = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/ignition-not-reached", Severity: model.Warning,
	Title: "No machine of a NodePool has reached the ignition server",
	Why: "A new HyperShift machine downloads its ignition payload from the ignition server, and cannot become a node without that payload. " +
		"HyperShift also leaves the pool's auto-repair off until one machine has reached the server.",
	Fix: "Check that the instances have started. Then check DNS, routes, firewalls and proxies between the instances and the ignition server. " +
		"The console log of an instance shows the failing request.",
	Source: "HyperShift NodePool condition ReachedIgnitionEndpoint",
	Fails: example("", samplePool, "  clusterName: demo\n", "  clusterName: demo\n  replicas: 2\n", "  conditions:\n", "  conditions:\n"+
		"  - {type: ReachedIgnitionEndpoint, status: \"False\", reason: ignitionNotReached, lastTransitionTime: \"2026-09-20T07:00:00Z\", observedGeneration: 4}\n"),
	Passes: example("", samplePool),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	for _, problem := range p.Health().Ruled(health.FetchIgnition) {
		out.Report(newFinding(p, p.Object, problem.At, "no new machine has reached the ignition server for "+p.Timer().Age(problem.Since, formatDuration)+
			" (ReachedIgnitionEndpoint is False): check the instances' console logs and their network path to the ignition endpoint"))
	}
})}
