package carvel

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file guesses, from the text alone, which kinds a ytt template (a source) writes and which files
// it uses. ytt is never run, so this decides whether an edit of a template may affect machines.

var (
	kindInCode   = regexp.MustCompile(`\bkind["']?\]?\s*(?::|==?)\s*["'](\w+)`)
	typeField    = regexp.MustCompile(`^(apiVersion|kind):\s*["']?([\w./-]+)`)
	computedKind = regexp.MustCompile(`^kind:.*(#@|\(@)`)
)

// writesMachines reports whether a source holds or selects a machine-related object.
func (p *Project) writesMachines(s *source) bool {
	if kinds.MentionsMachineAPI(s.code) || len(kinds.ManifestsInText(s.text)) > 0 || len(p.appsWithPools(s)) > 0 {
		return true
	}

	selected := lists.Map(kindInCode.FindAllStringSubmatch(s.code, -1), func(match []string) string { return match[1] })
	for _, gk := range s.documentKinds() {
		if gk.Group == unknownGroup {
			selected = append(selected, gk.Kind)
		} else if isMachineKind(gk) || p.configuresNodePools(s, gk) {
			return true
		}
	}
	return slices.ContainsFunc(selected, p.namesMachineKind)
}

// configuresNodePools reports whether a document may be a ConfigMap with a MachineConfig or the like.
func (p *Project) configuresNodePools(s *source, gk model.GroupKind) bool {
	return gk == manifest.ConfigMap && p.machineKinds()["NodePool"] && strings.Contains(s.text, ".openshift.io/v")
}

// unknownKind stands for a kind that code computes.
const unknownKind = "?"

// unknownGroup is that of a fragment without an apiVersion, or with a computed one.
const unknownGroup = "?"

func (s *source) documentKinds() []model.GroupKind {
	if s.isValues() {
		return nil
	}
	return s.kindsInText()
}

// kindsInText pairs the apiVersion and kind lines of each document. A ytt `end` also closes a document.
func (s *source) kindsInText() []model.GroupKind {
	var found []model.GroupKind
	group := unknownGroup
	var names []string
	for _, l := range append(slices.Clip(s.lines), line{text: "---"}) {
		switch match := typeField.FindStringSubmatch(l.text); {
		case l.startsDocument(), l.code == "end" && len(names) > 0:
			for _, kind := range names {
				found = append(found, model.GroupKind{Group: group, Kind: kind})
			}
			group = unknownGroup
			names = nil
		case computedKind.MatchString(l.text):
			names = append(names, unknownKind)
		case match == nil: // the line sets neither apiVersion nor kind
		case match[1] == "kind":
			names = append(names, match[2])
		default:
			group = model.GroupOf(match[2])
		}
	}
	return found
}

func isMachineKind(gk model.GroupKind) bool {
	role := kinds.RoleOf(gk)
	return role == kinds.Product || kinds.IsMachineAPIGroup(gk.Group) && role != kinds.Auxiliary
}

// namesMachineKind reports whether a kind without a group may be machine-related. Add-ons have kinds
// like Cluster too, so the repository's own objects of that kind decide, if there are any.
func (p *Project) namesMachineKind(kind string) bool {
	switch {
	case kind == unknownKind:
		return len(p.machineKinds()) > 0
	case p.machineKinds()[kind]:
		return true
	case !kinds.MaySelectMachineKind("", kind):
		return false
	case strings.Contains(kind, "Machine"), strings.HasPrefix(kind, "Kubeadm"):
		return true
	}

	for _, name := range p.g.ManifestsWith("kind: " + kind) {
		for _, gk := range p.sourceOf(name).documentKinds() {
			if gk.Kind == kind && gk.Group != unknownGroup {
				return isMachineKind(gk)
			}
		}
	}
	return true
}

