package planned

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	tfjson "github.com/hashicorp/terraform-json"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Parts of plans. The old token is in every value that can hold one.
const (
	token   = "T0-s3cret"
	rotated = "T1-s3cret"

	calm = `"actions": ["no-op"], "before": {"name": "a"}, "after": {"name": "a"}`
	// refreshed is a group that follows the newest version of its template.
	refreshed = `"actions": ["update"],
		"before": {"launch_template": [{"version": "1"}], "instance_refresh": [{"strategy": "Rolling"}]},
		"after": {"launch_template": [{}], "instance_refresh": [{"strategy": "Rolling"}]}, "after_unknown": {"launch_template": [{"version": true}]}`
	template = `"actions": ["update"], "before": {"user_data": "` + token + `", "latest_version": 1}, "after": {"user_data": "` + rotated + `"},
		"after_unknown": {"latest_version": true}, "before_sensitive": {"user_data": true}, "after_sensitive": {"user_data": true}`
	follows = `"root_module": {"resources": [{"mode": "managed", "type": "aws_autoscaling_group", "name": "g", "expressions": {
		"launch_template": [{"version": {"references": ["aws_launch_template.lt.latest_version", "aws_launch_template.lt"]}}]}}]}`
)

func replaced(paths ...string) string {
	var list []string
	for _, p := range paths {
		list = append(list, `["`+strings.ReplaceAll(p, ".", `", 0, "`)+`"]`)
	}
	return fmt.Sprintf(`"actions": ["delete", "create"], "before": {"name": "a"}, "after": {"name": "b"}, "replace_paths": [%s]`, strings.Join(list, ", "))
}

// plan writes a plan with the changes, given as pairs of address and change.
func plan(t *testing.T, secret, more string, changes ...string) *Plan {
	t.Helper()
	var list []string
	for ; len(changes) > 0; changes = changes[2:] {
		parts := strings.Split(changes[0], ".")
		typ, name := parts[len(parts)-2], parts[len(parts)-1]
		module := strings.TrimSuffix(strings.TrimSuffix(changes[0], typ+"."+name), ".")
		source, _, _ := strings.Cut(typ, "_")
		list = append(list, fmt.Sprintf(`{"address": %q, "module_address": %q, "mode": "managed", "type": %q, "name": %q, "provider_name": "registry.terraform.io/hashicorp/%s", "change": {%s}}`,
			changes[0], module, typ, name, source, changes[1]))
	}
	if more != "" {
		more = ", " + more
	}
	text := fmt.Sprintf(`{"format_version": "1.2", "variables": {"bootstrap_data": {"value": %q}}, "resource_changes": [%s]%s}`, secret, strings.Join(list, ", "), more)
	p, err := Read("plan.json", []byte(text))
	require.NoError(t, err)
	return p
}

