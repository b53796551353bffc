package document

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestSummaryLineSaysWhatWasRead(t *testing.T) {
	read := &model.ReadStats{Files: 205}
	for want, summary := range map[string]Summary{
		"0 errors, 0 warnings, 0 infos":                           {},
		"0 errors, 0 warnings, 0 infos in 9 objects":              {Objects: 9},
		"0 errors, 0 warnings, 0 infos in 205 files":              {Read: read},
		"0 errors, 0 warnings, 0 infos in 9 objects of 205 files": {Objects: 9, Read: read},
	} {
		base := Base{Summary: summary}
		assert.Equal(t, want, base.SummaryLine())
	}
}
