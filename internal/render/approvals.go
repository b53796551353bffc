package render

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// A unit, such as a HelmRelease, has two digests of its inputs:
//
//   - The change digest shows whether the unit differs between two revisions. RecordInput adds to it.
//   - The approval digest is what `approve` writes into a ConfigMap that users commit. The gate accepts a
//     rollout while it matches. It must hold no secret, and be the same in CI and inside the cluster.
//
// This file adds the inputs that all kinds of units share. Do not change their texts or their order, or
// committed approvals stop matching. A new input goes into Unit.Supplements, which is stored separately.

// ApprovalInputs are the texts that Digests.Approval hashes, in order. Only files named approvals.go
// may change them, which a test enforces.
type ApprovalInputs struct{ recorder *inputRecorder }

// Approval returns the inputs of the unit's approval digest.
func (r *Recipe) Approval() ApprovalInputs { return ApprovalInputs{&r.inputs} }

// Add adds texts to the approval digest and to the change digest. They must not be secret.
func (a ApprovalInputs) Add(texts ...string) {
	a.recorder.approval = append(a.recorder.approval, texts...)
}

// AddIgnoringChanges adds texts to the approval digest alone. It is for what stored approvals cover
// although it cannot change the output, such as the comments among Helm values.
func (a ApprovalInputs) AddIgnoringChanges(texts ...string) {
	a.Add(texts...)
	a.recorder.ignoredChanges = append(a.recorder.ignoredChanges, texts...)
}

// Exclude runs plan, and moves what that adds to the approval digest into the change digest alone.
func (a ApprovalInputs) Exclude(plan func()) {
	in := a.recorder
	countBefore := len(in.approval)
	plan()
	in.change = append(in.change, in.approval[countBefore:]...)
	in.approval = in.approval[:countBefore]
}

// Texts returns the inputs so far.
func (a ApprovalInputs) Texts() []string { return slices.Clip(a.recorder.approval) }

// addIdentityToApproval keeps an approval from matching another unit, or this one in another cluster.
func (r *Recipe) addIdentityToApproval() {
	r.Approval().Add(r.node.id.Key(), DestinationOf(r.Definition().Object))
}

// addRevisionToApproval is for a unit whose inputs are unknown. Any edit then changes the unit, and ends its approval.
func (r *Recipe) addRevisionToApproval() {
	r.Approval().Add(r.node.id.Key(), r.node.destination, r.Graph.revisionDigest())
}

// RecordField records a part of the unit's Flux or Argo CD object, without some of its keys. The
// approval digest gets it with secret values left out, while the digest that detects changes sees those too.
func (r *Recipe) RecordField(v model.Value, except ...string) {
	def := r.node.definition
	storedDef, storedField := asStoredDigestsRead(def, v)
	withoutSecrets := r.Graph.publicText(storedDef, storedField, except)

	// The field may hold Helm values as text, like an Application's helm.values. Reformatting that text is
	// no change, but stored approvals cover it as it is written.
	if withParsedValues := r.Graph.digestPartsWithValues(v, except); withParsedValues != nil {
		r.Approval().AddIgnoringChanges(withoutSecrets)
		r.RecordInput(withParsedValues...)
		r.recordValuesTextAsHelmReads(cmp.Or(v.Find("helm", "values").Text(), v.Find("valuesContent").Text()))
		return
	}

	r.Approval().Add(withoutSecrets)
	if len(def.Placeholders) > 0 { // Their values may have been left out above.
		r.RecordInput(manifest.Canonical(v, except...))
	}
}

// ApprovalDigestOfSpec returns the approval digest of a unit whose only input is its spec, such as a
// ManifestWork with a pool. It serves a caller that has the object, but renders no units.
func ApprovalDigestOfSpec(def *Object) string {
	id := ID{Kind: def.Kind, Namespace: def.Namespace, Name: def.Name}
	return manifest.Hash(id.Key(), DestinationOf(def.Object), def.Public(def.Find("spec"), FluxSchedulingFields...))
}

type publicTextKey struct {
	value  model.Value
	except string
}

// publicText is Object.Public. It serializes the values of a HelmRelease once if both revisions share them.
func (g *Graph) publicText(def *Object, v model.Value, except []string) string {
	serialize := func() string { return def.Public(v, except...) }
	if def.Kind != manifest.HelmRelease.Kind || len(def.Placeholders) > 0 {
		return serialize()
	}
	return OncePerRenderer(g, publicTextKey{v, strings.Join(except, ",")}, serialize)
}