func TestNewToken(t *testing.T) {
	const group, lt = "module.role.aws_autoscaling_group.g", "module.role.aws_launch_template.lt"
	const mig, tpl = "google_compute_instance_group_manager.g", "google_compute_instance_template.t"
	proactive := func(action string) string {
		policy := `"update_policy": [{"type": "PROACTIVE", "minimal_action": "` + action + `"}]`
		return `"actions": ["update"], "before": {"version": [{"instance_template": "a"}], ` + policy + `}, "after": {"version": [{"instance_template": "b"}], ` + policy + `}`
	}
	const instance = "aws_instance.node"
	const newUserData = `"actions": ["update"], "before": {"user_data_base64": "` + token + `"}, "after": {"user_data_base64": "` + rotated + `"}`
	const newTag = `"actions": ["update"], "before": {"tags": {"a": "1"}}, "after": {"tags": {"a": "2"}}`
	atVersion := func(version string) string {
		values := `{"launch_template": [{"version": "` + version + `"}]}`
		return `"actions": ["no-op"], "before": ` + values + `, "after": ` + values
	}
	config := `"configuration": {"root_module": {"module_calls": {"role": {"module": {` + strings.TrimSuffix(strings.TrimPrefix(follows, `"root_module": {`), "}") + `}}}}}`
	for _, c := range []struct {
		name          string
		first, second []string
		more          string
		rolls         string
		findings      int
	}{
		{name: "replaced", first: []string{group, calm}, second: []string{group, replaced("name")}, rolls: "yes", findings: 1},
		{name: "an instance is restarted", first: []string{instance, calm}, second: []string{instance, newUserData}, rolls: "yes", findings: 1},
		{name: "an instance gets a tag", first: []string{instance, calm}, second: []string{instance, newTag}, rolls: "no"},
		{name: "an instance follows $Latest", first: []string{instance, atVersion("$Latest"), lt, calm}, second: []string{instance, atVersion("$Latest"), lt, template}, rolls: "unknown"},
		{name: "an instance follows an unchanged $Default", first: []string{instance, atVersion("$Default"), lt, calm}, second: []string{instance, atVersion("$Default"), lt, template}, rolls: "no"},
		{name: "metadata under REFRESH", first: []string{mig, calm, tpl, calm}, second: []string{mig, proactive("REFRESH"), tpl, replaced("metadata")}, rolls: "no"},
		{name: "metadata under REPLACE", first: []string{mig, calm, tpl, calm}, second: []string{mig, proactive("REPLACE"), tpl, replaced("metadata")}, rolls: "yes", findings: 1},
		{name: "disk.source_image under REFRESH", first: []string{mig, calm, tpl, calm}, second: []string{mig, proactive("REFRESH"), tpl, replaced("disk.source_image")}, rolls: "yes", findings: 1},
		{name: "replaced by a trigger", first: []string{group, calm}, second: []string{group, replaced()}, rolls: "yes", findings: 1},
		{name: "forgotten and made anew", first: []string{group, calm}, second: []string{group, `"actions": ["create", "forget"], "before": {}, "after": {}`}, rolls: "yes", findings: 1},
		{name: "only the template changes", first: []string{group, calm, lt, calm}, second: []string{group, calm, lt, template}, rolls: "no"},
		{name: "refresh", first: []string{group, calm, lt, calm}, second: []string{group, refreshed, lt, template}, more: config, rolls: "yes", findings: 1},
		{name: "refresh without configuration", first: []string{group, calm, lt, calm}, second: []string{group, refreshed, lt, template}, rolls: "unknown"},
		{name: "no refresh", first: []string{group, calm, lt, calm}, second: []string{group, strings.ReplaceAll(refreshed, "instance_refresh", "tag"), lt, template}, more: config, rolls: "no"},
		{name: "replaced in both for the same", first: []string{group, replaced("name")}, second: []string{group, replaced("name")}, rolls: "unknown"},
		{name: "replaced in both, for one thing more", first: []string{group, replaced("name")}, second: []string{group, replaced("name", "launch_template.id")}, rolls: "yes", findings: 1},
		{
			name: "replaced in both, for another value", first: []string{group, replaced("name")},
			second: []string{group, strings.Replace(replaced("name"), `"b"`, `"c"`, 1)}, rolls: "yes", findings: 1,
		},
		{name: "does not exist yet", first: []string{group, `"actions": ["create"], "after": {"name": "a"}`}, second: []string{group, `"actions": ["create"], "after": {"name": "a"}`}, rolls: "unknown"},
		{name: "only in the second plan", first: []string{lt, calm}, second: []string{lt, calm, group, replaced("name")}, rolls: "yes", findings: 1},
		{name: "not everything planned", first: []string{group, calm}, second: []string{group, calm}, more: `"complete": false`, rolls: "unknown"},
		{name: "ended with an error", first: []string{group, calm}, second: []string{group, calm}, more: `"errored": true`, rolls: "unknown"},
		{name: "nothing is a group", first: []string{lt, calm}, second: []string{lt, template}, rolls: "unknown"},
		{name: "unknown type", first: []string{"acme_fleet.pool", calm}, second: []string{"acme_fleet.pool", replaced("payload")}, rolls: "unknown"},
		{
			name: "unknown type that the module reports as its group", first: []string{"acme_fleet.pool", calm}, second: []string{"acme_fleet.pool", replaced("payload")},
			more:  `"configuration": {"root_module": {"outputs": {"provider_id": {"expression": {"references": ["acme_fleet.pool.id", "acme_fleet.pool"]}}}}}`,
			rolls: "yes", findings: 1,
		},
		{
			name: "unknown group changed in place", first: []string{"acme_fleet.pool", calm}, second: []string{"acme_fleet.pool", `"actions": ["update"], "before": {"size": 1}, "after": {"size": 2}`},
			more:  `"configuration": {"root_module": {"outputs": {"replicas": {"expression": {"references": ["acme_fleet.pool[0].size", "acme_fleet.pool[0]", "acme_fleet.pool"]}}}}}`,
			rolls: "unknown",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			in := Input{Table: provider.Known(), Plans: []*Plan{plan(t, token, c.more, c.first...), plan(t, rotated, c.more, c.second...)}}
			answer, result, err := Evaluate(in)
			require.NoError(t, err)
			assert.Equal(t, c.rolls, answer.Rolls)
			assert.Len(t, result.Findings, c.findings)
			assert.Equal(t, c.rolls == "unknown", len(result.NotEvaluated) > 0, "%v", result.NotEvaluated)
			text, err := json.Marshal([]any{answer, result})
			require.NoError(t, err)
			assert.NotContains(t, string(text), "s3cret")
		})
	}
}

