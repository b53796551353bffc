package manifest

import (
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// templateRules are about what a pool declares for its members.
func templateRules() []model.Rule[*Input] {
	return []model.Rule[*Input]{
		{
			Meta: model.Meta{
				ID: "machinepool/failure-domains", Severity: model.Error,
				Title:  "Failure domains of a machine pool break the contract",
				Why:    "The API accepts at most 100 failure domains of 1 to 256 characters each. A duplicate is accepted but has no effect.",
				Fix:    "Shorten the list, or leave it empty and let the module choose.",
				Source: "CAPTF MachinePool role, failure_domains (input)",
				Fails:  created("pool.yaml", failureDomainsExample),
				Passes: created("pool.yaml", failureDomainsExample, `""`, "zone-b"),
			},
			Check: eachPool(checkFailureDomains),
		},
		{
			Meta: model.Meta{
				ID: "machinepool/restricted-labels", Severity: model.Warning,
				Title: "Node labels that a kubelet is not allowed to set",
				Why: "Pool instances have no Machine, so Cluster API never syncs labels to their Nodes; labels go through the registration of the " +
					"kubelet. NodeRestriction lets a kubelet set labels of kubernetes.io and k8s.io only from a short list, and rejects the " +
					"registration of the Node otherwise, unless the module filters them.",
				Fix:    "Use labels in your own domain, or set these labels on the Nodes with another tool.",
				Source: "CAPTF MachinePool role, node_labels (input); NodeRestriction admission",
				Fails:  created("pool.yaml", restrictedLabelsExample),
				Passes: created("pool.yaml", restrictedLabelsExample, `node-role.kubernetes.io/worker: ""`, `node.kubernetes.io/pool: a
        example.com/team: a`),
			},
			Check: eachPool(checkRestrictedLabels),
		},
		{
			Meta: model.Meta{
				ID: "machinepool/size", Severity: model.Warning,
				Title: "The machine pool is too large",
				Why: "A pool reports its instances in a list of at most 10000 provider IDs, so a larger pool can never report itself. The documented " +
					"practical size is 2000 instances; status.instances keeps only 1000 entries.",
				Fix:    "Split the pool.",
				Source: "CAPTF MachinePool role, instances (output)",
				Fails:  created("pool.yaml", sizeExample),
				Passes: created("pool.yaml", sizeExample, "2001", "2000"),
			},
			Check: eachPool(checkSize),
		},
	}
}

const (
	maxFailureDomains      = 100
	maxFailureDomainLength = 256
)

// checkFailureDomains reports one finding a pool, the first error before a
// repetition.
func checkFailureDomains(p *pool, out *model.Sink) {
	domains := p.failureDomains.Items()
	if len(domains) > maxFailureDomains {
		out.Report(p.finding(p.failureDomains, "%d failure domains are listed, at most %d are accepted", len(domains), maxFailureDomains))
		return
	}
	seen := map[string]bool{}
	var twice model.Value
	for _, d := range domains {
		if n := utf8.RuneCountInString(d.Text()); n < 1 || n > maxFailureDomainLength {
			out.Report(p.finding(d, "a failure domain has %d characters, but must have 1 to %d", n, maxFailureDomainLength))
			return
		}
		if seen[d.Text()] && !twice.Present() {
			twice = d
		}
		seen[d.Text()] = true
	}
	if twice.Present() {
		f := p.finding(twice, "failure domain %q is listed twice, which has no effect", twice.Text())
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

func checkRestrictedLabels(p *pool, out *model.Sink) {
	if p.foreign() {
		return
	}
	var bad []string
	var at model.Value
	for key, v := range p.labels[0].Fields() {
		if !kubeletMaySet(key) {
			if len(bad) == 0 {
				at = v
			}
			bad = append(bad, key)
		}
	}
	if len(bad) == 0 {
		return
	}
	out.Report(p.finding(at, "a kubelet is not allowed to set %s: pool instances have no Machine, so labels are set at kubelet registration, where NodeRestriction rejects these", strings.Join(bad, ", ")))
}

// kubeletMaySet says whether NodeRestriction lets a kubelet set the label on its
// own Node: every label outside kubernetes.io and k8s.io, two namespaces inside,
// and a fixed list.
func kubeletMaySet(key string) bool {
	namespace, _, ok := strings.Cut(key, "/")
	if !ok || (!inDomain(namespace, "kubernetes.io") && !inDomain(namespace, "k8s.io")) {
		return true
	}
	if inDomain(namespace, "kubelet.kubernetes.io") || inDomain(namespace, "node.kubernetes.io") {
		return true
	}
	switch key {
	case "kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch",
		"topology.kubernetes.io/region", "topology.kubernetes.io/zone",
		"failure-domain.beta.kubernetes.io/region", "failure-domain.beta.kubernetes.io/zone",
		"beta.kubernetes.io/instance-type", "beta.kubernetes.io/os", "beta.kubernetes.io/arch":
		return true
	}
	return false
}

// inDomain reports whether a DNS name is the domain or lies below it.
func inDomain(name, domain string) bool {
	return name == domain || strings.HasSuffix(name, "."+domain)
}

const restrictedLabelsExample = poolExample + `spec:
  clusterName: prod
  template:
    metadata:
      labels:
        node-role.kubernetes.io/worker: ""
`

const (
	practicalSize = 2000
	largestSize   = 10000
)

func checkSize(p *pool, out *model.Sink) {
	count, at, what := 0, model.Value{}, "replicas"
	if n, ok := p.replicas.Int(); ok {
		count, at = n, p.replicas
	}
	if v := p.annotation(maxSizeAnnotation); v.Present() {
		if n, err := size32(v); err == nil && n > count {
			count, at, what = n, p.at(maxSizeAnnotation), "the autoscaling maximum"
		}
	}
	switch {
	case count > largestSize:
		f := p.finding(at, "%s is %d, but providerIDList is limited to %d instances", what, count, largestSize)
		f.Severity = model.Error
		out.Report(f)
	case count > practicalSize:
		out.Report(p.finding(at, "%s is %d, above the documented practical size of %d instances; status.instances keeps 1000 entries", what, count, practicalSize))
	}
}

const sizeExample = poolExample + `spec:
  clusterName: prod
  replicas: 2001
`
