package config

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestInvalidActions(t *testing.T) {
	for line, want := range map[string]string{
		"actions: []":                   "f.yaml:3:12: ignore[0].actions names no action",
		"actions: null":                 "f.yaml:3:12: ignore[0].actions names no action",
		"actions:":                      "ignore[0].actions names no action",
		"actions: replace":              "f.yaml:3:12: ignore[0].actions must be a list",
		"actions: [null]":               "f.yaml:3:13: ignore[0].actions[0] must be replace, scale-down or delete",
		"actions: ['*']":                "f.yaml:3:13: ignore[0].actions[0] must be",
		"actions: [replace, apply]":     "f.yaml:3:22: ignore[0].actions[1] must be",
		"actions: [replace]\n  file: a": "f.yaml:4:9: ignore[0].file cannot be combined with actions",
	} {
		t.Run(line, func(t *testing.T) {
			_, err := Parse([]byte("ignore:\n- rule: rollout/*\n  "+line+"\n"), "f.yaml")
			assert.ErrorContains(t, err, want)
		})
	}
}

func TestAPermissionReachesTheJobUnchanged(t *testing.T) {
	entry := suppress.Ignore{
		Rule: "rollout/*", Object: suppress.Selector{Kind: "Cluster", Labels: map[string]string{"env": "dev"}}, Subject: "MachineDeployment/ci",
		Actions: []model.Action{model.ActionReplace, model.ActionScaleDown}, Reason: "saves $$ at \"night\",\nsays $(HOME) or ${USER}", Until: "2027-03-01",
	}
	text := FormatPermission(entry)
	assert.NotContains(t, text, "$")

	parsed, err := ParsePermission(text)
	require.NoError(t, err)
	assert.Equal(t, entry, parsed)
}

func TestTheJobAcceptsOnlyAPermission(t *testing.T) {
	for text, want := range map[string]string{
		`charts/**`:                                  "JSON",
		`{"rule":"*","reason":"r"}`:                  "names no action",
		`{"rule":"*","actions":null}`:                "names no action",
		`{"rule":"*","actions":["all"]}`:             "must be replace",
		`{"rule":"*","actions":["delete"],"name":1}`: "JSON",
		`{"rule":"*","actions":["delete"]} {}`:       "JSON",
	} {
		t.Run(text, func(t *testing.T) {
			_, err := ParsePermission(text)
			assert.ErrorContains(t, err, want)
		})
	}
}
