package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
)

const unsupportedVersion = "rollout/unsupported-version"

func TestVersionsThatClusterAPISupports(t *testing.T) {
	core := func(release string) string { return operatorProvider("CoreProvider", "cluster-api", release) }
	under := func(release, kubernetes string) []string {
		return []string{core(release), sample.ControlPlane{Version: kubernetes}.YAML()}
	}
	topology := func(kubernetes string) []string {
		return documents(core("v1.9.5"), sample.Cluster{Version: kubernetes}.YAML(), sample.Classes)
	}

	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"too new":                       {under("v1.7.4", "v1.31.1"), under("v1.7.4", "v1.30.4"), "^warning .*Cluster API v1.7.4 .* supports v1.24 to v1.30$"},
		"a patch release adds it":       {under("v1.8.1", "v1.31.1"), under("v1.8.0", "v1.30.4"), "^$"},
		"the one before":                {under("v1.8.0", "v1.31.1"), under("v1.8.0", "v1.30.4"), "^warning"},
		"the base has it too":           {under("v1.7.4", "v1.31.2"), under("v1.7.4", "v1.31.1"), "^$"},
		"further out":                   {under("v1.7.4", "v1.32.1"), under("v1.7.4", "v1.31.1"), "^warning"},
		"a release drops it":            {under("v1.13.2", "v1.29.4"), under("v1.12.8", "v1.29.4"), "^warning .*supports v1.30 to"},
		"on the way back":               {under("v1.13.2", "v1.29.4"), under("v1.13.2", "v1.28.4"), "^$"},
		"a release beyond the table":    {under("v1.40.0", "v1.60.0"), under("v1.40.0", "v1.59.0"), "^$"},
		"the last release without it":   {under("v1.14.5", "v1.38.0"), under("v1.14.5", "v1.37.1"), "^warning .*supports v1.31 to v1.37$"},
		"a later patch release":         {under("v1.14.6", "v1.38.0"), under("v1.14.6", "v1.37.1"), "^$"},
		"the next minor lacks it again": {under("v1.15.0", "v1.38.0"), under("v1.15.0", "v1.37.1"), "^warning .*supports v1.32 to v1.37$"},
		"a known fault says more":       {under("v1.12.7", "v1.36.1"), under("v1.12.7", "v1.35.4"), "^$"},
		"no release is shown":           {under("v1.7.4", "v1.31.1")[1:], under("v1.7.4", "v1.30.4")[1:], "^$"},
		"once for a topology":           {topology("v1.33.1"), topology("v1.32.1"), "^warning [^\n]*$"},
		"another bootstrap provider":    {append(workersOf("RKE2ConfigTemplate", "v1.33.1+rke2r1", "{}"), core("v1.9.5")), nil, "^warning"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, unsupportedVersion, test.changed, test.base), name)
	}
}

func TestVersionsThatTalosSupports(t *testing.T) {
	installer := func(release string) string {
		return "{talosVersion: v1.6, strategicPatches: ['machine: {install: {image: \"factory.example/installer/a:" + release + "\"}}']}"
	}
	at := func(kubernetes, image, config string) []string {
		objects := workersOn("HCloudMachineTemplate", "{imageName: "+image+"}", "TalosConfigTemplate", config)
		objects[0] = strings.Replace(objects[0], "v1.32.1", kubernetes, 1)
		return objects
	}

	for name, test := range map[string]struct{ image, config, want string }{
		"the name of the image":  {"talos-amd64-v1.9.5", installer("v1.10.0"), `Talos v1.9 \(according to the name of its image\) supports v1.27 to v1.32$`},
		"a later image":          {"talos-v1-10-3", "{talosVersion: v1.6}", "^$"},
		"the installer":          {"node", installer("v1.9.5"), "according to machine.install.image"},
		"a later installer":      {"node", installer("v1.10.0"), "^$"},
		"an unknown installer":   {"node", installer("custom"), "^$"},
		"only talosVersion":      {"node", "{talosVersion: v1.9}", "the machines may run a later release"},
		"a name with Kubernetes": {"talos-k8s-v1.33.1", "{}", "^$"},
	} {
		changed := at("v1.33.1", test.image, test.config)
		assert.Regexp(t, test.want, findingsOf(t, unsupportedVersion, changed, at("v1.32.1", test.image, test.config)), name)
	}

	assert.Contains(t, findingsOf(t, unsupportedVersion, at("v1.32.1", "node", "{talosVersion: v1.19}"), nil), "no minor before v1.33")
}
