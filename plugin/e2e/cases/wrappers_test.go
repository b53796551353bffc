package cases

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

const (
	wrappedPool = `apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: web
  namespace: fleet
spec:
  clusterName: shop
  replicas: 3
  selector: {matchLabels: {}}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap:
        configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: join}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: web}
`
	wrappedNodePool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: fleet}
spec:
  clusterName: shop
  replicas: 3
  management: {upgradeType: Replace}
  platform: {type: KubeVirt, kubevirt: {}}
  release: {image: "example.com/release:4.18.1"}
`
	wrappedTemplate = `apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata:
  name: join
  namespace: fleet
spec:
  template:
    spec:
      preKubeadmCommands: [first]
`
	classOfTemplate = `apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata: {name: small, namespace: fleet}
spec:
  workers:
    machineDeployments:
    - class: default
      template:
        bootstrap:
          ref: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: join}
        infrastructure:
          ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: web}
`
)

func edit(text string, pairs ...string) string { return textedit.All(text, pairs...) }

func second(text string) string { return edit(text, "first", "second") }

func indented(text string, by int) string {
	return strings.ReplaceAll("\n"+strings.TrimSpace(text), "\n", "\n"+strings.Repeat(" ", by)) + "\n"
}

func inWork(manifest string) string {
	return "apiVersion: example.com/v1\nkind: Work\nmetadata: {name: work, namespace: fleet}\n" +
		"spec:\n  deleteOption: {propagationPolicy: Orphan}\n  workload:\n    manifests:\n    -" + indented(manifest, 6)
}

func inConfigMap(name, text string) string {
	return fmt.Sprintf("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, namespace: fleet}\ndata:\n  apply: |", name) + indented(text, 4)
}

func inSecret(text string) string {
	return "apiVersion: v1\nkind: Secret\nmetadata: {name: a, namespace: fleet}\ndata:\n  apply: " + base64.StdEncoding.EncodeToString([]byte(text)) + "\n"
}

func TestWrappers(t *testing.T) {
	script := func(manifests ...string) string {
		return "kubectl apply -f - <<EOF\n" + strings.Join(manifests, "EOF\nkubectl apply -f - <<EOF\n") + "EOF\n"
	}
	grown := func(text string) string { return edit(text, "replicas: 3", "replicas: 5") }
	work, nodePoolWork, poolText := inWork(wrappedPool), inWork(wrappedNodePool), inConfigMap("a", wrappedPool)
	plainSecret := edit(poolText, "kind: ConfigMap", "kind: Secret", "\ndata:", "\nstringData:")
	template := inConfigMap("a", wrappedTemplate)
	computed := inConfigMap("a", script(edit(wrappedTemplate, "name: join", "name: ${NAME}")))
	withPool := inConfigMap("a", script(wrappedPool, wrappedTemplate))
	variablePool := edit(wrappedPool, "name: join", "name: '{{ .name }}'")
	withVariable := inWork(variablePool)
	otherName := inConfigMap("a", edit(wrappedTemplate, "name: join", "name: other"))
	const topology = "apiVersion: cluster.x-k8s.io/v1beta1\nkind: Cluster\nmetadata: {name: b, namespace: fleet}\nspec: {topology: {class: far, version: v1.33.2}}\n"

	for name, c := range map[string]struct {
		before, after string
		// others are unchanged.
		others []string
		passes bool
	}{
		"a pool grows":                     {work, grown(work), nil, true},
		"a pool in a text grows":           {poolText, grown(poolText), nil, true},
		"a NodePool grows":                 {nodePoolWork, grown(nodePoolWork), nil, true},
		"a pool gets a label":              {work, edit(work, "  name: web\n", "  name: web\n        labels: {team: a}\n"), nil, true},
		"a pool shrinks":                   {grown(work), work, nil, false},
		"a NodePool shrinks":               {grown(nodePoolWork), nodePoolWork, nil, false},
		"a pool is upgraded":               {poolText, edit(poolText, "v1.33.2", "v1.33.3"), nil, false},
		"a NodePool is upgraded":           {nodePoolWork, edit(nodePoolWork, "4.18.1", "4.18.2"), nil, false},
		"a pool is renamed":                {work, edit(work, "  name: web\n", "  name: www\n"), nil, false},
		"the wrapper changes too":          {work, edit(grown(work), "Orphan", "Foreground"), nil, false},
		"a pool with a variable grows":     {withVariable, grown(withVariable), nil, false},
		"a pool is defined outside too":    {work, grown(work), []string{edit(wrappedPool, "v1.33.2", "v1.33.3")}, false},
		"a pool appears":                   {"", work, nil, false},
		"a pool goes":                      {work, "", nil, false},
		"a pool in a Secret is upgraded":   {inSecret(wrappedPool), inSecret(edit(wrappedPool, "v1.33.2", "v1.33.3")), nil, false},
		"a pool in stringData is upgraded": {plainSecret, edit(plainSecret, "v1.33.2", "v1.33.3"), nil, false},
		"a pool in stringData grows":       {plainSecret, grown(plainSecret), nil, true},
		"a pool in a Secret grows":         {inSecret(wrappedPool), inSecret(grown(wrappedPool)), nil, true},
		"a pool in a Secret shrinks":       {inSecret(grown(wrappedPool)), inSecret(wrappedPool), nil, false},
		"the Secret changes too":           {inSecret(wrappedPool) + "  b: YQ==\n", inSecret(grown(wrappedPool)) + "  b: Yg==\n", nil, false},
		"a Secret hides a variable":        {inSecret(variablePool), inSecret(grown(variablePool)), nil, false},
		"a Secret with a pool goes":        {inSecret(wrappedPool), "", nil, false},
		"a Secret without a pool changes":  {inSecret("first"), inSecret("second"), []string{wrappedPool}, true},
		"a template in a Secret changes":   {inSecret(wrappedTemplate), inSecret(second(wrappedTemplate)), []string{wrappedPool}, true},
		"a template moves in":              {wrappedTemplate, second(template), []string{wrappedPool}, true},
		"a template changes":               {template, second(template), []string{wrappedPool}, true},
		"a script is replaced":             {computed, edit(second(computed), "name: a,", "name: b,"), []string{wrappedPool}, true},
		"a template goes":                  {template, "", []string{wrappedPool}, false},
		"another template moves in":        {wrappedTemplate, otherName, []string{wrappedPool}, false},
		"a template without users":         {template, second(template), nil, false},
		"a template of a class":            {template, second(template), []string{wrappedPool, classOfTemplate}, false},
		"a script, and a class":            {computed, second(computed), []string{wrappedPool, classOfTemplate}, false},
		"a template of a wrapped class":    {template, second(template), []string{wrappedPool, inWork(classOfTemplate)}, false},
		"a template, and a far class":      {template, second(template), []string{wrappedPool, topology}, false},
		"a script that also has a pool":    {withPool, edit(withPool, "v1.33.2", "v1.33.3"), []string{wrappedPool}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			before, after := map[string]string{"changed.yaml": c.before}, map[string]string{"changed.yaml": c.after}
			for i, text := range c.others {
				file := fmt.Sprintf("other-%d/object.yaml", i)
				before[file], after[file] = text, text
			}
			dir := commitAndEdit(t, before, after)
			for _, flags := range [][]string{nil, {"--changed-only"}} {
				report := runGate(t, dir, flags...)
				assert.Equal(t, c.passes, report.code == 0, "%v: %v", flags, report.errors())
			}
		})
	}
}
