package argocd

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ApplicationSet says how to plan an Argo CD ApplicationSet.
var ApplicationSet = render.Kind{Plan: planApplicationSet, Paths: sourcePaths, Supplement: supplementSet}

// planApplicationSet records the inputs of an ApplicationSet, and adds the step that outputs the
// Applications that it generates. Each of those is then planned like an Application in a file.
func planApplicationSet(r *render.Recipe) {
	g, def := r.Graph, r.Definition()
	spec := def.Find("spec")
	ignoredFields := []string{"syncPolicy", "strategy"}
	r.RecordField(spec, ignoredFields...)
	r.NoteUnmodeled(def, spec, applicationSetFields) // rendering ignores any other field, so an edit of one is reported
	r.Content = manifest.Definitions                 // the output has only Argo CD objects

	text, err := manifest.ToJSON(def.Value)
	if err != nil {
		r.AddGap(render.BrokenGap(manifest.Errorf(def.At(spec), "the ApplicationSet cannot be read as JSON")))
		return
	}

	set := &applicationSet{Recipe: r, json: text, globs: appset.Paths(text)}
	if len(Generators(spec, "clusters")) > 0 {
		set.findClusters()
	}
	if spec.Find("syncPolicy", "applicationsSync").Exists() {
		r.OwnPolicy = honorsOwnPolicy(r)
	}

	applications, onlyInMode, err := set.generate()
	set.recordUngenerated(applications, err) // reports the error, and the Applications that may be missing
	for _, a := range applications {
		r.RecordInput(string(a.JSON), string(onlyInMode[a.Name]))
	}
	file := def.At(spec).File
	r.AddStep(func(out *render.Output) {
		for _, a := range applications {
			for _, o := range g.Parse("application.json", a.JSON, manifest.WithoutPositions).Objects {
				o.Origin.File, o.Namespace = file, def.Namespace
				// The Application is made from the generator's files and the template, to which findings point.
				o.Sources = lists.Map(a.Files, func(name string) model.Source { return model.Source{File: name} })
				o.Sources = append(o.Sources, model.Source{File: file, Value: spec.Find("template")})
				out.Objects = append(out.Objects, &render.Object{Object: withFinalNewlineOf(def.Object, o), Globbing: string(onlyInMode[a.Name])})
			}
		}
	})
}

// withFinalNewlineOf passes the set's dispute about a final newline on to a generated Application. Such a dispute
// arises if the set's file ends inside a value of its template, without a newline.
func withFinalNewlineOf(set, app *model.Object) *model.Object {
	for _, d := range model.Disputes(set) {
		if !d.IsFinalNewline() || len(d.Keys) < 3 || d.Keys[1] != "template" {
			continue
		}
		keys := d.Keys[2:]
		if value := manifest.ValueAt(app.Value, keys); value.IsScalar() {
			ended := model.NewValue(manifest.StringNode(value.Text() + "\n"))
			return model.WithDisputes(app, []model.Dispute{{Keys: keys, Kustomize: value.Alone(), Kubectl: ended}})
		}
	}
	return app
}

// applicationSet is an ApplicationSet with what its generators read.
type applicationSet struct {
	*render.Recipe
	json []byte
	// globs match the files that it and its Applications may read.
	globs    []string
	clusters []appset.Cluster
	// hasPlainSecrets is false if only SealedSecrets and ExternalSecrets register those clusters.
	hasPlainSecrets bool
	// globbingUnknown is true if a git files generator ran, and the input does not show the globMode.
	globbingUnknown bool
	// worksWithNewerGlobbing is true if the generators then succeed in that mode, which selects fewer files.
	worksWithNewerGlobbing bool
}

// globMode is how the git files generator matches paths. By default, * also matches a slash. With the
// controller's setting enable.new.git.file.globbing, it does not. The values enter digests and messages.
type globMode string

const (
	defaultGlobbing globMode = "default"
	newerGlobbing   globMode = "newer"
)

// env gives the generators their data, and records in reader the files that they read. If they ask for
// the glob mode and the controller's settings do not give one, it sets globbingUnknown and uses assumed.
func (set *applicationSet) env(reader *render.Recipe, assumed globMode) appset.Env {
	g := set.Graph
	return appset.Env{
		Clusters: set.clusters,
		Repository: func(url, ref string) (appset.Repository, error) {
			neededPath := set.probePath()
			if _, found := set.RootOf(neededPath); !found && g.IsOwnURL(url) {
				neededPath = "." // the URL is this repository's, which does not have the folder yet
			}
			s, err := reader.Open(render.GitSource{URL: url, Ref: ref}, neededPath)
			return generatorSource{reader, s}, err
		},
		NewGlobbing: sync.OnceValue(func() bool {
			params, _ := controllerParams(set.Recipe)
			if value, given := params[controllerPrefix+"enable.new.git.file.globbing"]; given {
				return isTrue(value)
			}
			set.globbingUnknown = true
			return assumed == newerGlobbing
		}),
	}
}

