package arrival

import (
	"cmp"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestRollbackOrLaterPush(t *testing.T) {
	const (
		old     = "version: b, replicas: 2"
		flux    = "kustomize-controller"
		byHand  = "kubectl-client-side-apply"
		earlier = "version: a, replicas: 1"
	)
	for name, c := range map[string]struct {
		// The change is to "version: c, replicas: 3". The writer, if not the tool, wrote both live values.
		live, tool, writer, later string
		want                      bool
	}{
		"Helm restores the base":            {live: old, tool: "helm", want: true},
		"a later commit does":               {live: old, tool: "helm", later: old},
		"Helm restores an earlier release":  {live: earlier, tool: "helm-controller", want: true},
		"Helm applies new values":           {live: "version: d, replicas: 3", tool: "helm"},
		"Argo CD restores the base":         {live: old, tool: "argocd-controller", want: true},
		"a tool that shows no revision":     {live: old, tool: flux, want: true},
		"an unknown tool restores the base": {live: old, tool: "pulumi", want: true},
		"it applies a later commit":         {live: old, tool: "pulumi", later: old},
		"it applies new values":             {live: "version: d, replicas: 3", tool: "pulumi"},
		"a person restores the base":        {live: old, tool: flux, writer: byHand, want: true},
		"a person restores the version":     {live: "version: b, replicas: 3", tool: flux, writer: byHand, want: true},
		"a console restores the base":       {live: old, tool: flux, writer: "Mozilla", want: true},
		"a script restores the version":     {live: "version: b, replicas: 3", tool: flux, writer: "curl", want: true},
		"a person scales the pool":          {live: "version: c, replicas: 2", tool: flux, writer: byHand},
		"a person sets a new version":       {live: "version: d, replicas: 3", tool: flux, writer: byHand},
		"a person sets an earlier one":      {live: earlier, tool: flux, writer: byHand, want: true},
	} {
		e := &edit{fields: changedFields(object(t, "spec: {"+old+"}"), object(t, "spec: {version: c, replicas: 3}"))}
		now := e.observe(object(t, fmt.Sprintf(`{apiVersion: v1, spec: {%s}, metadata: {managedFields: [
{manager: %s, operation: Apply, apiVersion: v1, fieldsV1: {"f:spec": {"f:other": {}}}},
{manager: %s, operation: Update, apiVersion: v1, fieldsV1: {"f:spec": {"f:version": {}, "f:replicas": {}}}}]}}`, c.live, c.tool, cmp.Or(c.writer, c.tool))))

		f := NewFollower(&Plan{}, History{Earlier: []Commit{{ID: "earlier"}}, Later: []Commit{{ID: "later"}}})
		for id, spec := range map[string]string{"earlier": earlier, "later": c.later} {
			f.manifestsByCommit[id] = commitObjects{e.ref: {objects: []*model.Object{object(t, "spec: {"+spec+"}")}}}
		}

		got, err := (&poll{follower: f}).isRollback(t.Context(), now)
		require.NoError(t, err)
		assert.Equal(t, c.want, got, name)
	}
}

func TestOldSizeIsNoRollbackIfAnAutoscalerSetIt(t *testing.T) {
	for writer, want := range map[string]bool{"cluster-autoscaler": false, "kubectl": true, "Mozilla": true} {
		e := &edit{fields: changedFields(object(t, "spec: {replicas: 2}"), object(t, "spec: {replicas: 3}"))}
		now := e.observe(object(t, fmt.Sprintf(`{apiVersion: v1, spec: {replicas: 2}, metadata: {managedFields: [
{manager: helm, operation: Update, apiVersion: v1, fieldsV1: {"f:spec": {"f:other": {}}}},
{manager: %s, operation: Update, subresource: scale, apiVersion: v1, fieldsV1: {"f:spec": {"f:replicas": {}}}}]}}`, writer)))

		got, err := (&poll{follower: NewFollower(&Plan{}, History{})}).isRollback(t.Context(), now)
		require.NoError(t, err)
		assert.Equal(t, want, got, writer)
	}
}

// A revert finds its values in a cluster that is behind. The tool may still apply the commit between.
func TestValuesFromBeforeTheCommitAreNoSync(t *testing.T) {
	e := &edit{fields: changedFields(object(t, "spec: {version: b}"), object(t, "spec: {version: a}"))}
	seen := e.observe(object(t, `{apiVersion: v1, spec: {version: a}, metadata: {managedFields: [
{manager: helm, operation: Update, apiVersion: v1, time: "2030-01-01T10:00:00Z", fieldsV1: {"f:spec": {"f:version": {}}}}]}}`))
	written := time.Date(2030, 1, 1, 10, 0, 0, 0, time.UTC)

	assert.True(t, seen.arrivedWithoutSync(written.Add(time.Hour)))
	assert.False(t, seen.arrivedWithoutSync(written.Add(-time.Second)))
}
