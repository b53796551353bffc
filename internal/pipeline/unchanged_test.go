package pipeline_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhenAnEditOfPoolsIsCompleteWithoutRemoteCharts(t *testing.T) {
	network := pipelinetest.Object(manifest.Cluster, "name: prod", "infrastructureRef: {apiGroup: "+infrastructure+", kind: DockerCluster, name: absent}")
	controlPlane := pipelinetest.Object(checks.GroupKind{Group: "controlplane.cluster.x-k8s.io", Kind: "KubeadmControlPlane"}, "name: prod", "replicas: 1")
	encrypted := pool("workers", "replicas: 1, template: {spec: {version: 'ENC[AES256_GCM,data:one,type:str]'}}")
	elsewhere := fluxKustomization("elsewhere", "path: ./elsewhere, kubeConfig: {secretRef: {name: other-cluster}}")
	for name, tc := range map[string]struct {
		files    string
		edit     [2]string
		complete bool
	}{
		"the network of the Cluster is missing": {fleet(workers + template + network), addReplica, true},
		"the pool names no Cluster":             {fleet(pool("workers", "replicas: 1")), addReplica, true},

		"not for a new pool":                     {fleet(template + cluster), [2]string{cluster, cluster + workers}, false},
		"not for a control plane":                {fleet(controlPlane), addReplica, false},
		"not for a pool that is defined twice":   {fleet(workers+template+cluster+fluxKustomization("again", "path: ./again")) + file("again/a.yaml", workers), addReplica, false},
		"not for an encrypted value":             {fleet(encrypted), [2]string{"data:one", "data:two"}, false},
		"not for the labels of a Cluster":        {fleet(classCluster + class + template), [2]string{"name: prod", "name: prod, labels: {a: b}"}, false},
		"not for the rest of a Cluster's spec":   {fleet(classCluster + class + template), [2]string{"topology:", "paused: true, topology:"}, false},
		"not if the template goes elsewhere":     {fleet(workers+cluster+elsewhere) + file("elsewhere/a.yaml", template), addReplica, false},
		"not if the old template was not there":  {fleet(strings.Replace(workers, "small", "absent", 1) + template + cluster), [2]string{"absent", "small"}, false},
		"not if the new template is not at hand": {fleet(workers + template + cluster), [2]string{"small", "absent"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			options := pipelinetest.Options()
			options.Remote = pipelinetest.Published(t, map[string]string{"other": configMap("settings")})
			base, head := edited(t, tc.files, tc.edit)
			assert.Equal(t, tc.complete, !rendersOther(t, options, base, head))
		})
	}
}
