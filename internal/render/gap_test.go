package render_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
)

func TestWhichCausesAreFailures(t *testing.T) {
	for name, tc := range map[string]struct {
		cause          render.Cause
		fails, forReal bool
	}{
		"unavailable":    {render.Unavailable, false, false},
		"broken":         {render.Broken, true, true},
		"rejects values": {render.RejectsValues, true, true},
		"lacks values":   {render.LacksValues, true, false},
		"nameless":       {render.NamelessObject, false, false},
		"latent":         {render.MattersIfChanged, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.fails, tc.cause.Fails())
			assert.Equal(t, tc.forReal, tc.cause.FailsForReal())
		})
	}
}

func TestAdviceForWhatIsUnavailable(t *testing.T) {
	remote := func(err error) error {
		return &render.RemoteError{What: "it is remote", URL: "https://charts.example.com", Err: err}
	}
	notInCopy := errors.Join(fetch.ErrDisabled, fetch.ErrNotInCopy)
	for name, tc := range map[string]struct {
		err         error
		reason, how string
	}{
		"downloads are off":       {remote(fetch.ErrDisabled), "it is remote", "run with --fetch to download what is missing, or give a local copy"},
		"the local copy lacks it": {remote(notInCopy), "it is remote: " + notInCopy.Error(), "add that version to the folder that --source names"},
		"so does the server":      {remote(fetch.ErrNotInCopy), "it is remote: " + fetch.ErrNotInCopy.Error(), "check the URL"},
		"the host is not allowed": {remote(fetch.ErrHostNotAllowed), "it is remote: " + fetch.ErrHostNotAllowed.Error(), "--fetch-allow"},
		"the download fails":      {remote(errors.New("404")), "it is remote: 404", "check the URL"},
		"no download would help":  {errors.New("not supported"), "not supported", model.RenderAdvice},
	} {
		t.Run(name, func(t *testing.T) {
			gap := render.UnavailableGap(tc.err)
			assert.Equal(t, tc.reason, gap.Reason)
			assert.Contains(t, gap.Advice.Text(), tc.how)
		})
	}
}

func TestWhichObjectsAreMalformed(t *testing.T) {
	for name, tc := range map[string]struct {
		kind           model.GroupKind
		metadata, spec string
		want           bool
	}{
		"one with a template as its namespace": {pipelinetest.Pool, "name: a, namespace: '{{ team }}'", "", true},
		"not one with a generated name":        {pipelinetest.Pool, "generateName: a-", "", false},
		"a Cluster with a list as topology":    {model.ClusterKind, "name: a", "topology: [a]", true},
		"not another kind with such a field":   {pipelinetest.Pool, "name: a", "topology: [a]", false},
		"not a Cluster without a topology":     {model.ClusterKind, "name: a", "", false},
		"not a Cluster with a list of pools":   {model.ClusterKind, "name: a", "topology: {workers: {machineDeployments: [{name: a}]}}", false},
	} {
		t.Run(name, func(t *testing.T) {
			_, bad := render.Malformed(parse(t, pipelinetest.Object(tc.kind, tc.metadata, tc.spec))[0])
			assert.Equal(t, tc.want, bad)
		})
	}
}
