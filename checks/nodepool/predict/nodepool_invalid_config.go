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
	Title:  "The HyperShift operator rejects the NodePool's configuration",
	Why:    "The API server accepts the change, but the HyperShift operator stops reconciling a pool whose configuration is invalid. Rollouts and scaling wait until you correct the configuration.",
	Fix:    "Correct the field or ConfigMap that the message names.",
	Source: "HyperShift operator: the steps of the NodePool reconcile",
	Fails:  example(samplePool+"  osImageStream:\n    name: rhel-10\n", samplePool),
	Passes: example(samplePool+"  osImageStream:\n    name: rhel-9\n", samplePool),
}, Check: eachPool(func(p *pool, out *model.Sink) {
	for _, e := range p.newMistakes {
		out.Report(p.finding(e.At, "%s, so the HyperShift operator stops reconciling the pool", e.Message))
	}
})}

// findNewMistakes returns the mistakes that the change introduces. A mistake (reconcile.Stop) is
// something that the API server accepts, but that fails the operator's reconcile at some step.
func (p *pool) findNewMistakes() []reconcile.Stop {
	if p.old == nil {
		return p.stateAfter().allMistakes()
	}

	findMistakes := poolState.allMistakes
	if equalValues(p.old.Get("spec"), p.object.Get("spec")) && len(p.configEffects()) == 0 {
		findMistakes = poolState.mistakesOutsideConfigMaps // saves parsing the ConfigMaps of every untouched pool
	}

	found := findMistakes(p.stateAfter())
	found = slices.DeleteFunc(found, p.keepsStoredDefault)
	if len(found) == 0 {
		return nil
	}

	for _, existing := range findMistakes(p.stateBefore()) {
		found = slices.DeleteFunc(found, func(s reconcile.Stop) bool { return s.Message == existing.Message })
	}
	return found
}

// keepsStoredDefault reports whether a stop is a false alarm: the manifest omits a part of
// spec.management.replace that the API server filled in earlier, and that an apply leaves in place.
func (p *pool) keepsStoredDefault(stop reconcile.Stop) bool {
	if stop.Step != reconcile.Management {
		return false
	}

	omitted := "rollingUpdate"
	if !p.object.Find("spec", "management", "replace", "strategy").Exists() {
		omitted = "strategy"
	}
	if !ownership.IsFromCluster(p.old) {
		return omitted == "strategy" // without a stored object, assume that the default strategy stays
	}
	return !ownership.Removes(p.old, p.object, "spec", "management", "replace", omitted)
}

// allMistakes returns the pool's mistakes in the order of the operator's steps.
func (s poolState) allMistakes() []reconcile.Stop {
	configs, _ := s.documents(machineConfigs)
	stops := slices.Concat(s.mistakesOutsideConfigMaps(), machineConfigs.validate(configs), s.osStreamMistakes(configs))

	if reconcile.TunesNodes(s.cluster) {
		tunings, _ := s.documents(tuningConfigs)
		stops = slices.Concat(stops, tuningConfigs.validate(tunings), tuningMistakes(configs, tunings))
	}

	slices.SortStableFunc(stops, func(a, b reconcile.Stop) int { return cmp.Compare(a.Step, b.Step) })
	return stops
}

// mistakesOutsideConfigMaps returns the mistakes that show without parsing the manifests in ConfigMaps.
func (s poolState) mistakesOutsideConfigMaps() []reconcile.Stop {
	stops := reconcile.Stops(reconcile.Input{Pool: s.Object, Cluster: s.cluster, Snapshots: s.snapshots})
	return append(stops, s.architectureMistakes()...)
}

func (s poolState) osStreamMistakes(configs []document) []reconcile.Stop {
	stream := s.Get("spec", "osImageStream", "name")
	release := nodepool.Version(s.version)

	switch {
	case stream.Text() != newerStream: // only rhel-10 has requirements
		return nil
	case !release.IsZero() && release.Major() < 5:
		return mistakeAt(reconcile.Config, stream, "OS stream rhel-10 requires release 5.0 or later")
	case usesRunc(configs):
		return mistakeAt(reconcile.Config, stream, "OS stream rhel-10 does not support the runc runtime that spec.config selects")
	}
	return nil
}

// tuningMistakes reports more KubeletConfigs or PerformanceProfiles than the Node Tuning Operator accepts
// for one pool.
func tuningMistakes(configs, tunings []document) []reconcile.Stop {
	kubelets := lists.Filter(configs, func(d document) bool { return d.kind() == "KubeletConfig" })
	profiles := lists.Filter(tunings, func(d document) bool { return d.kind() == "PerformanceProfile" })

	switch {
	case len(profiles) > 1:
		return mistakeAt(reconcile.Tuning, profiles[1].ref, "spec.tuningConfig holds more than one PerformanceProfile")
	case len(kubelets) > 1:
		return mistakeAt(reconcile.Tuning, kubelets[1].ref, "spec.config holds more than one KubeletConfig")
	case len(kubelets) == 1 && len(profiles) == 1:
		return mistakeAt(reconcile.Tuning, kubelets[0].ref, "spec.config holds a KubeletConfig, and the PerformanceProfile generates a second one")
	}
	return nil
}

// validatedArchitectures are, by platform, those that the operator checks against the release. Others
// do not stop it.
var validatedArchitectures = map[string][]string{
	"AWS":       {"amd64", "arm64"},
	"Agent":     {"amd64", "arm64", "ppc64le"},
	"Azure":     {"amd64", "arm64"},
	"GCP":       {"amd64", "arm64"},
	"KubeVirt":  {"amd64", "s390x"},
	"None":      {"amd64", "arm64"},
	"OpenStack": {"amd64"},
	"PowerVS":   {"ppc64le"},
}

func (s poolState) architectureMistakes() []reconcile.Stop {
	at := s.Get("spec", "arch")
	arch := cmp.Or(at.Text(), "amd64")
	if !slices.Contains(validatedArchitectures[s.Find("spec", "platform", "type").Text()], arch) {
		return nil
	}

	switch s.clusterArch {
	case "", "multi", arch:
		return nil
	}
	return mistakeAt(reconcile.Architecture, at, "the pool's architecture is "+arch+", but the release of its HostedCluster is only for "+s.clusterArch)
}

// tagArchitectures are the suffixes of the tags of single-architecture releases.
var tagArchitectures = map[string]string{"x86_64": "amd64", "aarch64": "arm64", "ppc64le": "ppc64le", "s390x": "s390x"}

// architecture returns the architecture of hostedCluster's release, or "" if that is unknown. The
// existing status is trusted only while the release stays the same.
func (c *cluster) architecture(hostedCluster *model.Object) string {
	if hostedCluster == nil {
		return ""
	}

	release := releaseImage(hostedCluster)
	byTag := tagArchitectures[release[strings.LastIndexByte(release, '-')+1:]]
	if c.old == nil || releaseImage(c.old) != release {
		return byTag
	}
	return cmp.Or(strings.ToLower(c.old.Find("status", "payloadArch").Text()), byTag)
}

func mistakeAt(step reconcile.Step, at model.Value, message string) []reconcile.Stop {
	return []reconcile.Stop{{Step: step, At: at, Message: message}}
}
