package nodepools

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

var invalidConfig = checks.Rule[*Input]{Meta: checks.Meta{
	ID: "pin/nodepool-invalid-config", Severity: checks.Error,
	Title:  "The operator rejects the NodePool's configuration",
	Why:    "The API server accepts the change, but the operator stops reconciling the pool at an invalid configuration. Rollouts and scaling wait until it is corrected.",
	Fix:    "Correct the field or ConfigMap that the message names.",
	Source: "HyperShift operator: validation of config, tuningConfig, osImageStream, management and the KubeVirt platform",
	Fails:  example(samplePool+"  osImageStream:\n    name: rhel-10\n", samplePool),
	Passes: example(samplePool+"  osImageStream:\n    name: rhel-9\n", samplePool),
}, Check: eachPool(func(p *pool, out *checks.Sink) {
	for _, e := range p.configErrors {
		out.Report(p.finding(e.at, "%s: the operator stops reconciling the pool", e.message))
	}
})}

// configError is something that the API server accepts and the operator does not.
type configError struct {
	at      checks.Value
	message string
}

// newConfigErrors leaves out the errors that the base has too.
func (p *pool) newConfigErrors() []configError {
	if p.old != nil && same(p.old.Get("spec"), p.object.Get("spec")) && len(p.configEffects()) == 0 {
		return nil // saves parsing the ConfigMaps of every untouched pool
	}
	found := p.desired().configErrors(p.cluster.tunesNodes())
	if len(found) == 0 || p.old == nil {
		return found
	}
	known := p.previous().configErrors(p.cluster.tunesNodes())
	return lists.Filter(found, func(e configError) bool {
		return !slices.ContainsFunc(known, func(k configError) bool { return k.message == e.message })
	})
}

func (s state) configErrors(tuned bool) []configError {
	spec := s.Get("spec")
	configs, _ := s.documents(machineConfigs)
	out := machineConfigs.validate(configs)
	if tuned {
		docs, _ := s.documents(tuningConfigs)
		out = append(out, tuningConfigs.validate(docs)...)
		if profiles := lists.Filter(docs, func(d document) bool { return d.kind() == "PerformanceProfile" }); len(profiles) > 1 {
			out = append(out, configError{profiles[1].ref, "spec.tuningConfig holds more than one PerformanceProfile"})
		}
	}
	if stream := spec.Get("osImageStream", "name"); stream.Text() == newerStream {
		if v := nodepool.Version(s.version); !v.IsZero() && v.Major() < 5 {
			out = append(out, configError{stream, "OS stream rhel-10 requires release 5.0 or later"})
		} else if usesRunc(configs) {
			out = append(out, configError{stream, "OS stream rhel-10 does not support the runc runtime that spec.config selects"})
		}
	}
	if m := spec.Get("management"); m.Get("upgradeType").Text() == replace && m.Get("replace", "strategy").Text() == "RollingUpdate" && !m.Get("replace", "rollingUpdate").Exists() {
		out = append(out, configError{m.Get("replace", "strategy"), "strategy RollingUpdate requires spec.management.replace.rollingUpdate"})
	}
	if vm := spec.Get("platform", "kubevirt"); poolspec.IsFalse(vm.Get("attachDefaultNetwork")) && vm.Get("additionalNetworks").Blank() {
		out = append(out, configError{vm.Get("attachDefaultNetwork"), "attachDefaultNetwork: false requires additionalNetworks"})
	}
	return out
}

func (l configList) validate(docs []document) []configError {
	var out []configError
	for _, d := range docs {
		switch kind := d.kind(); {
		case d.malformed:
			out = append(out, configError{d.ref, fmt.Sprintf("data.%s of ConfigMap %s is not valid YAML", l.key, d.ref.Text())})
		case kind != "" && !slices.Contains(l.kinds, kind) && !checks.HoldsPlaceholder(kind):
			out = append(out, configError{d.ref, fmt.Sprintf("ConfigMap %s holds a %s, but spec.%s accepts only %s", d.ref.Text(), kind, l.field, strings.Join(l.kinds, ", "))})
		}
	}
	return out
}
