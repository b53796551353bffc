package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPrometheusRuleIsFresh(t *testing.T) {
	t.Chdir("../../gitops/monitoring")
	want, err := prometheusRule("alerts.yaml")
	require.NoError(t, err)
	got, err := os.ReadFile("prometheus-operator/prometheusrule.yaml")
	require.NoError(t, err)
	assert.Equal(t, string(want), string(got), "prometheusrule.yaml is out of date; run: make generate")
}
