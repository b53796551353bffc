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
