package fetch

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichTagsNameAVersionOfTheChart(t *testing.T) {
	for tag, want := range map[string]string{
		"v1.2.3":                 "1.2.3",
		"charts/pool/v1.2.3":     "1.2.3",
		"pool-chart-1.2.3":       "1.2.3",
		"pool-helm-chart-1.2.3":  "1.2.3",
		"helm-chart-1.2.3":       "1.2.3",
		"pool-crds-1.2.3":        "",
		"other-helm-chart-1.2.3": "",
	} {
		assert.Equal(t, want, versionInTag(tag, "pool"), tag)
	}
}
