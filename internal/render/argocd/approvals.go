package argocd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Users commit approvals that hold a digest of the inputs of an Application or ApplicationSet. This file has
// the texts that Argo CD's objects add to that digest. If a text or the order of the calls changed, those
// approvals would stop matching after an upgrade of this program. So a new input becomes a supplement:
// a named digest that an approval stores beside the main one. See render.Digests.

// addSyncSettingsToApproval adds the fields of an Application that affect objects whose manifests do
// not change: their default namespace, and whether a sync deletes and recreates them.
func addSyncSettingsToApproval(r *render.Recipe, spec model.Value) {
	r.Approval().Add(spec.Find("destination", "namespace").Text())

	options := manifest.StringItems(spec.Find("syncPolicy", "syncOptions"))
	if slices.Contains(options, "Force=true") && slices.Contains(options, "Replace=true") {
		r.Approval().Add("recreate")
	}
}

// addBuildVariablesToApproval adds Helm options with variables such as $ARGOCD_APP_NAME expanded. Stored
// approvals use the variables of the first source, whichever source the options belong to.
func addBuildVariablesToApproval(r *render.Recipe, helmOptions model.Value) {
	if !helmOptions.Mentions("ARGOCD_APP_") {
		return
	}
	app := r.Definition()
	env := newBuildEnv(app, sourcesOf(app.Find("spec"))[0], "")
	r.Approval().Add(env.expand(manifest.Canonical(helmOptions)))
}

// addCandidateIdentityToApproval adds the name and target namespace of a candidate: an Application that
// an ApplicationSet may generate.
func addCandidateIdentityToApproval(r *render.Recipe) {
	app := r.Definition()
	r.Approval().Add(app.Name, app.Find("spec", "destination", "namespace").Text())
}

// planCandidatesWithApproval handles a set whose Applications are not all known. With the path
// clusters/{{name}}, each folder in clusters is a candidate for their source.
//
// If the input has cluster Secrets that are neither sealed nor external, and the only doubt is whether Argo CD
// has more, approvals cover every candidate. Otherwise they cover only a source that is the same for all
// Applications. The two cases differ only because that is what users have stored.
func (set *applicationSet) planCandidatesWithApproval(result generationResult) (candidates []candidate, ok bool) {
	coversCandidates := result == mayLackClusters && set.hasPlainSecrets
	if !coversCandidates {
		set.addFixedSourceToApproval()
		return set.planCandidates()
	}

	candidates, ok = set.planCandidates()
	for _, c := range candidates {
		set.Approval().Add(c.job.Digests().Approval)
	}
	return candidates, ok
}

// addFixedSourceToApproval adds the source of the template, if all Applications read the same folder.
func (set *applicationSet) addFixedSourceToApproval() {
	spec := set.Definition().Find("spec")
	sources := sourcesOf(spec.Find("template", "spec"))
	text := manifest.Canonical(sources[0])

	isOneFolder := len(sources) == 1 && sources[0].Find("path").Exists()
	hasVariables := strings.Contains(text, "{{") || strings.Contains(text, "$")
	mayBeOverridden := spec.Find("templatePatch").Exists() || strings.Contains(manifest.Canonical(spec.Find("generators")), "template")
	if !isOneFolder || hasVariables || mayBeOverridden {
		return
	}

	// Plan the source in a throwaway recipe, only to learn which texts it adds to an approval.
	fixed := &sourceBuild{Recipe: set.Scratch(set.Definition())}
	fixed.planSource(sources[0])
	set.Approval().Add(fixed.Approval().Texts()...)
}

// supplementSet adds digests of what an ApplicationSet's generators read, which its approval digest
// omits.
func supplementSet(info *render.UnitInfo, supplements map[string]string) {
	supplements["the content of its files"] = contentOfInputs(info)
	for ref, secrets := range info.Lookups() {
		if ref == render.ClusterSecrets {
			supplements["the list of its clusters"] = metadataOfClusters(secrets)
		}
	}
}

func contentOfInputs(info *render.UnitInfo) string {
	g := info.Graph
	var parts []string
	for _, name := range lists.SortedUnique(info.InputFiles()) {
		if !g.IsApproval(g.Tree, name) { // Otherwise, committing an approval would invalidate it.
			parts = append(parts, name, g.Tree.ID(name))
		}
	}
	return manifest.Hash(parts...)
}

// metadataOfClusters covers what generators take from cluster Secrets, but none of their data.
func metadataOfClusters(secrets []*render.Object) string {
	var parts []string
	for _, secret := range secrets {
		metadata := secret.Find("metadata")
		// Public serializes a map without the values of secret variables, and without the given keys.
		labels := secret.Public(metadata.Find("labels"))
		annotations := secret.Public(metadata.Find("annotations"), model.LastApplied)
		parts = append(parts, secret.Name+labels+annotations)
	}
	return manifest.Hash(lists.SortedUnique(parts)...)
}
