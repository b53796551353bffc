package health

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var unhealthyRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/unhealthy", Severity: model.Warning,
	Title:  "A condition of a pool or machine has been failing for too long",
	Why:    "A condition of the pool or one of its machines has been unhealthy for longer than a boot, a drain or a repair takes. Examples are a failed health check that is not remediated, a node that is not ready, and an instance that cannot be provisioned.",
	Fix:    "Fix the cause that the quoted condition names. If you run `explain` on files that contain no Machine objects, add those objects to see which machine is affected.",
	Source: "Condition types of Cluster API and HyperShift, each with its healthy value and time limit",
	Fails:  example(`{type: HealthCheckSucceeded, status: "True"`, `{type: HealthCheckSucceeded, status: "False", message: the node reports KernelDeadlock`),
	Passes: example(),
}, Check: func(r *Report, out *model.Sink) {
	problems := r.stepsWithoutOtherFinding()
	if len(problems) == 0 {
		return
	}
	first := problems[0]

	var alike []Problem
	for _, other := range problems {
		if other.isSameReport(first.Problem) {
			alike = append(alike, other.Problem)
		}
	}

	p := first.Problem
	f := r.Finding(p, p.Subject()+" has been unhealthy for "+r.ageAndTime(p.Since)+": "+p.Message+andMore(len(alike)-1))
	f.Related = r.relatedDetails(alike...)
	out.Report(f)
}}
