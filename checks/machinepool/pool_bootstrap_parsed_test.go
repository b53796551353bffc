package machinepool

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// TestPieces: the payload may be wrapped into lines in any words, as long as all
// of it arrives in order. Taking characters out, replacing and decoding are edits.
func TestPieces(t *testing.T) {
	const (
		whole  = ""
		edited = "warning pool/bootstrap-parsed"
	)
	for payload, want := range map[string]string{
		`join("\n", regexall(".{1,76}", var.bootstrap_data))`:                                                  whole,
		`join("\n", regexall("(?s).{1,64}", var.bootstrap_data))`:                                              whole,
		`join("\r\n", regexall("[A-Za-z0-9+/=]{1,76}", var.bootstrap_data))`:                                   whole,
		`join("\n", regexall("\\S{1,60}", var.bootstrap_data))`:                                                whole,
		`join("\n", [for c in chunklist(split("", var.bootstrap_data), 76) : join("", c)])`:                    whole,
		`join("\n", [for n in range(0, length(var.bootstrap_data), 76) : substr(var.bootstrap_data, n, 76)])`:  whole,
		`replace(var.bootstrap_data, "/(.{76})/", "$1\n")`:                                                     whole,
		`replace(var.bootstrap_data, "/.{1,76}/", "$0\n")`:                                                     whole,
		`trimspace(var.bootstrap_data)`:                                                                        whole,
		`chomp(var.bootstrap_data)`:                                                                            whole,
		`trimsuffix(var.bootstrap_data, "\n")`:                                                                 whole,
		`format("%s", var.bootstrap_data)`:                                                                     whole,
		`"${var.bootstrap_data}\n"`:                                                                            whole,
		`join("\n", [for l in regexall(".{1,76}", var.bootstrap_data) : "  ${l}"])`:                            whole,
		`join("", regexall(".", var.bootstrap_data))`:                                                          whole,
		`join("\n", regexall(".{1,76}", base64encode(indent(2, base64decode(var.bootstrap_data)))))`:           whole,
		`base64encode(replace(base64decode(var.bootstrap_data), "\n", "\n  "))`:                                whole,
		`base64encode(join("\n    ", split("\n", base64decode(var.bootstrap_data))))`:                          whole,
		`base64encode(join("", concat(["#!/bin/sh\n"], regexall("(?s).", base64decode(var.bootstrap_data)))))`: whole,
		`join("\n", local.lines)`:                                                                              whole,

		`regexall(".{1,76}", var.bootstrap_data)[1]`:                                               edited,
		`join("\n", reverse(regexall(".{1,76}", var.bootstrap_data)))`:                             edited,
		`join("\n", slice(regexall(".{1,76}", var.bootstrap_data), 1, 4))`:                         edited,
		`join(",", regexall(".{1,76}", var.bootstrap_data))`:                                       edited,
		`join("\n", regexall("[A-Za-z0-9]{1,76}", var.bootstrap_data))`:                            edited,
		`join("\n", regexall("token|.{1,76}", var.bootstrap_data))`:                                edited,
		`replace(var.bootstrap_data, "=", "")`:                                                     edited,
		`base64encode(replace(base64decode(var.bootstrap_data), "__LABELS__", "a"))`:               edited,
		`base64encode(join("", split("\n", base64decode(var.bootstrap_data))))`:                    edited,
		`base64encode(yamlencode(yamldecode(base64decode(var.bootstrap_data))))`:                   edited,
		`base64encode(jsonencode(merge(jsondecode(base64decode(var.bootstrap_data)), { a = 1 })))`: edited,
		`base64encode(regex("(?s)runcmd.*", base64decode(var.bootstrap_data)))`:                    edited,
		`trim(var.bootstrap_data, "=")`:                                                            edited,
		`join("\n", [for l in regexall(".{1,76}", var.bootstrap_data) : upper(l)])`:                edited,
		`join("\n", [for c in split("", var.bootstrap_data) : c if c != "="])`:                     edited,
		`strrev(var.bootstrap_data)`:                                                               edited,
	} {
		t.Run(payload, func(t *testing.T) {
			files := googlePool("payload = var.bootstrap_data", "payload = "+payload) +
				"-- module/lines.tf --\nlocals { lines = regexall(\".{1,76}\", var.bootstrap_data) }\n"
			got := judged(Evaluate(input(t, files, module.Terraform)).Findings, nil)
			if want == whole {
				assert.Empty(t, got)
			} else {
				assert.Contains(t, got, want)
			}
		})
	}
}

// TestMarksOfThePayload: a version, a digest or a trigger is no payload, whatever
// it is made of.
func TestMarksOfThePayload(t *testing.T) {
	const stored = "-- module/store.tf --\nresource \"aws_ssm_parameter\" \"p\" {\n  name = \"p\"\n  tags = var.captf_tags\n  type = \"SecureString\"\n  "
	for arguments, edited := range map[string]bool{
		"value_wo = var.bootstrap_data\n  value_wo_version = parseint(substr(sha256(var.bootstrap_data), 0, 8), 16)":       false,
		"value_wo = var.bootstrap_data\n  value_wo_version = length(regexall(\"[a-f]\", var.bootstrap_data))":              false,
		"value_wo = var.bootstrap_data\n  value_wo_version = sum([for c in split(\"1\", var.bootstrap_data) : length(c)])": false,
		"value = var.bootstrap_data":                                                                           false,
		"value_wo = upper(var.bootstrap_data)\n  value_wo_version = 1":                                         true,
		"value = regex(\"token .*\", base64decode(var.bootstrap_data))":                                        true,
		"value = jsonencode({ token = yamldecode(base64decode(var.bootstrap_data)).runcmd, version = \"1\" })": true,
	} {
		t.Run(arguments, func(t *testing.T) {
			got := judged(Evaluate(input(t, awsPool()+stored+arguments+"\n}\n", module.Terraform)).Findings, nil)
			assert.Equal(t, edited, slices.Contains(got, "warning pool/bootstrap-parsed"), "%v", got)
		})
	}
}
