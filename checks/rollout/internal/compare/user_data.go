package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Most machines read their bootstrap data once. But an EKS node group with a launch template gets new nodes
// whenever its user data changes, so an edit of this Secret rolls a pool whose own manifests stay as they are:
//
//	kind: MachinePool
//	spec: {template: {spec: {bootstrap: {dataSecretName: workers-user-data}}}}

var secretKind = model.GroupKind{Kind: "Secret"}

// userDataEdit is a change of one key of a Secret from which a pool's user data is made.
type userDataEdit struct {
	// source is the Secret after the change, or the SealedSecret or ExternalSecret that makes it.
	source *model.Object
	key    string
	// isCertain is false if the value cannot be read, or if several manifests define it.
	isCertain bool
}

// userDataEdits lists the edits that give a MachinePool new user data, if its provider reacts to that.
func (m *assessment) userDataEdits(pool *model.Object) []userDataEdit {
	refs := provider.FollowedContent(pool, m.newStore.resolve(pool, InfrastructurePath...), m.newStore.resolve(pool, bootstrapPath...))
	return lists.FilterMap(refs, func(ref provider.ContentReference) (userDataEdit, bool) {
		name := ref.Holder(pool.Namespace)
		return editOfKey(m.oldStore.sourcesOf(name), m.newStore.sourcesOf(name), ref.Key)
	})
}

// sourcesOf returns all definitions of a Secret or ConfigMap in the first layer that has any. They include
// the objects that make such a Secret.
func (store *objectStore) sourcesOf(name model.Reference) []*model.Object {
	for _, layer := range store.layers {
		if sources := store.sourceIndex(layer)[name]; len(sources) > 0 {
			return sources
		}
	}
	return nil
}

func (store *objectStore) sourceIndex(layer *model.Snapshot) map[model.Reference][]*model.Object {
	if index, isKnown := store.secretSources[layer]; isKnown {
		return index
	}
	index := map[model.Reference][]*model.Object{}
	copies := layer.Copies()
	for _, gk := range kinds.SecretAndConfigMapKinds {
		for _, o := range layer.List(gk, "") {
			definitions := copies[o.Reference()]
			if len(definitions) == 0 {
				definitions = []*model.Object{o}
			}
			index[kinds.SecretOf(o)] = append(index[kinds.SecretOf(o)], definitions...)
		}
	}
	store.secretSources[layer] = index
	return index
}

// editOfKey compares the definitions of a key. It finds no edit if one side lacks the key: the Secrets of a
// cluster are never read, and another rule reports a key that is removed.
func editOfKey(before, after []*model.Object, key string) (_ userDataEdit, isEdited bool) {
	oldValues, newValues := definitionsOfKey(before, key), definitionsOfKey(after, key)
	if len(oldValues) == 0 || len(newValues) == 0 || slices.EqualFunc(oldValues, newValues, keyDefinition.equals) {
		return userDataEdit{}, false
	}

	allAreReadable := !slices.ContainsFunc(slices.Concat(oldValues, newValues), func(d keyDefinition) bool { return !d.isReadable })
	if !allAreReadable && ownership.IsFromCluster(oldValues[0].source) {
		return userDataEdit{}, false // An encrypted manifest differs from the stored Secret even without an edit.
	}
	edited := slices.IndexFunc(newValues, func(d keyDefinition) bool { return !slices.ContainsFunc(oldValues, d.equals) })
	isCertain := allAreReadable && len(oldValues) == 1 && len(newValues) == 1
	return userDataEdit{source: newValues[max(edited, 0)].source, key: key, isCertain: isCertain}, true
}

// keyDefinition is what one manifest says about a key of a Secret.
type keyDefinition struct {
	source *model.Object
	// text changes with the value. It may be secret.
	text       string
	isReadable bool
}

func (d keyDefinition) equals(other keyDefinition) bool { return d.text == other.text }

// definitionsOfKey lists how the sources define a key. It leaves out a definition that repeats the one before it.
func definitionsOfKey(sources []*model.Object, key string) []keyDefinition {
	definitions := lists.FilterMap(sources, func(o *model.Object) (keyDefinition, bool) {
		if kinds.MakesSecret(o.GroupKind()) {
			return keyDefinition{source: o, text: kinds.RecipeOfKey(o, key)}, true
		}
		text, found := kinds.ValueOfKey(o, key)
		return keyDefinition{source: o, text: text, isReadable: !poolspec.IsUnknownText(text)}, found
	})
	return slices.CompactFunc(definitions, keyDefinition.equals)
}