// generate runs the generators. If the glob mode is not known, it returns the Applications of both modes.
// onlyInMode then has the names of those that only one mode generates.
func (set *applicationSet) generate() (applications []appset.Application, onlyInMode map[string]globMode, err error) {
	applications, err = appset.Generate(set.json, set.env(set.Recipe, defaultGlobbing))
	if !set.globbingUnknown {
		return applications, nil, err
	}

	// An edit of a file that only the second run reads must count as a change of the set. But the file must
	// not enter the digest that users' approvals store, so it is recorded through a scratch recipe.
	reader := set.Scratch(set.Definition())
	newer, newerErr := appset.Generate(set.json, set.env(reader, newerGlobbing)) // a set that fails changes nothing
	set.RecordInputsOf(reader)
	_, isBroken := errors.AsType[*appset.FileError](newerErr)
	set.worksWithNewerGlobbing = !isBroken

	onlyInMode = map[string]globMode{}
	for _, a := range applications {
		onlyInMode[a.Name] = defaultGlobbing
	}
	for _, a := range newer {
		if _, isInBoth := onlyInMode[a.Name]; isInBoth {
			delete(onlyInMode, a.Name)
		} else {
			applications = append(applications, a)
			onlyInMode[a.Name] = newerGlobbing
		}
	}
	return applications, onlyInMode, err
}

const controllerPrefix = "applicationsetcontroller."

// controllerParams returns the settings of the ApplicationSet controller, if they are in the input.
func controllerParams(r *render.Recipe) (params map[string]string, found bool) {
	ref := model.Reference{GroupKind: manifest.ConfigMap, Namespace: r.Definition().Namespace, Name: "argocd-cmd-params-cm"}
	objects := r.Find(ref)
	if len(objects) != 1 {
		return nil, false
	}
	return manifest.DecodedData(objects[0].Object), true
}

// honorsOwnPolicy reports whether the controller is known to follow the applicationsSync of a set.
func honorsOwnPolicy(r *render.Recipe) bool {
	params, found := controllerParams(r)
	if !found {
		return false
	}
	if override, given := params[controllerPrefix+"enable.policy.override"]; given {
		return isTrue(override)
	}
	return params[controllerPrefix+"policy"] == ""
}

func isTrue(setting string) bool { return strings.EqualFold(setting, "true") }

// GeneratorConfigMaps lists the ConfigMaps that the generators in the spec of an ApplicationSet read.
func GeneratorConfigMaps(spec model.Value) (links []kinds.Link) {
	for _, generator := range slices.Concat(Generators(spec, "plugin"), Generators(spec, "clusterDecisionResource")) {
		ref := generator.Find("configMapRef")
		if name := cmp.Or(ref.Find("name").Text(), ref.Text()); name != "" {
			links = append(links, kinds.Link{Kind: manifest.ConfigMap.Kind, Name: name})
		}
	}
	return links
}

// Generators returns the generators of one type, such as "clusters", from the spec of an ApplicationSet. It
// includes those inside a matrix or merge generator.
func Generators(spec model.Value, generatorType string) []model.Value {
	return lists.FlatMap(spec.Find("generators").Items(), func(entry model.Value) []model.Value {
		own := lists.Filter([]model.Value{entry.Find(generatorType)}, model.Value.Present)
		return slices.Concat(own, Generators(entry.Find("matrix"), generatorType), Generators(entry.Find("merge"), generatorType))
	})
}

// probePath picks a folder whose existence shows whether an ApplicationSet reads this repository. For
// clusters/*/config.json, that is "clusters". It prefers a folder that exists.
func (set *applicationSet) probePath() string {
	fallback := "."
	for _, pattern := range set.globs {
		if top, _, _ := strings.Cut(pattern, "/"); !strings.ContainsAny(top, "*?[{") {
			if _, found := set.RootOf(top); found {
				return top
			}
			fallback = top
		}
	}
	return fallback
}

// generatorSource shows a git source to the generators, and records what they read.
type generatorSource struct {
	recipe *render.Recipe
	*render.Source
}

func (s generatorSource) Files() []string {
	return lists.SortedUnique(lists.Map(s.Tree.Files(s.Root), func(name string) string { return strings.TrimPrefix(name, s.Root+"/") }))
}

func (s generatorSource) ReadFile(name string) ([]byte, error) {
	// Reading from this repository (Own) would mark the file as applied by the set. It only gives parameters,
	// so any manifests in it must still be checked by themselves.
	undelivered := *s.Source
	undelivered.Own = false
	s.recipe.Read(&undelivered, s.Path(name))
	return s.Tree.ReadFile(s.Path(name))
}
