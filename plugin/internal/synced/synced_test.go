package synced

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var commits = strings.NewReplacer("OLD", strings.Repeat("a", 40), "NEW", strings.Repeat("b", 40), "LATER", strings.Repeat("c", 40))

func objects(t *testing.T, documents ...string) []*model.Object {
	var out []*model.Object
	for _, text := range documents {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(commits.Replace(text)), &node))
		out = append(out, model.NewObject(node.Content[0], model.Origin{}))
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
		"a parent has edited the Application": {byArgo, []string{app(`sync: {status: Synced, revision: NEW, comparedTo: {source: {repoURL: "https://example.com/fleet", path: old}}}`)}, "has not been refreshed"},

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
		got := ask(t, &Follower{Commit: "bbbbbbb"}, AllPoolsExist, c.objects, c.units...)
		assert.Contains(t, got.Reason, c.want, name)
		assert.Equal(t, c.want == "", got.State == Applied, "%s: %+v", name, got)
	}
}

func ask(t *testing.T, f *Follower, scope PoolScope, pools []string, units ...string) Answer {
	t.Helper()
	got, err := f.Check(Input{Snapshot: model.NewBuilder().Snapshot().With(objects(t, units...)...), Objects: objects(t, pools...), Scope: scope})
	require.NoError(t, err)
	return got
}

// ofRoot labels an object as applied by the Kustomization root.
func ofRoot(text string) string {
	return textedit.First(text, "generation:", "labels: {kustomize.toolkit.fluxcd.io/name: root, kustomize.toolkit.fluxcd.io/namespace: flux}, generation:")
}

func TestStates(t *testing.T) {
	root := []string{applied("root", "fleet", "NEW"), fluxObject("source", "GitRepository", "fleet", `spec: {url: "https://example.com/fleet", ref: {branch: main}}`)}
	other := func(url, ref, rest string) string {
		return ofRoot(fluxObject("source", "GitRepository", "other", `spec: {url: "`+url+`", ref: {`+ref+`}}, status: {observedGeneration: 1, `+rest+`}`))
	}
	child := ofRoot(applied("clusters", "other", "OLD"))
	at := func(commit string) string { return `artifact: {revision: "main@sha1:` + commit + `"}` }
	artifact := ofRoot(fluxObject("source", "OCIRepository", "chart", `spec: {url: "oci://example.com/chart", ref: {tag: 2.0.0}}, status: {observedGeneration: 1, artifact: {revision: "2.0.0@sha256:LATER"}}`))
	release := func(digest, spec string) string {
		return ofRoot(fluxObject("helm", "HelmRelease", "clusters", `spec: {`+spec+`chartRef: {kind: OCIRepository, name: chart}},
status: {observedGeneration: 1, lastAttemptedRevisionDigest: "sha256:`+digest+`", conditions: [{type: Ready, status: "True"}]}`))
	}
	// helm-controller's own tests have this digest for the values foo: bar.
	withValues := func(kind, data string) []string {
		text := release("LATER", "valuesFrom: [{kind: "+kind+", name: a, optional: true}], ")
		text = strings.Replace(text, "status: {", "status: {lastAttemptedConfigDigest: 'sha256:1dabc4e3cbbd6a0818bd460f3a6c9855bfe95d506c74726bc0f2edb0aecb1f4e', ", 1)
		return []string{text, artifact, `{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: flux}, data: {values.yaml: "` + data + `"}}`}
	}
	for name, c := range map[string]struct {
		tool  string
		scope PoolScope
		units []string
		want  State
	}{
		"a raised tag is fetched":        {"kustomize", AllPoolsExist, []string{child, other("https://example.com/base", "tag: v2", at("LATER"))}, Pending},
		"and applied":                    {"kustomize", AllPoolsExist, []string{child, other("https://example.com/base", "tag: v2", at("OLD"))}, Applied},
		"a tag that does not exist":      {"kustomize", AllPoolsExist, []string{child, other("https://example.com/base", "tag: v2", at("OLD")+`, conditions: [{type: Ready, status: "False"}]`)}, Pending},
		"a tag of the same repository":   {"kustomize", AllPoolsExist, []string{child, other("https://example.com/fleet", "tag: v2", at("OLD"))}, Applied},
		"another branch":                 {"kustomize", AllPoolsExist, []string{child, other("https://example.com/fleet", "branch: prod", at("OLD"))}, Unprovable},
		"a range":                        {"kustomize", AllPoolsExist, []string{child, other("https://example.com/fleet", "semver: 1.x", at("OLD"))}, Unprovable},
		"the default port":               {"kustomize", AllPoolsExist, []string{child, other("ssh://git@example.com:22/fleet.git", "branch: main", at("OLD"))}, Pending},
		"another port":                   {"kustomize", AllPoolsExist, []string{child, other("ssh://git@example.com:2222/fleet", "branch: main", at("OLD"))}, Pending},
		"an old digest of a chart":       {"helm", AllPoolsExist, []string{release("OLD", ""), artifact}, Pending},
		"the new digest":                 {"helm", AllPoolsExist, []string{release("LATER", ""), artifact}, Applied},
		"values that are installed":      {"helm", AllPoolsExist, withValues("ConfigMap", "foo: bar"), Applied},
		"values that are not":            {"helm", AllPoolsExist, withValues("ConfigMap", "foo: new"), Pending},
		"values from a Secret":           {"helm", AllPoolsExist, withValues("Secret", "foo: bar"), Doubtful},
		"values that cannot be read":     {"helm", AllPoolsExist, withValues("ConfigMap", "foo: bar")[:2], Doubtful},
		"a unit without pools, so far":   {"kustomize", MorePoolsMayAppear, []string{applied("clusters", "fleet", "NEW"), applied("apps", "fleet", "OLD")}, Doubtful},
		"a new unit":                     {"kustomize", MorePoolsMayAppear, []string{applied("clusters", "fleet", "NEW"), ofRoot(fluxObject("kustomize", "Kustomization", "gpu", "spec: {}"))}, Pending},
		"a new unit, and names of pools": {"kustomize", AllPoolsExist, []string{applied("clusters", "fleet", "NEW"), ofRoot(fluxObject("kustomize", "Kustomization", "gpu", "spec: {}"))}, Applied},
	} {
		got := ask(t, &Follower{Commit: "bbbbbbb"}, c.scope, []string{cluster(c.tool, "clusters")}, append(c.units, root...)...)
		assert.Equal(t, c.want, got.State, "%s: %s", name, got.Reason)
	}
}

func TestALaterCommit(t *testing.T) {
	pools := []string{cluster("kustomize", "clusters")}
	for relation, want := range map[Relation]State{Contains: Applied, Lacks: Pending, UnknownRelation: Pending, Unfetched: Unprovable} {
		f := &Follower{Commit: "bbbbbbb", Relate: func(string) Relation { return relation }}
		assert.Equal(t, want, ask(t, f, AllPoolsExist, pools, applied("clusters", "fleet", "LATER")).State, relation)
	}
}

func TestParseCommit(t *testing.T) {
	for text, want := range map[string]Commit{"": "", "main": "", "abc123": "", "ABC1234": "abc1234", "main@sha1:abc1234": "abc1234"} {
		got, err := ParseCommit(text)
		assert.Equal(t, want, got, text)
		assert.Equal(t, want == "", err != nil, text)
	}
}