func TestFeaturesOfTheProvider(t *testing.T) {
	const set = "azurerm_linux_virtual_machine_scale_set.s"
	const changed = `"actions": ["update"], "before": {"upgrade_mode": "Manual", "custom_data": "` + token + `"}, "after": {"upgrade_mode": "Manual", "custom_data": "` + rotated + `"},
		"before_sensitive": {"custom_data": true}, "after_sensitive": {"custom_data": true}`
	for features, rolls := range map[string]string{
		`[{}]`: "yes",
		`[{"virtual_machine_scale_set": [{"roll_instances_when_required": {"constant_value": false}}]}]`:    "no",
		`[{"virtual_machine_scale_set": [{"reimage_on_manual_upgrade": {"constant_value": false}}]}]`:       "unknown",
		`[{"virtual_machine_scale_set": [{"roll_instances_when_required": {"references": ["var.roll"]}}]}]`: "unknown",
	} {
		config := `"configuration": {"provider_config": {"azurerm": {"name": "azurerm", "full_name": "registry.terraform.io/hashicorp/azurerm", "expressions": {"features": ` + features + `}}}, "root_module": {}}`
		answer, _, err := Evaluate(Input{Table: provider.Known(), Plans: []*Plan{plan(t, token, config, set, calm), plan(t, rotated, config, set, changed)}})
		require.NoError(t, err)
		assert.Equal(t, rolls, answer.Rolls, features)
	}
}

func TestOnePlan(t *testing.T) {
	answer, result, err := Evaluate(Input{Table: provider.Known(), Plans: []*Plan{plan(t, token, "",
		"aws_autoscaling_group.g", replaced("name"), "aws_launch_template.lt", template, "aws_iam_role.r", calm,
		"aws_s3_object.o", `"actions": ["update"], "before": {"tags": {"a": "1", "b": null}, "acl": null}, "after": {"tags": {"a": "2", "b": null}, "acl": ""}`)}})
	require.NoError(t, err)
	assert.Empty(t, result.Findings, "one plan does not say what was meant")
	assert.Equal(t, "yes", answer.Rolls)
	var lines []string
	for _, r := range answer.Resources {
		lines = append(lines, fmt.Sprint(r.Verdict, " ", r.Address, " ", r.Actions, r.ReplacePaths, r.Changes))
	}
	assert.Equal(t, []string{
		"replace aws_autoscaling_group.g [delete create] [name] [name]",
		"update aws_launch_template.lt [update] [] [latest_version user_data]",
		"update aws_s3_object.o [update] [] [tags.a]",
	}, lines)
}

