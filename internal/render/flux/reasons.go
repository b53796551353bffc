package flux

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"

// Each reason in this file has a key, followed by the text that reports show. The text can be reworded.
// The key must never change, because users' baselines and approvals store a hash of it.

// These say why Flux may fail to build a Kustomization.
var (
	fileIsNoManifest = wording.New(
		"Flux takes every YAML file below its path for a manifest, and this one holds no Kubernetes object",
		"Flux reads every YAML file under the Kustomization's path as a manifest, and this file holds no Kubernetes object",
	)
	tooManyVariables = wording.Phrase{
		Key:  "%s %s has too many variables to try their substitution",
		Text: "%s %s has too many variables to try their substitution",
	}
	cannotSubstitute = wording.Phrase{
		Key:  "Flux cannot substitute variables in %s %s: %s",
		Text: "Flux cannot substitute variables in %s %s: %s",
	}
)

// These complete cannotSubstitute.
var (
	resultIsInvalidYAML = wording.New(
		"the result is not valid YAML",
		"the result is not valid YAML",
	)
	variableIsUnset = wording.New(
		"a variable has no value and no default",
		"a variable has no value and no default",
	)
	expressionIsInvalid = wording.New(
		"a ${ starts no valid variable",
		"the text after a ${ is not a valid variable expression",
	)
)

// These say why the value of a field is unknown. Each completes a sentence that begins with the field.
var (
	versionFollowsCommit = wording.New(
		"depends on the chart version, which reconcileStrategy: Revision changes with every commit",
		"depends on the chart version, which reconcileStrategy: Revision changes with every commit",
	)
	versionHasDigest = wording.New(
		"depends on the chart version, to which Flux adds the digest of the OCIRepository",
		"depends on the chart version, to which Flux adds the digest of the OCIRepository",
	)
	versionHasGeneration = wording.New(
		"depends on the chart version, to which valuesFiles adds the generation of the HelmChart",
		"depends on the chart version, to which valuesFiles adds the generation of the HelmChart",
	)
	mayUsePreservedValues = wording.New(
		"may depend on earlier values, which upgrade.preserveValues keeps",
		"may depend on earlier values, which upgrade.preserveValues keeps",
	)
	mayComeFromMissingSource = wording.Phrase{
		Key:  "may come from %s %s, which is not in the repository",
		Text: "may come from %s %s, which is not in the repository",
	}
	usesHiddenVariable = wording.Phrase{
		Key:  "uses %s, which %s",
		Text: "uses %s, which %s",
	}
)
