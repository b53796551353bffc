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

func messageRules() []Rule {
	return []Rule{poolBootstrapMIMEVersion(), poolBootstrapContentType(), poolBootstrapReplaced()}
}

func userDataModule(t *testing.T, main string) *Input {
	t.Helper()
	return input(t, "-- module/main.tf --\nvariable \"bootstrap_data\" {}\nvariable \"bootstrap_format\" {}\nvariable \"other\" {}\n"+main, module.Terraform)
}

func launchTemplate(userData string) string {
	return "resource \"aws_launch_template\" \"lt\" {\n user_data = " + userData + "\n}\n"
}

// verdictOf is "warning", "not evaluated" or "".
func verdictOf(rule Rule, in *Input) string {
	result := model.Run([]Rule{rule}, in)
	var out []string
	for _, f := range result.Findings {
		out = append(out, string(f.Severity))
	}
	for _, n := range result.NotEvaluated {
		out = append(out, strings.Replace(n.ID, "unknown-value", "not evaluated", 1))
	}
	return strings.Join(out, ", ")
}

func TestMIMEVersion(t *testing.T) {
	const body = "locals {\n body = \"Content-Type: multipart/mixed; boundary=b\\n\\n--b\\n\\n${var.bootstrap_data}\\n--b--\"\n}\n"
	for userData, want := range map[string]string{
		`base64gzip(local.body)`:                                    "warning",
		`"MIME-Version: 1.0\n${local.body}"`:                        "",
		`join("\n", ["MIME-Version: 1.0", local.body])`:             "",
		`"${var.other ? "MIME-Version: 1.0\n" : ""}${local.body}"`:  "warning",
		`"${var.other}\n${local.body}"`:                             "not evaluated",
		`"\nMIME-Version: 1.0\n${local.body}"`:                      "warning",
		`trim("\nMIME-Version: 1.0\n${local.body}", "\n")`:          "",
		`provider::x::wrap(local.body)`:                             "not evaluated",
		`"Content-Type: multipart/mixed; boundary=c\n\n--c\n--c--"`: "warning, not evaluated",
	} {
		assert.Equal(t, want, verdictOf(poolBootstrapMIMEVersion(), userDataModule(t, body+launchTemplate(userData))), userData)
	}
	script := launchTemplate(`"#!/bin/sh\nContent-Type: multipart/mixed; boundary=b\n"`)
	assert.Empty(t, verdictOf(poolBootstrapMIMEVersion(), userDataModule(t, script)))
}

func TestPayloadContentType(t *testing.T) {
	for contentType, want := range map[string]string{
		`null`:                       "",
		`"text/cloud-config"`:        "warning",
		`"text/yaml"`:                "warning",
		`"application/node.eks.aws"`: "not evaluated",
		`var.other`:                  "not evaluated",
		`var.other ? "text/plain" : "text/cloud-config"`:                                           "warning",
		`var.bootstrap_format == "ignition" ? "text/cloud-config" : "text/plain"`:                  "",
		`startswith(var.bootstrap_data, "H4sI") ? "application/x-gzip" : "text/cloud-config"`:      "warning",
		`startswith(base64decode(var.bootstrap_data), "##") ? "text/jinja2" : "text/cloud-config"`: "",
		`startswith(base64decode(var.bootstrap_data), "##") ? "text/plain" : "text/cloud-config"`:  "",
	} {
		main := cloudInitConfig("part {\n content_type = " + contentType + "\n content = base64decode(var.bootstrap_data)\n}\n")
		assert.Equal(t, want, verdictOf(poolBootstrapContentType(), userDataModule(t, main)), contentType)
	}
}

func TestMessagesAreFixed(t *testing.T) {
	for name, main := range map[string]string{
		"block": cloudInitConfig(cloudConfigPart("base64decode(var.bootstrap_data)")),
		"type":  cloudInitConfig(strings.Replace(payloadPart, "text/plain", "text/yaml", 1)),
		"text":  handBuilt("", "") + launchTemplate("local.user_data"),
	} {
		t.Run(name, func(t *testing.T) {
			in := userDataModule(t, main)
			var edits []model.Edit
			for _, f := range model.Run(messageRules(), in).Findings {
				edits = append(edits, f.Fix.Edits...)
			}
			require.NotEmpty(t, edits)
			fixed, err := fix.Apply(in.Module.Files[0].Source, edits)
			require.NoError(t, err)
			assert.Empty(t, model.Run(messageRules(), input(t, "-- module/main.tf --\n"+string(fixed), module.Terraform)), "%s", fixed)
		})
	}
}

