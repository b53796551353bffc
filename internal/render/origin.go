package render

import (
	"cmp"
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// origin is the files of a git source.
type origin struct {
	tree *revision.Tree
	// root is the folder of the tree at which the source's paths start.
	root string
	// label stands before the names of files that are not those of the revision.
	label string
	// own is true for this repository, at whatever revision.
	own bool
	// partial is true if the real source has more files.
	partial bool
}

func (g *Graph) workTree() *origin { return &origin{tree: g.Tree, root: ".", own: true} }

// path resolves a path of the source. It never leads above the root.
func (s *origin) path(parts ...string) string {
	return path.Join(s.root, path.Join("/", path.Join(parts...)))
}

func (s *origin) show(name string) string {
	if s.label == "" || name == "" || strings.HasPrefix(name, external) {
		return name
	}
	return external + s.label + name
}

// gitSource is a repository at a revision, as a definition names it.
type gitSource struct {
	// name is that of the Flux source. Without that object, url is empty.
	name, url, ref string
	// branch is true if ref is known to be a branch.
	branch bool
	// layer applies to an OCIRepository.
	layer layerSelection
}

// revision gives the usual names of the default branch one spelling.
func (src gitSource) revision() string {
	if src.ref == "" || src.ref == "main" || src.ref == "master" {
		return "HEAD"
	}
	return src.ref
}

// dependOnRemote records a path of another repository.
func (r *recipe) dependOnRemote(src gitSource, name string) {
	r.depend(cmp.Or(fetch.NormalizeURL(src.url), src.name), src.revision(), name)
}

var commitID = regexp.MustCompile(`^[0-9a-f]{7,64}$`)

// open finds the files of a git source. Probe is a path that the unit needs from it.
func (r *recipe) open(src gitSource, probe string) (*origin, error) {
	g, url := r.graph, fetch.NormalizeURL(src.url)
	if slices.Contains([]string{"", "HEAD", "main", "master"}, src.ref) {
		src.branch = true
	}
	g.NoteURL(src.url)
	s, err := r.locate(src, url, probe)
	if s == nil || !s.own {
		r.dependOnRemote(src, probe)
	}
	if s != nil {
		r.revisions = append(r.revisions, Revision{Name: src.name, URL: url, Ref: src.revision(), Exact: s.label != "" && !strings.HasSuffix(s.label, "/")})
		r.exact = append(r.exact, s.label)
	}
	return s, err
}

func (r *recipe) locate(src gitSource, url, probe string) (*origin, error) {
	g := r.graph
	remote := cmp.Or(g.Remote, new(Remote))
	local, mapped := remote.Local[url]
	if mapped && local != g.GitDir {
		if t := g.commit(local, src.ref); t != nil && !src.branch {
			return &origin{tree: t, root: ".", label: local + "@" + src.ref + ":"}, nil
		}
		t := g.commits.Get([2]string{local, "/"}, func() *revision.Tree { return revision.Directory(local) })
		return &origin{tree: t, root: ".", label: local + "/"}, nil
	}
	root, found := g.rootOf(probe)
	certain := mapped || slices.Contains(g.RemoteURLs, url)
	if path.Join("/", probe) == "/" {
		// Every repository has a root, so that proves nothing.
		found = found && (slices.Contains(g.ownURLs, url) || len(g.ownURLs) == 0 && !isOCI(src.url) || src.name == "flux-system")
	}
	own := certain || found
	if own && !src.branch && g.GitDir != "" {
		ref := src.ref
		if !commitID.MatchString(ref) {
			ref = "refs/tags/" + strings.TrimPrefix(ref, "refs/tags/")
		}
		if t := g.commit(g.GitDir, ref); t != nil {
			return &origin{tree: t, root: root, label: src.ref + ":", own: true}, nil
		}
	}
	// A name that is no tag here may be a branch, for which the work tree stands.
	err := fetch.ErrDisabled
	fixed := !src.branch && pinned.MatchString(src.ref)
	if isOCI(src.url) && strings.HasPrefix(src.ref, "semver:") {
		fixed = false // the next artifact of this repository is delivered without another change
	}
	switch {
	case own && !fixed, r.excluded():
	case !own && r.postpone(src):
		err = errPostponed
	default:
		var t *revision.Tree
		if t, err = g.downloadSource(src); err == nil {
			return &origin{tree: t, root: ".", label: url + "@" + src.ref + ":", own: own}, nil
		}
	}
	if own {
		return &origin{tree: g.Tree, root: root, own: true}, nil
	}
	return nil, &remoteError{"its source " + cmp.Or(url, src.name) + " is not in this repository", url, err}
}

var pinned = regexp.MustCompile(`^([0-9a-f]{40,64}$|v?\d+\.\d+\.\d|semver:|sha256:|refs/tags/)`)

func (g *Graph) commit(dir, ref string) *revision.Tree {
	return g.commits.Get([2]string{dir, ref}, func() *revision.Tree { return revision.OptionalCommit(g.ctx, dir, ref) })
}

// rootOf finds the folder from which a path exists on either side.
func (g *Graph) rootOf(probe string) (root string, found bool) {
	probe, _, _ = strings.Cut(probe, "*")
	for _, root := range g.Roots {
		if name := path.Join(root, path.Join("/", probe)); g.Tree.Exists(name) || g.Other != nil && g.Other.Exists(name) {
			return root, true
		}
	}
	return ".", false
}

// findOwnURLs collects the URLs that evidently mean this repository.
func (g *Graph) findOwnURLs() {
	g.ownURLs = slices.Clone(g.RemoteURLs)
	note := func(url, probe string) {
		url = fetch.NormalizeURL(url)
		if slices.Contains(g.ownURLs, url) {
			return
		}
		_, found := g.rootOf(probe)
		fork := slices.ContainsFunc(g.RemoteURLs, func(remote string) bool { return path.Base(remote) == path.Base(url) })
		if fork || found && path.Join("/", probe) != "/" {
			g.ownURLs = append(g.ownURLs, url)
		}
	}
	for _, o := range lists.Concat(g.layout, (*node).objects) {
		switch spec := o.Find("spec"); o.GroupKind() {
		case manifest.Kustomization:
			for _, p := range g.pool[sourceRef(o, spec.Find("sourceRef"))] {
				note(p.Find("spec", "url").Text(), spec.Find("path").Text())
			}
		case manifest.Application, manifest.ApplicationSet:
			for _, from := range argoSources(cmp.Or(spec.Find("template", "spec"), spec)) {
				probe, _, _ := strings.Cut(from.Find("path").Text(), "{{")
				note(from.Find("repoURL").Text(), probe)
			}
		}
	}
}

// folder resolves the folder that a definition names. It is not ok if there is nothing
// to render.
func (r *recipe) folder(s *origin, name string) (dir string, ok bool) {
	g, dir := r.graph, s.path(name)
	r.names = append(r.names, dir)
	r.ignored = r.ignored || s.own && g.Ignored(dir)
	if kustomize.File(s.tree, dir) == "" {
		s.tree.NeedAll(dir) // a chart, or a folder that the controller scans
	}
	// A base that lacks a folder which the change adds had no objects there.
	if ok = s.tree.Exists(dir); !ok && (g.Prefix == "" || s.label != "" || g.Other == nil || !g.Other.Exists(dir)) {
		r.depend(dir)
		r.gap(Gap{Reason: "its path " + name + " does not exist", How: "correct the path, or remove the unit"})
	}
	return dir, ok
}

// own records that the unit decides which files of a folder are applied. A repository's
// root holds too much else for that.
func (r *recipe) own(s *origin, dir string) {
	if s.own && dir != s.root {
		r.folders = append(r.folders, dir)
	}
}

// remoteError says that something from outside the repository is not available.
type remoteError struct {
	what, name string
	cause      error
}

func (e *remoteError) Error() string {
	if errors.Is(e.cause, fetch.ErrDisabled) {
		return e.what
	}
	return e.what + ": " + e.cause.Error()
}

// unavailable describes a source or chart that could not be had.
func unavailable(err error) Gap {
	remote, ok := errors.AsType[*remoteError](err)
	if !ok {
		return Gap{Reason: err.Error(), How: renderIt}
	}
	how := "check its URL, version and credentials, give a local copy with --source"
	switch {
	case errors.Is(remote.cause, fetch.ErrDisabled):
		how = "run with --fetch, give a local copy with --source"
	case errors.Is(remote.cause, fetch.ErrHostNotAllowed):
		how = "allow the host with --fetch-allow"
	}
	return Gap{Reason: remote.Error(), Name: remote.name, Err: remote.cause, How: how + ", or name it with --unrelated if it makes no machines"}
}
