package pools

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// hostedDump is a NodePool without Secrets or a workload. Its configuration has been
// rolling since 09:00, and everything was last edited long before.
const hostedDump = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
  annotations: {hypershift.openshift.io/nodePoolCurrentConfigVersion: aaaaaaaa, hypershift.openshift.io/nodePoolPlatformMachineTemplate: t1}
  managedFields:
  - {manager: argocd, time: "2026-01-01T09:00:00Z", fieldsV1: {"f:spec": {"f:config": {}, "f:platform": {}, "f:release": {"f:image": {}}}}}
spec: {clusterName: demo, replicas: 2, config: [{name: chrony}], platform: {type: AWS}, release: {image: "example.com/ocp-release:4.19.1-multi"}}
status:
  version: 4.19.1
  conditions:
  - {type: UpdatingConfig, status: "True", lastTransitionTime: "2026-09-20T09:00:00Z"}
  - {type: UpdatingVersion, status: "False", lastTransitionTime: "2026-09-20T09:00:00Z"}
  - {type: UpdatingPlatformMachineTemplate, status: "False", message: "Target template: t2", lastTransitionTime: "2026-09-20T09:00:00Z"}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: chrony
  namespace: clusters
  managedFields: [{manager: kubectl-edit, time: "2026-01-02T09:00:00Z", fieldsV1: {"f:data": {"f:config": {}}}}]
data: {config: text}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: demo
  namespace: clusters
  managedFields: [{manager: flux, time: "2026-01-03T09:00:00Z", fieldsV1: {"f:spec": {"f:pullSecret": {}, "f:configuration": {}}}}]
spec: {pullSecret: {name: pull}, configuration: {}}
`

func TestWhyOfNodePool(t *testing.T) {
	const today = "2026-09-20"
	noConfig := []string{`UpdatingConfig, status: "True"`, `UpdatingConfig, status: "False"`}
	template := append([]string{`Template, status: "False"`, `Template, status: "True"`}, noConfig...)
	for name, test := range map[string]struct {
		edits []string
		want  string
	}{
		"the list of ConfigMaps": {[]string{"2026-01-01", today}, "configuration of NodePool workers changed by argocd"},
		"a ConfigMap":            {[]string{"2026-01-02", today}, "ConfigMap chrony changed by kubectl-edit"},
		"the HostedCluster":      {[]string{"2026-01-03", today}, "HostedCluster demo changed by flux"},
		"not a later edit":       {[]string{"2026-01-02", today, "2026-01-01T09", today + "T10"}, "ConfigMap chrony changed by kubectl-edit"},
		"edited again since":     {[]string{"2026-01-01T09", today + "T10"}, "configuration of NodePool workers changed by argocd"},
		"no edit at that time":   {nil, "payload changed"},
		"the release": {
			append([]string{"4.19.1-multi", "4.19.2-multi", `UpdatingVersion, status: "False"`, `UpdatingVersion, status: "True"`}, noConfig...),
			"spec.release.image 4.19.1 -> 4.19.2 by argocd",
		},
		"the platform":         {append([]string{"2026-01-01", today}, template...), "machine template t1 -> t2; NodePool workers changed by argocd"},
		"an unedited platform": {template, "machine template t1 -> t2"},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := manifests.Read(textedit.All(hostedDump, test.edits...))
			require.NoError(t, err)
			p := nodepool.NewFleet(s, nodepool.Parameters{Now: now}).Pools()[0]
			p.Explain()
			var got []string
			for _, c := range WhyOfNodePool(p) {
				text := c.String()
				if c.By != nil {
					text += " by " + c.By.Manager
				}
				got = append(got, text)
			}
			assert.Equal(t, test.want, strings.Join(got, "; "))
			assert.Equal(t, nodepool.Undetermined, p.State)
			assert.Equal(t, nodepool.Yes, p.Rolls())
			assert.Contains(t, p.Headline(), "The pool is rolling")
		})
	}
}
