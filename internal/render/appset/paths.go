package appset

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var (
	// pathParameter is a leading expression that yields a git generator's folder, such as {{.path.path}}.
	pathParameter = regexp.MustCompile(`^(\./)?\{\{-?\s*(path|(\.\w+)?\.path\.path)\s*-?\}\}`)
	// sourceRef is the "/" or "$values/" of a file whose path starts at the root of a repository.
	sourceRef = regexp.MustCompile(`^(\$[\w-]+)?/`)
	// patchesPaths matches a templatePatch that may set a path, which could then be any.
	patchesPaths = regexp.MustCompile(`\b(path|valueFiles|sources|components)"?\s*:|\b(source|helm)"?\s*:\s*\{\{[^}]*to(Yaml|Json)`)
	escapeBraces = strings.NewReplacer("{", `\{`, "}", `\}`)
)

// Paths returns doublestar globs for the repository paths that an ApplicationSet's
// generators and Applications may read. It errs on the side of matching too much, but
// does not follow references inside those files.
//
//	source: {path: charts/a}            charts/a/**
//	source: {path: "sites/{{.name}}"}   anything below sites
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
				globs = append(globs, globsOfTemplatePath(p, folders)...)
			}
		}
	}
	slices.Sort(globs)
	return slices.Compact(globs)
}

// globsOfTemplatePath narrows a path such as "{{.path.path}}/deploy" to the folders of the git generators.
func globsOfTemplatePath(templated string, folders []string) []string {
	expression := pathParameter.FindString(templated)
	if expression == "" || len(folders) == 0 {
		return []string{toGlob(templated)}
	}

	return lists.Map(folders, func(folder string) string { return toGlob(folder + templated[len(expression):]) })
}

const (
	// maxGeneratorDepth is that of a generator in a matrix in a matrix. Argo CD allows no deeper nesting.
	maxGeneratorDepth = 2
	// anyExpression is a template expression, which toGlob takes for any text.
	anyExpression = "{{}}"
)

// generatorPaths returns what git generators read, and the folders that they may yield.
func generatorPaths(entry object, depth int) (globs, folders []string) {
	for _, kind := range generatorKinds(entry) {
		var g generator
		if depth > maxGeneratorDepth || decode(entry[kind], &g) != nil {
			return []string{"**"}, nil
		}
		for _, p := range g.Directories {
			if !p.Exclude {
				globs, folders = append(globs, toGlob(p.Path)), append(folders, p.Path)
			}
		}
		for _, p := range g.Files {
			if !p.Exclude {
				// In a files generator, "*" also matches slashes, like the value of an expression.
				pattern := strings.ReplaceAll(p.Path, "*", anyExpression)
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

// applicationSource has the fields of an Application's source that name paths.
type applicationSource struct {
	Path, Chart, Ref string
	Helm             struct {
		ValueFiles     []string
		FileParameters []struct{ Path string }
	}
	Kustomize struct{ Components []string }
}

// templatePaths lists the folders and files that the sources of an Application template name.
func templatePaths(template object) []string {
	var spec struct {
		Source         *applicationSource
		Sources        []*applicationSource
		SourceHydrator struct{ DrySource *applicationSource }
	}
	if decode(template["spec"], &spec) != nil {
		return []string{"."}
	}

	var paths []string
	for _, source := range append(spec.Sources, spec.Source, spec.SourceHydrator.DrySource) {
		if source != nil {
			paths = append(paths, source.paths()...)
		}
	}
	return paths
}

func (s *applicationSource) paths() (paths []string) {
	// A source without a path, a chart or a ref deploys the root of its repository.
	isGitFolder := s.Path != "" || s.Chart == "" && s.Ref == ""
	if isGitFolder {
		paths = append(paths, s.Path)
	}

	files := slices.Concat(s.Helm.ValueFiles, s.Kustomize.Components)
	for _, p := range s.Helm.FileParameters {
		files = append(files, p.Path)
	}
	for _, file := range files {
		switch root := sourceRef.FindString(file); {
		case root != "":
			paths = append(paths, file[len(root):])
		case isGitFolder:
			paths = append(paths, s.Path+"/"+file)
		case strings.HasPrefix(file, "{{"): // it may give "$values/...", and not a file of the remote chart
			paths = append(paths, file)
		}
	}
	return paths
}

// toGlob matches a templated path and everything below it. All text from the first
// expression to the last is a wildcard, since it may be conditional.
//
//	sites/eu-{{.name}}/deploy   sites/eu-*{,/**/*}/deploy/**
func toGlob(p string) string {
	first, last := strings.Index(p, "{{"), strings.LastIndex(p, "}}")
	if first < 0 || last < first {
		return escapeBraces.Replace(joinBelowRoot(p, "**"))
	}
	dir, start := path.Split(p[:first])
	if up := strings.Count(p[first:], "../"); up > 0 { // the path may leave dir
		return toGlob(dir + strings.Repeat("../", up))
	}

	const anyTextWithSlashes = "{,/**/*}" // continues the "*" at the end of before
	before := joinBelowRoot(dir, start+"*")
	after := path.Clean("x" + p[last+len("}}"):])[1:] // the "x" stands for the expression while cleaning
	return escapeBraces.Replace(before) + anyTextWithSlashes + escapeBraces.Replace(after) + "/**"
}

// joinBelowRoot returns a clean relative path, in which ".." cannot leave the repository.
func joinBelowRoot(dir, name string) string {
	return strings.TrimPrefix(path.Join("/", dir, name), "/")
}
