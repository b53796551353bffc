package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var missingSecret = Rule{Meta: model.Meta{
	ID: "rollout/missing-secret", Severity: model.Error,
	Title: "The bootstrap configuration reads a Secret or key that is missing",
	Why: "The bootstrap provider reads Secrets and ConfigMaps each time it prepares a machine. If one is deleted or lacks the key, running machines stay, but the pool cannot roll, scale up or be remediated. " +
		"SealedSecrets and ExternalSecrets count as their Secrets. A Secret that neither side has is not reported, since it may come from elsewhere.",
	Fix:    "Keep the Secret and its key until no pool reads them, or correct the reference.",
	Source: "the bootstrap controllers of kubeadm, RKE2, k3s, k0smotron and EKS",
	Fails:  sample.Update([]string{planeWithFile, mirrorSecret("config")}, []string{planeWithFile, mirrorSecret("hosts")}),
	Passes: sample.Update([]string{planeWithFile, mirrorSecret("hosts")}, []string{planeWithFile, mirrorSecret("hosts")}),
}, Check: func(change *compare.Change, out *model.Sink) {
	s := secrets{change: change, before: dataOf(change.Before), after: dataOf(change.After), referencesOf: oncePerSpec(contentReferences)}
	if len(s.before)+len(s.after) == 0 {
		return
	}

	var losses []shortfall
	for p := range change.AffectedPools() {
		for _, found := range s.shortfalls(p) {
			if found.lost {
				losses = append(losses, found)
			} else {
				out.Report(s.referenceFinding(found))
			}
		}
	}

	// What the change takes away may be read by a pool that it does not touch.
	if s.losesAny() {
		for p := range change.OtherPools(func(string) bool { return true }) {
			losses = append(losses, lists.Filter(s.shortfalls(p), func(found shortfall) bool { return found.lost })...)
		}
	}

	for _, readers := range lists.Groups(losses, func(found shortfall) content { return found.content }) {
		if f, wanted := s.lossFinding(readers); wanted {
			out.Report(f)
		}
	}
}}

var planeWithFile = sample.Plane{Config: "{files: [{path: /etc/mirror.toml, contentFrom: {secret: {name: mirror, key: hosts}}}]}"}.YAML()

func mirrorSecret(key string) string {
	return model.ExampleObject("v1", "Secret", "mirror", "stringData:\n  "+key+": registry.example.com\n")
}

// holder is what one side shows of a Secret or ConfigMap.
type holder struct {
	// object defines it: the Secret itself, or what makes it.
	object *model.Object
	keys   []string
	// complete is false if it may have more keys.
	complete bool
}

func (h holder) lacks(key string) bool {
	if key == "" || !h.complete {
		return false
	}
	return !slices.Contains(h.keys, key)
}

// dataOf finds the Secrets and ConfigMaps of one side.
func dataOf(side compare.State) map[model.Reference]holder {
	out := map[model.Reference]holder{}
	for _, gk := range kinds.DataHolders {
		for _, o := range side.List(gk, "") {
			h := holder{object: o}
			h.keys, h.complete = kinds.DataKeys(o)

			// A dump has both a Secret and what made it, which decides. Of two manifests, either may.
			if other, twice := out[kinds.SecretOf(o)]; twice && !ownership.Stored(other.object) {
				h.complete = false
			}
			out[kinds.SecretOf(o)] = h
		}
	}
	return out
}

// content is a Secret or ConfigMap, or one of its keys.
type content struct {
	model.Reference
	key string
}

func (c content) String() string {
	if c.key == "" {
		return c.Kind + " " + c.Name
	}
	return "key " + c.key + " of " + c.Kind + " " + c.Name
}

// shortfall is content that a pool reads, and that is not there after the change.
type shortfall struct {
	content
	pool compare.Pool
	// field is the path of the reference in the pool's configuration.
	field string
	// lost is true if the change takes the content away, and false if the base lacks it too.
	lost bool
}

// secrets has the Secrets and ConfigMaps of both sides.
type secrets struct {
	change        *compare.Change
	before, after map[model.Reference]holder
	referencesOf  func(*compare.MachineSpec) []provider.ContentReference
}

// contentReferences reads the pool itself if it has no bootstrap configuration.
func contentReferences(spec *compare.MachineSpec) []provider.ContentReference {
	config := spec.Bootstrap
	if config.Kind == "" {
		config = spec.Owner
	}
	return provider.ContentReferences(config.Kind, config.Field)
}

