package carvel

import (
	"path"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// filesUsedBy lists the files that the code of a ytt template may use, so that an edit of one counts as an
// edit of the template:
//
//	load("helpers.star", "name"), data.read("user-data.txt")   that file
//	load("@pools:helpers.star", "name")                        _ytt_lib/pools/helpers.star
//	library.get("pools")                                       all of _ytt_lib/pools
//	data.read("scripts/" + name)                               the data files in scripts
//	data.list(), or data.read of any computed name             the data files below the template's folder
func (p *Project) filesUsedBy(s *source) []string {
	var files []string
	for _, match := range loadCall.FindAllStringSubmatch(s.code, -1) {
		name := match[1]
		if strings.HasPrefix(name, "@ytt:") { // built into ytt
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
		literalArgument := match[1]
		mayReadAnyFile := literalArgument == "" || strings.Contains(match[0], "list(")
		if mayReadAnyFile {
			files = append(files, lists.Filter(p.g.Tree.Files(path.Dir(s.file)), p.mayBeData)...)
		}
	}
	return lists.SortedUnique(files)
}

var (
	// loadCall captures the name in load("helpers.star", ...) and data.read("user-data.txt").
	loadCall = regexp.MustCompile(`\b(?:load|data\.read)\(\s*["']([^"']+)["']\s*[,)]`)
	// readCall matches every data.read and data.list, and captures the argument if it is one plain string.
	readCall = regexp.MustCompile(`\bdata\.(?:read|list)\(\s*(["'][^"']+["']\s*\))?`)
	// readInFolder captures the folder in data.read("scripts/" + name), also with .format or %.
	readInFolder = regexp.MustCompile(`\bdata\.read\(\s*["'](/?[\w.-][\w./-]*)/[^"'/]*["']\s*[+.%]`)
	// libraryCall captures the name in library.get("pools").
	libraryCall = regexp.MustCompile(`\blibrary\.get\(\s*["']@?([^"']+)["']`)
)

const libraryFolder = "_ytt_lib"

// mayBeData reports whether data.read may mean a file. Manifests and templates are checked by themselves.
func (p *Project) mayBeData(name string) bool {
	f := p.g.Manifests(name)
	isManifestOrTemplate := f != nil && (f.Ytt || f.Stats.Documents > 0)
	return render.MayAffectOutput(name) && !isManifestOrTemplate
}

// resolve finds the file with a name, or the files in the folder with that name. Names are relative to the
// folders of `ytt -f`, which are unknown. So it tries each folder above the template, the nearest first,
// and then takes every path of the repository that contains the name.
func (p *Project) resolve(from, name string) []string {
	for dir := range revision.Ancestors(path.Dir(from)) {
		if found := path.Join(dir, name); p.g.Tree.Exists(found) {
			return lists.Filter(p.g.Tree.Files(found), render.MayAffectOutput)
		}
	}

	part := path.Join("/", name) + "/"
	return lists.Filter(p.files, func(file string) bool { return strings.Contains("/"+file+"/", part) })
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
