package render_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/units"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	ciphertext = "ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]"
	fleetURL   = "https://git.example.com/team/fleet"
	otherURL   = "https://git.example.com/team/other"
)

var (
	widget        = model.GroupKind{Group: "example.com", Kind: "Widget"}
	deployment    = model.GroupKind{Group: "apps", Kind: "Deployment"}
	sealedSecret  = model.GroupKind{Group: "bitnami.com", Kind: "SealedSecret"}
	gitRepository = model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "GitRepository"}
	sizes         = model.Reference{GroupKind: manifest.ConfigMap, Namespace: "default", Name: "sizes"}

	anyPool = pipelinetest.Workers("replicas: 1")
	// probe defines the unit whose recipe a test fills in or asks.
	probe = fluxUnit("probe", "")
)

var file = pipelinetest.File

// core writes an object of the core API. Metadata and fields are the content of flow mappings.
func core(kind, metadata, fields string) string {
	return "---\n{apiVersion: v1, kind: " + kind + ", metadata: {" + metadata + "}, " + fields + "}\n"
}

func gitSource(name, url string) string {
	return pipelinetest.Object(gitRepository, "name: "+name, "url: '"+url+"'")
}

func argoApp(name, url, folder string) string {
	return pipelinetest.Object(manifest.Application, "name: "+name, "source: {repoURL: '"+url+"', path: '"+folder+"'}")
}

func parse(t *testing.T, text string) []*model.Object {
	t.Helper()
	f := pipelinetest.Options().Parse("a.yaml", []byte(text), 0)
	require.Nil(t, f.Err)
	return f.Objects
}

func outputOf(t *testing.T, text string) *render.Output {
	t.Helper()
	out := new(render.Output)
	out.Add(parse(t, text))
	return out
}

func under(dir string) func(string) bool {
	return func(name string) bool { return revision.Within(name, dir) }
}

// probePlanner leaves the unit "probe" to a test, and plans all others as usual.
type probePlanner struct {
	units.Planner
	plan func(*render.Recipe)
}

func (p probePlanner) Kind(gk model.GroupKind) render.Kind {
	kind := p.Planner.Kind(gk)
	usual := kind.Plan
	kind.Plan = func(r *render.Recipe) {
		if r.Definition().Name == "probe" {
			p.plan(r)
		} else {
			usual(r)
		}
	}
	return kind
}

// repository is files in txtar format, with the settings under which they are read.
type repository struct {
	files     string
	input     render.Input
	remote    *render.Remote
	remotes   []string
	gitDir    string
	unrelated []string
	summaries *render.Summaries
	// plan, if set, plans the unit "probe".
	plan func(*render.Recipe)
}

// graph finds the units, and leaves pending what can wait.
func (repo repository) graph(t *testing.T) *render.Graph {
	t.Helper()
	r, in := pipelinetest.Options().Renderer(), repo.input
	r.Remote, r.RemoteURLs, r.GitDir = repo.remote, lists.Map(repo.remotes, fetch.NormalizeURL), repo.gitDir
	r.Unrelated, r.Summaries = repo.unrelated, repo.summaries
	if repo.plan != nil {
		r.Planner = probePlanner{plan: repo.plan}
	}
	in.Tree = pipelinetest.Tree(repo.files)
	if in.Paths == nil {
		in.Paths = []string{"."}
	}
	g, err := r.Graph(t.Context(), in)
	require.NoError(t, err)
	return g
}

// rendered renders all units.
func (repo repository) rendered(t *testing.T) []*render.Unit {
	t.Helper()
	side := pipeline.Side{Graphs: []*render.Graph{repo.graph(t)}}
	require.NoError(t, side.Render(func(*render.Unit) bool { return true }))
	return side.Units()
}

// recipe returns the empty recipe of the unit "probe", once all units are found.
func (repo repository) recipe(t *testing.T) (last *render.Recipe) {
	t.Helper()
	repo.plan = func(r *render.Recipe) {
		if !r.Graph.IsCatalog() {
			r.Find(sizes) // units that hold values are rendered only if one asks for any
			last = r
		}
	}
	repo.graph(t)
	require.NotNil(t, last)
	return last
}

func named(t *testing.T, all []*render.Unit, name string) *render.Unit {
	t.Helper()
	found := lists.Filter(all, func(u *render.Unit) bool { return u.Name == name })
	require.Len(t, found, 1, "%s among %v", name, names(all))
	return found[0]
}

func names(all []*render.Unit) []string {
	return lists.Map(all, func(u *render.Unit) string { return u.Name })
}

// serving serves the same files as every OCI artifact.
func serving(t *testing.T, files string) *render.Remote {
	t.Helper()
	archive := pipelinetest.Archive(t, files)
	return &render.Remote{Artifact: func(context.Context, fetch.Artifact) ([]byte, error) { return archive, nil }}
}
