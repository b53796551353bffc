package chart

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"

// Each reason in this file has a key, followed by the text that reports show. The text can be reworded.
// The key must never change, because users' baselines and approvals store a hash of it.

// These say why the value of a field is unknown. Each completes a sentence that begins with the field.
var (
	dependsOnLookup = wording.Phrase{
		Key:  "depends on a `lookup` of %s",
		Text: "depends on a `lookup` of %s",
	}
	dependsOnHiddenValue = wording.New(
		"depends on a value that is encrypted or not in the repository",
		"depends on a value that is encrypted or not in the repository",
	)
	dependsOnAssumedValues = wording.New(
		"depends on values that an encrypted or missing source may override",
		"depends on values that an encrypted or missing source may override",
	)
	dependsOnCapabilities = wording.New(
		"depends on the version or the APIs of the cluster",
		"depends on the version or the APIs of the cluster",
	)
	dependsOnChance = wording.New(
		"depends on a random value or the clock",
		"depends on a random value or the clock",
	)
)

// These name what a `lookup` asks for.
var (
	lookupOfUnknownName = wording.Phrase{
		Key:  "a %s whose name is not known",
		Text: "a %s whose name is not known",
	}
	lookupOfList = wording.Phrase{
		Key:  "the list of %s objects",
		Text: "the list of %s objects",
	}
)
