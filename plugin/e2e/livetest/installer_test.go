package livetest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

const installedOperator = `apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: hypershift}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      containers:
      - {name: operator, image: "example.com/hypershift-operator:v0.1.80", args: [run, --registry-overrides=a=old]}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: customer}
spec: {clusterName: shop, replicas: 2, platform: {type: AWS}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: managements.k0rdent.mirantis.com}
spec:
  group: k0rdent.mirantis.com
  scope: Cluster
  names: {kind: Management, plural: managements}
  versions:
  - {name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`

// The manifests take a mirror, or a release of k0rdent.
const (
	installerJob = `apiVersion: batch/v1
kind: Job
metadata: {name: install, namespace: hypershift}
spec:
  template:
    spec:
      containers:
      - name: install
        image: example.com/hypershift-operator:v0.1.80
        command: [sh, -c, "hypershift install --hypershift-image example.com/hypershift-operator:v0.1.80 --registry-overrides a=%s"]
`
	installerFlags = `apiVersion: v1
kind: ConfigMap
metadata: {name: hypershift-operator-install-flags, namespace: managed}
data: {installFlagsToAdd: --registry-overrides a=%s}
`
	k0rdentManagement = `apiVersion: k0rdent.mirantis.com/v1beta1
kind: Management
metadata: {name: kcm}
spec: {release: %s}
`
)

func TestInstallersAgainstACluster(t *testing.T) {
	p := startOwn(t)
	require.NoError(t, p.apply(installedOperator+"---\n"+fmt.Sprintf(installerFlags, "old")))
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		assert.NoError(c, p.apply(fmt.Sprintf(k0rdentManagement, "kcm-1-4-0")))
	}, patience, 20*time.Millisecond)

	const releasedRole = "testdata/roles-aba6c137/check.yaml"
	role, err := os.ReadFile(releasedRole)
	require.NoError(t, err)
	// The roles of the first releases could not get Deployments.
	oldestRole := filepath.Join(t.TempDir(), "role.yaml")
	require.NoError(t, os.WriteFile(oldestRole, []byte(textedit.First(string(role), "  - deployments\n", "  - controllerrevisions\n")), 0o600))

	current := userNamed(t, p, "current", "../../../gitops/rbac/check.yaml")
	released := userNamed(t, p, "released", releasedRole)
	oldest := userNamed(t, p, "oldest", oldestRole)

	for _, test := range []struct {
		name, account, manifest, value string
		wantCode                       int
		// wantAtRisk is the number of machines that may roll.
		wantAtRisk     int
		wantDeniedKind string
		wantVersions   []string
	}{
		{name: "an unchanged Job", account: released, manifest: installerJob, value: "old"},
		{name: "a changed Job", account: released, manifest: installerJob, value: "new", wantCode: 1, wantAtRisk: 2},
		{name: "a changed Job with the current role", account: current, manifest: installerJob, value: "new", wantCode: 1, wantAtRisk: 2},
		{name: "an unreadable Deployment", account: oldest, manifest: installerJob, value: "new", wantDeniedKind: "Deployment.apps"},
		{name: "unchanged flags", account: released, manifest: installerFlags, value: "old"},
		{name: "changed flags", account: released, manifest: installerFlags, value: "new", wantCode: 1, wantAtRisk: 2},
		{name: "a new release", account: current, manifest: k0rdentManagement, value: "kcm-1-5-0", wantCode: 1, wantVersions: []string{"v1.4.0", "v1.5.0"}},
		{name: "an unreadable Management", account: released, manifest: k0rdentManagement, value: "kcm-1-5-0", wantDeniedKind: "Management"},
	} {
		t.Run(test.name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "new.yaml")
			require.NoError(t, os.WriteFile(file, fmt.Appendf(nil, test.manifest, test.value), 0o600))

			got := run(t, "check", "-f", file, "--no-rollout", "-o", "json", "--kubeconfig", test.account)
			assert.Equal(t, test.wantCode, got.code, got.out+got.errOut)
			for _, version := range test.wantVersions {
				assert.Contains(t, got.out, version)
			}

			report := decodeReport(t, got.out)
			atRisk := 0
			for _, pool := range report.NodePools {
				assert.Equal(t, "unknown", pool.Rolls)
				atRisk += pool.Machines
			}
			assert.Equal(t, test.wantAtRisk, atRisk, got.out)
			if test.wantDeniedKind == "" {
				assert.Empty(t, report.deniedReads())
			} else {
				assert.Contains(t, report.deniedReads()["controller-release"], test.wantDeniedKind, got.out)
			}
		})
	}
}
