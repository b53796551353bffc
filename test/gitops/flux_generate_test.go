package gitops

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
)

// generator writes one Flux Kustomization with its folder. Every choice is a function of
// the seed and the choice's name, and the second revision makes a few of them again.
type generator struct {
	seed   uint64
	edited bool
	files  map[string]string
}

// name is that of the Kustomization, its folder and its namespace.
func (g generator) name() string { return fmt.Sprintf("seed%d", g.seed) }

func (g generator) pick(choice string, options ...string) string {
	random := rand.New(rand.NewChaCha8(sha256.Sum256([]byte(g.name() + choice))))
	first, second := options[random.IntN(len(options))], options[random.IntN(len(options))]
	if g.edited && random.IntN(5) == 0 {
		return second
	}
	return first
}

// maybe returns the text one time in three.
func (g generator) maybe(choice, text string) string { return g.pick(choice, "", "", text) }

func (g generator) version(choice string) string {
	return g.pick(choice+" version", "v1.32.1", "v1.32.2", "v1.32.3")
}

func (g generator) patch(choice string) string {
	target := g.pick(choice+" target", "{kind: MachineDeployment}", `{name: ".*-a"}`, "{labelSelector: tier=gpu}")
	return "{target: " + target + ", patch: '" + g.pick(choice+" patch",
		`[{"op": "replace", "path": "/spec/template/spec/version", "value": "`+g.version(choice)+`"}]`,
		`[{"op": "add", "path": "/spec/replicas", "value": 9}]`,
		`{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: any}, spec: {template: {spec: {failureDomain: patched}}}}`,
		`{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: any}, spec: {template: {spec: {failureDomain: null}}}}`,
	) + "'}"
}

func (g generator) pool(name string, variables bool) string {
	version, replicas, zone := g.version(name), "2", g.pick(name+" zone", "a", "b")
	if variables {
		version = g.pick(name+" variable", version, "${INLINE}", `"${SHARED}"`, "${UNSET:=v1.32.7}")
		replicas = g.pick(name+" replicas", replicas, "${SIZE}", `"${SIZE}"`)
		zone = g.pick(name+" escape", zone, "a$$b", "z-${SHARED/v1./x}", "$SIZE", "${INLINE:1:6}-a")
	}
	setting := g.pick(name+" setting", "prune: disabled", "prune: Disabled", "ssa: IfNotPresent", "ssa: Ignore", "ssa: Merge", "reconcile: disabled")
	return fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: %s
  namespace: %s
  labels: {tier: %s, %s}
  annotations: {%s}
spec:
  clusterName: shop
  replicas: %s
  selector: {matchLabels: {pool: %[1]s}}
  template:
    metadata: {labels: {pool: %[1]s}}
    spec:
      clusterName: shop
      version: %[7]s
      failureDomain: %s
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: node}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: node}
`, name, g.name(), g.pick(name+" tier", "web", "gpu"), g.maybe(name+" label", g.maybe(name+" rare", fluxPrefix+setting)),
		g.maybe(name+" annotation", fluxPrefix+setting), replicas, version, zone)
}

const fluxPrefix = "kustomize.toolkit.fluxcd.io/"

// folder writes pools and a subfolder, and reports whether it wrote a kustomization.
func (g generator) folder(dir string, depth int, variables bool) bool {
	var resources []string
	for _, letter := range []string{"a", "b", "c"} {
		name := fmt.Sprintf("pool%d-%s", depth, letter)
		if letter != "a" && g.maybe(name+" absent", "yes") != "" {
			continue
		}
		file := g.pick(name+" file", name+".yaml", name+".yaml", name+".yml", "."+name+".yaml", name+".txt")
		g.files[dir+"/"+file] = g.pool(name, variables)
		if letter == "a" || g.maybe(name+" unlisted", "yes") == "" {
			resources = append(resources, file)
		}
	}
	level := strconv.Itoa(depth)
	if sub := g.pick(level+" folder", "nested", "deep/er", ".hidden"); depth < 2 && g.folder(dir+"/"+sub, depth+1, variables) {
		resources = append(resources, sub)
	}
	file := g.pick(level+" kustomization", "", "", "", "kustomization.yaml", "kustomization.yml", "Kustomization")
	if file != "" {
		g.files[dir+"/"+file] = strings.Join([]string{
			"resources: [" + strings.Join(resources, ", ") + "]",
			g.maybe(level+" prefix", "namePrefix: k-"),
			g.maybe(level+" namespace", "namespace: "+g.name()+"-other"),
			g.maybe(level+" labels", "labels: [{pairs: {team: level"+level+"}}]"),
			g.maybe(level+" patches", "patches: ["+g.patch(level)+"]"),
		}, "\n")
	}
	return file != ""
}

func (g generator) generate() {
	name := g.name()
	postBuild := g.pick("postBuild", "", fmt.Sprintf("postBuild: {substitute: {INLINE: %s}, substituteFrom: [{kind: ConfigMap, name: %s}%s]}",
		g.version("inline"), name, g.maybe("override", ", {kind: ConfigMap, name: "+name+"-override}")))
	g.folder(name, 0, postBuild != "")
	g.files["components/"+name+"/kustomization.yaml"] = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\npatches: [" + g.patch("component") + "]"
	g.files["root/"+name+".yaml"] = fmt.Sprintf(`---
{apiVersion: v1, kind: Namespace, metadata: {name: %s}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: %[1]s-other}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: %[1]s, namespace: flux-system}, data: {INLINE: v1.32.8, SHARED: %s, SIZE: "3"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: %[1]s-override, namespace: flux-system}, data: {SHARED: "v1.32.9\n"}}
`, name, g.version("shared")) + kustomization(name, postBuild, "dependsOn: [{name: gate}]",
		"prune: "+g.pick("prune", "true", "true", "true", "false"),
		g.maybe("namespace", "targetNamespace: "+name),
		g.maybe("prefix", "namePrefix: f-"),
		g.maybe("suffix", "nameSuffix: -x"),
		g.maybe("patches", "patches: ["+g.patch("flux")+", "+g.patch("flux again")+"]"),
		g.maybe("components", "ignoreMissingComponents: true\n  components: [../components/"+name+", ../missing]"),
		g.maybe("metadata", "commonMetadata: {labels: {team: flux}, annotations: {cluster.x-k8s.io/note: common, "+g.maybe("keep", fluxPrefix+"prune: disabled")+"}}"))
}
