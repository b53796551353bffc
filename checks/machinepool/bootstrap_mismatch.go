package machinepool

import (
	"cmp"
	"encoding/base64"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-mismatch", Severity: model.Warning,
			Title: "Instances do not get the payload as it was given",
			Why: "The apply succeeds with any user data. If the payload is left out or cut short, or its part of a multipart message declares the " +
				"wrong encoding, no node joins.",
			Fix: "Pass the whole payload. In a multipart message, put it after a boundary, with Content-Transfer-Encoding: base64 unless it is " +
				"decoded.",
			Source: "CAPTF MachinePool role, bootstrap_data (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("Content-Transfer-Encoding: base64\n", "")},
		},
		Check: firstBreach("pass the whole payload, and declare its encoding", eachUserData(payloadArrives)),
	}
}

func payloadArrives(in *Input, s *situation, data *userData) string {
	if inService(data.sink) || s.replicas() == 0 {
		return ""
	}
	if in.Module.Variable(contract.BootstrapData) == nil || s.mayReject(contract.BootstrapData) {
		return ""
	}

	encoded := s.Inputs[contract.BootstrapData].AsString()
	for _, value := range data.values {
		text := fromBase64(value)
		if wrong := cmp.Or(wrongPayloadPart(text, encoded), wrongAddition(s, text, encoded)); wrong != "" {
			return wrong
		}
	}

	if !in.allInUserData(data, contract.BootstrapData) || holdsPayload(data.text, encoded) {
		return ""
	}
	return "lacks the payload, or a part of it"
}

// fromBase64 returns any other text as it is.
func fromBase64(text string) string {
	if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
		return string(decoded)
	}
	return text
}

// escapeOrSpace matches what wrapping, indenting and quoting change in a text.
var escapeOrSpace = regexp.MustCompile(`\\+(u00..|n|r)|\W`)

func holdsPayload(text, encoded string) bool {
	plain := fromBase64(encoded)
	if strings.Contains(text, encoded) || strings.Contains(text, plain) {
		return true
	}
	bare := func(text string) string { return escapeOrSpace.ReplaceAllString(text, "") }
	text = bare(text)
	if strings.Contains(text, bare(encoded)) {
		return true
	}
	return utf8.ValidString(plain) && strings.Contains(text, bare(plain))
}

// payloadKeys matches the keys that every cloud-config payload has.
var payloadKeys = regexp.MustCompile(`(?m)^"?(write_files|runcmd)"?:`)

// wrongAddition looks at text that is simply put behind the payload.
func wrongAddition(s *situation, text, encoded string) string {
	added, follows := strings.CutPrefix(text, fromBase64(encoded))
	switch {
	case !follows:
	case payloadKeys.MatchString(added):
		return "appends write_files or runcmd to the payload, which replaces the payload's own"
	case s.topic == ignitionPayload && strings.Trim(added, " \n"+trial.Gap) != "":
		return "appends text to the payload, which is then no JSON"
	}
	return ""
}

func wrongPayloadPart(message, encoded string) string {
	parts, multipart := userdata.Parts(message)
	if !multipart || strings.Contains(message, trial.Gap) {
		return ""
	}

	plain := strings.TrimSpace(fromBase64(encoded))
	for _, part := range parts {
		switch {
		case part.Base64 && strings.TrimSpace(part.Body) == plain:
			return "has the decoded payload in a part that declares base64"
		case !part.Base64 && strings.Join(strings.Fields(part.Body), "") == encoded:
			return "has the payload as base64 in a part without Content-Transfer-Encoding"
		}
	}
	if len(parts) == 0 {
		return "is a multipart message in which no line is the declared boundary"
	}
	return ""
}
