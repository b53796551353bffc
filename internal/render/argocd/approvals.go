package argocd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A user accepts a change that cannot be evaluated by committing an approval, which holds a digest of the
// inputs of an Application or ApplicationSet. Those inputs are collected in a render.Recipe: Definition is
// the Argo CD object, and Approval().Add appends texts to be hashed.
//
// If a text or its position changed, committed approvals would stop matching after an upgrade of this program.
// So a new input becomes a supplement: a named digest that an approval stores beside the main one.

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

// addApplicationIdentityToApproval adds the name and target namespace of an Application that
// an ApplicationSet may generate.
func addApplicationIdentityToApproval(r *render.Recipe) {
	app := r.Definition()
	r.Approval().Add(app.Name, app.Find("spec", "destination", "namespace").Text())
}

// approvalCoversPossibleSources chooses between the two digests that users have stored for an ApplicationSet whose
// Applications are not all known: that of addPossibleSourcesToApproval, or else that of addFixedSourceToApproval.
func (set *applicationSet) approvalCoversPossibleSources(result generationResult) bool {
	// The input registers clusters in ordinary Secrets, and the only doubt is whether Argo CD has more.
	return result == mayLackClusters && set.hasPlainSecrets
}

// addPossibleSourcesToApproval adds the digest of each Application that the set may generate. With the path
// clusters/{{name}}, an edit in any folder of clusters then needs a new approval.
func (set *applicationSet) addPossibleSourcesToApproval(possible []possibleSource) {
	for _, p := range possible {
		set.Approval().Add(p.job.Digests().Approval)
	}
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

	// planSource records all inputs of a source in a recipe. The set needs only the texts for the approval.
	throwaway := set.Scratch(set.Definition())
	fixed := &sourceBuild{Recipe: throwaway}
	fixed.planSource(sources[0])
	set.Approval().Add(fixed.Approval().Texts()...)
}

// supplementSet adds digests of what an ApplicationSet's generators read, which its approval digest
// omits.
func supplementSet(info *render.UnitInfo, supplements map[string]string) {
	supplements["the content of its files"] = contentOfInputs(info)
	for ref := range info.Lookups() {
		if ref == render.ClusterSecrets {
			supplements["the list of its clusters"] = metadataOfClusters(render.ClusterSecretsOfAllHubs(info))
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
