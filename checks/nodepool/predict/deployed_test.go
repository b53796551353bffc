package predict

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// refusedRelease reads a recorded pool whose release was refused, and the manifests that take it back.
func refusedRelease(t *testing.T) (base, manifests string) {
	t.Helper()
	const dir = "../../../testdata/cases/check-nodepool/refused-release-taken-back-a/"
	dump, err := os.ReadFile(dir + "dump.yaml")
	require.NoError(t, err)
	fresh, err := os.ReadFile(dir + "new.yaml")
	require.NoError(t, err)
	return string(dump), string(fresh)
}

func onlyChange(t *testing.T, base, manifests string) Change {
	t.Helper()
	changes, _ := Evaluate(&Input{Base: snapshot(t, "base", []byte(base)), New: snapshot(t, "new", []byte(manifests))})
	require.Len(t, changes, 1)
	return changes[0]
}

func TestTakingBackReleaseKeepsOtherEdits(t *testing.T) {
	const size = "instanceType: m6i.xlarge"
	const added = size + "\n      "
	for name, c := range map[string]struct {
		from, to string
		want     nodepool.Answer
		reason   string
	}{
		"nothing else":   {size, size, nodepool.No, "also changed the machine configuration"},
		"tags":           {size, added + "resourceTags: [{key: a, value: b}]", nodepool.No, "still deployed"},
		"instance type":  {size, "instanceType: m6i.4xlarge", nodepool.Yes, "aws.instanceType differs"},
		"image":          {size, added + "ami: ami-1", nodepool.Yes, "aws.ami differs"},
		"volume":         {size, added + "rootVolume: {size: 99}", nodepool.Yes, "rootVolume.size differs"},
		"security group": {size, added + "securityGroups: [{id: sg-2}]", nodepool.Unknown, "deployed machine template"},
		"new ConfigMap":  {"06:55:56Z', name: motd", "07:00:04Z', name: motd", nodepool.Unknown, "already have the pool's configuration"},
		"no template":    {"\nkind: AWSMachineTemplate", "\nkind: Other", nodepool.No, "also changed the machine template"},
	} {
		t.Run(name, func(t *testing.T) {
			base, manifests := refusedRelease(t)
			require.Contains(t, base, c.from)

			got := onlyChange(t, strings.Replace(base, c.from, c.to, 1), strings.Replace(manifests, c.from, c.to, 1))
			require.Equal(t, c.want, got.Rolls, got.Reasons)
			require.Contains(t, strings.Join(got.Reasons, "\n"), c.reason)
		})
	}
}

const deployedToken = `---
apiVersion: v1
kind: Secret
metadata:
  name: token-workers-25042e20
  namespace: clusters-shop
  annotations: {hypershift.openshift.io/nodePool: clusters/workers}
`

func TestTakingBackReleaseReadsDeployedPayload(t *testing.T) {
	base, manifests := refusedRelease(t)
	motd := getObject(snapshot(t, "base", []byte(base)), nodepool.ConfigMapKind, "clusters", "motd").Find("data", "config").Text()
	const core = "kind: MachineConfig\nmetadata: {name: 99-worker-ssh}\n---\n"

	for deployed, want := range map[string]nodepool.Answer{
		core + motd: nodepool.No,
		core:        nodepool.Unknown,
		core + motd + "---\nkind: KubeletConfig\n": nodepool.Unknown,
	} {
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		_, err := w.Write([]byte(deployed))
		require.NoError(t, err)
		require.NoError(t, w.Close())

		data := "data: {config: " + base64.StdEncoding.EncodeToString(packed.Bytes()) + "}\n"
		got := onlyChange(t, base+deployedToken+data, manifests)
		require.Equal(t, want, got.Rolls, deployed)
	}
}

func TestUncomparablePlatformFieldGoesByItsLastWrite(t *testing.T) {
	const size = "instanceType: m6i.xlarge"
	const withField = size + "\n      newField: a"

	for written, want := range map[string]nodepool.Answer{"06:55:56": nodepool.No, "07:00:04": nodepool.Unknown} {
		base, manifests := refusedRelease(t)
		managers := "\n  managedFields: [{manager: flux, time: '2026-12-29T" + written + "Z', fieldsV1: {'f:spec': {'f:platform': {}}}}]"
		base = strings.Replace(base, "  generation: 9", "  generation: 9"+managers, 1)

		got := onlyChange(t, textedit.First(base, size, withField), textedit.First(manifests, size, withField))
		require.Equal(t, want, got.Rolls, got.Reasons)
	}
}

func TestOnlyPoolsWithMachinesStopAtTheWorkload(t *testing.T) {
	const pool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: clusters}
spec:
  management: {upgradeType: InPlace, inPlace: {maxUnavailable: "2"}}
  platform: `

	for platform, stops := range map[string]int{"{type: Agent}": 1, "{type: None}": 0, "{type: IBMCloud, ibmcloud: {providerType: UPI}}": 0} {
		in := reconcile.Input{Pool: snapshot(t, "new", []byte(pool+platform)).All()[0]}
		require.Len(t, reconcile.Stops(in), stops, platform)
	}
}

func TestUncomparableTemplateGoesByItsAnnotationsToo(t *testing.T) {
	const size = "instanceType: m6i.xlarge"
	const withField = size + "\n      newField: a"
	const managers = `
  managedFields:
  - {manager: flux, time: '2026-12-29T06:55:56Z', fieldsV1: {'f:spec': {'f:platform': {}}}}
  - {manager: kubectl, time: '2026-12-29T07:00:04Z', fieldsV1: {'f:metadata': {'f:annotations': {'f:` + httpTokensAnnotation + `': {}}}}}`

	base, manifests := refusedRelease(t)
	base = strings.Replace(base, "  generation: 9", "  generation: 9"+managers, 1)

	got := onlyChange(t, textedit.First(base, size, withField), textedit.First(manifests, size, withField))
	require.Equal(t, nodepool.Unknown, got.Rolls, got.Reasons)
}
