package health_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestAdviceAgainstDeleting(t *testing.T) {
	for _, row := range []struct {
		name     string
		metadata fields
		want     string
	}{
		{name: "a worker", metadata: fields{}, want: "^$"},
		{name: "an exempt worker", metadata: fields{"annotations": fields{"cluster.x-k8s.io/skip-remediation": ""}}, want: "skip-remediation"},
		{name: "a member of etcd", metadata: fields{"labels": fields{"rke.cattle.io/etcd-role": "true"}}, want: "^do not delete Machine extra"},
	} {
		t.Run(row.name, func(t *testing.T) {
			r, _ := explainPool(t, health.Clock{}, append(running().objects(), object("Machine", "extra", hour, row.metadata, fields{}, fields{}))...)
			machines := r.Snapshot.Every(model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Machine"})

			assert.Regexp(t, row.want, health.AdviceAgainstDeleting(r.Input, machines...))
		})
	}
}
