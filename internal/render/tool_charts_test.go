package render

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichUpgradesOfAChartMaySwitchHelm(t *testing.T) {
	for _, test := range []struct {
		chart, from, to string
		maySwitch       bool
	}{
		{"argo-cd", "8.3.5", "10.1.3", false},
		{"argo-cd", "10.3.3", "11.0.0", false},
		{"argo-cd", "10.1.3", "10.3.3", true},
		{"argo-cd", "10.2.2", "10.2.3", true},
		{"argo-cd", "9.x", "10.x", true},
		{"flux2", "2.16.0", "2.17.2", false},
		{"flux2", "2.17.2", "2.18.0", true},
		{"flux2", "2.18.3", "2.18.4", true},
		{"flux-instance", "0.30.0", "0.30.1", false},
		{"flux-instance", "0.30.0", "0.31.0", true},
	} {
		t.Run(test.chart+" "+test.from+" to "+test.to, func(t *testing.T) {
			before := seriesOfChart(PublishedChart{Name: test.chart, Version: test.from})
			after := seriesOfChart(PublishedChart{Name: test.chart, Version: test.to})
			assert.Equal(t, test.maySwitch, before != after)
		})
	}
}

func TestWhichEditsOfAReleaseMaySwitchHelm(t *testing.T) {
	type release struct {
		chartVersion, value string
		mayBeOverridden     bool
	}
	for _, test := range []struct {
		name, chart string
		from, to    release
		maySwitch   bool
	}{
		{"another Flux", "flux-instance", release{"0.49.0", "2.7.x", false}, release{"0.49.0", "2.9.x", false}, true},
		{"another chart for one Flux", "flux-instance", release{"0.48.0", "2.9.x", false}, release{"0.49.0", "2.9.x", false}, false},
		{"hidden values may choose Flux", "flux-instance", release{"0.48.0", "2.9.x", true}, release{"0.49.0", "2.9.x", true}, true},
		{"another Flux below hidden values", "flux-instance", release{"0.49.0", "2.7.x", true}, release{"0.49.0", "2.9.x", true}, true},
		{"the value is removed", "flux-instance", release{"0.49.0", "2.7.x", false}, release{"0.49.0", "", false}, true},
		{"the default is spelt out", "flux-instance", release{"0.49.0", "", false}, release{"0.49.0", "2.x", false}, false},
		{"another wide range", "flux-instance", release{"0.49.0", "<2.9", false}, release{"0.49.0", "<2.10", false}, true},
		{"another helm-controller", "flux2", release{"2.17.2", "v1.4.5", false}, release{"2.17.2", "v1.6.0", false}, true},
		{"another Argo CD", "argo-cd", release{"9.1.0", "", false}, release{"9.1.0", "v3.5.1", false}, true},
		{"an Argo CD with the same Helm", "argo-cd", release{"9.1.0", "", false}, release{"9.1.0", "v3.4.5@sha256:abc", false}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			installed := helmController
			if test.chart == "argo-cd" {
				installed = argoCD
			}
			seriesOf := func(r release) string {
				value := func(...string) ChartValue { return ChartValue{Text: r.value, MayBeOverridden: r.mayBeOverridden} }
				return installed.seriesOfRelease(PublishedChart{Name: test.chart, Version: r.chartVersion, Value: value})
			}
			assert.Equal(t, test.maySwitch, seriesOf(test.from) != seriesOf(test.to))
		})
	}
}
