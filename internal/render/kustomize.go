package render

import (
	"cmp"
	"errors"
	"path"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// kustomize plans the build of a folder. If root is present, it replaces the folder's
// kustomization, and patches are those of the definition that went into it.
func (r *recipe) kustomize(s *origin, dir string, root checks.Value, patches []checks.Value) {
	g, def := r.graph, r.node.def
	plan := kustomize.Load(s.tree, g.store, dir, root)
	settings := slices.Clip(r.public) // of the definition, which apply to omitted parts too
	r.read(s, plan.Inputs...)
	r.content |= plan.Content
	r.cyclic = plan.Cyclic
	suppliers := lists.Map(plan.Omitted, func(o kustomize.Omission) supplier {
		r.dependSecretly(o.Digest)
		return r.supplierOf(s, o)
	})
	r.remotePatches(plan)
	r.remoteGeneratorFiles(s, plan)
	r.step(func(out *output) {
		part := new(output)
		for i, o := range plan.Omitted {
			gap := Gap{Reason: o.Reason, How: renderIt, Name: o.Name}
			if o.Missing {
				gap.How = "commit that file, remove the entry, or name it with --unrelated if it makes no machines"
			}
			if suppliers[i] != nil && !g.unrelated(o.Name) {
				err := suppliers[i](plan)
				if err == nil {
					continue
				}
				gap = unavailable(err)
			}
			if o.Component {
				gap.Err = errors.Join(ErrComponentOmitted, gap.Err)
			}
			gap.Position, gap.Digest = o.Position, manifest.Hash(append(settings, o.Digest)...)
			// Without a controller or a base revision, a missing file may be one that is kept out of git.
			gap.Broken = o.Missing && !s.partial && g.Other != nil && (def != nil || g.Other.Exists(path.Join(path.Dir(o.File), o.Name)))
			part.gaps = append(part.gaps, gap)
		}
		objects, err := plan.Objects(lists.Concat(patches, func(patch checks.Value) []checks.Source {
			text := patch.Get("patch")
			return kustomize.InlinePatch(g.Tree, g.store, def.At(text), text.Text())
		}))
		part.add(objects)
		if err != nil {
			gap := broken(err)
			// It may well build together with what was omitted, or after a templating step.
			gap.Broken = (plan.Err != nil || len(plan.Omitted) == 0) && !plan.Remote && (def != nil || !g.store.File(s.tree, err.File).Template)
			if plan.Err == nil && len(part.gaps) > 0 && !part.gaps[0].Broken {
				omitted := part.gaps[0]
				gap.Reason, gap.How, gap.Err = omitted.Reason+", and without that "+gap.Reason, omitted.How, omitted.Err
			}
			part.gaps = append(part.gaps, gap)
		}
		out.merge(part, s)
	})
}

// ErrComponentOmitted is in the gap of a component. It may change any object of its unit.
var ErrComponentOmitted = errors.New("a component is not applied")

// merge adds what was rendered from a source.
func (out *output) merge(part *output, s *origin) {
	for _, o := range part.objects {
		if s.label != "" {
			o = o.Relabel(s.show)
		}
		out.objects = append(out.objects, o)
	}
	for _, gap := range part.gaps {
		gap.File = s.show(gap.File)
		out.gaps = append(out.gaps, gap)
	}
}

// overlay is a kustomization to which a controller adds fields.
type overlay struct {
	base checks.Value
	// root is nil until something is added.
	root *yaml.Node
}

func (o *overlay) set(value *yaml.Node, keys ...string) {
	if o.root == nil {
		o.root = cmp.Or(o.base.Node(), &yaml.Node{Kind: yaml.MappingNode})
	}
	manifest.Set(o.root, keys, value)
}

func (o *overlay) replace(field string, v checks.Value) {
	if v.Text() != "" {
		o.set(manifest.String(v.Text()), field)
	}
}

func (o *overlay) extend(field string, items []*yaml.Node) {
	if len(items) > 0 {
		o.set(sequence(append(nodes(o.base.Get(field).Items()), items...)), field)
	}
}

// images merges image overrides into the entries of the same name.
func (o *overlay) images(overrides []checks.Value) {
	existing := o.base.Get("images").Items()
	merged := nodes(existing)
	for _, image := range overrides {
		i := slices.IndexFunc(existing, func(v checks.Value) bool { return v.Get("name").Text() == image.Get("name").Text() })
		if i < 0 {
			existing, merged = append(existing, image), append(merged, image.Node())
			continue
		}
		for _, fields := range [][]string{{"newName"}, {"newTag", "digest"}} {
			for _, field := range fields {
				if slices.ContainsFunc(fields, func(f string) bool { return image.Get(f).Text() != "" }) {
					manifest.Set(merged[i], []string{field}, image.Get(field).Node())
				}
			}
		}
	}
	if len(overrides) > 0 {
		o.set(sequence(merged), "images")
	}
}

// common adds the fields that Flux and Argo CD have under the same names.
func (o *overlay) common(from checks.Value, t *revision.Tree, dir string) {
	o.replace("namePrefix", from.Find("namePrefix"))
	o.replace("nameSuffix", from.Find("nameSuffix"))
	o.extend("patches", nodes(from.Find("patches").Items()))
	o.extend("components", lists.Pick(manifest.Texts(from.Find("components")), func(name string) (*yaml.Node, bool) {
		return manifest.String(name), !manifest.True(from.Find("ignoreMissingComponents")) || t.Exists(path.Join(dir, name))
	}))
}

// flux adds the patches and images of a Kustomization or of a post-renderer.
func (o *overlay) flux(from checks.Value, t *revision.Tree, dir string) {
	o.common(from, t, dir)
	o.images(from.Find("images").Items())
	inline := func(v checks.Value) *yaml.Node {
		text, _ := manifest.JSON(v) // kustomize refuses the empty patch
		return manifest.String(string(text) + "\n")
	}
	o.extend("patchesStrategicMerge", lists.Map(from.Find("patchesStrategicMerge").Items(), inline))
	o.extend("patchesJson6902", lists.Map(from.Find("patchesJson6902").Items(), func(v checks.Value) *yaml.Node {
		patch := v.Node()
		manifest.Set(patch, []string{"patch"}, inline(v.Get("patch")))
		return patch
	}))
}

func (o *overlay) value() checks.Value { return checks.NewValue(o.root) }

func nodes(values []checks.Value) []*yaml.Node { return lists.Map(values, checks.Value.Node) }

func sequence(items []*yaml.Node) *yaml.Node {
	return &yaml.Node{Kind: yaml.SequenceNode, Content: items}
}
