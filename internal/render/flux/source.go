package flux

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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func sourceRef(def *render.Object, ref model.Value) model.Reference {
	return model.Reference{
		GroupKind: model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: cmp.Or(ref.Find("kind").Text(), "GitRepository")},
		Namespace: cmp.Or(ref.Find("namespace").Text(), def.Namespace), Name: cmp.Or(ref.Find("name").Text(), "flux-system"),
	}
}

// revisionOf reads spec.ref of a GitRepository or OCIRepository, in Flux's order of precedence.
func revisionOf(spec model.Value) (ref string, branch bool) {
	for _, field := range []string{"commit", "digest", "name", "semver", "tag"} {
		switch ref := spec.Find("ref", field).Text(); {
		case ref == "":
			continue
		case field == "semver":
			return "semver:" + ref, false
		default:
			return strings.CutPrefix(ref, "refs/heads/")
		}
	}
	return spec.Find("ref", "branch").Text(), true
}

// openSource finds the files that source-controller would publish for a Flux source, and records the
// source as an input of the unit (a Kustomization or HelmRelease). neededPath is a path that the unit reads.
func openSource(r *render.Recipe, ref model.Reference, neededPath string) (*render.Source, error) {
	g, found := r.Graph, r.LookUp(ref)
	object := cmp.Or(found.Object, new(render.Object)).Object
	src := render.GitSource{Name: ref.Name}
	spec := model.Value{}
	if object != nil {
		spec = object.Find("spec")
		src.URL = cmp.Or(spec.Find("url").Text(), spec.Find("bucketName").Text())
		src.Ref, src.Branch = revisionOf(spec)
		src.Layer = layerSelectionOf(spec)
	}

	// A check that runs inside the cluster asks for the real artifact.
	if g.Live != nil {
		t, err := g.Live.Artifact(ref, object)
		if t == g.Tree {
			return g.WorkTree(), err
		}
		r.RecordRemote(src, neededPath)
		addIgnoreRulesToApproval(r, spec)
		return &render.Source{Tree: t, Root: ".", Label: ref.Kind + "/" + ref.Name + ":"}, err
	}

	// An ArtifactGenerator is supported only if it selects a subset of one source.
	copies := artifactCopies(r, ref)
	if root, ok := commonRoot(copies); ok {
		return filteredSource(r, copies, root, neededPath)
	}

	s, err := r.Open(src, neededPath)
	// Note the fields that rendering ignores, so that a change to one is reported. More fields are
	// honored for an OCI artifact that was really downloaded.
	if err == nil && render.IsOCI(src.URL) && s.Exact() {
		r.NoteUnmodeled(found.Object, spec, downloadedSourceFields)
	} else {
		r.NoteUnmodeled(found.Object, spec, sourceFields)
	}
	if isOtherRepository := err != nil || !s.Own; isOtherRepository {
		addIgnoreRulesToApproval(r, spec)
	}
	if len(copies) > 0 {
		recordCopies(r, copies)
		return nil, errRearranged
	}
	if err != nil {
		if include := spec.Find("include"); !include.Blank() {
			r.UnmodeledField(found.Object, include)
		}
		return nil, err
	}
	// Included repositories are not read. Each becomes a gap (an unrendered part) that matters if it changes.
	for _, include := range spec.Find("include").Items() {
		token := r.LookUp(sourceRef(found.Object, include.Find("repository"))).Token + manifest.Canonical(include)
		r.RecordInput(token)
		gap := render.ReviewGap("its source includes another repository")
		gap.Digests.Inputs = manifest.Hash(token)
		r.AddGap(gap)
		s.Partial = true
	}

	filter := artifactFilter{s.Tree, s.Root, spec.Find("ignore").Text(), strings.Join(manifest.StringItems(spec.Find("sparseCheckout")), "\n")}
	s.Tree = render.OncePerGraph(g, filter, filter.apply)
	return s, nil
}

// artifactFilter selects the files of an artifact. ignore and sparse are spec.ignore and
// spec.sparseCheckout.
type artifactFilter struct {
	tree                 *revision.Tree
	root, ignore, sparse string
}

// apply hides what an artifact omits: symbolic links and ignored files.
func (k artifactFilter) apply() *revision.Tree {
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
	isIgnored := func(name string) bool { return ignoredByDefault(strings.TrimPrefix(name, k.root+"/")) }
	if len(patterns) > 0 {
		matcher, cache := sourceignore.NewMatcher(append(sourceignore.VCSPatterns(domain), patterns...)), new(manifest.Memo[string, bool])
		isIgnored = func(name string) bool {
			return cache.Get(name, func() bool { return matcher.Match(strings.Split(name, "/"), false) })
		}
	}
	sparse := lists.Map(strings.Fields(k.sparse), func(dir string) string { return path.Join(k.root, dir) })
	return k.tree.Hide(func(name string, mode fs.FileMode) bool {
		if sparse != nil && !revision.WithinAny(name, sparse) {
			return true
		}
		return mode == fs.ModeSymlink || isIgnored(name)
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

func layerSelectionOf(spec model.Value) render.LayerSelection {
	return render.LayerSelection{TagFilter: spec.Find("ref", "semverFilter").Text(), MediaType: spec.Find("layerSelector", "mediaType").Text()}
}
