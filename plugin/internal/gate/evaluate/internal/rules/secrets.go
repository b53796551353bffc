package rules

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

const missingSecretRule = "rollout/missing-secret"

// downgradeUncertainSecrets makes a warning of a missing Secret or key that may be there after all.
func downgradeUncertainSecrets(sides scope.Sides, findings []model.Finding) []model.Finding {
	for i, f := range findings {
		if f.Rule != missingSecretRule {
			continue
		}

		o := sides.Delivery.Outcome(f.Object.Reference())
		if o == nil || !slices.Contains(kinds.DataHolders, o.GroupKind) {
			continue
		}
		mayBeUnharmed := mayStay(o, sides.Change.Live) || mayHideKeys(o)
		if mayBeUnharmed || mayBeMadeAnew(o, sides.Change.Files) {
			findings[i].Severity = model.Warning
		}
	}
	return findings
}

// mayStay reports whether it is unknown if an object is pruned. Of a live Secret only the name
// is known, and not the annotations that may keep it.
func mayStay(o *apply.Outcome, live bool) bool {
	if o.Action == apply.MayDelete {
		return true
	}
	deleted := len(o.Desired) == 0 && len(o.Old) > 0
	if !deleted {
		return false
	}
	return live && !ownership.Stored(o.Old[0])
}

// mayHideKeys is false for encrypted values: SOPS leaves the keys readable.
func mayHideKeys(o *apply.Outcome) bool {
	if o.Doubt == "" || len(o.Head) == 0 {
		return false
	}
	return slices.ContainsFunc(o.Head[0].Opaque, func(field render.Opaque) bool { return !field.Encrypted })
}

// secretMaker matches the kinds of other operators that make Secrets. They are not read.
var secretMaker = regexp.MustCompile(`kind["']?:\s*["']?(\w+Secret|Secret\w|Certificate|OnePasswordItem|Bundle)`)

// mayBeMadeAnew reports whether a changed file may replace a deleted Secret with such an object.
func mayBeMadeAnew(o *apply.Outcome, files map[string]pipeline.ChangedFile) bool {
	if len(o.Desired) > 0 {
		return false
	}

	name := kinds.SecretOf(o.Old[0]).Name
	for _, file := range files {
		if _, text := file.Texts(); bytes.Contains(text, []byte(name)) && secretMaker.Match(text) {
			return true
		}
	}
	return false
}
