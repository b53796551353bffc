package flow

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestSpelling compares two arguments by their texts.
func TestSpelling(t *testing.T) {
	for _, v := range []struct {
		a, b string
		same bool
	}{
		{`local.object.b`, `"x"`, true},
		{`local.keyed`, `{ (var.other) = "x" }`, true},
		{`local.made.a`, `local.made.b`, false},
		{`templatefile("t.tpl", { a = var.other })`, `"Hello ${var.other}\n"`, true},
		{`templatefile("none.tpl", { a = var.other })`, `templatefile("none.tpl", { a = var.flag })`, false},
	} {
		n := analyse(t, "-- main.tf --\n"+inputs+`
locals {
  object = { b = "x" }
  keyed  = { (var.other) = "x" }
  made   = merge(var.other, {})
}
resource "acme_thing" "x" {
  a = `+v.a+`
  b = `+v.b+`
}
-- t.tpl --
Hello ${a}
`).Of("s").Node("acme_thing.x")
		arguments := n.resource.Block.Body.Attributes
		a, _ := n.instance.canonicalText(arguments["a"].Expr)
		b, _ := n.instance.canonicalText(arguments["b"].Expr)
		assert.Equal(t, v.same, a == b, "%q %q", a, b)
	}
}

// A list may hold what fits either condition, unless the condition is about
// something else.
func TestResourcesOfOneCase(t *testing.T) {
	for condition, both := range map[string]bool{"x.on": true, "var.on": false} {
		view := analyse(t, inputs+`
resource "acme_thing" "a" {
  for_each = toset([for x in var.other : x if `+condition+`])
}
resource "acme_thing" "b" {
  for_each = toset([for x in var.other : x if !`+condition+`])
}
`).Of("s")
		_, got := findCase(func(q *caseEvaluator) bool {
			return q.exists(view.Node("acme_thing.a")) && q.exists(view.Node("acme_thing.b"))
		})
		assert.Equal(t, both, got == Yes, condition)
	}
}