// cause returns the edit as a Cause that points at the key. The key's value is masked.
func (e userDataEdit) cause() Cause {
	at := e.source.Get("spec")
	for _, section := range [][]string{{"data"}, {"stringData"}, {"spec", "encryptedData"}} {
		if v := e.source.Get(section...).Get(e.key); v.Exists() {
			at = v
		}
	}
	return Cause{
		Path: at.Path(), From: wording.HiddenValue, To: wording.HiddenValue, Position: e.source.At(at),
		Via: []string{e.source.Kind + " " + e.source.Namespace + "/" + e.source.Name}, UserData: e.source.Reference(),
	}
}

// withUserDataEdits adds the effect of new user data to the outcome of a MachinePool. Its other causes stay, so that
// an approval shows all that it accepts.
func (m *assessment) withUserDataEdits(result outcome, p *pool) outcome {
	edits := m.userDataEdits(p.new)
	switch {
	case len(edits) == 0:
		return result
	case result.rolls == Yes:
		return result.because(slices.Concat(result.causes, lists.Map(edits, userDataEdit.cause)))
	}
	if certain := lists.Filter(edits, func(e userDataEdit) bool { return e.isCertain }); len(certain) > 0 {
		p.IgnoredEdits = lists.Filter(p.IgnoredEdits, func(e provider.IgnoredEdit) bool { return e.Until != provider.NextRollout })
		causes := lists.Map(certain, userDataEdit.cause)
		if result.rolls == Unknown {
			causes = append(causes, result.causes...)
		}
		return replaces(Replace, causes)
	}
	source := edits[0].source
	return result.because(append(result.causes, lists.Map(edits, userDataEdit.cause)...)).inDoubt(model.NotEvaluated{
		ID:      "provider",
		Because: "new user data replaces the nodes of " + p.title() + ", and it is unknown whether the edit of " + source.Kind + " " + source.Name + " changes that data",
		How:     "compare the old and the new value of the key " + edits[0].key + " that the pool's cluster gets",
	})
}

// withServiceCIDR amends the outcome of a pool whose NodeadmConfig writes the Cluster's service CIDR into its user data.
func (m *assessment) withServiceCIDR(result outcome, p *pool) outcome {
	name := m.clusterIndex.Of(p.new)
	old, changed := m.oldStore.find(model.ClusterKind, p.Namespace, name), m.newStore.find(model.ClusterKind, p.Namespace, name)
	if old == nil || changed == nil {
		return result
	}
	path := []string{"spec", "clusterNetwork", "services", "cidrBlocks"}
	e := edit{old: old.Get(path...), new: changed.Get(path...), at: changed.Get(path...)}
	if slices.Equal(manifest.StringItems(e.old), manifest.StringItems(e.new)) {
		return result
	}
	if !e.new.Present() {
		e.at = changed.Get("spec")
	}
	cause := editedObject{old: old, new: changed}.cause(e)
	cause.Via = []string{changed.Kind + " " + changed.Namespace + "/" + changed.Name}
	return result.because(append(result.causes, cause)).inDoubt(model.NotEvaluated{
		ID:      "provider",
		Because: "new user data replaces the nodes of " + p.title() + ", and it is unknown whether that data already has the Cluster's new service CIDR",
		How:     "compare the new CIDR with the one in the user data of the pool's launch template",
	})
}

// uncomparedUserDataNotes names the Secrets of the input that hold the user data of a running pool, and that
// the base lacks. That is always so for a live base.
func (m *assessment) uncomparedUserDataNotes() []model.NotEvaluated {
	var notes []model.NotEvaluated
	for _, old := range m.Base.List(model.MachinePoolKind, "") {
		if !ownership.IsFromCluster(old) {
			continue
		}
		for _, ref := range provider.FollowedContent(old, m.newStore.resolve(old, InfrastructurePath...), m.newStore.resolve(old, bootstrapPath...)) {
			name := ref.Holder(old.Namespace)
			secret, isInInput := m.New.Get(secretKind, name.Namespace, name.Name)
			if isInInput && name.GroupKind == secretKind && len(m.oldStore.sourceIndex(m.Base)[name]) == 0 && (m.Selects(old) || m.Selects(secret)) {
				notes = append(notes, model.NotEvaluated{
					ID:      "secret-value",
					Because: "Secret " + name.Namespace + "/" + name.Name + " was not compared with its old value, and new user data replaces the nodes of MachinePool " + old.Name,
					How:     "check edits of the Secret with --base-ref in CI",
				})
			}
		}
	}
	return notes
}
