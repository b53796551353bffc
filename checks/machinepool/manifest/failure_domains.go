package manifest

import (
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func failureDomainsRule() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/failure-domains", Severity: model.Error,
			Title:  "Failure domains of a machine pool break the contract",
			Why:    "The API accepts at most 100 failure domains of 1 to 256 characters each. A duplicate is accepted but has no effect.",
			Fix:    "Shorten the list, or leave it empty and let the module choose.",
			Source: "CAPTF MachinePool role, failure_domains (input)",
			Fails:  createExample("pool.yaml", failureDomainsExample),
			Passes: createExample("pool.yaml", failureDomainsExample, `""`, "zone-b"),
		},
		Check: eachPool(checkFailureDomains),
	}
}

const (
	maxFailureDomains      = 100
	maxFailureDomainLength = 256
)

// checkFailureDomains reports at most one finding for a pool. An error takes precedence over a
// duplicate.
func checkFailureDomains(p *pool, out *model.Sink) {
	domains := p.failureDomains.Items()
	if len(domains) > maxFailureDomains {
		out.Report(p.newFinding(p.failureDomains, "%d failure domains are listed, at most %d are accepted", len(domains), maxFailureDomains))
		return
	}
	seen := map[string]bool{}
	var duplicate model.Value
	for _, d := range domains {
		if n := utf8.RuneCountInString(d.Text()); n < 1 || n > maxFailureDomainLength {
			out.Report(p.newFinding(d, "a failure domain has %d characters, but must have 1 to %d", n, maxFailureDomainLength))
			return
		}
		if seen[d.Text()] && !duplicate.Present() {
			duplicate = d
		}
		seen[d.Text()] = true
	}
	if duplicate.Present() {
		f := p.newFinding(duplicate, "failure domain %q is listed twice, which has no effect", duplicate.Text())
		f.Severity = model.Warning
		out.Report(f)
	}
}

const failureDomainsExample = poolExample + `spec:
  clusterName: prod
  failureDomains:
  - zone-a
  - ""
`
