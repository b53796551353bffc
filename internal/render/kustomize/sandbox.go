package kustomize

import (
	"cmp"
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
	// trim makes the build faster: plain bases are inlined, and CRD schemas are dropped.
	trim bool
}

func newSandbox(p *Plan, trim bool) *sandbox {
	s := &sandbox{FileSystem: filesys.MakeFsInMemory(), plan: p, layers: map[string]*layer{}, mounts: map[string]*sandbox{}, trim: trim}
	for _, l := range p.layers {
		s.layers[l.file] = l
	}
	for folder, component := range p.mounts {
		s.mounts[path.Join("/", folder)] = newSandbox(component, trim)
	}
	return s
}

// mountOf finds the remote component that holds a path. It is nil for a path of the revision.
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

func (s *sandbox) resolve(name string) (string, error) {
	name = cmp.Or(path.Join("/", filepath.ToSlash(name))[1:], ".")
	if _, supplied := s.plan.supplied[name]; supplied || s.layers[name] != nil {
		return name, nil
	}
	return s.plan.tree.Resolve(name)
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

// ReadFile serves a kustomization as it was planned, a downloaded (supplied) file, or a recorded input.
func (s *sandbox) ReadFile(name string) ([]byte, error) {
	if mount, _, inside := s.mountOf(name); mount != nil {
		return mount.ReadFile(inside)
	}
	name, err := s.resolve(name)
	switch l := s.layers[name]; {
	case err != nil:
		return nil, err
	case l != nil && s.trim:
		return s.plan.inlineBases(l).text()
	case l != nil:
		return l.text()
	case s.trim && slices.ContainsFunc(s.plan.layers, func(l *layer) bool { return slices.Contains(l.supplied, path.Base(name)) }):
		return s.trimCRDs(s.plan.supplied[name]), nil
	case strings.HasPrefix(path.Base(name), suppliedPrefix):
		return s.plan.supplied[name], nil
	case s.plan.tree.IsDir(name):
		return nil, errors.New("is a directory")
	case !s.plan.isInput[name]:
		return nil, fs.ErrNotExist
	}
	text, err := s.plan.tree.ReadFile(name)
	const largeFile = 8 << 10
	if s.trim && len(text) > largeFile && slices.Contains(s.plan.resources, name) {
		text = s.trimCRDs(text)
	}
	return text, err
}

// text is the kustomization as it was planned, without what was omitted. Kustomize never
// sees the file itself, in which its parser might find a URL that ours did not.
func (l *layer) text() ([]byte, error) {
	if !l.value.IsMap() {
		return nil, nil
	}
	root := l.filter(l.value)
	if len(l.supplied) > 0 {
		resources := append(manifest.StringItems(model.NewValue(root).Find("resources")), l.supplied...)
		manifest.SetAt(root, []string{"resources"}, &yaml.Node{Kind: yaml.SequenceNode, Content: lists.Map(resources, manifest.StringNode)})
	}
	if len(l.field("resources").Items()) <= len(l.dropped) && !l.field("buildMetadata").Exists() {
		// Kustomize refuses a kustomization in which nothing is left.
		manifest.SetAt(root, []string{"metadata", "name"}, manifest.StringNode("empty"))
	}
	return manifest.ToJSON(model.NewValue(root))
}

// filter copies a part of the kustomization without its dropped entries, and with local names for URLs.
func (l *layer) filter(v model.Value) *yaml.Node {
	if name, ok := l.downloaded[v]; ok {
		return manifest.StringNode(name)
	}
	if v.IsScalar() || len(l.dropped)+len(l.downloaded) == 0 {
		return v.Node()
	}
	out := &yaml.Node{Kind: yaml.SequenceNode}
	if v.IsMap() {
		out.Kind = yaml.MappingNode
	}
	for _, item := range v.Items() {
		if !slices.Contains(l.dropped, item) {
			out.Content = append(out.Content, l.filter(item))
		}
	}
	for key, field := range v.Fields() {
		if !slices.Contains(l.dropped, field) {
			out.Content = append(out.Content, manifest.StringNode(key), l.filter(field))
		}
	}
	if extra := l.literals[v]; extra != nil {
		literals := lists.Map(append(manifest.StringItems(v.Get("literals")), extra...), manifest.StringNode)
		manifest.SetAt(out, []string{"literals"}, &yaml.Node{Kind: yaml.SequenceNode, Content: literals})
	}
	return out
}

// trimCRDs cuts the schema out of CRDs that no rule reads. Kustomize needs seconds for
// those that install Flux.
func (s *sandbox) trimCRDs(text []byte) []byte {
	documents := strings.Split(string(text), "\n---")
	for i, document := range documents {
		if s.plan.KeepVariables && strings.Contains(document, "${") {
			continue
		}
		head, _, _ := strings.Cut(document, "\nspec:\n")
		if strings.Contains(head, "\nkind: CustomResourceDefinition\nmetadata:\n") && !strings.Contains(head, wellknown.ClusterAPIGroup) && !strings.Contains(head, wellknown.HyperShiftGroup) {
			documents[i] = head
		}
	}
	return []byte(strings.Join(documents, "\n---"))
}
