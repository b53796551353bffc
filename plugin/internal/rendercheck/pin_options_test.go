package rendercheck

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
)

func TestStoreFlags(t *testing.T) {
	const (
		header    = "apiVersion: rollout-pin.dev/v1alpha1\nkind: RenderPin\n"
		blockSpec = "spec:\n    versionFrom: {value: 1}\n\n    cases:\n    - {name: a,   renders: [a]}\n"
		flowSpec  = "spec: {versionFrom: {value: 1}, cases: [{name: a, renders: [a]}]"
	)
	tests := []struct{ name, spec, want string }{
		{
			name: "new fields",
			spec: blockSpec + "# end\n",
			want: blockSpec + "    ignorePaths:\n      - /new\n    openEmbedded: true\n# end\n",
		},
		{
			name: "existing fields keep their comments",
			spec: blockSpec + "    # above\n    ignorePaths:\n    - /old # why\n    openEmbedded: false # beside\n",
			want: blockSpec + "    # above\n    ignorePaths:\n      - /old # why\n      - /new\n    openEmbedded: true # beside\n",
		},
		{
			name: "already stored",
			spec: blockSpec + "    ignorePaths: [ /new ]\n    openEmbedded: true\n",
			want: blockSpec + "    ignorePaths: [ /new ]\n    openEmbedded: true\n",
		},
		{name: "flow style", spec: flowSpec + "}\n", want: flowSpec + ", ignorePaths: [/new], openEmbedded: true}\n"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			text := []byte(header + tt.spec)
			pin, err := render.ParsePin("renderpin.yaml", text)
			require.NoError(t, err)

			got, err := Reader{Ignore: render.Globs{"/new"}, OpenEmbedded: true}.StoreFlags(text, pin)

			require.NoError(t, err)
			assert.Equal(t, header+tt.want, string(got))
		})
	}
}
