package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"

// Each reason in this file has a key, followed by the text that reports show. The text can be reworded.
// The key must never change, because users' baselines and approvals store a hash of it.

// These say why the value of a field is unknown. Each completes a sentence that begins with the field.
var (
	valueIsEncrypted = wording.New(
		"is encrypted with SOPS",
		"is encrypted with SOPS",
	)
	valueFileIsMissing = wording.New(
		"comes from a file that is not in the repository",
		"comes from a file that is not in the repository",
	)
	definedTwice = wording.New(
		"is defined twice",
		"is defined twice",
	)
)
