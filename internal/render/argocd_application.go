package render

import (
	"bytes"
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/gobwas/glob"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// argoSources lists the sources of an Application's spec.
func argoSources(spec checks.Value) []checks.Value {
	if sources := spec.Find("sources").Items(); len(sources) > 0 {
		return sources
	}
	return []checks.Value{cmp.Or(spec.Find("sourceHydrator", "drySource"), spec.Find("source"))}
}

func argoGit(from checks.Value) gitSource {
	return gitSource{url: from.Find("repoURL").Text(), ref: from.Find("targetRevision").Text()}
}

// application plans an Application of Argo CD.
func (r *recipe) application() {
	def := r.node.def
	spec := def.Find("spec")
	namespace := spec.Find("destination", "namespace").Text()
	r.depend(namespace)
	if options := manifest.Texts(spec.Find("syncPolicy", "syncOptions")); slices.Contains(options, "Force=true") && slices.Contains(options, "Replace=true") {
		r.depend("recreate") // switching this on affects objects that do not change
	}
	r.noteUnmodeled(def, spec, applicationFields)
	build := &argoBuild{recipe: r, revision: someRevision}
	build.sources()
	build.markVariants()
	if def.globbing != "" {
		r.dependSecretly(def.globbing)
		r.hiddenInput("its ApplicationSet generates it only with Argo CD's "+def.globbing+" file globbing", def.globbing)
	}
	r.fill()
	r.step(func(out *output) {
		out.defaultNamespace(namespace)
		last := map[checks.Reference]*Object{}
		for _, o := range out.objects {
			last[o.Reference()] = o
		}
		out.objects = slices.DeleteFunc(out.objects, func(o *Object) bool {
			return last[o.Reference()] != o || SyncRoleOf(o.Object) == SyncIgnores
		})
	})
}

// argoBuild plans the sources of an Application as one repo-server would build them.
type argoBuild struct {
	*recipe
	// revision stands in for the commit, which is not made yet.
	revision string
	// repeatValues applies a values file as often as it is listed, as Argo CD did before 3.5.
	repeatValues bool
	// clusters are the known ones, for the paths of an Application with opaque parameters.
	clusters []appset.Cluster

	// env holds the build variables of the current source.
	env argoEnv
	// usesRevision and hasRepeats say whether revision and repeatValues can matter.
	usesRevision, hasRepeats bool
	// values are the texts of the Helm options and values files.
	values []string
	// hidesValues is true if those texts are not all values of a chart.
	hidesValues bool
}

func (r *argoBuild) sources() {
	for _, from := range argoSources(r.node.def.Find("spec")) {
		r.dependOn(from, "path", "repoURL", "targetRevision", "name")
		r.noteUnmodeled(r.node.def, from, argoSourceFields)
		r.source(from)
	}
}

func (r *argoBuild) source(from checks.Value) {
	src, name := argoGit(from), from.Find("path").Text()
	r.env = newArgoEnv(r.node.def, from, r.revision)
	if from.Find("chart").Text() != "" || strings.HasPrefix(src.url, "oci://") {
		r.publishedChart(from)
		return
	}
	if name == "" && from.Find("ref").Exists() {
		return // it only provides values files
	}
	s, err := r.open(src, name)
	if err != nil {
		r.argoValuesFiles(from, new(release), "") // they may be in this repository
		r.gap(unavailable(err))
		return
	}
	r.sourceFolder(s, from)
}

// sourceFolder plans the folder that a source names, with the tool that Argo CD picks for it.
func (r *argoBuild) sourceFolder(s *origin, from checks.Value) {
	dir, ok := r.folder(s, from.Find("path").Text())
	if !ok {
		return
	}
	from = r.overridden(s, dir, withoutEmptyOptions(from))
	r.noteVariables(from)
	tools := lists.Filter([]string{"plugin", "helm", "kustomize", "directory"}, func(tool string) bool { return from.Find(tool).Exists() })
	if len(tools) > 1 && tools[0] != "plugin" {
		r.gap(Gap{Reason: "its source has " + strings.Join(tools, " and ") + " options, which Argo CD refuses", How: "keep the options of one tool", Latent: true})
	}
	switch append(tools, detectTool(s.tree, dir))[0] {
	case "plugin":
		r.argoPlugin(s, dir)
	case "helm":
		r.argoHelm(from, &release{chart: r.localChart(s, dir), origin: s}, dir)
	case "kustomize":
		r.own(s, dir)
		r.argoKustomize(s, dir, from.Find("kustomize"))
	default:
		r.own(s, dir)
		r.argoDirectory(s, dir, from.Find("directory"))
	}
}

// publishedChart plans a source in a Helm repository or an OCI registry.
func (r *argoBuild) publishedChart(from checks.Value) {
	src, name := argoGit(from), from.Find("chart").Text()
	r.dependOn(from.Find("repoURL"))
	r.noteVariables(from)
	if !strings.HasPrefix(src.url, "oci://") {
		if !strings.Contains(src.url, "://") {
			src.url = "oci://" + src.url
		}
		r.argoHelm(from, &release{chart: r.remoteChart(src.url, name, src.ref)}, "")
		return
	}
	// With this scheme the URL names the artifact, and Argo CD ignores the field chart.
	// Approvals hold that field all the same.
	recorded := len(r.public)
	c := r.remoteChart(src.url, "", src.ref)
	r.public = append(r.public[:recorded], name, src.ref)
	r.names = append(r.names, name)
	inside := from.Find("path")
	if path.Join("/", inside.Text()) == "/" {
		r.argoHelm(from, &release{chart: c}, "")
		return
	}
	r.exact = append(r.exact, inside.Text())
	s, err := r.artifactFiles(src)
	if err == nil {
		r.sourceFolder(s, from)
		return
	}
	r.unmodeledField(r.node.def, inside)
	r.argoHelm(from, &release{chart: &chart{load: func() (*helm.Chart, error) { return nil, err }}}, "")
}

// artifactFiles downloads an OCI artifact. Unlike a git source, it is never taken for this repository.
func (r *argoBuild) artifactFiles(src gitSource) (*origin, error) {
	var t *revision.Tree
	err := fetch.ErrDisabled
	if !r.excluded() {
		t, err = r.graph.downloadSource(src)
	}
	if err != nil {
		return nil, &remoteError{"its source is a folder of an OCI artifact", path.Base(src.url), err}
	}
	s := &origin{tree: t, root: ".", label: src.url + "@" + src.ref + ":"}
	r.exact = append(r.exact, s.label)
	return s, nil
}

// withoutEmptyOptions drops the options that say nothing, as the application controller does.
func withoutEmptyOptions(from checks.Value) checks.Value {
	// These only modify other options.
	modifiers := []string{"forceCommonLabels", "forceCommonAnnotations", "commonAnnotationsEnvsubst", "labelWithoutSelector", "labelIncludeTemplates"}
	var empty []string
	for _, tool := range []string{"helm", "kustomize", "directory"} {
		says := false
		for key, v := range from.Find(tool).Fields() {
			says = says || !slices.Contains(modifiers, key) && !isZero(key, v)
		}
		if from.Find(tool).Present() && !says {
			empty = append(empty, tool)
		}
	}
	if len(empty) == 0 {
		return from
	}
	root := from.Node()
	for _, tool := range empty {
		manifest.Set(root, []string{tool}, nil)
	}
	return checks.NewValue(root)
}

// isZero reports whether an option has the zero value of its type.
func isZero(key string, v checks.Value) bool {
	switch {
	case key == "jsonnet":
		return len(v.Find("extVars").Items())+len(v.Find("tlas").Items())+len(v.Find("libs").Items()) == 0
	case v.IsScalar():
		return v.Text() == "" || v.Text() == "false" || !v.Exists()
	}
	return v.Blank()
}

// detectTool finds the tool for a source without options. The last file that names one wins.
func detectTool(t *revision.Tree, dir string) string {
	tool := "directory"
	entries, _ := t.ReadDir(dir) // what cannot be read names no tool
	for _, e := range entries {
		switch {
		case e.IsDir():
		case kustomize.IsFile(e.Name()):
			tool = "kustomize"
		case strings.HasSuffix(e.Name(), discover.ChartFile):
			tool = "helm"
		}
	}
	return tool
}

// overridden merges the override files of a folder into a source.
func (r *recipe) overridden(s *origin, dir string, from checks.Value) checks.Value {
	def := r.node.def
	for _, suffix := range []string{"", "-" + def.Name, "-" + def.Namespace + "_" + def.Name} {
		name := path.Join(dir, ".argocd-source"+suffix+".yaml")
		if !s.tree.IsFile(name) {
			continue
		}
		r.read(s, name)
		f := r.graph.store.File(s.tree, name)
		if f.Err == nil && !f.Document().Exists() {
			continue
		}
		original, _ := manifest.JSON(from) // merging fails without it
		patch, _ := manifest.JSON(f.Document())
		merged, err := jsonpatch.MergePatch(original, patch)
		if err != nil || f.Err != nil {
			r.gap(broken(cmp.Or(f.Err, manifest.Errorf(checks.Position{File: s.show(name), Line: 1}, "not a map of source options"))))
			continue
		}
		from = r.graph.Parse(name, merged, 0).Document()
	}
	return from
}

// argoPlugin records what a config management plugin is likely to read. Those files are
// not claimed, so that plain manifests among them still get verdicts.
func (r *recipe) argoPlugin(s *origin, dir string) {
	claims := r.claims
	r.read(s, lists.Filter(s.tree.Files(dir), configures)...)
	r.read(s, kustomize.Load(s.tree, r.graph.store, dir, checks.Value{}).Inputs...)
	manifest.Leaves(r.node.def.Find("spec"), func(v checks.Value) {
		for word := range strings.FieldsSeq(v.Text()) {
			r.read(s, lists.Filter([]string{path.Join(dir, word), s.path(word)}, s.tree.IsFile)...)
		}
	})
	r.claims = claims
	r.gap(Gap{Reason: "it uses a config management plugin", How: renderIt})
}

func (r *recipe) argoDirectory(s *origin, dir string, options checks.Value) {
	matches := func(field, name string) bool {
		pattern, err := glob.Compile(options.Find(field).Text())
		return err == nil && pattern.Match(name)
	}
	if resolved, err := s.tree.Resolve(dir); err == nil {
		dir = resolved
	}
	var files []*manifest.File
	jsonnet := ""
	for _, name := range s.tree.Files(dir) {
		relative := strings.TrimPrefix(name, dir+"/")
		isManifest := slices.Contains([]string{".yaml", ".yml", ".json", ".jsonnet"}, path.Ext(name)) || manifest.True(options.Find("disableExtensionFilter"))
		if !isManifest || !s.tree.IsFile(name) ||
			strings.Contains(relative, "/") && !manifest.True(options.Find("recurse")) ||
			options.Find("exclude").Text() != "" && matches("exclude", relative) || options.Find("include").Text() != "" && !matches("include", relative) {
			continue
		}
		resolved, _ := s.tree.Resolve(name) // it is a file
		r.read(s, slices.Compact([]string{name, resolved})...)
		if f := r.graph.store.File(s.tree, resolved); path.Ext(name) == ".jsonnet" {
			jsonnet = name
		} else if !f.SkipRendering {
			files, r.content = append(files, f), r.content|f.Content
			r.argoSyntax(s, resolved, f)
		}
	}
	if jsonnet != "" {
		// Imports may lead anywhere, so all Jsonnet of the repository counts.
		r.read(s, lists.Filter(s.tree.Files(s.root), func(name string) bool { return strings.HasSuffix(name, "sonnet") })...)
		r.read(s, jsonnetData(s, dir)...)
		r.gap(Gap{Position: checks.Position{File: s.show(jsonnet), Line: 1}, Reason: "Jsonnet is not evaluated", How: renderIt})
	}
	r.step(func(out *output) {
		part := new(output)
		for _, f := range files {
			if part.add(f.Objects); f.Relevant || f.Unsafe {
				part.gaps = append(part.gaps, broken(f.Err))
			}
		}
		out.merge(part, s)
	})
}

// argoSyntax records a manifest of another kind that does not parse. Argo CD refuses the
// whole Application for it, but skips broken files that do not look like manifests.
func (r *recipe) argoSyntax(s *origin, name string, f *manifest.File) {
	if f.Err == nil || f.Relevant || f.Unsafe {
		return
	}
	text, _ := s.tree.ReadFile(name) // it was just parsed
	if bytes.Contains(text, []byte("apiVersion:")) && bytes.Contains(text, []byte("kind:")) && bytes.Contains(text, []byte("metadata:")) {
		gap := broken(f.Err)
		gap.File, gap.Digest, gap.Broken = s.show(gap.File), s.tree.ID(name), r.graph.Other != nil && !f.Template
		r.gap(gap)
	}
}

var jsonnetImport = regexp.MustCompile(`import(?:str|bin)?\s*['"]([^'"]+)['"]`)

// jsonnetData lists the files that the Jsonnet of a folder imports, directly or not.
func jsonnetData(s *origin, dir string) []string {
	files := lists.Filter(s.tree.Files(dir), func(name string) bool { return strings.HasSuffix(name, "sonnet") })
	for i := 0; i < len(files); i++ {
		text, _ := s.tree.ReadFile(files[i]) // a missing file imports nothing
		for _, m := range jsonnetImport.FindAllSubmatch(text, -1) {
			if name := path.Join(path.Dir(files[i]), string(m[1])); s.tree.IsFile(name) && !slices.Contains(files, name) {
				files = append(files, name)
			}
		}
	}
	return files
}

// argoKustomize applies an Application's options as `kustomize edit` would.
func (r *argoBuild) argoKustomize(s *origin, dir string, options checks.Value) {
	k := overlay{base: r.graph.store.File(s.tree, kustomize.File(s.tree, dir)).Document()}
	k.common(options, s.tree, dir)
	k.replace("namespace", options.Find("namespace"))
	k.images(lists.Map(lists.Map(manifest.Texts(options.Find("images")), r.env.expand), imageOverride))
	for key, v := range options.Find("commonAnnotations").Fields() {
		text := v.Text()
		if manifest.True(options.Find("commonAnnotationsEnvsubst")) {
			text = r.env.expand(text)
		}
		k.set(manifest.String(text), "commonAnnotations", key)
	}
	if labels := options.Find("commonLabels"); !manifest.True(options.Find("labelWithoutSelector")) {
		for key, v := range labels.Fields() {
			k.set(manifest.String(r.env.expand(v.Text())), "commonLabels", key)
		}
	} else if !labels.Blank() {
		var entry overlay
		for key, v := range labels.Fields() {
			entry.set(manifest.String(r.env.expand(v.Text())), "pairs", key)
		}
		entry.set(options.Find("labelIncludeTemplates").Node(), "includeTemplates")
		k.extend("labels", []*yaml.Node{entry.root})
	}
	r.kustomize(s, dir, k.value(), options.Find("patches").Items())
}

var imageText = regexp.MustCompile(`^(?:([^=]*)=)?(.*?)(?::([^:/@]*))?(?:@(.*))?$`)

// imageOverride parses [name=]image[:tag][@digest].
func imageOverride(text string) checks.Value {
	var image overlay
	if m := imageText.FindStringSubmatch(text); m != nil {
		for field, value := range map[string]string{"name": cmp.Or(m[1], m[2]), "newName": m[2], "newTag": m[3], "digest": m[4]} {
			image.set(manifest.String(value), field)
		}
	}
	return cmp.Or(image.value(), checks.NewValue(manifest.String(text)))
}
