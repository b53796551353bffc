package machinepool

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	payloadPart = "part {\n content_type = \"text/plain\"\n content = base64decode(var.bootstrap_data)\n}\n"
	ownFiles    = `yamlencode({ write_files = [{ path = "/a", content = var.other }] })`
	appending   = "list(append)+dict(no_replace,recurse_list)"
)

func cloudConfigPart(content string, arguments ...string) string {
	return "part {\n content_type = \"text/cloud-config\"\n content = " + content + "\n" + strings.Join(append(arguments, "}\n"), "\n")
}

func cloudInitConfig(parts ...string) string {
	return "data \"cloudinit_config\" \"node\" {\n" + strings.Join(parts, "") + "}\n"
}

func handBuilt(headers, body string) string {
	return "locals {\n user_data = <<-EOT\n  Content-Type: multipart/mixed; boundary=\"//\"\n\n  --//\n  Content-Type: text/cloud-config\n\n" +
		"  ${join(\"\\n\", regexall(\".{1,76}\", var.bootstrap_data))}\n  --//\n" + headers + "\n" + body + "  --//--\n EOT\n}\n"
}

func mergeResult(t *testing.T, main string) (model.Result, *Input) {
	t.Helper()
	in := userDataModule(t, main)
	return model.Run([]Rule{poolBootstrapReplaced()}, in), in
}

