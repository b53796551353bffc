package predict

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var invalidConfig = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-invalid-config", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByController,
	Title:  "The HyperShift operator rejects the NodePool's configuration",
	Why:    "The API server accepts the change, but the HyperShift operator stops reconciling a pool whose configuration is invalid. Rollouts and scaling wait until you correct the configuration.",
	Fix:    "Correct the NodePool, or the ConfigMap or Secret that it refers to. The operator then resumes by itself.",
	Source: "HyperShift operator: the steps of the NodePool reconcile",
	Fails:  example(samplePool+"  osImageStream:\n    name: rhel-10\n", samplePool),
	Passes: example(samplePool+"  osImageStream:\n    name: rhel-9\n", samplePool),
}, Check: eachPool(func(p *pool, out *model.Sink) {
	for _, e := range p.newReconcileErrors {
		f := p.finding(e.At, "%s, so the HyperShift operator stops reconciling the pool", e.Message)
		f.Fix = &model.Fix{Description: e.Advice}
		out.Report(f)
	}
})}

// findNewReconcileErrors returns the errors that the API server accepts, but that stop the HyperShift operator's
// reconcile. Each is a reconcile.Stop. It leaves out those that the pool had before the change.
func (p *pool) findNewReconcileErrors() []reconcile.Stop {
	if p.before == nil {
		return p.stateAfter().reconcileErrors()
	}

	findErrors := poolState.reconcileErrors
	isUntouched := equalValues(p.before.Get("spec"), p.after.Get("spec")) && len(p.configEffects()) == 0
	if isUntouched {
		findErrors = poolState.errorsOutsideConfigMaps // saves parsing the ConfigMaps of every untouched pool
	}

	found := findErrors(p.stateAfter())
	found = slices.DeleteFunc(found, p.keepsStoredDefault)
	if len(found) == 0 {
		return nil
	}

	for _, existing := range findErrors(p.stateBefore()) {
		found = slices.DeleteFunc(found, func(s reconcile.Stop) bool { return s.Message == existing.Message })
	}
	return found
}

// keepsStoredDefault reports whether an error is a false alarm: the manifest omits a part of
// spec.management.replace that the API server filled in earlier, and that an apply leaves in place.
func (p *pool) keepsStoredDefault(stop reconcile.Stop) bool {
	if stop.Step != reconcile.Management {
		return false
	}

	omitsStrategy := !p.after.Find("spec", "management", "replace", "strategy").Exists()
	if !ownership.IsFromCluster(p.before) {
		return omitsStrategy // without a stored object, assume that the default strategy stays
	}
	omittedField := "rollingUpdate"
	if omitsStrategy {
		omittedField = "strategy"
	}
	applyRemovesIt := ownership.Removes(p.before, p.after, "spec", "management", "replace", omittedField)
	return !applyRemovesIt
}

// reconcileErrors returns the pool's errors in the order of the operator's steps.
func (s poolState) reconcileErrors() []reconcile.Stop {
	configs, _ := s.documents(machineConfigs)
	stops := slices.Concat(s.errorsOutsideConfigMaps(), machineConfigs.validate(configs), s.osStreamErrors(configs))

	if reconcile.TunesNodes(s.cluster) {
		tunings, _ := s.documents(tuningConfigs)
		stops = slices.Concat(stops, tuningConfigs.validate(tunings), tuningErrors(configs, tunings))
	}

	slices.SortStableFunc(stops, func(a, b reconcile.Stop) int { return cmp.Compare(a.Step, b.Step) })
	return stops
}

// errorsOutsideConfigMaps returns the errors that show without parsing the manifests in ConfigMaps.
func (s poolState) errorsOutsideConfigMaps() []reconcile.Stop {
	stops := reconcile.Stops(reconcile.Input{Pool: s.Object, Cluster: s.cluster, Snapshots: s.snapshots})
	return slices.Concat(stops, s.architectureErrors(), s.selectorErrors())
}

func (s poolState) osStreamErrors(configs []document) []reconcile.Stop {
	stream := s.Get("spec", "osImageStream", "name")
	release := nodepool.Version(s.version)

	switch {
	case stream.Text() != newerStream: // only rhel-10 has requirements
		return nil
	case !release.IsZero() && release.Major() < 5:
		return errorAt(reconcile.Config, stream, "OS stream rhel-10 requires release 5.0 or later", "use the stream rhel-9 until the pool runs release 5.0")
	case usesRunc(configs):
		return errorAt(reconcile.Config, stream, "OS stream rhel-10 does not support the runc runtime that spec.config selects",
			"set defaultRuntime to crun in the ContainerRuntimeConfig")
	}
	return nil
}

// tuningErrors reports more KubeletConfigs or PerformanceProfiles than the Node Tuning Operator accepts
// for one pool.
func tuningErrors(configs, tunings []document) []reconcile.Stop {
	kubelets := lists.Filter(configs, func(d document) bool { return d.kind() == "KubeletConfig" })
	profiles := lists.Filter(tunings, func(d document) bool { return d.kind() == "PerformanceProfile" })

	switch {
	case len(profiles) > 1:
		return errorAt(reconcile.Tuning, profiles[1].ref, "spec.tuningConfig holds more than one PerformanceProfile",
			"keep one PerformanceProfile, and create another NodePool for each further one")
	case len(kubelets) > 1:
		return errorAt(reconcile.Tuning, kubelets[1].ref, "spec.config holds more than one KubeletConfig",
			"merge their settings into one KubeletConfig")
	case len(kubelets) == 1 && len(profiles) == 1:
		return errorAt(reconcile.Tuning, kubelets[0].ref, "spec.config holds a KubeletConfig, and the PerformanceProfile generates a second one",
			"remove the KubeletConfig, and put its settings as JSON into the PerformanceProfile's annotation kubeletconfig.experimental")
	}
	return nil
}

func errorAt(step reconcile.Step, at model.Value, message, advice string) []reconcile.Stop {
	return []reconcile.Stop{{Step: step, At: at, Message: message, Advice: advice}}
}
