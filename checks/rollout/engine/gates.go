package engine

import (
	"fmt"
	"sync"

	"k8s.io/component-base/featuregate"
	"sigs.k8s.io/cluster-api/feature"
)

// permissive are the features that only allow more: nothing is refused for the lack
// of one that a cluster may have.
var permissive = map[featuregate.Feature]bool{
	feature.ClusterTopology: true, feature.MachineTaintPropagation: true, feature.KubeadmBootstrapFormatIgnition: true,
}

var turn sync.Mutex

// With asks under the feature gates of the controllers, as far as their state is known
// by name. Cluster API keeps gates for the whole process, so one asks at a time.
func With(known map[string]bool, ask func()) error {
	turn.Lock()
	defer turn.Unlock()
	gates := map[string]bool{}
	for name, spec := range feature.MutableGates.GetAll() {
		if spec.PreRelease == featuregate.Alpha || spec.PreRelease == featuregate.Beta {
			gates[string(name)] = state(known, name, spec)
		}
	}

	gates[string(feature.RuntimeSDK)] = false // extensions cannot be called
	if err := feature.MutableGates.SetFromMap(gates); err != nil {
		return fmt.Errorf("feature gates: %w", err)
	}

	ask()
	return nil
}

func state(known map[string]bool, name featuregate.Feature, spec featuregate.FeatureSpec) bool {
	if on, said := known[string(name)]; said {
		return on
	}
	stage := map[bool]string{true: "AllAlpha", false: "AllBeta"}[spec.PreRelease == featuregate.Alpha]
	if on, said := known[stage]; said {
		return on
	}
	return permissive[name] || spec.Default
}
