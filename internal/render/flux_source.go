package render

import (
	"bytes"
	"cmp"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/fluxcd/pkg/sourceignore"
	"github.com/fluxcd/pkg/sourceignore/gitignore"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

func sourceRef(def *Object, ref checks.Value) checks.Reference {
	return checks.Reference{
		GroupKind: checks.GroupKind{Group: manifest.FluxSource, Kind: cmp.Or(ref.Find("kind").Text(), "GitRepository")},
		Namespace: cmp.Or(ref.Find("namespace").Text(), def.Namespace), Name: cmp.Or(ref.Find("name").Text(), "flux-system"),
	}
}

// revisionOf reads spec.ref of a GitRepository or OCIRepository, in Flux's order of precedence.
func revisionOf(spec checks.Value) (ref string, branch bool) {
	for _, field := range []string{"commit", "digest", "name", "semver", "tag"} {
		if ref = spec.Find("ref", field).Text(); ref != "" && field == "semver" {
			return "semver:" + ref, false
		} else if ref != "" {
			return strings.CutPrefix(ref, "refs/heads/")
		}
	}
	return spec.Find("ref", "branch").Text(), true
}

// artifact finds the files that source-controller would publish for a source.
func (r *recipe) artifact(ref checks.Reference, probe string) (*origin, error) {
	g, found := r.graph, r.lookUp(ref)
	object := cmp.Or(found.object, new(Object)).Object
	src, spec := gitSource{name: ref.Name}, checks.Value{}
	if object != nil {
		spec = object.Find("spec")
		src.url = cmp.Or(spec.Find("url").Text(), spec.Find("bucketName").Text())
		src.ref, src.branch = revisionOf(spec)
		src.layer = layerSelectionOf(spec)
	}
	if g.Live != nil {
		t, err := g.Live.Artifact(ref, object)
		if t == g.Tree {
			return g.workTree(), err
		}
		r.dependOnRemote(src, probe)
		r.depend(spec.Find("ignore").Text())
		return &origin{tree: t, root: ".", label: ref.Kind + "/" + ref.Name + ":"}, err
	}
	copies := r.artifactCopies(ref)
	if root, ok := commonRoot(copies); ok {
		return r.partOfSource(copies, root, probe)
	}
	s, err := r.open(src, probe)
	if err == nil && isOCI(src.url) && r.revisions[len(r.revisions)-1].Exact {
		r.noteUnmodeled(found.object, spec, downloadedSourceFields)
	} else {
		r.noteUnmodeled(found.object, spec, sourceFields)
	}
	if err != nil || !s.own {
		r.depend(spec.Find("ignore").Text())
	}
	if len(copies) > 0 {
		r.dependOnCopies(copies)
		return nil, errRearranged
	}
	if err != nil {
		if include := spec.Find("include"); !include.Blank() {
			r.unmodeledField(found.object, include)
		}
		return nil, err
	}
	for _, include := range spec.Find("include").Items() {
		token := r.lookUp(sourceRef(found.object, include.Find("repository"))).token + manifest.Canonical(include)
		r.dependSecretly(token)
		r.gap(Gap{Reason: "its source includes another repository", How: reviewIt, Digest: manifest.Hash(token), Latent: true, HidesObjects: true})
		s.partial = true
	}
	key := artifactKey{s.tree, s.root, spec.Find("ignore").Text(), strings.Join(manifest.Texts(spec.Find("sparseCheckout")), "\n")}
	s.tree = g.artifacts.Get(key, key.filter)
	return s, nil
}

type artifactKey struct {
	tree                 *revision.Tree
	root, ignore, sparse string
}

// filter hides what an artifact omits: symbolic links and ignored files.
func (k artifactKey) filter() *revision.Tree {
	split := func(name string) []string {
		return lists.Filter(strings.Split(name, "/"), func(part string) bool { return part != "." })
	}
	files := lists.Filter(k.tree.Files(k.root), func(name string) bool { return path.Base(name) == sourceignore.IgnoreFile })
	slices.SortStableFunc(files, func(a, b string) int { return len(a) - len(b) }) // inner files win
	var patterns []gitignore.Pattern
	for _, name := range files {
		text, _ := k.tree.ReadFile(name) // a file that cannot be read hides nothing
		patterns = append(patterns, sourceignore.ReadPatterns(bytes.NewReader(text), split(path.Dir(name)))...)
	}
	domain := split(k.root)
	patterns = append(patterns, sourceignore.ReadPatterns(strings.NewReader(k.ignore), domain)...)
	match := func(name string) bool { return ignoredByDefault(strings.TrimPrefix(name, k.root+"/")) }
	if len(patterns) > 0 {
		matcher, known := sourceignore.NewMatcher(append(sourceignore.VCSPatterns(domain), patterns...)), new(manifest.Memo[string, bool])
		match = func(name string) bool {
			return known.Get(name, func() bool { return matcher.Match(strings.Split(name, "/"), false) })
		}
	}
	sparse := lists.Map(strings.Fields(k.sparse), func(dir string) string { return path.Join(k.root, dir) })
	return k.tree.Hide(func(name string, mode fs.FileMode) bool {
		return mode == fs.ModeSymlink || sparse != nil && !revision.WithinAny(name, sparse) || match(name)
	})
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
