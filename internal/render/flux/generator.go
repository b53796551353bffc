package flux

import (
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const externalArtifact = "ExternalArtifact"

var errRearranged = errors.New("an ArtifactGenerator assembles its source in a way that is not supported")

// artifactCopy is one copy operation of an ArtifactGenerator.
type artifactCopy struct {
	operation model.Value
	source    model.Reference
	// pattern selects files and folders of the source. Folder is its fixed part.
	pattern, folder string
	// settings are all that the generator says about the operation.
	settings string
	// templated is true if the generator fills placeholders into it.
	templated bool
}

// artifactCopies lists the operations that make an ExternalArtifact, if its generator is in the input.
func artifactCopies(r *render.Recipe, ref model.Reference) []artifactCopy {
	if ref.Kind != externalArtifact {
		return nil
	}
	generators := r.Find(render.GeneratorKey(ref.Namespace, ref.Name))
	if len(generators) == 0 {
		generators = r.Find(render.GeneratorKey(ref.Namespace, ""))
	}
	var copies []artifactCopy
	for _, generator := range generators {
		spec := generator.Find("spec")
		for _, artifact := range spec.Find("artifacts").Items() {
			templated := spec.Find("pathPattern").Exists()
			if !templated && artifact.Find("name").Text() != ref.Name {
				continue
			}
			r.NoteUnmodeled(generator, spec, artifactGeneratorFields)
			for _, operation := range artifact.Find("copy").Items() {
				c := artifactCopy{operation: operation, templated: templated, settings: generator.Public(operation) + artifact.Find("name").Text()}
				alias, pattern, _ := strings.Cut(strings.TrimPrefix(operation.Find("from").Text(), "@"), "/")
				c.pattern = path.Clean(pattern)
				c.folder = c.pattern
				if templated || hasWildcard(pattern) {
					c.folder, _ = doublestar.SplitPattern(c.pattern)
				}
				for _, source := range spec.Find("sources").Items() {
					if source.Find("alias").Text() == alias {
						c.source = sourceRef(generator, source)
					}
				}
				copies = append(copies, c)
			}
		}
	}
	return copies
}

func hasWildcard(pattern string) bool { return strings.ContainsAny(pattern, "*?[") }

// root returns the folder of the source that the artifact's root stands for, if the
// operation does nothing but copy files below it to the same relative paths.
func (c artifactCopy) root() (string, bool) {
	// Generators could take each other's artifacts without end.
	if c.templated || c.source.Kind == externalArtifact {
		return "", false
	}
	for key, v := range c.operation.Fields() {
		if !slices.Contains([]string{"from", "to", "exclude"}, key) && v.Text() != "Overwrite" {
			return "", false
		}
	}
	// base is the folder of the source that the destination stands for.
	base, to := ".", c.operation.Find("to").Text()
	switch {
	case c.pattern == c.folder+"/**":
		base = c.folder
	case hasWildcard(c.pattern):
		// Matches keep their whole path.
	case strings.HasSuffix(to, "/"):
		base = path.Dir(c.pattern)
	default:
		return "", false // it may rename a file
	}
	root, ok := strings.CutSuffix(path.Join("/", base), strings.TrimPrefix(path.Clean(to), "@artifact"))
	return path.Join(".", root), ok
}

// copies reports whether an operation with a root takes a file of its source. It selects
// files and whole folders as fs.Glob does, in which ** matches one path element.
func (c artifactCopy) copies(name string) bool {
	for at := range revision.Ancestors(name) {
		selected, _ := path.Match(c.pattern, at) // an invalid pattern selects nothing
		switch {
		case at == c.folder && at != name:
			return at == c.pattern // excludes do not apply to a folder that is named
		case c.excludes(at):
			return false
		case selected:
			return true
		}
	}
	return false
}

// excludes reports whether an operation skips a file, or a folder with all its content.
func (c artifactCopy) excludes(name string) bool {
	for _, pattern := range manifest.Texts(c.operation.Find("exclude")) {
		names := []string{name, strings.TrimPrefix(name, c.folder+"/")}
		if !strings.Contains(pattern, "/") {
			names = append(names, path.Base(name))
		}
		if slices.ContainsFunc(names, func(name string) bool { return doublestar.MatchUnvalidated(pattern, name) }) {
			return true
		}
	}
	return false
}

// commonRoot reports whether an artifact is a part of one folder of one source.
func commonRoot(copies []artifactCopy) (string, bool) {
	if len(copies) == 0 {
		return "", false
	}
	first, _ := copies[0].root()
	for _, c := range copies {
		if root, ok := c.root(); !ok || root != first || c.source != copies[0].source {
			return "", false
		}
	}
	return first, true
}

// partOfSource returns the files of an artifact whose operations have a common root.
func partOfSource(r *render.Recipe, copies []artifactCopy, root, probe string) (*render.Source, error) {
	s, err := openSource(r, copies[0].source, path.Join(root, probe))
	if err != nil || !s.Own {
		r.Record(render.InDigest, lists.Map(copies, func(c artifactCopy) string { return c.settings })...)
	}
	if err != nil {
		return nil, err
	}
	part := *s
	part.Root = s.Path(root)
	part.Tree = s.Tree.Hide(func(name string, _ fs.FileMode) bool {
		relative := strings.TrimPrefix(name, s.Root+"/")
		return !s.Tree.IsFile(name) || !slices.ContainsFunc(copies, func(c artifactCopy) bool { return c.copies(relative) })
	})
	return &part, nil
}

// dependOnCopies makes a unit depend on the operations that make its source, and on their
// files if those can make machines. They are not claimed, so that plain manifests among
// them still get verdicts.
func dependOnCopies(r *render.Recipe, copies []artifactCopy) {
	files, machines := r.Trial(r.Definition()), false
	for _, c := range copies {
		r.Record(render.InDigest, c.settings, r.LookUp(c.source).Token)
		if c.source.Kind == externalArtifact {
			continue
		}
		s, err := openSource(files, c.source, c.folder)
		if err != nil {
			machines = true
			continue
		}
		names := lists.Filter(s.Tree.Files(s.Path(c.folder)), render.Configures)
		files.Read(s, names...)
		machines = machines || slices.ContainsFunc(names, func(name string) bool {
			text, _ := s.Tree.ReadFile(name) // a file that cannot be read is not copied
			return revision.IsArchive(name) || manifest.Mentioned(string(text)).Has(manifest.Clusters|manifest.Machines)
		})
	}
	if machines {
		r.Include(files)
	}
}
