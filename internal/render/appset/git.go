package appset

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

type pathPattern struct {
	Path    string
	Exclude bool
}

// git runs the git generator, which gives parameters for each matching directory, or for each object in
// the matching files.
func (e *expansion) git(g generator) ([]paramSet, error) {
	if len(g.Directories)+len(g.Files) == 0 {
		return nil, errors.New("needs directories or files")
	}
	if e.env.Repository == nil || e.dependsOnExternalData(g.RepoURL+g.Revision) {
		return nil, &ExternalError{Generator: "git"}
	}
	repo, err := e.env.Repository(g.RepoURL, g.Revision)
	if err != nil {
		return nil, err
	}
	if err := e.charge(0); err != nil { // checks only the time limit
		return nil, err
	}
	needSubmodules(repo, slices.Concat(g.Directories, g.Files))
	if len(g.Directories) > 0 {
		return e.gitDirectories(g, repo)
	}
	var sets []paramSet
	for _, name := range e.selectFiles(repo.Files(), g.Files) {
		found, err := e.gitFile(g, repo, name)
		if err != nil {
			return nil, err
		}
		sets = append(sets, found...)
	}
	return sets, nil
}

func (e *expansion) gitDirectories(g generator, repo Repository) ([]paramSet, error) {
	visible := map[string]bool{}
	for _, name := range repo.Files() {
		for dir := path.Dir(name); dir != "." && dir != "/" && !visible[dir]; dir = path.Dir(dir) {
			if !strings.Contains("/"+dir, "/.") { // The folder is not hidden.
				visible[dir] = true
			}
		}
	}
	var sets []paramSet
	for _, dir := range e.selectPaths(sortedKeys(visible), g.Directories, matchGlob) {
		params, err := e.gitParams(g, nil, dir, "")
		if err != nil {
			return nil, fmt.Errorf("%s: %w", dir, err)
		}
		sets = append(sets, paramSet{params: params})
	}
	return sets, nil
}

func (e *expansion) gitFile(g generator, repo Repository, name string) ([]paramSet, error) {
	data, err := repo.ReadFile(name)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	file := File{repo, name}
	var content any
	if err := e.parseYAML(data, &content); err != nil {
		return nil, file.unreadable(data, err)
	}
	items, isList := content.([]any)
	if !isList {
		items = []any{content}
	}
	var sets []paramSet
	for _, item := range items {
		fields, ok := item.(object)
		if !ok && item != nil {
			return nil, file.unreadable(data, errors.New("expected an object or a list of objects"))
		}
		params, err := e.gitParams(g, fields, path.Dir(name), path.Base(name))
		if err != nil {
			return nil, file.failsTemplate(err)
		}
		sets = append(sets, paramSet{params: params, files: []File{file}})
	}
	return sets, nil
}

// gitParams adds the path parameters and the generator's values to a file's content.
// file is empty for a directory. Go templates get nested maps, as in {{.path.path}} and {{.path.segments}}.
// The older syntax gets flat keys, as in {{path}}, {{path[0]}} and {{path.basename}}.
func (e *expansion) gitParams(g generator, content object, dir, file string) (object, error) {
	fields := object{"basename": path.Base(dir), "basenameNormalized": normalize(path.Base(dir))}
	if file != "" {
		fields["filename"], fields["filenameNormalized"] = file, normalize(file)
	}
	segments := strings.Split(dir, "/")
	pathParams := object{"path": fields}
	if e.goTemplate {
		fields["path"], fields["segments"] = dir, segments
	} else {
		pathParams = flatten(pathParams)
		pathParams["path"] = dir
		for i, segment := range segments {
			pathParams[fmt.Sprintf("path[%d]", i)] = segment
		}
	}
	if g.PathParamPrefix != "" {
		pathParams = object{g.PathParamPrefix: pathParams}
	}
	params := cloneParams(content)
	if !e.goTemplate {
		params, pathParams = flatten(params), flatten(pathParams)
	}
	maps.Copy(params, pathParams)
	if err := e.chargeValue(pathParams); err != nil {
		return nil, err
	}
	return e.withValues(params, g.Values)
}

// selectFiles applies the patterns of a file generator. Argo CD takes them as git pathspecs, unless its
// new globbing is enabled. That setting is looked up only if it makes a difference.
func (e *expansion) selectFiles(names []string, patterns []pathPattern) []string {
	selected := e.selectPaths(names, patterns, matchPathspec)
	newer := e.selectPaths(names, patterns, func(pattern, name string) bool {
		return doublestar.MatchUnvalidated(path.Join("/", pattern)[1:], name)
	})
	if e.env.NewGlobbing != nil && !slices.Equal(selected, newer) && e.env.NewGlobbing() {
		return newer
	}
	return selected
}

// selectPaths keeps the names that a pattern includes and none excludes.
func (e *expansion) selectPaths(names []string, patterns []pathPattern, match func(pattern, name string) bool) []string {
	var selected []string
	for _, name := range names {
		included, excluded := false, false
		for _, p := range patterns {
			if e.dependsOnExternalData(p.Path) { // a partly unknown pattern may include a name, but is never sure to exclude it
				included = included || !p.Exclude && e.maySelect(p.Path, name, match)
			} else if match(p.Path, name) {
				included = true
				excluded = excluded || p.Exclude
			}
		}
		if included && !excluded {
			selected = append(selected, name)
		}
	}
	return selected
}

// matchGlob treats a malformed pattern as matching nothing, like Argo CD.
func matchGlob(pattern, name string) bool {
	ok, err := path.Match(pattern, name)
	return ok && err == nil
}

// matchPathspec matches like git ls-files: wildcards cross slashes, and a folder's
// name selects everything in it.
func matchPathspec(pattern, name string) bool {
	pattern = path.Clean(pattern)
	if pattern == "." || strings.HasPrefix(name+"/", pattern+"/") {
		return true
	}
	wildcard := strings.IndexAny(pattern, `*?[\`)
	if wildcard < 0 || !strings.HasPrefix(name, pattern[:wildcard]) {
		return false
	}
	hideSlashes := func(s string) string { return strings.ReplaceAll(s, "/", "\x00") }
	return matchGlob(hideSlashes(strings.ReplaceAll(pattern, "[!", "[^")), hideSlashes(name))
}
