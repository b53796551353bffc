package flux

import (
	"bytes"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/fluxcd/pkg/sourceignore"
	"github.com/fluxcd/pkg/sourceignore/gitignore"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// artifactFiles hides the files that source-controller leaves out of the artifact of a source: symbolic
// links, ignored files, and those outside of spec.sparseCheckout.
func artifactFiles(g *render.Graph, s *render.Source, spec model.Value) *revision.Tree {
	filter := artifactFilter{
		tree:           s.Tree,
		root:           s.Root,
		ignore:         spec.Find("ignore").Text(),
		sparseCheckout: strings.Join(manifest.StringItems(spec.Find("sparseCheckout")), "\n"),
	}
	return render.OncePerGraph(g, filter, filter.apply)
}

// artifactFilter is also a cache key, so it holds its lists as lines of text.
type artifactFilter struct {
	tree                         *revision.Tree
	root, ignore, sparseCheckout string
}

func (f artifactFilter) apply() *revision.Tree {
	isIgnored := f.ignoreMatcher()
	checkedOut := lists.Map(strings.Fields(f.sparseCheckout), func(dir string) string { return path.Join(f.root, dir) })
	return f.tree.Hide(func(name string, mode fs.FileMode) bool {
		if len(checkedOut) > 0 && !revision.WithinAny(name, checkedOut) {
			return true
		}
		return mode == fs.ModeSymlink || isIgnored(name)
	})
}

// ignoreMatcher follows Flux, which uses its default patterns only if the user has none.
func (f artifactFilter) ignoreMatcher() func(name string) bool {
	patterns := f.userPatterns()
	if len(patterns) == 0 {
		return func(name string) bool { return ignoredByDefault(strings.TrimPrefix(name, f.root+"/")) }
	}

	matcher := sourceignore.NewMatcher(append(sourceignore.VCSPatterns(pathElements(f.root)), patterns...))
	cache := new(manifest.Memo[string, bool])
	return func(name string) bool {
		return cache.Get(name, func() bool { return matcher.Match(strings.Split(name, "/"), false) })
	}
}

// userPatterns reads the .sourceignore files, outer ones first, and then spec.ignore. Later patterns win.
func (f artifactFilter) userPatterns() []gitignore.Pattern {
	files := lists.Filter(f.tree.Files(f.root), func(name string) bool { return path.Base(name) == sourceignore.IgnoreFile })
	slices.SortStableFunc(files, func(a, b string) int { return len(a) - len(b) })

	var patterns []gitignore.Pattern
	for _, name := range files {
		text, _ := f.tree.ReadFile(name) // a file that cannot be read hides nothing
		patterns = append(patterns, sourceignore.ReadPatterns(bytes.NewReader(text), pathElements(path.Dir(name)))...)
	}
	return append(patterns, sourceignore.ReadPatterns(strings.NewReader(f.ignore), pathElements(f.root))...)
}

func pathElements(dir string) []string {
	return lists.Filter(strings.Split(dir, "/"), func(part string) bool { return part != "." })
}

var (
	defaultMatcher = sync.OnceValue(func() gitignore.Matcher { return sourceignore.NewDefaultMatcher(nil, nil) })
	defaultMatches manifest.Memo[string, bool]
)

// ignoredByDefault applies Flux's default patterns. Each of them is about one path element
// with a dot in it, and few such elements are distinct.
func ignoredByDefault(name string) bool {
	for element := range strings.SplitAfterSeq(name, "/") {
		base, isDir := strings.CutSuffix(element, "/")
		if strings.Contains(base, ".") && defaultMatches.Get(element, func() bool { return defaultMatcher().Match([]string{base}, isDir) }) {
			return true
		}
	}
	return false
}