func TestBootstrapReplaced(t *testing.T) {
	const (
		replaced    = "warning write_files"
		dropped     = "info write_files"
		cloudConfig = "  Content-Type: text/cloud-config\n"
		files       = "  write_files:\n  - path: ${var.other}\n"
	)
	mergedBy := func(mergeType string) string {
		return cloudInitConfig(payloadPart, cloudConfigPart(ownFiles, "merge_type = "+mergeType))
	}
	payloadFrom := func(content string) string {
		return cloudInitConfig("part {\n content = "+content+"\n}\n", cloudConfigPart(ownFiles))
	}
	guardedBy := func(x string) string {
		return cloudInitConfig(payloadPart, cloudConfigPart(`length(local.extra) > 0 ? `+ownFiles+` : ""`)) +
			"locals { extra = " + x + " }\nvariable \"extra\" { default = [] }\n"
	}
	const mergeLine = "  Merge-Type: " + appending + "\n"
	for _, c := range []struct{ name, main, want string }{
		{"default merge", cloudInitConfig(payloadPart, cloudConfigPart(ownFiles)), replaced},
		{"commands", cloudInitConfig(payloadPart, cloudConfigPart(`"runcmd: [a]"`)), "warning runcmd"},
		{"other keys", cloudInitConfig(payloadPart, cloudConfigPart(`yamlencode({ bootcmd = [], ntp = { runcmd = [] } })`)), ""},
		{"no payload", cloudInitConfig(cloudConfigPart(ownFiles), cloudConfigPart(ownFiles)), ""},
		{"before the payload", cloudInitConfig(cloudConfigPart(ownFiles), payloadPart), dropped},
		{"append", mergedBy(`"` + appending + `"`), ""},
		{"prepend", mergedBy(`"dict(recurse_array)+list(prepend)"`), ""},
		{"append in a default", mergedBy("var.merge") + `variable "merge" { default = "` + appending + `" }`, ""},
		{"replace wins over append", mergedBy(`"list(append)+dict(replace,recurse_list)"`), replaced},
		{"item by item", mergedBy(`"list()+dict(recurse_list)"`), replaced},
		{"lists are not entered", mergedBy(`"list(append)+dict(no_replace)"`), dropped},
		{"unknown merge type", mergedBy("var.other"), "not evaluated"},
		{"unknown content", cloudInitConfig(payloadPart, cloudConfigPart("var.other")), "not evaluated"},
		{"unknown content that appends", cloudInitConfig(payloadPart, cloudConfigPart("var.other", `merge_type = "`+appending+`"`)), ""},
		{"one branch", cloudInitConfig(payloadPart, cloudConfigPart(`var.other ? "" : `+ownFiles)), replaced},
		{"type from the first line", cloudInitConfig(payloadPart, "part {\n content = \"#cloud-config\\n${"+ownFiles+"}\"\n}\n"), replaced},
		{"formatted", cloudInitConfig(payloadPart, cloudConfigPart(`format("#cloud-config\n%s", `+ownFiles+")")), replaced},
		{
			"merge_how in an object",
			cloudInitConfig(payloadPart, cloudConfigPart(`jsonencode({ runcmd = [], merge_how = [{ name = "list", settings = ["append"] }, { name = "dict", settings = ["recurse_list"] }] })`)),
			"",
		},
		{
			"dynamic parts",
			cloudInitConfig("dynamic \"part\" {\n for_each = [{ text = var.bootstrap_data }, { text = " + ownFiles + " }]\n content {\n content_type = \"text/cloud-config\"\n content = part.value.text\n}\n}\n"),
			replaced,
		},
		{"file", cloudInitConfig(payloadPart, cloudConfigPart(`file("${path.module}/a.yaml")`)) + "-- module/a.yaml --\n#cloud-config\nwrite_files: []\n", replaced},
		{
			"called module",
			"module \"m\" {\n source = \"./m\"\n bootstrap_data = var.bootstrap_data\n}\n-- module/m/main.tf --\nvariable \"bootstrap_data\" {}\n" + cloudInitConfig(payloadPart, cloudConfigPart(ownFiles)),
			replaced,
		},
		{"text", handBuilt(cloudConfig, files), replaced},
		{"text with a header", handBuilt(cloudConfig+"  X-Merge-Type: "+appending+"\n", files), ""},
		{"text with merge_how", handBuilt(cloudConfig, "  merge_how: '"+appending+"'\n"+files), ""},
		{"text with a list of mergers", handBuilt(cloudConfig, files+"  merge_how:\n  - name: list\n    settings: [append]\n  - name: dict\n    settings: [no_replace, recurse_list]\n"), ""},
		{"payload in a map", payloadFrom(`{ "cloud-config" = var.bootstrap_data, ignition = "" }[var.bootstrap_format]`), replaced},
		{"payload under an unknown key", payloadFrom(`{ a = "", b = var.bootstrap_data, c = "" }[var.other]`), replaced},
		{"payload by lookup", payloadFrom(`lookup({ a = var.bootstrap_data }, var.other, "")`), replaced},
		{"payload by one", payloadFrom(`one([for p in [var.bootstrap_data] : base64decode(p)])`), replaced},
		{"payload by position", payloadFrom(`["", var.bootstrap_data][1]`), replaced},
		{"beside the payload", payloadFrom(`["#!/bin/sh", var.bootstrap_data][0]`), ""},
		{
			"payload in a resource",
			payloadFrom(`one(terraform_data.p[*].output)`) + "resource \"terraform_data\" \"p\" {\n count = 1\n input = var.bootstrap_data\n}\n",
			replaced,
		},
		{"payload through an unknown function", payloadFrom(`provider::x::unpack(var.bootstrap_data)`), "not evaluated"},
		{"payload through a remote module", payloadFrom(`module.m.text`) + "module \"m\" {\n source = \"a/b/c\"\n in = var.bootstrap_data\n}\n", "not evaluated"},
		{
			"payload fetched from a bucket",
			payloadFrom(`"#include\n${aws_s3_object.p.id}"`) + "resource \"aws_s3_object\" \"p\" {\n content = var.bootstrap_data\n}\n",
			"not evaluated",
		},
		{"first branch replaces", mergedBy(`var.other ? "dict(replace)" : "` + appending + `"`), replaced},
		{"second branch replaces", mergedBy(`var.other ? "` + appending + `" : null`), replaced},
		{"both branches append", mergedBy(`var.other ? "` + appending + `" : "dict(recurse_list)+list(prepend)"`), ""},
		{"fallback for an unset variable", mergedBy(`var.merge != null ? var.merge : "`+appending+`"`) + `variable "merge" { default = null }`, ""},
		{"merge type and content under one condition", cloudInitConfig(payloadPart, cloudConfigPart(`length(var.other) == 0 ? "" : `+ownFiles, `merge_type = length(var.other) > 0 ? "`+appending+`" : null`)), ""},
		{"guarded by an empty list", guardedBy("[]"), ""},
		{"guarded by an empty map", guardedBy("tomap({})"), ""},
		{"guarded by an empty text", guardedBy(`""`), ""},
		{"guarded by a list with an element", guardedBy(`["a"]`), replaced},
		{"guarded by an empty default", guardedBy("var.extra"), replaced},
		{"guarded by what comes of one", guardedBy("concat([], [for e in var.extra : e])"), replaced},
		{"merge_how in one branch", cloudInitConfig(payloadPart, cloudConfigPart(`yamlencode(merge({ write_files = [] }, var.other ? { merge_how = "`+appending+`" } : {}))`)), replaced},
		{"header in one branch", handBuilt("  Content-Type: text/cloud-config%{ if var.other }\n"+mergeLine+"  A: b%{ endif }\n", files), replaced},
		{"unknown content without a type", cloudInitConfig(payloadPart, "part {\n content = var.other\n}\n"), "not evaluated"},
		{"unknown keys after known ones", cloudInitConfig(payloadPart, cloudConfigPart(`"packages: [a]\n${var.other}"`)), "not evaluated"},
		{"keys under a Jinja condition", cloudInitConfig(payloadPart, cloudConfigPart(`"{% if a %}\nwrite_files: []\n{% endif %}"`)), replaced},
		{"payload for a placeholder", payloadFrom(`replace("PAYLOAD", "PAYLOAD", var.bootstrap_data)`), replaced},
		{
			"default of an optional attribute",
			mergedBy("var.parts[0].merge") + "variable \"parts\" {\n default = [{}]\n type = list(object({ merge = optional(string, \"" + appending + "\") }))\n}\n",
			"",
		},
		{"text that doubles", cloudInitConfig(payloadPart, cloudConfigPart(strings.Repeat("jsonencode(", 40)+`"a"`+strings.Repeat(")", 40))), "not evaluated"},
		{"script", handBuilt("  Content-Type: text/x-shellscript\n", "  cat <<EOF\n"+files), ""},
		{"template that renders itself", launchTemplate(`templatefile("${path.module}/a", {})`) + "-- module/a --\nmultipart/${templatefile(\"a\", {})}\n", "not evaluated"},
	} {
		t.Run(c.name, func(t *testing.T) {
			result, _ := mergeResult(t, c.main)
			var got []string
			for _, f := range result.Findings {
				got = append(got, fmt.Sprint(f.Severity, " ", f.Subject))
			}
			for range result.NotEvaluated {
				got = append(got, "not evaluated")
			}
			assert.Equal(t, c.want, strings.Join(got, ", "))
		})
	}
}

func TestBootstrapReplacedIsFixed(t *testing.T) {
	for name, main := range map[string]string{
		"block": cloudInitConfig(payloadPart, cloudConfigPart(ownFiles)),
		"text":  handBuilt("  Content-Type: text/cloud-config\n", "  write_files: []\n"),
	} {
		t.Run(name, func(t *testing.T) {
			result, in := mergeResult(t, main)
			require.Len(t, result.Findings, 1)
			source := in.Module.Files[0].Source
			assert.Contains(t, strings.Split(string(source), "\n")[result.Findings[0].Line-1], "write_files")
			fixed, err := fix.Apply(source, result.Findings[0].Fix.Edits)
			require.NoError(t, err)
			after := input(t, "-- module/main.tf --\n"+string(fixed), module.Terraform)
			assert.Empty(t, model.Run([]Rule{poolBootstrapReplaced()}, after).Findings, "%s", fixed)
		})
	}
}
