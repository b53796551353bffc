package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
)

func TestRemediationOfHealthyMachines(t *testing.T) {
	const (
		annotated = "metadata: {annotations: {" + compare.RemediateAnnotation + ": ''}}"
		checked   = "healthCheck: {checks: {unhealthyNodeConditions: [{type: Ready, status: 'True', timeoutSeconds: 60}]}}"
	)
	other := strings.Replace(sample.HealthCheck("DiskPressure"), "prod-md-0}", "prod-md-1}", 1)
	inClass := func(pool string) []string {
		return documents(sample.Cluster{Pool: pool}.YAML() + "---\n" + sample.Classes)
	}
	for name, v := range map[string]struct {
		changed, base []string
		want          []Answer
		reported      bool
	}{
		"health check":             {[]string{sample.Workers{}.YAML(), sample.HealthCheck("DiskPressure")}, []string{sample.Workers{}.YAML()}, []Answer{Unknown}, true},
		"check of another pool":    {[]string{sample.Workers{}.YAML(), other}, []string{sample.Workers{}.YAML()}, []Answer{No}, true},
		"already in the base":      {[]string{sample.Workers{}.YAML(), sample.HealthCheck("DiskPressure")}, []string{sample.Workers{}.YAML(), sample.HealthCheck("DiskPressure")}, []Answer{No}, false},
		"annotation in a pool":     {[]string{strings.Replace(sample.Workers{}.YAML(), "  template:\n", "  template:\n    "+annotated+"\n", 1)}, []string{sample.Workers{}.YAML()}, []Answer{Unknown}, true},
		"annotation of a topology": {inClass(annotated), inClass(""), []Answer{No, Unknown, No}, true},
		"check of a topology":      {inClass(checked), inClass(""), []Answer{No, Unknown, No}, true},
	} {
		list, said := messages(t, v.changed, v.base)
		assert.Equal(t, v.want, answersOf(list), name)
		assert.Equal(t, v.reported, strings.Contains(said, "rollout/healthy-remediated"), name)
	}
}
