package document

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestEscapedJSONIsThatOfMarshal(t *testing.T) {
	for _, n := range []int{0, 1, 400} {
		report := struct {
			Head
			Lists [][]string `json:"lists,omitempty"`
			Count *int       `json:"count,omitempty"`
			Tail
		}{Lists: make([][]string, n), Tail: Tail{Findings: make([]model.Finding, n)}}
		for i := range n {
			report.Lists[i] = []string{}
			report.Findings[i].Message = `<a> "[{,:\`
		}

		want, err := json.MarshalIndent(report, "", "  ")
		require.NoError(t, err)
		var got strings.Builder
		require.NoError(t, EncodeEscapedJSON(&got, report, "  "))
		assert.Equal(t, string(want)+"\n", got.String(), n)
	}
}
