package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestKubernetesTooOld(t *testing.T) {
	old, newer := sample.KubeadmProvider("v1.14.2"), sample.KubeadmProvider("v1.15.0-rc.0")
	core := func(release string) string {
		return model.ExampleObject("operator.cluster.x-k8s.io/v1alpha2", "CoreProvider", "cluster-api", "spec: {version: "+release+"}\n")
	}
	behind := sample.Workers{Version: "v1.30.9"}.YAML()
	talos := strings.Replace(behind, "KubeadmConfigTemplate", "TalosConfigTemplate", 1)
	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"the provider is upgraded":   {[]string{newer, behind}, []string{old, behind}, "^error"},
		"only the base has the pool": {[]string{newer}, []string{old, behind}, "^error"},
		"or the Cluster":             {[]string{newer}, documents(old, sample.Cluster{Version: "v1.30.9"}.YAML(), sample.Classes), "^(error [^\n]*\n?){3}$"},
		"it was upgraded before":     {[]string{behind}, []string{newer, behind}, "^warning"},
		"the pool catches up":        {[]string{sample.Workers{Version: "v1.31.0"}.YAML()}, []string{newer, behind}, "^$"},
		"the provider is taken back": {[]string{old, behind}, []string{newer, behind}, "^$"},
		"only the core is seen":      {[]string{core("v1.15.0"), behind}, []string{core("v1.14.2"), behind}, "^warning"},
		"the provider stays behind":  {[]string{core("v1.15.0"), behind}, []string{core("v1.14.2"), old, behind}, "^$"},
		"another bootstrap provider": {[]string{newer, talos}, []string{old, talos}, "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/kubernetes-too-old", test.changed, test.base), name)
	}
}
