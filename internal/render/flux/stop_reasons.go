package flux

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"

// Each reason in this file has a key, followed by the text that reports show. The text can be reworded.
// The key must never change, because users' approvals store a hash of it.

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
