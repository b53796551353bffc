package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCarvel(t *testing.T) {
	versioned := edit(wrappedTemplate, "  name: join\n", "  name: join\n  annotations: {kapp.k14s.io/versioned: ''}\n")
	const versioning = `#@overlay/match by=overlay.subset({"kind":"KubeadmConfigTemplate"})
---
metadata: {annotations: {kapp.k14s.io/versioned: ""}}
`
	const overlay = `#@ load("@ytt:overlay", "overlay")
#@overlay/match by=overlay.subset({"kind": "MachineDeployment"}), expects="0+"
---
spec: {template: {spec: {version: first}}}
`
	otherOverlay := edit(overlay, "MachineDeployment", "Deployment")

	for name, c := range map[string]struct {
		before, after, other string
		passes               bool
	}{
		"a template is edited":            {wrappedTemplate, second(wrappedTemplate), "", true},
		"a versioned template is edited":  {versioned, second(versioned), "", false},
		"a template becomes versioned":    {wrappedTemplate, versioned, "", false},
		"an overlay versions the kind":    {wrappedTemplate, second(wrappedTemplate), versioning, false},
		"it versions another kind":        {wrappedTemplate, second(wrappedTemplate), edit(versioning, "KubeadmConfig", "AWSMachine"), true},
		"an overlay for pools is edited":  {overlay, second(overlay), "", false},
		"an overlay for pools is added":   {"", overlay, "", false},
		"an overlay for pools is removed": {overlay, "", "", false},
		"another overlay is edited":       {otherOverlay, second(otherOverlay), "", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			repository := fileSet{"fleet/pool.yaml": wrappedPool, "overlays/kapp.yaml": c.other}
			assertGate(t, repository.with("fleet/changed.yaml", c.before), repository.with("fleet/changed.yaml", c.after), c.passes)
		})
	}
}

func TestKappCreatesAVersionedTemplate(t *testing.T) {
	const immutable = `apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: web
  namespace: fleet
spec: {template: {spec: {instanceType: first}}}
`
	pool := edit(wrappedPool, "v1beta1, kind: DockerMachineTemplate", "v1beta2, kind: AWSMachineTemplate")
	versioned := func(template string) string {
		return edit(template, "  namespace: fleet\n", "  namespace: fleet\n  annotations: {kapp.k14s.io/versioned: ''}\n")
	}
	invalid := edit(wrappedTemplate, "preKubeadmCommands: [first]", "files: [{path: /a, content: a}, {path: /a, content: b}]")
	for name, c := range map[string]struct {
		before, after string
		rules         []string
	}{
		"an update is refused":           {immutable, second(immutable), []string{"admission/refused"}},
		"a creation is accepted":         {versioned(immutable), versioned(second(immutable)), []string{"rollout/not-known"}},
		"an invalid creation is refused": {versioned(wrappedTemplate), versioned(invalid), []string{"admission/refused", "rollout/not-known"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := commitAndEdit(t,
				map[string]string{"template.yaml": c.before, "pool.yaml": pool},
				map[string]string{"template.yaml": c.after, "pool.yaml": pool})
			var rules []any
			for _, finding := range runGate(t, dir).errors() {
				rules = append(rules, finding["rule"])
			}
			assert.ElementsMatch(t, c.rules, rules)
		})
	}
}
