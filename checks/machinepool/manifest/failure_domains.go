package manifest

import (
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func failureDomainsRule() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/failure-domains", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByAdmission,
			Title: "A machine pool has too many failure domains, or an invalid or duplicate one",
			Why: "Cluster API accepts at most 100 entries in the failureDomains of a machine pool, each with 1 to 256 characters, and rejects " +
				"the object otherwise. A duplicate entry is accepted but has no effect, so it is reported as a warning.",
			Fix: "Remove empty, overlong and duplicate entries from failureDomains, and keep at most 100. With the Cluster API Terraform provider, " +
				"you can also leave the list empty, and the pool's Terraform module then chooses the zones.",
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
		out.Report(p.newFinding(p.failureDomains, "%d failure domains are listed, but the API server accepts at most %d", len(domains), maxFailureDomains))
		return
	}
	seen := map[string]bool{}
	var duplicate model.Value
	for _, d := range domains {
		if n := utf8.RuneCountInString(d.Text()); n < 1 || n > maxFailureDomainLength {
			out.Report(p.newFinding(d, "an entry of failureDomains has %d characters, but the API server accepts only names of 1 to %d characters", n, maxFailureDomainLength))
			return
		}
		if seen[d.Text()] && !duplicate.Present() {
			duplicate = d
		}
		seen[d.Text()] = true
	}
	if duplicate.Present() {
		f := p.newFinding(duplicate, "failure domain %q is listed twice, and the second entry has no effect", duplicate.Text())
		f.Severity = model.Warning
		out.Report(f)
	}
}

const failureDomainsExample = poolExample + `spec:
  clusterName: prod
  failureDomains:
  - zone-a
  - ""
` + templateExample
