package cli

import (
	"bytes"
	"context"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
)

// secretFiles hold a planted value wherever these commands can meet a secret:
// PLAIN(what) and DATA(what) become one, the latter in base64. Both sides of a
// comparison have other values.
const secretFiles = `-- base.yaml --
SIDE(old)
-- new.yaml --
SIDE(new)
-- module/main.tf --
terraform {
  backend "s3" {
    secret_key = "PLAIN(backend)"
  }
}
provider "aws" {
  secret_key = "PLAIN(provider)"
}
variable "bootstrap_data" {
  type    = string
  default = "PLAIN(default)"
}
variable "old_password" {
  default = "PLAIN(unused)"
}
locals {
  user_data = "PLAIN(local) ${var.bootstrap_data}"
}
resource "aws_launch_template" "lt" {
  user_data = base64encode("PLAIN(user data)${local.user_data}")
  name      = "x-${sha256(var.bootstrap_data)}-PLAIN(name)"
  bogus     = "PLAIN(bogus)
}
-- readable/main.tf --
provider "aws" {
  secret_key = "PLAIN(provider 2)"
}
variable "bootstrap_data" {
  type    = string
  default = "PLAIN(default 2)"
}
locals {
  user_data = "PLAIN(local 2) ${var.bootstrap_data}"
}
resource "aws_launch_template" "lt" {
  user_data = base64encode("PLAIN(user data 2)${local.user_data}")
}
resource "aws_autoscaling_group" "g" {
  launch_template {
    id      = aws_launch_template.lt.id
    version = aws_launch_template.lt.latest_version
  }
  tag {
    key   = "token"
    value = "PLAIN(tag)${var.bootstrap_data}"
  }
}
-- plan.json --
{"format_version": "1.2", "variables": {"bootstrap_data": {"value": "PLAIN(plan)"}}, "resource_changes": [
  {"address": "aws_autoscaling_group.g", "mode": "managed", "type": "aws_autoscaling_group", "name": "g",
   "change": {"actions": ["delete", "create"], "before": {"name": "PLAIN(plan before)"}, "after": {"name": "PLAIN(plan after)"}, "replace_paths": [["name"]]}}]}
-- pin.yaml --
apiVersion: rollout-pin.dev/v1alpha1
kind: RenderPin
metadata: {name: x}
spec: {versionFrom: {value: 1}, cases: [{name: a, renders: [base.yaml, new.yaml]}]}
`

// secretSide is one side of a comparison: a control plane and a pool whose
// machines are made with secrets, and Secrets beside them.
const secretSide = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: cp
  namespace: default
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"spec":"PLAIN(SIDE last applied)"}'
spec:
  replicas: 3
  version: v1.32.1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: cp}}}
  kubeadmConfigSpec:
    files: [{path: /etc/token, content: "PLAIN(SIDE file)"}]
    users: [{name: admin, passwd: "PLAIN(SIDE password)"}]
    preKubeadmCommands: ["login --password 'PLAIN(SIDE command)'"]
    joinConfiguration: {discovery: {bootstrapToken: {token: "PLAIN(SIDE join)"}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: workers, namespace: default}
spec: {template: {spec: {files: [{path: /etc/token, content: "PLAIN(SIDE worker file)"}], postKubeadmCommands: ["PLAIN(SIDE worker command)"]}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: md-0, namespace: default}
spec:
  clusterName: c1
  replicas: 2
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec:
      clusterName: c1
      version: v1.32.1
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: workers}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}
---
apiVersion: v1
kind: Secret
metadata: {name: cloud, namespace: default}
data: {key: DATA(SIDE data)}
stringData: {other: "PLAIN(SIDE string data)"}
`

var placeholder = regexp.MustCompile(`(PLAIN|DATA)\(([^)]*)\)`)

// in replaces the placeholders.
func (p *plant) in(text string) string {
	for _, side := range []string{"old", "new"} {
		text = strings.Replace(text, "SIDE("+side+")\n", strings.ReplaceAll(secretSide, "SIDE", side), 1)
	}
	return placeholder.ReplaceAllStringFunc(text, func(s string) string {
		m := placeholder.FindStringSubmatch(s)
		if m[1] == "DATA" {
			return p.data(m[2])
		}
		return p.value(m[2])
	})
}

// TestNoCommandShowsASecret runs the commands beside explain in every format.
func TestNoCommandShowsASecret(t *testing.T) {
	var p plant
	dir := t.TempDir()
	fixture.Unpack(t, dir, p.in(secretFiles))
	t.Chdir(dir)
	t.Setenv("HOME", dir)
	t.Setenv("KUBECONFIG", dir+"/none")
	// A render is compared value by value, so what no key gives away has to be named.
	const opaque = " --secret-path /metadata/annotations"
	for _, line := range []string{
		"check -f new.yaml --base base.yaml", "check -f new.yaml --base none", "lint readable --show-unknown", "lint module", "lint readable --plan plan.json", "lint --plan plan.json",
		"lint -f new.yaml", "render-version diff --base base.yaml --head new.yaml --base-version 1 --head-version 1" + opaque,
		"render-version diff --open-embedded --base base.yaml --head new.yaml" + opaque, "render-version check -c pin.yaml",
	} {
		command, _, _ := strings.Cut(line, " ")
		for _, format := range program.FormatNames(command) {
			var out bytes.Buffer
			args := append(strings.Fields(line), "-o", format, "-v=9")
			code := plugin.Main(context.Background(), append([]string{"kubectl-rollout_pin"}, args...), strings.NewReader(""), &out, &out)
			if broken := line == "lint module" || format == lint.CompatibleLint; !broken {
				assert.NotEqual(t, program.ExitFailed, code, "%s\n%s", strings.Join(args, " "), out.String())
			}
			p.absentFrom(t, out.String(), strings.Join(args, " "))
			if command == "check" && strings.Contains(line, "base.yaml") && format == "json" {
				assert.Contains(t, out.String(), "(changed)", "the secrets are compared")
			}
		}
	}
}

// TestSnapshotHoldsNoSecret: what leaves the machine for a check elsewhere has
// none.
func TestSnapshotHoldsNoSecret(t *testing.T) {
	var p plant
	dir := t.TempDir()
	fixture.Unpack(t, dir, p.in(secretFiles))
	t.Chdir(dir)
	var out bytes.Buffer
	require.Equal(t, program.ExitOK, plugin.Main(context.Background(), []string{"kubectl-rollout_pin", "snapshot", "-f", "new.yaml"}, strings.NewReader(""), &out, &out), out.String())
	require.NotEmpty(t, out.String())
	p.absentFrom(t, out.String(), "snapshot")
}
