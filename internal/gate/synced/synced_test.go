package synced

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

var commits = strings.NewReplacer("OLD", strings.Repeat("a", 40), "NEW", strings.Repeat("b", 40), "LATER", strings.Repeat("c", 40))

func objects(t *testing.T, documents ...string) []*checks.Object {
	var out []*checks.Object
	for _, text := range documents {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(commits.Replace(text)), &node))
		out = append(out, checks.NewObject(node.Content[0], checks.Origin{}))
	}
	return out
}

func cluster(tool, name string) string {
	return `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: shop, namespace: prod, labels: {` +
		tool + `.toolkit.fluxcd.io/name: ` + name + `, ` + tool + `.toolkit.fluxcd.io/namespace: flux}}}`
}

func app(status string) string {
	return strings.ReplaceAll(`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop, namespace: argocd}, spec: {SOURCE},
status: {resources: [{group: cluster.x-k8s.io, kind: Cluster, namespace: prod, name: shop}], `+status+`}}`, "SOURCE", `source: {repoURL: "https://example.com/fleet", path: shop}`)
}

func fluxObject(group, kind, name, rest string) string {
	return `{apiVersion: ` + group + `.toolkit.fluxcd.io/v1, kind: ` + kind + `, metadata: {name: ` + name + `, namespace: flux, generation: 1}, ` + rest + `}`
}

func applied(name, repository, commit string) string {
	return fluxObject("kustomize", "Kustomization", name, `spec: {sourceRef: {kind: GitRepository, name: `+repository+`}},
status: {observedGeneration: 1, lastAppliedRevision: "main@sha1:`+commit+`"}`)
}

func TestPending(t *testing.T) {
	repository := func(name, url string) string {
		return fluxObject("source", "GitRepository", name, `spec: {url: "`+url+`", ref: {branch: main}}`)
	}
	release := func(version, ready string) string {
		return fluxObject("helm", "HelmRelease", "shop", `status: {observedGeneration: 1, helmChart: flux/chart, lastAttemptedRevision: `+version+`, conditions: [{type: Ready, status: "`+ready+`"}]}`)
	}
	chart := func(commit string) string {
		return fluxObject("source", "HelmChart", "chart", `spec: {sourceRef: {kind: GitRepository, name: fleet}},
status: {observedGeneration: 1, observedSourceArtifactRevision: "main@sha1:`+commit+`", artifact: {revision: 2.0.0}}`)
	}
	byArgo, byHelm := []string{cluster("none", "none")}, []string{cluster("helm", "shop")}
	byTwo := []string{cluster("kustomize", "clusters"), cluster("kustomize", "classes")}
	for name, c := range map[string]struct {
		objects, units []string
		want           string
	}{
		"Argo CD has not seen it":             {byArgo, []string{app(`sync: {status: Synced, revision: OLD, comparedTo: {SOURCE}}`)}, "Application argocd/shop has not applied bbbbbbb; it is at aaaa"},
		"Argo CD has only compared it":        {byArgo, []string{app(`sync: {status: OutOfSync, revision: NEW, comparedTo: {SOURCE}}, history: [{revision: OLD, SOURCE}]`)}, "has not applied"},
		"Argo CD fails":                       {byArgo, []string{app(`sync: {status: OutOfSync, revision: NEW}, operationState: {phase: Failed, message: denied}`)}, ": denied"},
		"Argo CD finds no difference":         {byArgo, []string{app(`sync: {status: Synced, revision: NEW, comparedTo: {SOURCE}}`)}, ""},
		"Argo CD has synced, and drifts":      {byArgo, []string{app(`sync: {status: OutOfSync, revision: NEW, comparedTo: {SOURCE}}, history: [{revision: NEW, SOURCE}]`)}, ""},
		"Argo CD is further":                  {byArgo, []string{app(`sync: {status: Synced, revision: LATER, comparedTo: {SOURCE}}, history: [{revision: NEW}, {revision: LATER}]`)}, ""},
		"a parent has edited the Application": {byArgo, []string{app(`sync: {status: Synced, revision: NEW, comparedTo: {source: {repoURL: "https://example.com/fleet", path: old}}}`)}, "latest spec"},

		"one of two Kustomizations":          {byTwo, []string{applied("clusters", "fleet", "OLD"), applied("classes", "fleet", "NEW")}, "Kustomization flux/clusters has not applied"},
		"the other is of another repository": {byTwo, []string{applied("clusters", "fleet", "NEW"), applied("classes", "platform", "OLD")}, ""},
		"two sources of one repository": {byTwo, []string{
			applied("clusters", "fleet", "NEW"), applied("classes", "again", "OLD"),
			repository("fleet", "https://example.com/team/fleet"), repository("again", "ssh://git@example.com/team/fleet.git"),
		}, "flux/classes has not applied"},
		"an unrelated Kustomization has it": {byTwo[:1], []string{applied("clusters", "fleet", "OLD"), applied("apps", "fleet", "NEW")}, "flux/clusters has not applied"},
		"an unrelated one lacks it":         {byTwo[:1], []string{applied("clusters", "fleet", "NEW"), applied("apps", "fleet", "OLD")}, ""},

		"the chart is old":        {byHelm, []string{release("2.0.0", "True"), chart("OLD")}, "has not applied"},
		"the release is old":      {byHelm, []string{release("1.0.0", "True"), chart("NEW")}, "has not installed the latest chart"},
		"the upgrade is running":  {byHelm, []string{release("2.0.0", "Unknown"), chart("NEW")}, "is not ready"},
		"the release is upgraded": {byHelm, []string{release("2.0.0", "True"), chart("NEW")}, ""},
	} {
		got, err := Pending(checks.NewBuilder().Snapshot().With(objects(t, c.units...)...), objects(t, c.objects...), "bbbbbbb", Found)
		require.NoError(t, err, name)
		assert.Contains(t, got, c.want, name)
		assert.Equal(t, c.want == "", got == "", "%s: %s", name, got)
	}
}

func TestParseCommit(t *testing.T) {
	for text, want := range map[string]Commit{"": "", "main": "", "abc123": "", "ABC1234": "abc1234", "main@sha1:abc1234": "abc1234"} {
		got, err := ParseCommit(text)
		assert.Equal(t, want, got, text)
		assert.Equal(t, want == "", err != nil, text)
	}
}
