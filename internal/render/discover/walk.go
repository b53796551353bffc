package discover

import (
	"errors"
	"io/fs"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// walk collects the candidates for rendering below o.Paths: each manifest, and each marker file, such as
// kustomization.yaml or Chart.yaml, which stands for its folder.
func walk(t *revision.Tree, store *manifest.Store, o Options) *walker {
	w := &walker{tree: t, store: store, skip: o.Skip, seen: map[string]bool{}}
	for _, name := range o.Paths {
		switch {
		case t.IsSubmodule(name):
			w.add(Candidate{Kind: Submodule, File: name})
		case t.IsDir(name):
			w.visitFolder(name)
		case t.IsFile(name):
			w.add(Candidate{Kind: Manifests, File: name})
		}
		for ; len(w.links) > 0; w.links = w.links[1:] {
			w.visitLink(w.links[0])
		}
	}
	return w
}

type walker struct {
	tree  *revision.Tree
	store *manifest.Store
	skip  func(string) bool
	seen  map[string]bool
	found []Candidate
	// links are followed last, so that a file is known by its own name if it has one.
	links []string
	stats model.ReadStats
}

// markSeen reports whether a name is new, after resolving links.
func (w *walker) markSeen(name string) bool {
	if resolved, err := w.tree.Resolve(name); err == nil {
		name = resolved
	}
	before := len(w.seen)
	w.seen[name] = true
	return len(w.seen) > before
}

func (w *walker) add(c Candidate) {
	if w.markSeen(c.File) {
		w.found = append(w.found, c)
	}
}

func (w *walker) visitFolder(dir string) {
	if !w.markSeen(dir) {
		return
	}
	entries, err := w.tree.ReadDir(dir)
	if err != nil {
		w.found = append(w.found, Candidate{Kind: Manifests, File: dir}) // reading it reports the fault
	}
	isChart := w.tree.IsFile(path.Join(dir, ChartFile))
	kustomizationFile := kustomize.File(w.tree, dir)
	listsResources := kustomizationFile != "" && w.store.File(w.tree, kustomizationFile).Document().Find("resources").Exists()
	for _, e := range entries {
		switch name := path.Join(dir, e.Name()); {
		case Hidden(e.Name()), w.skip(name), isChart && slices.Contains(chartFolders, e.Name()):
			w.stats.SkippedFiles++
		case e.Type() == fs.ModeSymlink:
			w.links = append(w.links, name)
		case e.Type() == revision.Submodule:
			w.add(Candidate{Kind: Submodule, File: name})
		case e.IsDir():
			w.visitFolder(name)
		default:
			w.visitFile(name, listsResources)
		}
	}
}

func (w *walker) visitFile(name string, besideKustomization bool) {
	// Objects are often kept in files called kustomization.yaml or fleet.yaml. The build of a kustomization
	// reports a syntax error itself, but that of a Fleet bundle does not.
	isBrokenManifest := markerKind(name) == Fleet && w.store.File(w.tree, name).Relevant
	marker := IsMarker(name) && len(w.store.File(w.tree, name).Objects) == 0 && !isBrokenManifest
	switch {
	case marker && path.Base(path.Dir(name)) == helmfileFolder:
		// Helmfile runs all files of the folder together, so the first stands for all.
		if w.markSeen(path.Dir(name) + "/*") { // This is the first visit.
			w.add(Candidate{Kind: markerKind(name), File: name})
		}
	case marker:
		w.add(Candidate{Kind: markerKind(name), File: name})
	case IsManifest(name):
		w.add(Candidate{Kind: Manifests, File: name, Unlisted: besideKustomization})
	default:
		w.stats.SkippedFiles++
		if w.generatesPools(name) {
			w.add(Candidate{Kind: Template, File: name})
		} else if IsHelmfile(w.tree, w.store, name) {
			w.add(Candidate{Kind: Helmfile, File: name})
		}
	}
}

func (w *walker) generatesPools(name string) bool {
	if !IsTemplate(name) {
		return false
	}
	text, _ := w.tree.ReadFile(name) // a file that cannot be read generates nothing
	return manifest.ContentMentionedIn(string(text)).Has(manifest.Clusters)
}

func (w *walker) visitLink(name string) {
	mayBeManifestOrFolder := IsManifest(name) || path.Ext(name) == ""
	switch _, err := w.tree.Resolve(name); {
	case errors.Is(err, revision.ErrOutside) && mayBeManifestOrFolder:
		w.add(Candidate{Kind: Link, File: name})
	case w.tree.IsDir(name):
		w.visitFolder(name)
	case err == nil:
		w.visitFile(name, false)
	}
}
