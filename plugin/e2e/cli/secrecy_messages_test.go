package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// quotedClass has variables whose rules repeat the value.
const quotedClass = `apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: general, namespace: default}
spec:
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: cp}
    machineInfrastructure:
      templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: machine}
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: infra}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: config}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: machine}
  variables:
  - name: format
    required: false
    schema: {openAPIV3Schema: {type: string, format: uuid}}
  - name: whole
    required: false
    schema: {openAPIV3Schema: {type: string, maxLength: 99, x-kubernetes-validations: [{rule: "self == 'x'", messageExpression: "'no such login: ' + self"}]}}
  - name: part
    required: false
    schema: {openAPIV3Schema: {type: string, maxLength: 99, x-kubernetes-validations: [{rule: "self == 'x'", messageExpression: "'no such login: ' + self.substring(8).upperAscii()"}]}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {name: cp, namespace: default}
spec: {template: {spec: {kubeadmConfigSpec: {}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerClusterTemplate
metadata: {name: infra, namespace: default}
spec: {template: {spec: {}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: config, namespace: default}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: machine, namespace: default}
spec: {template: {spec: {FIELDS}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: default}
spec:
  clusterNetwork: {pods: {cidrBlocks: [10.0.0.0/16]}}
  topology:
    classRef: {name: general}
    version: v1.32.1
    controlPlane: {replicas: 3}
    variables: [VARIABLES]
    workers: {machineDeployments: [{class: worker, name: md-0, replicas: 3}]}
`

const quotedPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: cp, namespace: default}
spec:
  replicas: 3
  version: v1.32.1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: cp}}}
  kubeadmConfigSpec: {initConfiguration: {bootstrapTokens: [{token: "PLAIN(token)"}]}}
`

// TestNoMessageRepeatsASecret: admission quotes what it refuses, and fields of
// machines can be scripts.
func TestNoMessageRepeatsASecret(t *testing.T) {
	class := func(fields, variables string) string {
		return strings.NewReplacer("FIELDS", fields, "VARIABLES", variables).Replace(quotedClass)
	}
	for name, c := range map[string]struct{ input, says string }{
		"a format":              {class("", `{name: format, value: "PLAIN(x)"}`), "must be of type uuid"},
		"a rule with the value": {class("", `{name: whole, value: "PLAIN(x)"}`), "variables[whole]"},
		"a rule with a part":    {class("", `{name: part, value: "PLAIN(x)"}`), "variables[part]"},
		"a script":              {class(`startupScript: "curl -u a:PLAIN(x) host"`, ""), "startupScript set"},
		"a URL":                 {class(`source: "https://user:PLAIN(x)@host"`, ""), "source set"},
		"a word for a script":   {class(`userData: "PLAIN(x)"`, ""), "userData set"},
		"a bootstrap token":     {quotedPlane, "bootstrapTokens[0].token"},
	} {
		t.Run(name, func(t *testing.T) {
			var p plant
			t.Chdir(t.TempDir())
			fixture.Unpack(t, ".", "-- base.yaml --\n"+class("", "")+"-- new.yaml --\n"+p.in(c.input))
			for _, format := range program.FormatNames("check") {
				var out bytes.Buffer
				plugin.Main(context.Background(), []string{"kubectl-rollout_pin", "check", "-f", "new.yaml", "--base", "base.yaml", "-o", format}, strings.NewReader(""), &out, &out)
				p.absentFrom(t, out.String(), format)
				assert.NotContains(t, strings.ToLower(out.String()), "7f3a9c", "a part of the value")
				if format == "table" {
					assert.Contains(t, out.String(), c.says)
				}
			}
		})
	}
}