func contentOf(p compare.Pool, spec *compare.MachineSpec, ref provider.ContentReference) content {
	name := model.Reference{GroupKind: model.GroupKind{Kind: ref.Kind}, Namespace: cmp.Or(ref.Namespace, p.Namespace), Name: p.OwnName(spec, ref.Name)}
	return content{name, p.OwnName(spec, ref.Key)}
}

func (s secrets) shortfalls(p compare.Pool) []shortfall {
	var out []shortfall
	for _, spec := range p.Steps() {
		for _, ref := range s.referencesOf(spec) {
			wanted := contentOf(p, spec, ref)
			old, existed := s.before[wanted.Reference]
			current, exists := s.after[wanted.Reference]

			lacksKey := exists && current.lacks(wanted.key)
			removed := existed && !exists

			found := shortfall{content: wanted, pool: p, field: ref.Field}
			switch {
			case model.HoldsPlaceholder(wanted.key):
				continue
			case lacksKey && !s.definedTwice(current):
				found.lost = existed && slices.Contains(old.keys, wanted.key)
			case removed && !kinds.SecretOutlives(old.object):
				found.key = ""
				found.lost = true
			default:
				continue
			}

			if !slices.ContainsFunc(out, func(other shortfall) bool { return other.content == found.content }) {
				out = append(out, found)
			}
		}
	}
	return out
}

func (s secrets) definedTwice(h holder) bool {
	_, twice := s.change.Rivals()[h.object]
	return twice
}

// losesAny reports whether the change takes away a Secret, a ConfigMap or a key.
func (s secrets) losesAny() bool {
	for name, old := range s.before {
		current, exists := s.after[name]
		if !exists || slices.ContainsFunc(old.keys, current.lacks) {
			return true
		}
	}
	return false
}

// lossFinding is about the Secret, and names the pools that read it.
func (s secrets) lossFinding(readers []shortfall) (_ model.Finding, wanted bool) {
	lost := readers[0].content
	old := s.before[lost.Reference].object
	o := cmp.Or(s.after[lost.Reference].object, old)

	wanted = s.change.Selects(o)
	certain := false
	var names []string
	for _, reader := range readers {
		p := reader.pool
		wanted = wanted || s.change.Selects(p.Object)
		certain = certain || !p.HasExternalPatches()
		names = append(names, p.Cluster+"/"+p.Label())
	}

	slices.Sort(names)

	f := model.Finding{
		Message: "the change removes " + lost.String() + ", which the bootstrap configuration of " + few(names) + " reads: no new machine can be created",
		Object:  o.Ref(), Subject: lost.key, Position: o.At(o.Get("metadata", "name")),
	}
	if source := readers[0].pool.After().Bootstrap.Written; source != nil {
		f.Related = []model.Related{{Subject: source.Kind + "/" + source.Name, Position: source.At(source.Follow(readers[0].field)), Message: "reads it"}}
	}

	// Applying a manifest keeps the keys that others wrote into the live object.
	keyOfLiveObject := lost.key != "" && ownership.Stored(old)
	mayStay := keyOfLiveObject && !kinds.MakesSecret(o.GroupKind())
	if mayStay || !certain {
		f.Severity = model.Warning
	}
	return f, wanted
}

// referenceFinding is about a pool that reads a key which was not there before either.
func (s secrets) referenceFinding(found shortfall) model.Finding {
	p := found.pool
	h := s.after[found.Reference]
	keys := slices.Sorted(slices.Values(h.keys))

	message := "new machines of " + p.Title() + " cannot be created: the bootstrap configuration reads " + found.String() + ", which has only " + few(keys)
	f := p.Finding(cmp.Or(p.Entry(), p.Object.Get("spec")), message)
	f.Subject = strings.TrimSpace(f.Subject + " " + found.Name + "/" + found.key)
	f.Related = []model.Related{{Subject: h.object.Kind + "/" + h.object.Name, Position: h.object.At(h.object.Get("metadata", "name")), Message: "lacks the key"}}

	if source := p.After().Bootstrap.Written; source != nil {
		at := source.Follow(found.field)
		f.Position = source.At(at)
		if source == p.Object {
			f.Field = at.Path()
		}
	}

	if !s.introduces(found) {
		f.Severity = model.Warning
	}
	return f
}

// introduces reports whether it is certain that the change makes the pool read a missing key.
func (s secrets) introduces(found shortfall) bool {
	p := found.pool
	before := p.Before()
	switch {
	case p.HasExternalPatches():
		return false
	case p.Created():
		return true
	case !before.Bootstrap.Known(), before.Partial:
		return false
	}

	for _, ref := range s.referencesOf(before) {
		if contentOf(p, before, ref) == found.content {
			return false
		}
	}
	return true
}
