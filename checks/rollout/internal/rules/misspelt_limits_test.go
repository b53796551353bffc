package rules

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestIntendedLimit(t *testing.T) {
	const group, name = "cluster.x-k8s.io/", "cluster-api-autoscaler-node-group-"
	minSize, maxSize := wellknown.AutoscalerMinSizeAnnotation, wellknown.AutoscalerMaxSizeAnnotation
	for key, want := range map[string]string{
		group + name + "mni-size":                           minSize,
		group + name + "mn-size":                            minSize,
		group + name + "Max-Size":                           maxSize,
		group + name + "max":                                maxSize,
		name + "min-size":                                   minSize,
		"cluster.x-k8.io/" + name + "max-size":              maxSize,
		"cluster.k8s.io/" + name + "min-size":               "",
		"machine.openshift.io/" + name + "min-size":         "",
		group + "autoscaling-options-maxnodeprovisiontime":  "",
		"capacity.cluster-autoscaler.kubernetes.io/maxPods": "",
	} {
		assert.Equal(t, want, intendedLimit(key, model.Value{}), key)
	}
}
