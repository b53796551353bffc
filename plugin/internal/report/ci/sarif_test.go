package ci

import (
	"bytes"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sarifschema"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestGoldenSARIF(t *testing.T) {
	golden.Equal(t, "report.sarif", reporttest.Render(t, SARIF, reporttest.Full(), reporttest.Context()))
	golden.Equal(t, "empty.sarif", reporttest.Render(t, SARIF, reporttest.Empty(), reporttest.Context()))
}

func TestSARIFIsValid(t *testing.T) {
	schema := sarifschema.Published(t)
	for what, doc := range map[string]document.Document{"full": reporttest.Full(), "empty": reporttest.Empty()} {
		for _, c := range []document.Context{reporttest.Context(), {}} {
			out, err := jsonschema.UnmarshalJSON(bytes.NewReader(reporttest.Render(t, SARIF, doc, c)))
			require.NoError(t, err)
			assert.NoError(t, schema.Validate(out), what)
		}
	}
	bad, err := jsonschema.UnmarshalJSON(strings.NewReader(`{"version": "2.1.0", "runs": [{"results": [{"message": {}}]}]}`))
	require.NoError(t, err)
	assert.Error(t, schema.Validate(bad), "the schema refuses something")
}
