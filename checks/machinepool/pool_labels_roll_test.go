package machinepool

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSettingsObject(t *testing.T) {
	var many strings.Builder
	for n := range 30 {
		fmt.Fprintf(&many, "f%d = 1, ", n)
	}
	naming := func(settings, name string) []string {
		return adding("variable \"keys\" { type = list(string) }\nlocals {\ndefaults = { "+many.String()+"name = \"a\", labels = {} }\n"+
			"given = { name = var.machinepool_name, labels = var.node_labels }\nsettings = "+settings+"\n}",
			"name                      = var.machinepool_name", "name = "+name)
	}

	for _, settings := range []string{
		`{ for k, v in local.defaults : k => coalesce(lookup(local.given, k, null), v) }`,
		`{ for k, v in local.defaults : k => try(local.given[k], v) }`,
		`{ for k, v in local.given : k => v }`,
		`{ for k in setunion(keys(local.given), keys(local.defaults)) : k => lookup(local.given, k, null) }`,
		`merge(local.defaults, { for k, v in local.given : k => v if v != null })`,
		`merge(local.given, { for k, v in { labels = var.keys } : k => v if v != null })`,
		`{ for env, given in { a = local.given } : env => { for k in keys(given) : k => lookup(given, k, null) } }[terraform.workspace]`,
	} {
		t.Run(settings, func(t *testing.T) {
			apart := runVariant(t, poolLabelsRoll(), naming(settings, "local.settings.name"))
			assert.Empty(t, describe(apart.Findings))
			assert.Empty(t, apart.NotEvaluated)
			assert.Len(t, runVariant(t, poolLabelsRoll(), naming(settings, "md5(jsonencode(local.settings.labels))")).Findings, 1)
		})
	}

	for _, settings := range []string{
		`{ for k in var.keys : k => lookup(local.given, k, null) }`,
		`zipmap(keys(local.given), values(local.given))`,
		`merge([for k, v in local.given : { (k) = v }]...)`,
	} {
		t.Run("unknown "+settings, func(t *testing.T) {
			result := runVariant(t, poolLabelsRoll(), naming(settings, "local.settings.name"))
			assert.Empty(t, describe(result.Findings))
			assert.NotEmpty(t, result.NotEvaluated)
		})
	}
}