// FluxSchedulingFields are the fields of Flux objects that say when and how to apply, and not what.
var FluxSchedulingFields = []string{
	"interval", "retryInterval", "refreshInterval", "timeout", "suspend", "dependsOn", "wait", "healthChecks", "healthCheckExprs", "serviceAccountName",
	"prune", "force", "deletionPolicy", "ignore", "decryption", "secretRef", "waitStrategy",
	"install", "upgrade", "rollback", "uninstall", "test", "maxHistory", "driftDetection", "persistentClient",
}

// RecordSourceContent records the digests of files in a source. An approval covers them only if the
// source is this repository. It identifies another one by URL and revision (see RecordRemote), so that
// it is valid whether or not that repository can be downloaded.
func (r *Recipe) RecordSourceContent(s *Source, texts ...string) {
	if s.Own { // It is this repository.
		r.Approval().Add(texts...)
	} else {
		r.RecordInput(texts...)
	}
}

// RecordRemote records a path of another repository.
func (r *Recipe) RecordRemote(src GitSource, name string) {
	r.Approval().Add(cmp.Or(fetch.NormalizeURL(src.URL), src.Name), src.Revision(), name)
}

// addMissingFolderToApproval adds the path of a folder that has no files to identify it.
func (r *Recipe) addMissingFolderToApproval(dir string) { r.Approval().Add(dir) }

// addObjectToApproval adds an object that the unit reads, as through valuesFrom, without its secret parts.
// Changes of those are detected by a separate fingerprint of the content.
func (r *Recipe) addObjectToApproval(ref model.Reference, o *Object, unusedKeys []string, use entryUse) {
	switch {
	case ref.GroupKind == manifest.ConfigMap && use == asValues:
		r.Approval().AddIgnoringChanges(o.Public(o.Find("data"), unusedKeys...)) // only the parsed values count as a change
	case ref.GroupKind == manifest.ConfigMap:
		r.Approval().Add(o.Public(o.Find("data"), unusedKeys...))
	case kinds.MakesSecret(o.GroupKind()):
		r.Approval().Add(o.Public(o.Find("spec"), FluxSchedulingFields...))
	}

	// A Masked field holds a placeholder for an unreadable value, so its Token is added instead. For SOPS
	// that is a hash of the ciphertext, which reveals nothing and is the same inside the cluster.
	for _, field := range o.Opaque {
		switch {
		case !field.Masked:
			continue
		case isConfigMapOrSecret(ref) && strings.HasPrefix(field.Field, "metadata."):
			r.Approval().AddIgnoringChanges(field.Token) // no unit reads the metadata of a ConfigMap or Secret
		default:
			r.Approval().Add(field.Token)
		}
	}
}

// Supplements returns a digest for each input that ApprovalDigest leaves out, keyed by a name for the user.
// That digest cannot include them: users have stored it, and a preflight does not see them all.
func (u *Unit) Supplements() map[string]string {
	out := map[string]string{}
	maps.Copy(out, u.Unmodeled) // fields that may change the output, but that rendering ignores
	n := u.node
	if n != nil && n.isPlanned() && len(n.mergedValues) > 0 {
		out["the merged values in its values files"] = manifest.Hash(n.mergedValues...)
	}
	if n == nil || n.isDiscovered() { // Only Flux and Argo CD objects have more.
		return out
	}
	if len(n.ownSubmoduleCommits) > 0 {
		out["the submodules of its source"] = manifest.Hash(n.ownSubmoduleCommits...)
	}
	if supplement := n.Graph.Planner.Kind(n.definition.GroupKind()).Supplement; supplement != nil {
		supplement(n.UnitInfo, out)
	}
	return out
}

// IsApproval reports whether a file holds only approval ConfigMaps. Such files stay out of digests, or
// an approval would change the digest that it approves.
func (g *Graph) IsApproval(t *revision.Tree, name string) bool {
	if !strings.Contains(name, "approval") {
		return false
	}
	if path.Ext(name) != ".yaml" && g.lacksApprovalLabel(t, name) {
		return false
	}
	objects := g.store.File(t, name).Objects
	return len(objects) > 0 && !slices.ContainsFunc(objects, func(o *model.Object) bool {
		return !manifest.IsApproval(o) || o.GroupKind() != manifest.ConfigMap
	})
}

// String enters the digests of stored approvals, so it must stay as it is, whatever fields are added.
func (r Revision) String() string {
	return fmt.Sprintf("{%s %s %s %t}", r.URL, r.Ref, r.Name, r.Exact)
}
