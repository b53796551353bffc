package kustomize

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// sandbox is a file system that shows kustomize only the files that a Plan has found, with the
// repository's root at "/". layers holds the parsed kustomization files by their paths.
type sandbox struct {
	// FileSystem is empty. It answers the calls that a build does not need.
	filesys.FileSystem
	plan   *Plan
	layers map[string]*layer
	// mounts are the sandboxes of remote components, by their folders.
	mounts map[string]*sandbox
	// mode is trimmedInput to speed up the build: CRDs then lose their schemas, and a base that only
	// lists files is replaced by those files.
	mode inputMode
	// followedLink is true once a path has led through a symbolic link.
	followedLink bool
}

func newSandbox(p *Plan, mode inputMode) *sandbox {
	s := &sandbox{FileSystem: filesys.MakeFsInMemory(), plan: p, layers: map[string]*layer{}, mounts: map[string]*sandbox{}, mode: mode}
	for _, l := range p.layers {
		s.layers[l.file] = l
	}
	for folder, component := range p.mounts {
		s.mounts[path.Join("/", folder)] = newSandbox(component, mode)
	}
	return s
}

// mountOf finds the remote component that holds a path. It is nil for a path of the repository.
func (s *sandbox) mountOf(name string) (mount *sandbox, folder, inside string) {
	if len(s.mounts) == 0 {
		return nil, "", ""
	}
	name = path.Join("/", filepath.ToSlash(name))
	for folder, mount := range s.mounts {
		if inside, found := strings.CutPrefix(name+"/", folder+"/"); found {
			return mount, folder, inside
		}
	}
	return nil, "", ""
}

// resolve returns the path of an existing file from the repository's root, with links followed. Supplied
// files, which were downloaded or rendered for the build, exist only in the plan.
func (s *sandbox) resolve(name string) (string, error) {
	name = cmp.Or(path.Join("/", filepath.ToSlash(name))[1:], ".")
	if _, supplied := s.plan.suppliedFiles[name]; supplied || s.layers[name] != nil {
		return name, nil
	}
	resolved, err := s.plan.tree.Resolve(name)
	s.followedLink = s.followedLink || err == nil && resolved != name
	return resolved, err
}

func (s *sandbox) hasFollowedLink() bool {
	return s.followedLink || slices.ContainsFunc(slices.Collect(maps.Values(s.mounts)), (*sandbox).hasFollowedLink)
}

func (s *sandbox) Exists(name string) bool {
	if mount, _, inside := s.mountOf(name); mount != nil {
		return mount.Exists(inside)
	}
	_, err := s.resolve(name)
	return err == nil
}

func (s *sandbox) IsDir(name string) bool {
	if mount, _, inside := s.mountOf(name); mount != nil {
		return mount.IsDir(inside)
	}
	name, err := s.resolve(name)
	return err == nil && s.plan.tree.IsDir(name)
}

func (s *sandbox) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	if mount, folder, inside := s.mountOf(name); mount != nil {
		dir, file, err := mount.CleanedAbs(inside)
		return filesys.ConfirmedDir(path.Join(folder, string(dir))), file, err
	}
	name, err := s.resolve(name)
	if err != nil || s.plan.tree.IsDir(name) {
		return filesys.ConfirmedDir(path.Join("/", name)), "", err
	}
	return filesys.ConfirmedDir(path.Join("/", path.Dir(name))), path.Base(name), nil
}

// ReadFile serves a rewritten kustomization, a file that was downloaded or rendered for the build, or a
// file of the repository that the plan has recorded. Any other file does not exist.
func (s *sandbox) ReadFile(name string) ([]byte, error) {
	if mount, _, inside := s.mountOf(name); mount != nil {
		return mount.ReadFile(inside)
	}
	name, err := s.resolve(name)
	switch {
	case err != nil:
		return nil, err
	case s.layers[name] != nil:
		return s.readKustomization(s.layers[name])
	case strings.HasPrefix(path.Base(name), suppliedPrefix):
		return s.readSuppliedFile(name), nil
	case s.plan.tree.IsDir(name):
		return nil, errors.New("is a directory")
	case !s.plan.isInput[name]:
		return nil, fs.ErrNotExist
	}
	text, err := s.plan.readInput(name)
	const largeFile = 8 << 10
	if s.mode == trimmedInput && len(text) > largeFile && slices.Contains(s.plan.resources, name) {
		text = s.trimCRDs(text)
	}
	return text, err
}

// readInput prefers the text that was kept when the file was parsed, since many overlays share one base.
func (p *Plan) readInput(name string) ([]byte, error) {
	if path.Ext(name) == ".yaml" {
		if text := manifest.Text(p.store, p.tree, name); text != "" {
			return []byte(text), nil
		}
	}
	return p.tree.ReadFile(name)
}

func (s *sandbox) readKustomization(l *layer) ([]byte, error) {
	if s.mode == trimmedInput {
		l = s.plan.inlineBases(l)
	}
	return l.text()
}

// readSuppliedFile trims only resources, and never a patch or the file of a generator.
func (s *sandbox) readSuppliedFile(name string) []byte {
	text := s.plan.suppliedFiles[name]
	listsItAsResource := func(l *layer) bool { return slices.Contains(l.suppliedResources, path.Base(name)) }
	if s.mode == trimmedInput && slices.ContainsFunc(s.plan.layers, listsItAsResource) {
		return s.trimCRDs(text)
	}
	return text
}

// trimCRDs cuts the schema out of CRDs that no rule reads. Kustomize needs seconds for
// those that install Flux.
func (s *sandbox) trimCRDs(text []byte) []byte {
	documents := strings.Split(string(text), "\n---")
	for i, document := range documents {
		if s.plan.KeepVariables && strings.Contains(document, "${") {
			continue // The caller substitutes variables, and must see all of them.
		}
		head, _, _ := strings.Cut(document, "\nspec:\n")
		isCRD := strings.Contains(head, "\nkind: CustomResourceDefinition\nmetadata:\n")
		if isCRD && !mentionsMachineAPI(head) {
			documents[i] = head
		}
	}
	return []byte(strings.Join(documents, "\n---"))
}

func mentionsMachineAPI(text string) bool {
	return strings.Contains(text, wellknown.ClusterAPIGroup) || strings.Contains(text, wellknown.HyperShiftGroup)
}
