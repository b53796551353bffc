package render

import (
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// applicationSet plans an ApplicationSet. Its objects are the Applications that it generates.
func (r *recipe) applicationSet() {
	g, def := r.graph, r.node.def
	spec := def.Find("spec")
	r.dependOn(spec, "syncPolicy", "strategy")
	r.noteUnmodeled(def, spec, applicationSetFields)
	r.content = manifest.Definitions
	text, err := manifest.JSON(def.Value)
	if err != nil {
		r.gap(broken(manifest.Errorf(def.At(spec), "the ApplicationSet cannot be read as JSON")))
		return
	}
	set := &applicationSet{recipe: r, json: text, globs: appset.Paths(text)}
	if usesClusters(spec) {
		set.clusters = r.clusters()
	}
	if spec.Find("syncPolicy", "applicationsSync").Exists() {
		params, found := r.controllerParams()
		override, given := params[controllerPrefix+"enable.policy.override"]
		r.ownPolicy = found && (isTrue(override) || !given && params[controllerPrefix+"policy"] == "")
	}
	applications, globbing, err := set.generate()
	set.recordRest(applications, err)
	for _, a := range applications {
		r.dependSecretly(string(a.JSON), globbing[a.Name])
	}
	file := def.At(spec).File
	r.step(func(out *output) {
		for _, a := range applications {
			for _, o := range g.Parse("application.json", a.JSON, 0).Objects {
				// The template has the same shape as the Application, so it gives the positions.
				o.Origin.File, o.Namespace = file, def.Namespace
				o.Sources = append(lists.Map(a.Files, func(name string) checks.Source { return checks.Source{File: name} }), checks.Source{File: file, Value: spec.Find("template")})
				out.objects = append(out.objects, &Object{Object: o, globbing: globbing[a.Name]})
			}
		}
	})
}

// applicationSet is an ApplicationSet with what its generators read.
type applicationSet struct {
	*recipe
	json []byte
	// globs match the files that it and its Applications may read.
	globs    []string
	clusters []appset.Cluster
	// eitherGlobbing is true if the file globbing matters, and the input does not say which is on.
	eitherGlobbing bool
}

// env gives the generators their data. Reader records the files that they read.
func (set *applicationSet) env(reader *recipe, newGlobbing bool) appset.Env {
	g := set.graph
	return appset.Env{
		Clusters: set.clusters,
		Repository: func(url, ref string) (appset.Repository, error) {
			probe := g.probe(set.globs)
			if _, found := g.rootOf(probe); !found && slices.Contains(g.ownURLs, fetch.NormalizeURL(url)) {
				probe = "." // the generator finds nothing yet
			}
			s, err := reader.open(gitSource{url: url, ref: ref}, probe)
			return generatorSource{reader, s}, err
		},
		NewGlobbing: sync.OnceValue(func() bool {
			params, _ := set.controllerParams()
			if value, given := params[controllerPrefix+"enable.new.git.file.globbing"]; given {
				return isTrue(value)
			}
			set.eitherGlobbing = true
			return newGlobbing
		}),
	}
}

// generate expands the set. If it is not known which file globbing is on, it returns the
// Applications of both, and names the globbing of those that only one of them generates.
func (set *applicationSet) generate() (applications []appset.Application, globbing map[string]string, err error) {
	applications, err = appset.Generate(set.json, set.env(set.recipe, false))
	if !set.eitherGlobbing {
		return applications, nil, err
	}
	reader := set.trial(set.node.def)
	newer, _ := appset.Generate(set.json, set.env(reader, true)) // a set that fails changes nothing
	set.include(reader)
	globbing = map[string]string{}
	for _, a := range applications {
		globbing[a.Name] = "default"
	}
	for _, a := range newer {
		if globbing[a.Name] == "" {
			applications, globbing[a.Name] = append(applications, a), "newer"
		} else {
			delete(globbing, a.Name)
		}
	}
	return applications, globbing, err
}

const controllerPrefix = "applicationsetcontroller."

// controllerParams returns the settings of the ApplicationSet controller, if they are in the input.
func (r *recipe) controllerParams() (params map[string]string, found bool) {
	ref := checks.Reference{GroupKind: manifest.ConfigMap, Namespace: r.node.def.Namespace, Name: "argocd-cmd-params-cm"}
	objects := r.graph.find(r.node, ref)
	r.lookups = append(r.lookups, lookup{ref, objects})
	if len(objects) != 1 {
		return nil, false
	}
	return manifest.Data(objects[0].Object.Object), true
}

func isTrue(setting string) bool { return strings.EqualFold(setting, "true") }

func usesClusters(v checks.Value) bool {
	return slices.ContainsFunc(v.Find("generators").Items(), func(generator checks.Value) bool {
		return generator.Find("clusters").Present() || usesClusters(generator.Find("matrix")) || usesClusters(generator.Find("merge"))
	})
}

// probe picks a folder that shows whether an ApplicationSet reads this repository.
func (g *Graph) probe(globs []string) string {
	probe := "."
	for _, pattern := range globs {
		if top, _, _ := strings.Cut(pattern, "/"); !strings.ContainsAny(top, "*?[{") {
			if _, found := g.rootOf(top); found {
				return top
			}
			probe = top
		}
	}
	return probe
}

func (r *recipe) clusters() []appset.Cluster {
	found := r.graph.find(r.node, clusterSecrets)
	r.lookups = append(r.lookups, lookup{clusterSecrets, found})
	return lists.Map(found, func(p provided) appset.Cluster {
		data := manifest.Data(p.Object.Object)
		field := func(name string) string {
			if whyHidden(data[name]) != "" {
				return p.Name
			}
			return data[name]
		}
		texts := func(name string) map[string]string {
			out := map[string]string{}
			for key, v := range p.Find("metadata", name).Fields() {
				out[key] = v.Text()
			}
			return out
		}
		return appset.Cluster{Name: field("name"), Server: field("server"), Project: field("project"), Labels: texts("labels"), Annotations: texts("annotations")}
	})
}

// generatorSource shows a git source to the generators, and records what they read.
type generatorSource struct {
	recipe *recipe
	*origin
}

func (s generatorSource) Files() []string {
	return lists.Set(lists.Map(s.tree.Files(s.root), func(name string) string { return strings.TrimPrefix(name, s.root+"/") }))
}

func (s generatorSource) ReadFile(name string) ([]byte, error) {
	unclaimed := *s.origin
	unclaimed.own = false // reading parameters from a file does not deliver it
	s.recipe.read(&unclaimed, s.path(name))
	return s.tree.ReadFile(s.path(name))
}