func TestPlansOfTests(t *testing.T) {
	tested := func(change string) *Plan {
		text := `{"plan_format_version": "1.2", "resource_changes": [{"address": "aws_instance.i", "mode": "managed", "type": "aws_instance", "name": "i", "provider_name": "registry.terraform.io/hashicorp/aws", "change": {` + change + `}}]}`
		p, err := Read("test.json", []byte(text))
		require.NoError(t, err)
		require.True(t, p.Tested)
		return p
	}
	for change, rolls := range map[string]string{
		replaced("ami"): "yes",
		calm:            "unknown",
		`"actions": ["update"], "before": {"ami": "a"}, "after": {"ami": "b"}`: "unknown",
	} {
		answer, _, err := Evaluate(Input{Table: provider.Known(), Plans: []*Plan{tested(calm), tested(change)}})
		require.NoError(t, err)
		assert.Equal(t, rolls, answer.Rolls, change)
	}
	const defaults = `"actions": ["update"], "before": {"user_data": "a", "hibernation": null}, "after": {"user_data": "a", "hibernation": false}`
	answer, _, err := Evaluate(Input{Table: provider.Known(), Plans: []*Plan{tested(defaults), tested(strings.Replace(defaults, `"after": {"user_data": "a"`, `"after": {"user_data": "b"`, 1))}})
	require.NoError(t, err)
	assert.Equal(t, "yes", answer.Rolls, "a provider that knows its defaults is no mock")
	assert.Equal(t, []string{"user_data"}, answer.Resources[0].Changes)
}

func TestVariables(t *testing.T) {
	with := func(variables string) *Plan {
		p, err := Read("p.json", []byte(`{"format_version": "1.2", "variables": {`+variables+`}, "resource_changes": [{"address": "aws_autoscaling_group.g", "mode": "managed", "type": "aws_autoscaling_group", "name": "g", "change": {`+calm+`}}]}`))
		require.NoError(t, err)
		return p
	}
	for _, c := range []struct{ first, second, rolls, err string }{
		{`"bootstrap_data": {"value": "a"}`, `"bootstrap_data": {"value": "b"}`, "no", ""},
		{`"bootstrap_data": {"value": "a"}`, `"bootstrap_data": {"value": "a"}`, "", "the same bootstrap_data"},
		{`"bootstrap_data": {"value": "a"}, "x": {"value": 1}`, `"bootstrap_data": {"value": "b"}, "x": {"value": 2}`, "unknown", ""},
		{`"token": {"value": "a"}`, `"token": {"value": "b"}`, "no", ""},
		{``, ``, "unknown", ""},
	} {
		answer, _, err := Evaluate(Input{Table: provider.Known(), Plans: []*Plan{with(c.first), with(c.second)}})
		if c.err != "" {
			assert.ErrorContains(t, err, c.err)
			continue
		}
		require.NoError(t, err)
		assert.Equal(t, c.rolls, answer.Rolls, c.second)
	}
}

func TestMoreThanTheTokenDiffers(t *testing.T) {
	first, second := plan(t, token, "", "aws_autoscaling_group.g", calm), plan(t, rotated, "", "aws_autoscaling_group.g", replaced("name"))
	second.variables["kubernetes_version"] = &tfjson.PlanVariable{Value: "v2"}
	answer, result, err := Evaluate(Input{Table: provider.Known(), Plans: []*Plan{first, second}})
	require.NoError(t, err)
	assert.Empty(t, result.Findings)
	assert.Equal(t, "unknown", answer.Rolls)
	assert.Equal(t, Replace, answer.Resources[0].Verdict)
}

func TestReadErrors(t *testing.T) {
	for text, want := range map[string]string{
		"":                          "not JSON (line 1)",
		"PK\x03\x04s3cret":          "a binary plan, not JSON",
		"resource \"s3cret\" {}":    "not JSON (line 1)",
		"{\n\"a\": s3cret}":         "not JSON (line 2)",
		"[1]":                       "not the JSON of a plan",
		"{}":                        "not the JSON of a plan",
		`{"a": 1}` + "\n{\"b\": 2}": "several JSON documents",
		`{"format_version": "1.0", "values": {}}`:                                            "a state, not a plan",
		`{"version": 4, "serial": 3, "resources": []}`:                                       "a state, not a plan",
		`{"@message": "s3cret"}`:                                                             "a log message",
		`{"format_version": "2.0", "resource_changes": []}`:                                  `format version "2.0"`,
		`{"resource_changes": []}`:                                                           `format version ""`,
		`{"format_version": "1.2", "resource_changes": "s3cret"}`:                            "does not have the structure of a Terraform plan",
		`{"format_version": "1.2", "resource_changes": [{"change": {"actions": "s3cret"}}]}`: "does not have the structure of a Terraform plan",
	} {
		_, err := Read("p.json", []byte(text))
		require.ErrorContains(t, err, want, text)
		assert.True(t, strings.HasPrefix(err.Error(), "p.json: "))
		assert.NotContains(t, err.Error(), "s3cret")
	}
}
