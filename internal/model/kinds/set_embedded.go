package kinds

import (
	"bytes"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// This file finds the manifests of other managers inside texts and objects. As for pools, a manifest needs an
// apiVersion, a kind and a spec. So an RBAC rule, a CRD or a reference that names such a kind does not count.

var nodeManagerWords = words.New(append(
	lists.FilterMap(managers, func(m manager) (string, bool) { return m.group + "/", m.role == NodeManager }),
	lists.Map(distinctiveKinds, func(l Link) string { return l.Kind })...,
)...)

// MentionsOtherManager is a quick test of a text: if it returns false, OtherManifestsIn finds nothing.
func (s Set) MentionsOtherManager(text string) bool {
	isNamed := func(declared Link) bool { return strings.Contains(text, declared.Kind) }
	return strings.Contains(text, "apiVersion") && (words.In(nodeManagerWords, text) || slices.ContainsFunc(s, isNamed))
}

// MayEmbedOther is a quick test of a manifest's text: if both it and MayEmbed return false, so does EmbedsOther.
func (s Set) MayEmbedOther(text []byte) bool {
	return bytes.Count(text, []byte("apiVersion")) > 1 && s.MentionsOtherManager(string(text))
}

// OtherManifestsIn is ManifestsInText for the kinds of other managers.
func (s Set) OtherManifestsIn(text string) []Link {
	if !s.MentionsOtherManager(text) {
		return nil
	}
	return lists.FlatMap(mappingsIn(text), func(m *textMapping) []Link {
		return m.manifests(append(lists.Filter(lists.Map(m.apiVersions, model.GroupOf), s.MayHaveOtherKinds), m.computedGroups...), s.OtherManagerKind)
	})
}

// OtherManifestKind returns the kind of a parsed value, if that is the manifest of another manager's object.
func (s Set) OtherManifestKind(v model.Value) (gk model.GroupKind, found bool) {
	apiVersion := v.Find("apiVersion").Text()
	if apiVersion == "" || !hasSpec(v) {
		return model.GroupKind{}, false
	}
	return s.OtherManagerKind(model.GroupOf(apiVersion), v.Find("kind").Text())
}

// MayWrap is false for an object whose embedded manifests no other manager gets: a CRD has only examples, and a
// NodePool's ConfigMap is judged through that pool.
func MayWrap(o *model.Object) bool { return !holdsOnlyExamples(o) && !IsNodeConfig(o) }

// EmbedsOther is EmbedsMachineManifest for the kinds of other managers.
func (s Set) EmbedsOther(o *model.Object) bool {
	if !MayWrap(o) {
		return false
	}
	isOrHasManifest := func(_ string, v model.Value) bool {
		if v.IsScalar() {
			return len(s.OtherManifestsIn(DecodedText(v.Text()))) > 0
		}
		_, found := s.OtherManifestKind(v)
		return found
	}
	for key, field := range o.Fields() {
		if key != "metadata" && key != "status" && field.Any(isOrHasManifest) {
			return true
		}
	}
	return false
}

// ReachesOtherManager reports whether an object is another manager's, or embeds one that is.
func (s Set) ReachesOtherManager(o *model.Object) bool {
	return s.IsOfOtherManager(o.GroupKind()) || s.EmbedsOther(o)
}
