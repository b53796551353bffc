package machinepool

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
)

// checkStoredPayloadIsDecoded handles a module that keeps the bootstrap data (the payload) in a bucket,
// parameter or secret, from which a script in the user data fetches it. var.bootstrap_data is base64, so
// in an aws_s3_object:
//
//	content_base64 = var.bootstrap_data   # stores the decoded data
//	content        = var.bootstrap_data   # stores base64, which the script must decode
//
// It reports the second form if no script seems to decode it. That is only a warning, because a program
// in the image may do so.
func checkStoredPayloadIsDecoded(in *Input, s *scenario, data *userData) *violation {
	isBasicScenario := s.topic == typicalPoolTopic || s.topic == someLabelsTopic || s.topic == ignitionPayloadTopic
	if !isBasicScenario {
		return nil
	}
	if isManagedNodePool(data.pool) || in.mayRejectUnusualPayload(s) {
		return nil
	}

	payload := s.Inputs[contract.BootstrapData].AsString()
	var storedEncoded *violation
	var possibleDecoders []resourceArgument
	for _, a := range data.arguments {
		fullyDecoded := in.scenarios().decode(trial.KnownText(a.Value)).text
		if !containsPayload(fullyDecoded, payload) {
			possibleDecoders = append(possibleDecoders, a)
			continue
		}
		if a.isInlineUserData() || !isUndeclaredBase64(storedText(a), payload) {
			return nil // The payload is in the user data itself, or is stored in a usable form.
		}
		storedEncoded = newViolation(a.At, a.address,
			"%s of %s stores the bootstrap data as base64 text, and lint finds nothing in the user data of %s that decodes it. "+
				"An instance cannot join the cluster with data that is still encoded", a.Path, a.address, data.pool.Address())
		storedEncoded = storedEncoded.withAdvice("%s", storedPayloadAdvice(a, s.Inputs[contract.BootstrapFormat].AsString()))
	}

	hasUserData := slices.ContainsFunc(data.arguments, resourceArgument.isInlineUserData)
	if storedEncoded == nil || !hasUserData || slices.ContainsFunc(possibleDecoders, mayDecodeBase64) {
		return nil
	}
	return storedEncoded.asWarning()
}

// storedText returns the text that an argument puts into the object. Providers decode some arguments.
func storedText(a resourceArgument) string {
	text := trial.KnownText(a.Value)
	switch a.Path {
	case "content_base64", "secret_binary":
		return trial.DecodeText(text)
	case "secret_data", "secret_data_wo":
		flag := a.store.Value("is_secret_data_base64")
		if !flag.IsNull() && !flag.RawEquals(cty.False) { // The flag is true or unknown.
			return trial.DecodeText(text)
		}
	}
	return text
}

func storedPayloadAdvice(a resourceArgument, format string) string {
	orDecodeAtBoot := ", or make the user data decode the fetched data with base64 -d"
	if format == ignitionFormat {
		orDecodeAtBoot = "" // Ignition reads its configuration before any command can run.
	}

	written := trial.KnownText(a.Value)
	isWhollyBase64 := trial.DecodeText(written) != written
	switch {
	case a.Path == "content_base64":
		return "remove one base64encode() call, because var.bootstrap_data is already base64-encoded"
	case a.Path == "content" && strings.HasPrefix(a.store.Declared.Type, "aws_s3_") && isWhollyBase64:
		return "set content_base64 instead of content" + orDecodeAtBoot
	}
	return "store the bootstrap data in decoded form" + orDecodeAtBoot
}

// mentionsBase64 matches the usual ways to decode base64, or to ask for it to be decoded.
var mentionsBase64 = regexp.MustCompile(`(?i)base64|\bb64|basenc|uudecode|atob\(|certutil|openssl +enc`)

// isUndeclaredBase64 reports whether a stored text has the payload only in base64, and does not say so
// as a multipart message or a script would.
func isUndeclaredBase64(stored, payload string) bool {
	return !containsPlainPayload(stored, payload) && !mentionsBase64.MatchString(stored)
}

// unrelatedBase64 matches mentions of base64 that decode no fetched object: the encoding of inline
// content, and the extension of a file.
var unrelatedBase64 = regexp.MustCompile(`(?i)(\s|"|user-data-)encoding"?: *"?[\w+]+|;base64,|\.(b64|base64)\b`)

// unknownLine matches a line of which nothing is known. It may be a whole script.
var unknownLine = regexp.MustCompile(`(?m)^\s*` + trial.UnknownMark + `+\s*$`)

// mayDecodeBase64 reports whether user data, or a stored script, may decode an object that it fetches.
func mayDecodeBase64(a resourceArgument) bool {
	text := trial.DecodeText(trial.KnownText(a.Value))
	parts, _ := userdata.Parts(text)
	for _, part := range parts {
		text = strings.Replace(text, part.Header, "", 1) // It declares the encoding of that part alone.
	}

	code := userdata.WithoutComments(userdata.Decode(text))
	if a.isInlineUserData() && unknownLine.MatchString(code) {
		return true
	}
	return mentionsBase64.MatchString(unrelatedBase64.ReplaceAllString(code, ""))
}