func (p *Project) findMachineKinds() map[string]bool {
	found := map[string]bool{}
	for _, name := range p.manifests {
		f := p.g.Manifests(name)
		all := lists.Map(f.Objects, (*model.Object).GroupKind)
		if f.Ytt || f.Relevant { // a template may not parse, or have no name
			all = append(all, p.sourceOf(name).documentKinds()...)
		}
		for _, gk := range lists.Filter(all, isMachineKind) {
			found[gk.Kind] = true
		}
	}
	return found
}

func (p *Project) appsWithPools(s *source) []*model.Object {
	if !strings.Contains(s.text, manifest.KappApp.Group) {
		return nil
	}
	return lists.Filter(p.g.Parse(s.file, []byte(s.text), 0).Objects, func(o *model.Object) bool {
		return o.GroupKind() == manifest.KappApp && Fetches(p.g, o) == Pools
	})
}

var (
	loadCall     = regexp.MustCompile(`\b(?:load|data\.read)\(\s*["']([^"']+)["']\s*[,)]`)
	readCall     = regexp.MustCompile(`\bdata\.(?:read|list)\(\s*(["'][^"']+["']\s*\))?`)
	readInFolder = regexp.MustCompile(`\bdata\.read\(\s*["'](/?[\w.-][\w./-]*)/[^"'/]*["']\s*[+.%]`)
	libraryCall  = regexp.MustCompile(`\blibrary\.get\(\s*["']@?([^"']+)["']`)
)

const libraryFolder = "_ytt_lib"

// filesUsedBy lists the files that a source loads or reads, and those of its libraries.
func (p *Project) filesUsedBy(s *source) []string {
	var files []string
	for _, match := range loadCall.FindAllStringSubmatch(s.code, -1) {
		name := match[1]
		if strings.HasPrefix(name, "@ytt:") {
			continue
		}
		if inLibrary, ok := strings.CutPrefix(name, "@"); ok {
			name = path.Join(libraryFolder, strings.Replace(inLibrary, ":", "/", 1))
		}
		files = append(files, p.resolve(s.file, name)...)
	}

	for _, match := range libraryCall.FindAllStringSubmatch(s.code, -1) {
		files = append(files, p.resolve(s.file, path.Join(libraryFolder, match[1]))...)
	}

	for _, match := range readInFolder.FindAllStringSubmatch(s.code, -1) {
		files = append(files, lists.Filter(p.resolve(s.file, match[1]), p.mayBeData)...)
	}

	for _, match := range readCall.FindAllStringSubmatch(s.code, -1) {
		isComputed := match[1] == "" || strings.Contains(match[0], "list(")
		if isComputed {
			files = append(files, lists.Filter(p.g.Tree.Files(path.Dir(s.file)), p.mayBeData)...)
		}
	}
	return lists.SortedUnique(files)
}

// mayBeData reports whether data.read may mean a file. Manifests and templates are checked by themselves.
func (p *Project) mayBeData(name string) bool {
	f := p.g.Manifests(name)
	isManifestOrTemplate := f != nil && (f.Ytt || f.Stats.Documents > 0)
	return render.MayAffectOutput(name) && !isManifestOrTemplate
}

// resolve finds a file, or those in a folder. Which folders ytt gets is not known, and it merges them,
// so a name may start at any folder above the source, or else anywhere.
func (p *Project) resolve(from, name string) []string {
	for dir := range revision.Ancestors(path.Dir(from)) {
		if found := path.Join(dir, name); p.g.Tree.Exists(found) {
			return lists.Filter(p.g.Tree.Files(found), render.MayAffectOutput)
		}
	}

	part := path.Join("/", name) + "/"
	return lists.Filter(p.files(), func(file string) bool { return strings.Contains("/"+file+"/", part) })
}

// withDependencies returns a source and all that it uses, directly or not.
func (p *Project) withDependencies(s *source) []*source {
	all := []*source{s}
	seen := map[string]bool{s.file: true}
	for i := 0; i < len(all); i++ {
		for _, name := range p.usedFiles.Get(all[i], func() []string { return p.filesUsedBy(all[i]) }) {
			if !seen[name] {
				seen[name] = true
				all = append(all, p.sourceOf(name))
			}
		}
	}
	return all
}
