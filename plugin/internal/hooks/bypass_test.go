package hooks

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestBypassesOfAHelmRelease(t *testing.T) {
	const (
		fromRepository = "chart: {spec: {sourceRef: {kind: HelmRepository, name: charts}, version: "
		fromSource     = "chartRef: {kind: OCIRepository, name: chart}"
		inline         = "chart: {kind: OCIRepository, spec: {url: 'oci://example.com/pool', ref: "
	)
	for _, c := range []struct{ release, ref, want string }{
		{release: fromRepository + "v1.2.3}}"},
		{release: fromRepository + "'1.2'}}", want: "version range"},
		{release: fromRepository + "''}}", want: `version range "*"`},
		{release: fromSource, ref: "tag: 1.2.3_build"},
		{release: fromSource, ref: "tag: stable, digest: 'sha256:00'"},
		{release: fromSource, ref: "tag: stable", want: "can change without a commit"},
		{release: fromSource, ref: "tag: 1.2.3, semver: 1.x", want: "can change without a commit"},
		{release: inline + "{tag: 1.2.3}}}"},
		{release: inline + "{semver: 1.x, digest: 'sha256:00'}}}"},
		{release: inline + "{semver: 1.x}}}", want: "inline OCI chart"},
		{release: inline + "{}}}", want: "inline OCI chart"},
		{release: "chart: {spec: {sourceRef: {kind: GitRepository, name: fleet}}}", want: "reads the checked source directly"},
		{release: fromRepository + "1.2.3}}, valuesFrom: [{kind: ConfigMap, name: values}]", want: "Kustomization ns/root applies without passing this preflight"},
	} {
		read := readerOf(t, liveFlux+`
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: pool, namespace: ns}
spec: {`+c.release+`}
status: {inventory: {entries: [{id: ns_a_cluster.x-k8s.io_MachineDeployment}]}}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: chart, namespace: ns}
spec: {ref: {`+c.ref+`}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: values, namespace: ns, labels: {kustomize.toolkit.fluxcd.io/name: root, kustomize.toolkit.fluxcd.io/namespace: ns}}`)
		units := lists.Map([]model.Reference{KustomizationRef("ns", "clusters"), reference(wellknown.FluxHelmGroup, "HelmRelease", "ns", "pool")}, func(ref model.Reference) *model.Object {
			unit, err := read.Require(t.Context(), ref)
			require.NoError(t, err)
			return unit
		})
		found, err := (&BypassFinder{read: read}).FluxBypasses(t.Context(), units, KustomizationRef("ns", "preflight"))
		require.NoError(t, err)
		if c.want == "" {
			require.Empty(t, found, c)
			continue
		}
		require.Len(t, found, 1, c)
		require.Contains(t, found[0].Problem, c.want)
	}
}

func TestBypassesThroughPinnedSources(t *testing.T) {
	const (
		chartRef       = "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, spec: {chartRef: {kind: %s, name: pool}}"
		chartInRelease = "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, spec: {chart: {spec: {version: 1.2.3, sourceRef: {kind: %s, name: pool}}}}"
		nested         = "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, spec: {sourceRef: {kind: %s, name: pool}}"
	)
	sourceSpecs := map[string]string{
		"HelmChart":      "{version: 1.2.3, sourceRef: {kind: HelmRepository, name: pool}}",
		"HelmRepository": "{url: 'https://charts.example.com'}",
		"OCIRepository":  "{ref: {tag: 1.2.3}}",
		"GitRepository":  "{ref: {tag: v1.2.3}}",
	}
	for _, test := range []struct {
		name, child, sourceKind, appliedBy string
		wantWarning                        bool
	}{
		{"a HelmChart of the parent", chartRef, "HelmChart", "root", true},
		{"a HelmChart of the checked Kustomization", chartRef, "HelmChart", "clusters", false},
		{"an OCIRepository of the parent", chartRef, "OCIRepository", "root", true},
		{"a HelmRepository of the parent", chartInRelease, "HelmRepository", "root", false},
		{"a GitRepository of the parent", nested, "GitRepository", "root", true},
	} {
		t.Run(test.name, func(t *testing.T) {
			stream := liveFlux
			for kind, spec := range sourceSpecs {
				stream += fmt.Sprintf(`
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: %s
metadata: {name: pool, namespace: ns, labels: {kustomize.toolkit.fluxcd.io/name: %s, kustomize.toolkit.fluxcd.io/namespace: ns}}
spec: %s`, kind, test.appliedBy, spec)
			}
			read := readerOf(t, stream)
			checked, err := read.Require(t.Context(), KustomizationRef("ns", "clusters"))
			require.NoError(t, err)
			var node yaml.Node
			require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, test.child+`, metadata: {name: pool, namespace: ns},
  status: {inventory: {entries: [{id: ns_a_cluster.x-k8s.io_MachineDeployment}]}}}`, test.sourceKind), &node))
			child := model.NewObject(node.Content[0], model.Origin{})

			found, err := (&BypassFinder{read: read}).FluxBypasses(t.Context(), []*model.Object{checked, child}, KustomizationRef("ns", "preflight"))

			require.NoError(t, err)
			if !test.wantWarning {
				require.Empty(t, found)
				return
			}
			require.Len(t, found, 1)
			require.True(t, found[0].IsWarning)
			require.Contains(t, found[0].Problem, test.sourceKind+" ns/pool, which Kustomization ns/root applies")
		})
	}
}
