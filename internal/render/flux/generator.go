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

// A Flux ArtifactGenerator assembles an ExternalArtifact, which a Kustomization can use as its source:
//
//	sources: [{alias: repo, kind: GitRepository, name: flux-system}]
//	artifacts:
//	- name: web
//	  copy: [{from: "@repo/apps/web/**", to: "@artifact/web/"}]
//
// This artifact is the folder apps with everything but web hidden, and is rendered as such a view. One that
// renames files or combines sources is not rendered. Its files are only recorded, so that an edit is noticed.

const externalArtifact = "ExternalArtifact"

var errRearranged = errors.New("an ArtifactGenerator assembles its source in a way that is not supported")

// artifactCopy is one copy operation of a Flux ArtifactGenerator, which assembles an artifact from sources.
type artifactCopy struct {
	operation model.Value
	source    model.Reference
	// pattern selects files and folders of the source, and folder is its part without wildcards.
	pattern, folder string
	// settings is the text of the operation, for digests.
	settings string
	// templated is true if the generator fills placeholders into it.
	templated bool
}

// artifactCopies lists the operations that make an ExternalArtifact, if its generator is in the input.
// A generator with a pathPattern computes its artifacts' names, so it is indexed under the empty name.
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
				copies = append(copies, parseCopy(generator, artifact, operation))
			}
		}
	}
	return copies
}

func parseCopy(generator *render.Object, artifact, operation model.Value) artifactCopy {
	alias, pattern, _ := strings.Cut(strings.TrimPrefix(operation.Find("from").Text(), "@"), "/")
	c := artifactCopy{
		operation: operation,
		pattern:   path.Clean(pattern),
		folder:    path.Clean(pattern),
		settings:  generator.Public(operation) + artifact.Find("name").Text(),
		templated: generator.Find("spec", "pathPattern").Exists(),
	}
	if c.templated || hasWildcard(pattern) {
		c.folder, _ = doublestar.SplitPattern(c.pattern)
	}
	for _, source := range generator.Find("spec", "sources").Items() {
		if source.Find("alias").Text() == alias {
			c.source = sourceRef(generator, source)
		}
	}
	return c
}

func hasWildcard(pattern string) bool { return strings.ContainsAny(pattern, "*?[") }

// sourceRoot returns the folder of the source that corresponds to the artifact's root, if there is one:
//
//	from                    to                    root
//	@repo/apps/web/**       @artifact/web/        apps
//	@repo/apps/web/a.yaml   @artifact/            apps/web
//	@repo/apps/web/**       @artifact/frontend/   none, because the folder is renamed
func (c artifactCopy) sourceRoot() (string, bool) {
	isChained := c.source.Kind == externalArtifact // generators could take each other's artifacts without end
	if c.templated || isChained || c.mayChangeContent() {
		return "", false
	}

	to := c.operation.Find("to").Text()
	var fromFolder string // the copied files keep their paths below it
	switch {
	case c.pattern == c.folder+"/**":
		fromFolder = c.folder
	case hasWildcard(c.pattern):
		fromFolder = "."
	case strings.HasSuffix(to, "/"):
		fromFolder = path.Dir(c.pattern)
	default:
		return "", false // it may rename a file
	}
	toFolder := strings.TrimPrefix(path.Clean(to), "@artifact")
	root, keepsNames := strings.CutSuffix(path.Join("/", fromFolder), toFolder)
	return path.Join(".", root), keepsNames
}

// mayChangeContent is true for a strategy other than Overwrite, such as Merge, and for an unknown option.
func (c artifactCopy) mayChangeContent() bool {
	for key, v := range c.operation.Fields() {
		if !slices.Contains([]string{"from", "to", "exclude"}, key) && v.Text() != "Overwrite" {
			return true
		}
	}
	return false
}

// includes reports whether the operation copies a file of its source. It selects files and whole folders
// as fs.Glob does, in which ** matches one path element.
func (c artifactCopy) includes(name string) bool {
	for at := range revision.Ancestors(name) { // the file itself, and then each folder above it
		selected, _ := path.Match(c.pattern, at) // an invalid pattern selects nothing
		switch {
		case at == c.folder && at != name:
			// Nothing below the folder matched, so the pattern must name the folder itself. No exclude applies to that.
			return at == c.pattern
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
	for _, pattern := range manifest.StringItems(c.operation.Find("exclude")) {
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

// commonRoot returns the folder of one source of which an artifact is a plain subset, if there is one.
func commonRoot(copies []artifactCopy) (string, bool) {
	if len(copies) == 0 {
		return "", false
	}
	first, _ := copies[0].sourceRoot()
	for _, c := range copies {
		if root, ok := c.sourceRoot(); !ok || root != first || c.source != copies[0].source {
			return "", false
		}
	}
	return first, true
}

// filteredSource returns the artifact as a view of its source that hides the files that are not copied.
func filteredSource(r *render.Recipe, copies []artifactCopy, root, neededPath string) (*render.Source, error) {
	s, err := openSource(r, copies[0].source, path.Join(root, neededPath))
	// In this repository, an edited operation shows in the files that are read. Elsewhere its text must be recorded.
	if err != nil || !s.Own { // It is not this repository.
		r.RecordInput(lists.Map(copies, func(c artifactCopy) string { return c.settings })...)
	}
	if err != nil {
		return nil, err
	}
	part := *s
	part.Root = s.Path(root)
	part.Tree = s.Tree.Hide(func(name string, _ fs.FileMode) bool {
		relative := strings.TrimPrefix(name, s.Root+"/")
		return !s.Tree.IsFile(name) || !slices.ContainsFunc(copies, func(c artifactCopy) bool { return c.includes(relative) })
	})
	return &part, nil
}

// recordCopies handles an artifact that cannot be rendered. It records the operations as inputs, so that
// an edit of them is reported. The copied files are recorded too, but only if they may make machines.
func recordCopies(r *render.Recipe, copies []artifactCopy) {
	fileReads := r.Scratch(r.Definition()) // what it records does not reach r yet
	mayMakeMachines := false
	for _, c := range copies {
		sourceFingerprint := r.LookUp(c.source).Token
		r.RecordInput(c.settings, sourceFingerprint)
		if c.source.Kind == externalArtifact {
			continue
		}
		s, err := openSource(fileReads, c.source, c.folder)
		if err != nil {
			mayMakeMachines = true
			continue
		}
		names := lists.Filter(s.Tree.Files(s.Path(c.folder)), render.MayAffectOutput)
		fileReads.Read(s, names...)
		mayMakeMachines = mayMakeMachines || slices.ContainsFunc(names, func(name string) bool {
			text, _ := s.Tree.ReadFile(name) // a file that cannot be read is not copied
			return revision.IsArchive(name) || manifest.ContentMentionedIn(string(text)).Has(manifest.Clusters|manifest.Machines)
		})
	}
	if mayMakeMachines {
		r.RecordInputsOf(fileReads)
	}
}
