package rules

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// This file finds the Secrets, ConfigMaps and keys that a pool's bootstrap configuration reads, but that
// are missing after the change. For example, a control plane has
//
//	files: [{path: /etc/mirror.toml, contentFrom: {secret: {name: mirror, key: hosts}}}]
//
// and the change renames the Secret's key from hosts to config. Nothing rolls, but the next machine
// cannot be created. A Secret that neither state has is not reported, because something else may create it.

// contentRef is a Secret or ConfigMap, or one of its keys.
type contentRef struct {
	model.Reference
	key string
}

func (c contentRef) String() string {
	if c.key == "" {
		return c.Kind + " " + c.Name
	}
	return "key " + c.key + " of " + c.Kind + " " + c.Name
}

// missingContent is a Secret, ConfigMap or key that a pool reads, but that is missing after the change.
type missingContent struct {
	contentRef
	pool compare.Pool
	// field is the path of the reference in the pool's configuration.
	field string
	// removedByChange is false if the content was missing before the change too.
	removedByChange bool
}

// secretsCheck holds the Secrets and ConfigMaps before and after the change.
type secretsCheck struct {
	change        *compare.Change
	before, after map[model.Reference]secretOrConfigMap
	referencesOf  func(*compare.MachineSpec) []provider.ContentReference
}

// findMissing lists the Secrets, ConfigMaps and keys that a pool reads, but that are missing after the change.
func (s secretsCheck) findMissing(p compare.Pool) []missingContent {
	var out []missingContent
	for _, spec := range p.Steps() {
		for _, ref := range s.referencesOf(spec) {
			wanted := contentOf(p, spec, ref)
			old, existed := s.before[wanted.Reference]
			current, exists := s.after[wanted.Reference]

			lacksKey := exists && current.certainlyLacks(wanted.key)
			removed := existed && !exists

			found := missingContent{contentRef: wanted, pool: p, field: ref.Field}
			switch {
			case model.ContainsVariable(wanted.key):
				continue // the real key is unknown
			case lacksKey && !s.definedTwice(current):
				found.removedByChange = existed && slices.Contains(old.keys, wanted.key)
			case removed && !kinds.SecretOutlives(old.object): // an ExternalSecret, say, may leave its Secret behind
				found.key = ""
				found.removedByChange = true
			default:
				continue
			}

			if !slices.ContainsFunc(out, func(other missingContent) bool { return other.contentRef == found.contentRef }) {
				out = append(out, found)
			}
		}
	}
	return out
}

// contentReferences lists the Secrets and ConfigMaps that a machine's bootstrap configuration reads.
// Without such a configuration, it looks in the pool itself.
func contentReferences(spec *compare.MachineSpec) []provider.ContentReference {
	config := spec.Bootstrap
	if config.Kind == "" {
		config = spec.Owner
	}
	return provider.ContentReferences(config.Kind, config.Field)
}

// contentOf resolves a reference for one pool. Equal pools share a spec, which may have another pool's names.
func contentOf(p compare.Pool, spec *compare.MachineSpec, ref provider.ContentReference) contentRef {
	name := model.Reference{GroupKind: model.GroupKind{Kind: ref.Kind}, Namespace: cmp.Or(ref.Namespace, p.Namespace), Name: p.WithOwnNames(spec, ref.Name)}
	return contentRef{name, p.WithOwnNames(spec, ref.Key)}
}

func (s secretsCheck) definedTwice(data secretOrConfigMap) bool {
	_, twice := s.change.OtherDefinitions()[data.object]
	return twice
}

// removesAnything reports whether the change takes away a Secret, a ConfigMap or a key.
func (s secretsCheck) removesAnything() bool {
	for name, old := range s.before {
		current, exists := s.after[name]
		if !exists || slices.ContainsFunc(old.keys, current.certainlyLacks) {
			return true
		}
	}
	return false
}