func TestATypeThatOtherPartsShareIsNotFixed(t *testing.T) {
	main := cloudInitConfig("dynamic \"part\" {\n for_each = [var.bootstrap_data, \"ntp: {}\"]\n content {\n content_type = \"text/cloud-config\"\n content = part.value\n}\n}\n")
	findings := model.Run(messageRules(), userDataModule(t, main)).Findings
	require.Len(t, findings, 1)
	assert.Empty(t, findings[0].Fix.Edits)
}

func TestUserDataSize(t *testing.T) {
	var noise strings.Builder
	for n := range 12000 {
		fmt.Fprintf(&noise, "%x\n", uint32(n*n*n)*2654435761)
	}
	files := "locals {\n large = file(\"${path.module}/large\")\n half = file(\"${path.module}/half\")\n}\n" +
		"-- module/large --\n" + strings.Repeat("a", ec2UserDataLimit) + "\n" +
		"-- module/half --\n" + strings.Repeat("a", ec2UserDataLimit/2-1) + "\n-- module/noise --\n" + noise.String()
	config := func(gzip string) string {
		return "data.cloudinit_config.node.rendered\n}\ndata \"cloudinit_config\" \"node\" {\n gzip = " + gzip + "\n" + cloudConfigPart("local.large")
	}
	for userData, want := range map[string]string{
		`base64encode(local.large)`:                                            "warning",
		`filebase64("${path.module}/large")`:                                   "warning",
		`base64encode("${local.half}${local.half}")`:                           "",
		`base64encode("${local.half}${base64encode(local.half)}")`:             "warning",
		`base64encode(yamlencode({ a = local.large }))`:                        "warning",
		`base64gzip(local.large)`:                                              "",
		`base64gzip(file("${path.module}/noise"))`:                             "warning",
		`base64encode("a ${base64gzip(local.large)}")`:                         "",
		`base64encode(replace(local.large, "/a+/", ""))`:                       "",
		`base64encode(join("", [for x in var.other : local.large]))`:           "",
		`base64encode(var.other ? local.half : "${local.half}a")`:              "",
		`var.other ? base64encode(local.large) : var.bootstrap_data`:           "warning",
		`var.other ? base64encode(local.large) : base64gzip(local.large)`:      "not evaluated",
		`base64encode("${local.half}%{ if var.other }${local.large}%{endif}")`: "not evaluated",
		config("false"): "warning",
		config("true"):  "",
	} {
		assert.Equal(t, want, verdictOf(poolUserDataSize(), userDataModule(t, launchTemplate(userData)+files)), userData)
	}
}

func TestAutoUpgrade(t *testing.T) {
	const (
		off     = "auto_upgrade = false"
		version = `trimprefix(var.kubernetes_version, "v")`
		pool    = "resource \"google_container_node_pool\""
	)
	switchable := func(byDefault string) string {
		return gkePool(off, "auto_upgrade = var.auto", version, `var.auto ? "" : `+version, pool, "variable \"auto\" {"+byDefault+"}\n"+pool)
	}
	for name, c := range map[string]struct{ files, want string }{
		"empty block":          {gkePool(off, ""), "warning"},
		"empty block before 5": {gkePool(off, "", "required_version", "required_providers {\n google = { version = \"~> 4.0\" }\n}\n required_version"), ""},
		"no version":           {gkePool(off, "", version, "null"), ""},
		"ignored version":      {gkePool("  management {\n    "+off, "lifecycle {\n ignore_changes = [version]"), ""},
		"one or the other":     {switchable("default = true"), ""},
		"unknown":              {switchable(""), "not evaluated"},
	} {
		assert.Equal(t, c.want, verdictOf(poolVersionAutoUpgrade(), input(t, c.files, module.Terraform)), name)
	}
}
