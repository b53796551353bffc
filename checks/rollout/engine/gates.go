package engine

import (
	"fmt"
	"sync"

	"k8s.io/component-base/featuregate"
	"sigs.k8s.io/cluster-api/feature"
)

// enabledByDefault are gates that only allow more. They are assumed to be on, so that nothing is
// refused for a feature that the cluster may have.
var enabledByDefault = map[featuregate.Feature]bool{
	feature.ClusterTopology: true, feature.MachineTaintPropagation: true, feature.KubeadmBootstrapFormatIgnition: true,
}

// betaFromV115 are gates that the compiled-in release still has as alpha.
var betaFromV115 = map[featuregate.Feature]bool{feature.ClusterTopology: true, feature.MachineTaintPropagation: true}

var gatesMutex sync.Mutex

// With calls run under the controllers' feature gates. known holds the gates whose state is known.
// Cluster API's gates are global to the process, so calls are serialized.
func With(known map[string]bool, run func()) error {
	gatesMutex.Lock()
	defer gatesMutex.Unlock()
	gates := map[string]bool{}
	for name, spec := range feature.MutableGates.GetAll() {
		if spec.PreRelease == featuregate.Alpha || spec.PreRelease == featuregate.Beta {
			gates[string(name)] = isGateEnabled(known, name, spec)
		}
	}

	gates[string(feature.RuntimeSDK)] = false // extensions cannot be called
	if err := feature.MutableGates.SetFromMap(gates); err != nil {
		return fmt.Errorf("feature gates: %w", err)
	}

	run()
	return nil
}

// isGateEnabled looks at the gate's own setting, then at AllAlpha or AllBeta, then at the default.
func isGateEnabled(known map[string]bool, name featuregate.Feature, spec featuregate.FeatureSpec) bool {
	if on, isSet := known[string(name)]; isSet {
		return on
	}
	if on, isSet := known["AllBeta"]; betaFromV115[name] && (on || !isSet) {
		return true // AllAlpha does not switch it off in every release.
	}
	stage := "AllBeta"
	if spec.PreRelease == featuregate.Alpha {
		stage = "AllAlpha"
	}
	if on, isSet := known[stage]; isSet {
		return on
	}
	return enabledByDefault[name] || spec.Default
}
