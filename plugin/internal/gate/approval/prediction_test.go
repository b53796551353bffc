package approval

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestEntryOfAPrediction(t *testing.T) {
	const (
		pool   = "apiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool\nmetadata: {name: a, namespace: b}\n"
		secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a, namespace: b}\n"
	)
	type check struct {
		basis           Basis
		manifest, field string
	}
	for _, c := range []struct {
		name              string
		assumes           model.Assumption
		approved, checked check
		want              bool
	}{
		{"a dump knows more than git", model.AssumesState, check{Manifests, pool, ""}, check{Dump, pool, ""}, false},
		{"the cluster knows more than a dump", model.AssumesState, check{Dump, pool, ""}, check{LiveCluster, pool, ""}, false},
		{"a dump honours the cluster", model.AssumesState, check{LiveCluster, pool, ""}, check{Dump, pool, ""}, true},
		{"another field is reported", model.AssumesTables, check{Manifests, pool, "spec.a"}, check{LiveCluster, pool, "spec.b"}, false},
		{"the cluster decrypts a value", model.AssumesTables, check{Manifests, pool + "spec: {a: 'ENC[one]'}", ""}, check{LiveCluster, pool + "spec: {a: plain}", ""}, true},
		{"the ciphertext changes", model.AssumesTables, check{Manifests, pool + "spec: {a: 'ENC[one]'}", ""}, check{Manifests, pool + "spec: {a: 'ENC[two]'}", ""}, false},
		{"a Secret's value is not recorded", model.AssumesState, check{Manifests, secret + "stringData: {a: one}", ""}, check{Manifests, secret + "stringData: {a: two}", ""}, true},
		{"a Secret's keys are recorded", model.AssumesState, check{Manifests, secret + "stringData: {a: one}", ""}, check{Manifests, secret + "stringData: {b: one}", ""}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			predict := func(in check, entries ...Entry) (*Matcher, Prediction) {
				objects := parse(t, in.manifest)
				m := matcher(objects, nil, entries...)
				m.Live = in.basis != Manifests
				findings := []*model.Finding{{Object: objects[0].Ref(), Field: in.field}}
				return m, m.Prediction(model.Meta{ID: "some/rule", Assumes: c.assumes}, findings, in.basis)
			}
			_, approved := predict(c.approved)
			entry := approved.Entry()
			entry.Reason = "mistaken"

			m, checked := predict(c.checked, entry)
			assert.Equal(t, c.want, m.Accepts(checked).Reason != "")
		})
	}
}
