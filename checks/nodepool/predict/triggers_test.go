package predict

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const triggerInput = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, annotations: {hypershift.openshift.io/ec2-instance-metadata-http-tokens: optional, hypershift.openshift.io/enable-spot: "no"}}
spec:
  clusterName: demo
  replicas: 2
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.23.1-x86_64"}
  management: {upgradeType: Replace}
  platform: {type: AWS, aws: {instanceType: m5.large, resourceTags: [{key: team, value: red}]}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: demo}
spec:
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.23.5-x86_64"}
  channel: stable
  fips: false
  sshKey: {name: ssh}
  pullSecret: {name: pull}
  networking: {apiServer: {port: 6443, advertiseAddress: 172.20.0.1}}
  configuration: {apiServer: {tlsSecurityProfile: {type: Old}}, proxy: {httpProxy: "http://a"}}
  platform: {type: AWS, aws: {endpointAccess: Public}}
---
apiVersion: v1
kind: Secret
metadata: {name: ssh}
stringData: {id_rsa.pub: first}
`

func triggersOf(t *testing.T, text string) (string, []model.Reference) {
	t.Helper()
	s := snapshot(t, "in.yaml", []byte(text))
	changes, objects := Triggers(getObject(s, model.NodePoolKind, "clusters", "workers"), getObject(s, nodepool.HostedClusterKind, "clusters", "demo"))
	return strings.Join(changes, "\n"), objects
}

func TestTriggersAreWhatRolls(t *testing.T) {
	edits := map[string][2]string{
		"spec.release":            {"4.23.1", "4.23.2"},
		"replicas":                {"replicas: 2", "replicas: 3"},
		"instanceType":            {"m5.large", "m5.xlarge"},
		"resourceTags":            {"red", "blue"},
		"http-tokens":             {"optional", "required"},
		"enable-spot":             {`"no"`, `"true"`},
		"channel":                 {"stable", "fast"},
		"spec.fips":               {"fips: false", "fips: true"},
		"spec.sshKey":             {"sshKey: {name: ssh}", "sshKey: {name: other}"},
		"SSH key in Secret ssh":   {"first", "second"},
		"name of Secret pull":     {"name: pull", "name: other"},
		"apiServer.port":          {"6443", "443"},
		"advertiseAddress":        {"172.20.0.1", "172.20.0.2"},
		"tlsSecurityProfile":      {"Old", "Modern"},
		"spec.configuration.prox": {"http://a", "http://b"},
		"aws.endpointAccess":      {"Public", "Private"},
	}
	for _, base := range []string{triggerInput, strings.Replace(triggerInput, "Replace", "InPlace", 1)} {
		listed, _ := triggersOf(t, base)
		for word, edit := range edits {
			edited := textedit.First(base, edit[0], edit[1])
			changes, _ := Evaluate(&Input{New: snapshot(t, "new.yaml", []byte(edited)), Base: snapshot(t, "base.yaml", []byte(base))})
			require.Len(t, changes, 1)
			rolls := changes[0].Rolls == nodepool.Yes && changes[0].How != howNewNodesOnly
			assert.Equal(t, rolls, strings.Contains(listed, word), "%s: %v", word, changes[0].Reasons)
		}
	}
}

func TestTriggersNameTheirObjects(t *testing.T) {
	_, objects := triggersOf(t, triggerInput)
	assert.Equal(t, []model.Reference{
		{GroupKind: nodepool.SecretKind, Namespace: "clusters", Name: "ssh"}, {GroupKind: nodepool.SecretKind, Namespace: "clusters", Name: "pull"},
	}, objects)

	listed, objects := triggersOf(t, samplePool)
	assert.Contains(t, listed, "HostedCluster demo: spec.sshKey")
	assert.Empty(t, objects)

	listed, _ = triggersOf(t, strings.Replace(triggerInput, "type: AWS", "type: None", 1))
	assert.Equal(t, "nothing: the HyperShift operator manages no machines on this platform", listed)
}
