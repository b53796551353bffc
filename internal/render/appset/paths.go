package appset

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	// pathParameter is a leading expression that yields a git generator's folder.
	pathParameter = regexp.MustCompile(`^(\./)?\{\{-?\s*(path|(\.\w+)?\.path\.path)\s*-?\}\}`)
	sourceRef     = regexp.MustCompile(`^(\$[\w-]+)?/`)
	patchesPaths  = regexp.MustCompile(`\b(path|valueFiles|sources|components)"?\s*:|\b(source|helm)"?\s*:\s*\{\{[^}]*to(Yaml|Json)`)
	escapeBraces  = strings.NewReplacer("{", `\{`, "}", `\}`)
)

// Paths returns doublestar globs for the repository paths that an ApplicationSet's
// generators and Applications may read. It errs on the side of matching too much, but
// does not follow references inside those files.
func Paths(set []byte) []string {
	var s applicationSet
	if json.Unmarshal(set, &s) != nil || patchesPaths.MatchString(s.Spec.TemplatePatch) {
		return []string{"**"}
	}
	var globs []string
	for _, entry := range s.Spec.Generators {
		files, folders := generatorPaths(entry, 0)
		globs = append(globs, files...)
		for _, kind := range generatorKinds(entry) {
			for _, p := range templatePaths(withDefaults(child(entry, kind, "template"), s.Spec.Template)) {
				prefix := pathParameter.FindString(p)
				if prefix == "" || len(folders) == 0 {
					globs = append(globs, toGlob(p))
					continue
				}
				for _, folder := range folders {
					globs = append(globs, toGlob(folder+p[len(prefix):]))
				}
			}
		}
	}
	slices.Sort(globs)
	return slices.Compact(globs)
}

// generatorPaths returns what git generators read, and the folders that they may yield.
func generatorPaths(entry object, depth int) (globs, folders []string) {
	for _, kind := range generatorKinds(entry) {
		var g generator
		if depth > 2 || decode(entry[kind], &g) != nil {
			return []string{"**"}, nil
		}
		for _, p := range g.Directories {
			if !p.Exclude {
				globs, folders = append(globs, toGlob(p.Path)), append(folders, p.Path)
			}
		}
		for _, p := range g.Files {
			if !p.Exclude {
				// A pathspec's wildcard crosses slashes, like the value of an expression.
				pattern := strings.ReplaceAll(p.Path, "*", "{{}}")
				globs, folders = append(globs, toGlob(pattern)), append(folders, path.Dir(pattern))
			}
		}
		for _, nested := range g.Generators {
			moreGlobs, moreFolders := generatorPaths(nested, depth+1)
			globs, folders = append(globs, moreGlobs...), append(folders, moreFolders...)
		}
	}
	return globs, folders
}

// templatePaths lists the folders and files that the sources of an Application template name.
func templatePaths(template object) []string {
	type source struct {
		Path, Chart, Ref string
		Helm             struct {
			ValueFiles     []string
			FileParameters []struct{ Path string }
		}
		Kustomize struct{ Components []string }
	}
	var spec struct {
		Source         *source
		Sources        []*source
		SourceHydrator struct{ DrySource *source }
	}
	if decode(template["spec"], &spec) != nil {
		return []string{"."}
	}
	var paths []string
	for _, s := range append(spec.Sources, spec.Source, spec.SourceHydrator.DrySource) {
		if s == nil {
			continue
		}
		inGit := s.Path != "" || s.Chart == "" && s.Ref == ""
		if inGit {
			paths = append(paths, s.Path)
		}
		files := slices.Concat(s.Helm.ValueFiles, s.Kustomize.Components)
		for _, p := range s.Helm.FileParameters {
			files = append(files, p.Path)
		}
		for _, file := range files {
			switch root := sourceRef.FindString(file); {
			case root != "" || !inGit && strings.HasPrefix(file, "{{"):
				paths = append(paths, file[len(root):])
			case inGit:
				paths = append(paths, s.Path+"/"+file)
			}
		}
	}
	return paths
}

// toGlob matches a templated path and everything below it. All text from the first
// expression to the last is a wildcard, since it may be conditional.
func toGlob(p string) string {
	first, last := strings.Index(p, "{{"), strings.LastIndex(p, "}}")
	if first < 0 || last < first {
		return escapeBraces.Replace(path.Join("/", p, "**")[1:])
	}
	dir, start := path.Split(p[:first])
	if up := strings.Count(p[first:], "../"); up > 0 {
		return toGlob(dir + strings.Repeat("../", up))
	}
	// The "x" keeps path.Clean from treating the suffix as a path of its own.
	return escapeBraces.Replace(path.Join("/", dir, start+"*")[1:]) + "{,/**/*}" + escapeBraces.Replace(path.Clean("x" + p[last+2:])[1:]) + "/**"
}
