package chart_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichFieldsDependOnWhatFluxAddsToTheVersion(t *testing.T) {
	const version = "'{{ .Chart.Version }}'"
	template := object("cluster.x-k8s.io/v1beta2", "MachineDeployment", "workers", "  labels: {chart: "+version+"}\nspec: {image: "+version+", size: a}")
	for name, tc := range map[string]struct {
		options string
		want    []string
	}{
		"none if it adds nothing":                       {"", nil},
		"all that use it, for a commit":                 {"reconcileStrategy: Revision", []string{"metadata.labels.chart is random", "spec.image is random"}},
		"those that replace machines, for a generation": {"valuesFiles: [values.yaml]", []string{"spec.image"}},
	} {
		t.Run(name, func(t *testing.T) {
			files := strings.Replace(released(template, ""), "chart: ./pool", "chart: ./pool, "+tc.options, 1) + file("values.yaml", "a: b")
			assert.ElementsMatch(t, tc.want, knowledge(unitOf(t, files)))
		})
	}
}
