package flow

import (
	"encoding/base64"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// refinePayloadForm corrects what v records about the bootstrap data in a string: whether it is still
// base64, decoded, embedded in other text, or edited. The syntax alone cannot tell that this wraps it intact:
//
//	join("\n", regexall(".{1,2}", var.bootstrap_data))
//
// So expr is evaluated with a sample payload, and the result is searched for it.
func (i *moduleInstance) refinePayloadForm(e *env, expr hclsyntax.Expression, v *Value) *Value {
	forms := v.ownTaint.payloadEncodings
	isEditedOrHashed := forms&(Edited|Hashed) != 0
	wasSplit := forms&Cut != 0
	mayBeWhole := v.ownTaint.holdsPayload() && !isEditedOrHashed
	if !mayBeWhole || !v.isScalar() {
		return v
	}

	payload, got := i.evalWithSample(e, expr)
	if got == "" {
		return v
	}
	switch observed := formOfPayload(payload, got); {
	case observed != payloadNotFound:
		forms = observed
	case wasSplit: // The pieces were not put together again.
		forms = Mixed | Edited
	}
	if forms == v.ownTaint.payloadEncodings {
		return v
	}

	out := *v
	out.ownTaint.payloadEncodings = forms
	return &out
}

// evalWithSample returns a sample of the bootstrap data, and the text of expr for it. Both are empty if the
// text is unknown, even with the defaults of the module's other variables.
//
// The analysis has its samples as pairs of values before and after a change. One value is enough here.
func (i *moduleInstance) evalWithSample(e *env, expr hclsyntax.Expression) (payload, text string) {
	firstChange := i.sampleInputScopes[0]
	for _, s := range []*module.Scope{firstChange.withoutDefaults.before, firstChange.withDefaults.before} {
		if v := e.evaluate(s, expr); v.IsWhollyKnown() && !v.IsNull() && v.Type() == cty.String {
			valueBefore := i.run.soleTrackedInput.Pairs[0][0]
			return textOf(valueBefore), v.AsString()
		}
	}
	return "", ""
}

const payloadNotFound Form = 0

// formOfPayload returns how text holds the base64 payload: unchanged (AsGiven), decoded (Text), encoded
// again (Twice), inside a larger text (Mixed), or not at all.
func formOfPayload(payload, text string) Form {
	plain, isEncoded := decodeBase64(payload)
	encodedAgain := base64.StdEncoding.EncodeToString([]byte(payload))
	switch {
	case equalButForAddedSpace(payload, text), decodeToSameText(payload, text):
		return AsGiven
	case isEncoded && equalButForAddedSpace(plain, text):
		return Text
	case equalButForAddedSpace(encodedAgain, text):
		return Twice
	case containsButForAddedSpace(payload, text), isEncoded && containsButForAddedSpace(plain, text):
		return Mixed
	}
	return payloadNotFound
}

func decodeToSameText(payload, text string) bool {
	wanted, isEncoded := decodeBase64(payload)
	if !isEncoded {
		return false
	}
	got, isEncoded := decodeBase64(strings.Join(strings.Fields(text), ""))
	return isEncoded && equalButForAddedSpace(wanted, got)
}

func decodeBase64(text string) (plain string, ok bool) {
	decoded, err := base64.StdEncoding.DecodeString(text)
	return string(decoded), err == nil
}

func equalButForAddedSpace(wanted, text string) bool {
	rest, found := userdata.CutPrefixSkippingSpace(text, strings.TrimSpace(wanted))
	return wanted != "" && found && isBlank(rest)
}

func containsButForAddedSpace(wanted, text string) bool {
	_, _, found := userdata.CutSkippingSpace(text, strings.TrimSpace(wanted))
	return found
}
