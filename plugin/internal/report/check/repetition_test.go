package check_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

const (
	longStep    = "list the chart and its files under the setting releases"
	alternative = ", or leave it out"
)

// unrenderedCharts is the report about changed releases that all lack their chart.
func unrenderedCharts(gated bool, names ...string) *check.Check {
	var result evaluate.Result
	var units []check.Unit
	for _, name := range names {
		object := reporttest.Object("HelmRelease", "prod", name)
		reason := name + " has a remote chart"
		units = append(units, check.Unit{Kind: "HelmRelease", Namespace: "prod", Name: name, Changed: true})
		result.NotEvaluated = append(result.NotEvaluated, model.NotEvaluated{ID: "patched", Object: object, Because: reason, How: longStep + alternative})
		if gated {
			result.Findings = append(result.Findings, model.Finding{
				Rule: "rollout/not-known", Severity: model.Error, Object: object, Message: reason, RepeatedNote: reason,
				Fix: &model.Fix{Description: longStep + alternative},
			})
		}
	}

	d := check.Of("", &result)
	d.Units = units
	d.Seal()
	return d
}

func TestUnknownVerdictGivesReasonAndStepOnce(t *testing.T) {
	for name, gated := range map[string]bool{"finding": true, "note": false} {
		t.Run(name, func(t *testing.T) {
			d := unrenderedCharts(gated, "dns")
			text := d.Text(display.Style{})

			for _, part := range []string{"dns has a remote chart", longStep, alternative} {
				assert.Equal(t, 1, strings.Count(text, part), "%s in\n%s", part, text)
			}

			// Formats for programs read these.
			assert.Equal(t, "dns has a remote chart", d.Result.NotEvaluated[0].Because)
			for _, f := range d.Findings() {
				assert.Equal(t, "dns has a remote chart", f.Message)
				assert.Equal(t, longStep+alternative, f.Fix.Description)
			}
		})
	}
}

func TestSeveralUnknownUnitsKeepTheirReasonsAndShareTheFix(t *testing.T) {
	text := unrenderedCharts(true, "cni", "csi", "dns").Text(display.Style{})

	for _, name := range []string{"cni", "csi", "dns"} {
		assert.Contains(t, text, "\n  - HelmRelease prod/"+name+": "+name+" has a remote chart\n")
	}
	assert.Equal(t, 1, strings.Count(text, alternative), text)
	assert.Contains(t, text, "Next\n  For HelmRelease prod/cni, HelmRelease prod/csi, HelmRelease prod/dns: "+longStep)
}

func TestOnlyPassingAndWideReportsNameMissingSchemas(t *testing.T) {
	const note = "No schema to validate AWSMachineTemplate."
	for _, test := range []struct {
		name     string
		findings []model.Finding
		wide     bool
		want     bool
	}{
		{name: "the run passes", want: true},
		{name: "the run fails", findings: []model.Finding{{Rule: "a/b", Severity: model.Error}}},
		{name: "the run fails with -o wide", findings: []model.Finding{{Rule: "a/b", Severity: model.Error}}, wide: true, want: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			var result evaluate.Result
			result.Findings = test.findings
			result.SchemaNotes = []string{note}
			d := check.Of("", &result)
			d.Seal()

			assert.Equal(t, test.want, strings.Contains(d.Text(display.Style{Wide: test.wide}), note))
			assert.Equal(t, []string{note}, d.Notes, "JSON always has the note")
		})
	}
}

func TestUnrenderedUnitsAreCountedByKind(t *testing.T) {
	d := check.Of("", &evaluate.Result{})
	for _, kind := range []string{"HelmChartProxy", "Chart", "HelmChartProxy", "Application"} {
		d.Units = append(d.Units, check.Unit{Kind: kind, Name: "dns", Changed: true})
	}
	d.Seal()

	assert.Contains(t, d.Verdict(), "2 changed HelmChartProxies, 1 changed Helm chart and 1 changed Application could not be rendered")
}
