package document

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestFindingsWithOneFixShareABlock(t *testing.T) {
	finding := func(rule, name, message, fix string) *model.Finding {
		return &model.Finding{Rule: rule, Severity: model.Error, Object: cluster("prod", name), Message: message, Fix: &model.Fix{Description: fix}}
	}
	findings := []*model.Finding{
		finding("a/b", "east", "it is too new", "wait"),
		finding("a/b", "north", "it is too old", "upgrade"),
		finding("a/b", "west", "it is far too new", "wait"),
		finding("a/c", "west", "it is busy", "wait"),
	}
	assert.Equal(t, `error  a/b  2 findings
  - Cluster prod/east: it is too new
  - Cluster prod/west: it is far too new
  fix: wait

error  a/b
  Cluster prod/north
  it is too old
  fix: upgrade

error  a/c
  Cluster prod/west
  it is busy
  fix: wait
`, FindingsText(findings, nil, display.Style{Limit: 1}))
}
