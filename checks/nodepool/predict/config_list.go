package predict

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// configList describes spec.config or spec.tuningConfig, a NodePool's lists of ConfigMaps.
type configList struct {
	// field is the name in the spec, and key the entry of each ConfigMap that the operator reads.
	field, key string
	// kinds are the accepted kinds of manifests, and step is the step of the reconcile that reads them.
	kinds []string
	step  reconcile.Step
}

// decodesStrictly is true where the operator reads one manifest from each ConfigMap, and refuses unknown
// fields.
func (l configList) decodesStrictly() bool { return l.step == reconcile.Tuning }

// manifests returns the manifests that the operator reads from one ConfigMap entry.
func (l configList) manifests(text string) []document {
	docs := splitManifests(text)
	if !l.decodesStrictly() {
		return docs
	}

	for _, d := range docs {
		if d.data != nil || d.malformed {
			return []document{d}
		}
	}
	return docs
}

var (
	machineConfigs = configList{
		field: "config", key: "config", step: reconcile.Config,
		kinds: strings.Fields("MachineConfig KubeletConfig ContainerRuntimeConfig ImageContentSourcePolicy ImageDigestMirrorSet ClusterImagePolicy"),
	}
	tuningConfigs = configList{
		field: "tuningConfig", key: "tuning", step: reconcile.Tuning,
		kinds: []string{"Tuned", "PerformanceProfile"},
	}
	configLists = []configList{machineConfigs, tuningConfigs}
)
