package fn

import (
	"bytes"
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// FuzzFunction hands any bytes to the function. What it returns is a
// ResourceList with as many items as it got, and a fixed point: an orchestrator
// deletes what is missing in the answer.
func FuzzFunction(f *testing.F) {
	for _, config := range []string{"", fnStamp, fnFlat} {
		f.Add([]byte(resourceList("v1.32.1", config)))
		f.Add([]byte(resourceList("1.32", config)))
	}
	f.Add([]byte(resourceList("v1.32.1", fnNone)))
	f.Add([]byte(`{"apiVersion":"config.kubernetes.io/v1","kind":"ResourceList","items":[{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}}]}`))
	f.Setenv("KUBECONFIG", f.TempDir()+"/none")
	f.Chdir(f.TempDir())
	call := func(text []byte) (int, []byte, string) {
		var out, errOut bytes.Buffer
		code := plugin.Main(context.Background(), []string{"kubectl-rollout_pin", "fn"}, bytes.NewReader(text), &out, &errOut)
		return code, out.Bytes(), errOut.String()
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		code, out, errOut := call(text)
		require.NotContains(t, errOut, model.InternalError)
		if code == program.ExitFailed {
			require.NotEmpty(t, errOut)
			require.Empty(t, out, "half a list would be taken for a whole one")
			return
		}
		if len(out) == 0 || bytes.Contains(text, []byte("emit")) {
			return
		}
		require.Len(t, items(t, out), len(items(t, text)))
		again, second, errOut := call(out)
		require.Equal(t, code, again, errOut)
		require.Equal(t, string(out), string(second))
	})
}

func items(t *testing.T, text []byte) []model.Value {
	t.Helper()
	docs, err := source.ParseDocuments("x", text)
	require.NoError(t, err, "%s", text)
	require.Len(t, docs, 1)
	return docs[0].Get("items").Items()
}
