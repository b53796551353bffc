package render

import (
	"cmp"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// maxCandidates limits the sources that are tried for one ApplicationSet.
const maxCandidates = 2000

// candidate is a source that an Application with opaque parameters may have.
type candidate struct {
	*argoBuild
	// settings identify the Application and its parameters.
	settings string
	// opaque is true if an option of the source is not known.
	opaque bool
}

// recordRest records the Applications that were not generated: because of err, or because
// Argo CD may know more clusters than the input has.
func (set *applicationSet) recordRest(generated []appset.Application, err error) {
	external, needsData := errors.AsType[*appset.ExternalError](err)
	var gap Gap
	switch {
	case err == nil && len(set.clusters) == 0:
		return
	case err == nil:
		gap = Gap{
			Reason: "the clusters generator may also find clusters whose Secrets are not in the input", Latent: len(generated) > 0,
			How: "review the change and approve it, or name the set with --unrelated if the input has the Secrets of all its clusters",
		}
	case needsData && external.Generator == "clusters":
		gap = Gap{Reason: err.Error(), How: "add Argo CD's cluster Secrets to the input, without credentials, or name the set with --unrelated if it makes no machines"}
	default:
		gap = unavailable(err)
	}
	if needsData {
		set.dependOnFixedSource()
	}
	if err == nil || needsData {
		if candidates, ok := set.candidates(); ok {
			if err == nil { // released approvals of the other sets do not cover their files
				set.depend(lists.Map(candidates, func(c candidate) string { return c.approval })...)
			}
			set.gapForMachines(gap, candidates, len(generated) == 0)
			return
		}
	}
	_, elsewhere := errors.AsType[*remoteError](err)
	set.readGlobs(elsewhere)
	set.gap(gap)
}

// dependOnFixedSource makes an approval cover a source that is the same for all Applications.
func (set *applicationSet) dependOnFixedSource() {
	spec := set.node.def.Find("spec")
	from := argoSources(spec.Find("template", "spec"))
	text := manifest.Canonical(from[0])
	switch {
	case len(from) > 1, !from[0].Find("path").Exists(), strings.Contains(text, "{{"), strings.Contains(text, "$"):
	case spec.Find("templatePatch").Exists(), strings.Contains(manifest.Canonical(spec.Find("generators")), "template"):
	default:
		fixed := &argoBuild{recipe: set.trial(set.node.def)}
		fixed.source(from[0])
		set.depend(fixed.public...)
	}
}

// readGlobs makes the set depend on every file that its Applications may read.
func (set *applicationSet) readGlobs(elsewhere bool) {
	s := set.graph.workTree()
	s.root, _ = set.graph.rootOf(set.graph.probe(set.globs))
	s.own = false // those files are still checked as the layout has them
	for _, pattern := range set.globs {
		pattern = s.path(pattern)
		base, _ := doublestar.SplitPattern(pattern)
		if elsewhere && base == s.root || !s.tree.Confines(base) {
			continue
		}
		set.read(s, lists.Filter(s.tree.Files(base), func(name string) bool {
			// A pattern without a fixed folder would take in the whole repository.
			return configures(name) && (base != s.root || discover.IsManifest(name)) && doublestar.MatchUnvalidated(pattern, name)
		})...)
	}
}

// candidates plans every source that the Applications with opaque parameters may have. It
// is not ok if those cannot be listed.
func (set *applicationSet) candidates() (found []candidate, ok bool) {
	reader := set.trial(set.node.def)
	applications, err := appset.GenerateOpaque(set.json, set.env(reader, false))
	if set.eitherGlobbing {
		newer, _ := appset.GenerateOpaque(set.json, set.env(reader, true)) // a set that fails changes nothing
		applications = append(applications, newer...)
	}
	set.include(reader)
	if err != nil {
		return nil, false
	}
	for _, a := range applications {
		objects := set.graph.Parse("application.json", a.JSON, 0).Objects
		if len(objects) != 1 {
			return nil, false
		}
		app := &Object{Object: objects[0]}
		app.Origin.File, app.Namespace = set.node.def.Origin.File, set.node.def.Namespace
		for _, from := range argoSources(app.Find("spec")) {
			sources, ok := set.possibleSources(app, from)
			if !ok || len(found)+len(sources) > maxCandidates {
				return nil, false
			}
			for _, source := range sources {
				found = append(found, set.candidate(app, source, string(a.JSON)+a.Parameters))
			}
		}
	}
	return found, true
}

func (set *applicationSet) candidate(app *Object, from checks.Value, settings string) candidate {
	build := &argoBuild{recipe: set.trial(app), revision: someRevision, clusters: set.clusters}
	build.depend(app.Name, app.Find("spec", "destination", "namespace").Text())
	build.dependOn(from)
	build.source(from)
	set.include(build.recipe)
	build.seal()
	text := manifest.Canonical(from)
	return candidate{argoBuild: build, settings: settings, opaque: appset.IsOpaque(text) || strings.Contains(text, "ARGOCD_APP_")}
}

// possibleSources returns a source once for each folder that its path can match. It is not
// ok if outside data decides in another way which files are read.
func (set *applicationSet) possibleSources(app *Object, from checks.Value) (sources []checks.Value, ok bool) {
	for _, selects := range []checks.Value{
		from.Find("repoURL"), from.Find("targetRevision"), from.Find("chart"), from.Find("plugin"), from.Find("directory"), from.Find("kustomize", "components"),
	} {
		if appset.IsOpaque(manifest.Canonical(selects)) {
			return nil, false
		}
	}
	name := from.Find("path").Text()
	if from.Find("chart").Text() != "" || name == "" && from.Find("ref").Exists() {
		return []checks.Value{from}, true
	}
	probe := name
	if appset.IsOpaque(name) {
		probe = appset.FixedFolder(name)
	}
	reader := set.trial(app)
	s, err := reader.open(argoGit(from), probe)
	set.include(reader)
	if err != nil {
		// Without a fixed folder, nothing shows whether the source is this repository.
		return []checks.Value{from}, probe != "."
	}
	for _, dir := range set.possibleFolders(s, name) {
		if slices.ContainsFunc(s.tree.Files(dir), func(file string) bool { return strings.HasPrefix(path.Base(file), ".argocd-source-") }) {
			return nil, false // the name of the Application selects such a file
		}
		root := from.Node()
		manifest.Set(root, []string{"path"}, manifest.String(strings.TrimPrefix(dir+"/", s.root+"/")))
		sources = append(sources, checks.NewValue(root))
	}
	return sources, true
}

// possibleFolders lists the folders of a source that a path with opaque parameters can match.
func (set *applicationSet) possibleFolders(s *origin, name string) []string {
	pattern := s.path(name)
	folders := lists.Filter([]string{pattern}, s.tree.Exists)
	if appset.IsOpaque(pattern) {
		for _, file := range s.tree.Files(appset.FixedFolder(pattern)) {
			folders = slices.AppendSeq(folders, revision.Ancestors(file))
		}
		folders = lists.Filter(lists.Set(folders), func(dir string) bool {
			return s.tree.IsDir(dir) && appset.MayName(pattern, dir, set.clusters)
		})
	}
	return lists.Filter(folders, func(dir string) bool { return !inTemplates(s.tree, dir) })
}

// inTemplates reports whether a folder holds templates of a chart, and so is no source.
func inTemplates(t *revision.Tree, dir string) bool {
	for above := range revision.Ancestors(dir) {
		if path.Base(above) == "templates" && t.IsFile(path.Join(path.Dir(above), discover.ChartFile)) {
			return true
		}
	}
	return false
}

// gapForMachines records the gap if a candidate can deliver machines. Its digest changes
// with the set's spec and with what those candidates may do to machines, and nothing else.
func (set *applicationSet) gapForMachines(gap Gap, candidates []candidate, childless bool) {
	def := set.node.def
	spec := manifest.Canonical(def.Find("spec"), "syncPolicy", "strategy") + def.tokens()
	// A download can wait unless other units are found through this one.
	set.remote = childless && slices.ContainsFunc(candidates, func(c candidate) bool { return c.remote })
	set.exact = append(set.exact, gap.Reason)
	set.step(func(out *output) {
		var unbounded []string
		planned, gap := gap, gap
		for _, c := range candidates {
			part := c.reach(planned)
			part.Digest = manifest.Hash(part.Digest, c.settings, spec)
			switch {
			case !part.Bounded:
				unbounded = append(unbounded, part.Digest)
				if missing, found := c.missingDownload(); found && gap.Err == nil {
					// Once it is read, it may turn out to make no machines for any cluster.
					gap.Reason, gap.How, gap.Err = gap.Reason+", and "+missing.Reason, missing.How, missing.Err
				}
			case len(part.Holds) > 0:
				part.Latent = true
				out.gaps = append(out.gaps, part)
			}
		}
		if len(unbounded) > 0 {
			gap.Digest = manifest.Hash(lists.Set(unbounded)...)
			out.gaps = append(out.gaps, gap)
		}
	})
}

// reach completes a gap with what a candidate may hold, and a digest of that.
func (c candidate) reach(gap Gap) Gap {
	gap.Digest = c.digest + c.incidental
	if c.chart != nil {
		// The name of the release is never known, so a render proves little.
		if gap = c.boundChart(gap); gap.Bounded || c.opaque || c.content&^manifest.Values != 0 {
			return gap
		}
	}
	if c.run(); len(c.output.gaps) > 0 {
		return gap
	}
	var related []string
	var holds []kinds.Link
	machines := false
	for _, o := range c.output.objects {
		switch gk := o.GroupKind(); {
		case kinds.MachineRelated(o.Object), manifest.ContentOf(gk) == manifest.Definitions:
			machines = true
		case gk == manifest.CRD && kinds.InAPI(o.Find("spec", "group").Text()):
			machines = true
		case manifest.ContentOf(gk) == manifest.Values, gk == manifest.Namespace:
			holds = append(holds, heldAs(o))
		default:
			continue
		}
		related = append(related, manifest.Canonical(o.Value))
	}
	if c.chart == nil {
		gap.Digest = manifest.Hash(related...)
	}
	if !machines {
		gap.Bounded, gap.Holds = true, holds
	}
	return gap
}

// missingDownload is the gap of a chart or source of the candidate that was not downloaded.
func (c candidate) missingDownload() (Gap, bool) {
	var gaps []Gap
	if c.output != nil {
		gaps = slices.Clip(c.output.gaps)
	}
	if c.chart != nil {
		if _, err := c.chart.load(); err != nil {
			gaps = append(gaps, unavailable(err))
		}
	}
	for _, gap := range gaps {
		if errors.Is(gap.Err, fetch.ErrDisabled) {
			return gap, true
		}
	}
	return Gap{}, false
}

// heldAs names the object that a pool would refer to.
func heldAs(o *Object) kinds.Link {
	link := kinds.Link{Kind: o.Kind, Name: o.Name}
	if manifest.MakesSecret(o.GroupKind()) {
		link = kinds.Link{Kind: manifest.Secret.Kind, Name: cmp.Or(o.Find("spec", "target", "name").Text(), o.Name)}
	}
	if appset.IsOpaque(link.Name) {
		link.Name = ""
	}
	return link
}

func (c candidate) boundChart(gap Gap) Gap {
	loaded, err := c.chart.load()
	if err != nil {
		return gap
	}
	return c.bound(gap, loaded, c.hidesValues, c.values...)
}
