package ci

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestWithSettings(t *testing.T) {
	for _, tc := range []struct{ name, advice, want string }{
		{
			name:   "a download",
			advice: "run with --fetch to download what is missing, or give a local copy with --source https://a.example/b=PATH --source URL=PATH; if not, stop",
			want:   "add the setting `fetch: true` to download what is missing; if not, stop",
		},
		{
			name:   "several sources",
			advice: "exempt it from the gate with --unrelated Kustomization/a/x --unrelated 'a b'; then stop",
			want:   "exempt it from the gate with the setting `unrelated: ['Kustomization/a/x', 'a b']`; then stop",
		},
		{name: "a host", advice: "if you trust it, add --fetch-allow a.example.", want: "if you trust it, add the setting `fetchAllow: ['a.example']`."},
		{name: "several hosts", advice: "add --fetch-allow a.example,b.example or the setting fetchAllow.", want: "add a.example,b.example to the setting `fetchAllow`."},
		{name: "a glob", advice: "leave it out with --ignore 'samples/**'", want: "leave it out with the setting `ignorePaths: ['samples/**']`"},
		{name: "no file", advice: "leave it out with --ignore if it is unused", want: "leave it out with the setting `ignorePaths` if it is unused"},
		{
			name:   "variables",
			advice: model.SetVariablesAdvice([]model.Placeholder{{Name: "A"}, {Name: "B"}}),
			want:   "add the setting `set: {A: VALUE, B: VALUE}`, or list a file of values in the setting `setFrom`",
		},
		{name: "a longer flag", advice: "run with --fetch-public", want: "run with --fetch-public"},
		{name: "a flag of another program", advice: "kubeadm runs with --ignore-preflight-errors", want: "kubeadm runs with --ignore-preflight-errors"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			assert.Equal(t, tc.want, WithSettings(tc.advice))
		})
	}
}
