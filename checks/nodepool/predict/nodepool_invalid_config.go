package predict

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var invalidConfig = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-invalid-config", Severity: model.Error,
	Title:  "The operator rejects the NodePool's configuration",
	Why:    "The API server accepts the change, but the operator stops reconciling the pool at an invalid configuration. Rollouts and scaling wait until it is corrected.",
	Fix:    "Correct the field or ConfigMap that the message names.",
	Source: "HyperShift operator: the steps of the NodePool reconcile",
	Fails:  example(samplePool+"  osImageStream:\n    name: rhel-10\n", samplePool),
	Passes: example(samplePool+"  osImageStream:\n    name: rhel-9\n", samplePool),
}, Check: eachPool(func(p *pool, out *model.Sink) {
	for _, e := range p.configErrors {
		out.Report(p.finding(e.At, "%s: the operator stops reconciling the pool", e.Message))
	}
})}

// newConfigErrors leaves out the errors that the base has too.
func (p *pool) newConfigErrors() []reconcile.Stop {
	if p.old == nil {
		return p.desired().stops()
	}

	stops := state.stops
	if same(p.old.Get("spec"), p.object.Get("spec")) && len(p.configEffects()) == 0 {
		stops = state.fieldStops // saves parsing the ConfigMaps of every untouched pool
	}

	found := stops(p.desired())
	found = slices.DeleteFunc(found, p.keepsStoredDefault)
	if len(found) == 0 {
		return nil
	}

	for _, known := range stops(p.previous()) {
		found = slices.DeleteFunc(found, func(s reconcile.Stop) bool { return s.Message == known.Message })
	}
	return found
}

// keepsStoredDefault reports whether a stop is about a part of spec.management.replace that the
// API server filled in earlier. An apply that omits it leaves it in place.
func (p *pool) keepsStoredDefault(stop reconcile.Stop) bool {
	if stop.Step != reconcile.Management {
		return false
	}

	omitted := "rollingUpdate"
	if !p.object.Find("spec", "management", "replace", "strategy").Exists() {
		omitted = "strategy"
	}
	if !ownership.Stored(p.old) {
		return omitted == "strategy" // a manifest that only adds limits is the usual edit
	}
	return !ownership.Removes(p.old, p.object, "spec", "management", "replace", omitted)
}

// stops lists what the API server accepts and the operator does not, in the operator's order.
func (s state) stops() []reconcile.Stop {
	configs, _ := s.documents(machineConfigs)
	stops := slices.Concat(s.fieldStops(), machineConfigs.validate(configs), s.streamStops(configs))

	if reconcile.TunesNodes(s.cluster) {
		tunings, _ := s.documents(tuningConfigs)
		stops = slices.Concat(stops, tuningConfigs.validate(tunings), tuningStops(configs, tunings))
	}

	slices.SortStableFunc(stops, func(a, b reconcile.Stop) int { return cmp.Compare(a.Step, b.Step) })
	return stops
}

func (s state) fieldStops() []reconcile.Stop {
	stops := reconcile.Stops(reconcile.Input{Pool: s.Object, Cluster: s.cluster, Places: s.places})
	return append(stops, s.architectureStops()...)
}

func (s state) streamStops(configs []document) []reconcile.Stop {
	stream := s.Get("spec", "osImageStream", "name")
	release := nodepool.Version(s.version)

	switch {
	case stream.Text() != newerStream:
		return nil
	case !release.IsZero() && release.Major() < 5:
		return stopAt(reconcile.Config, stream, "OS stream rhel-10 requires release 5.0 or later")
	case usesRunc(configs):
		return stopAt(reconcile.Config, stream, "OS stream rhel-10 does not support the runc runtime that spec.config selects")
	}
	return nil
}

// tuningStops finds more of a kind than the Node Tuning Operator takes for one pool.
func tuningStops(configs, tunings []document) []reconcile.Stop {
	kubelets := lists.Filter(configs, func(d document) bool { return d.kind() == "KubeletConfig" })
	profiles := lists.Filter(tunings, func(d document) bool { return d.kind() == "PerformanceProfile" })

	switch {
	case len(profiles) > 1:
		return stopAt(reconcile.Tuning, profiles[1].ref, "spec.tuningConfig holds more than one PerformanceProfile")
	case len(kubelets) > 1:
		return stopAt(reconcile.Tuning, kubelets[1].ref, "spec.config holds more than one KubeletConfig")
	case len(kubelets) == 1 && len(profiles) == 1:
		return stopAt(reconcile.Tuning, kubelets[0].ref, "spec.config holds a KubeletConfig, and the PerformanceProfile generates a second one")
	}
	return nil
}

// architectures are those that the operator compares with the release, by platform. It only notes others.
var architectures = map[string][]string{
	"AWS":       {"amd64", "arm64"},
	"Agent":     {"amd64", "arm64", "ppc64le"},
	"Azure":     {"amd64", "arm64"},
	"GCP":       {"amd64", "arm64"},
	"KubeVirt":  {"amd64", "s390x"},
	"None":      {"amd64", "arm64"},
	"OpenStack": {"amd64"},
	"PowerVS":   {"ppc64le"},
}

func (s state) architectureStops() []reconcile.Stop {
	at := s.Get("spec", "arch")
	arch := cmp.Or(at.Text(), "amd64")
	if !slices.Contains(architectures[s.Find("spec", "platform", "type").Text()], arch) {
		return nil
	}

	switch s.clusterArch {
	case "", "multi", arch:
		return nil
	}
	return stopAt(reconcile.Architecture, at, "the pool's architecture is "+arch+", but the release of its HostedCluster is only for "+s.clusterArch)
}

// tagArchitectures are the suffixes of the tags of single-architecture releases.
var tagArchitectures = map[string]string{"x86_64": "amd64", "aarch64": "arm64", "ppc64le": "ppc64le", "s390x": "s390x"}

// architecture is that of the release of one side of the cluster, "" if it is not known.
func (c *cluster) architecture(side *model.Object) string {
	if side == nil {
		return ""
	}

	release := image(side)
	byTag := tagArchitectures[release[strings.LastIndexByte(release, '-')+1:]]
	if c.old == nil || image(c.old) != release {
		return byTag
	}
	return cmp.Or(strings.ToLower(c.old.Find("status", "payloadArch").Text()), byTag)
}

func stopAt(step reconcile.Step, at model.Value, message string) []reconcile.Stop {
	return []reconcile.Stop{{Step: step, At: at, Message: message}}
}
