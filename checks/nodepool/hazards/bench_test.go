package hazards

import (
	"strings"
	"testing"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// BenchmarkHazards runs all rules over one explained pool of a usual size.
func BenchmarkHazards(b *testing.B) {
	e := managementExample("A", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2)
	s := manifestSnapshot(b, strings.TrimPrefix(e.Files, "-- pool.yaml --\n"))
	p := nodepool.NewFleet(s, nodepool.Parameters{Now: time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)}).Pools()[0]
	p.Explain()
	b.ReportAllocs()
	for b.Loop() {
		model.Run(Rules(), p)
	}
}

// BenchmarkExplainPayloads explains a pool whose two payloads are decoded,
// verified and compared.
func BenchmarkExplainPayloads(b *testing.B) {
	e := managementExample("A", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2)
	s := manifestSnapshot(b, strings.TrimPrefix(e.Files, "-- pool.yaml --\n"))
	params := nodepool.Parameters{Now: time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC), Generation: nodepool.GenerationA, Assume: []nodepool.Assumption{{Key: nodepool.KeyHash, Value: haproxyHash2}}}
	b.ReportAllocs()
	for b.Loop() {
		nodepool.NewFleet(s, params).Pools()[0].Explain()
	}
}
