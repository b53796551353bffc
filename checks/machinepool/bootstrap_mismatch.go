package machinepool

import (
	"cmp"
	"encoding/base64"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/cloudinit"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-mismatch", Severity: model.Error,
			Title: "Instances do not get the payload as it was given",
			Why: "The apply succeeds with any user data. If the payload is left out or cut short, or its part of a multipart message declares the " +
				"wrong encoding, no node joins. If only a compressed or Ignition payload is affected, the finding is a warning.",
			Fix: "Pass the whole payload. In a multipart message, put it after a boundary, with Content-Transfer-Encoding: base64 unless it is " +
				"decoded.",
			Source: "CAPTF MachinePool role, bootstrap_data (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("Content-Transfer-Encoding: base64\n", "")},
		},
		Check: judging(thePayload, firstBreach(eachUserData(payloadArrives))),
	}
}

func payloadArrives(in *Input, s *situation, data *userData) *breach {
	if inService(data.sink) || s.replicas() == 0 || in.Module.Variable(contract.BootstrapData) == nil {
		return nil
	}
	if s.mayReject(contract.BootstrapData) && !s.topic.ordinary() {
		return nil
	}

	encoded := s.Inputs[contract.BootstrapData].AsString()
	for _, value := range data.values {
		text := trial.Unwrap(value)
		if b := cmp.Or(data.wrongPayloadPart(text, encoded), data.wrongAddition(s, text, encoded)); b != nil {
			return b.suspectedIf(b.suspected || !s.topic.ordinary())
		}
	}

	if holdsPayload(data.text, encoded) || !in.allInUserData(data, contract.BootstrapData) {
		return nil
	}
	b := data.breach("lacks the payload, or a part of it").advising("pass all of var.bootstrap_data, in every branch")
	return b.suspectedIf(!s.topic.ordinary() || in.editsPayload())
}

// editsPayload reports a module in which the payload may still work although it is not found as it was.
func (in *Input) editsPayload() bool {
	return slices.ContainsFunc(in.flows().Of(contract.BootstrapData).Nodes(), func(n *flow.Node) bool {
		_, edited := editedPayload(n)
		return edited
	})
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
func (d *userData) wrongAddition(s *situation, text, encoded string) *breach {
	added, follows := strings.CutPrefix(text, fromBase64(encoded))
	switch {
	case !follows:
	case payloadKeys.MatchString(added):
		return d.breach("appends write_files or runcmd to the payload, which replaces the payload's own").
			advising("move these keys to a part of their own after the payload, with the merge type %s", cloudinit.Append)
	case s.topic == ignitionPayload && strings.Trim(added, " \n"+trial.Gap) != "":
		return d.breach("appends text to the payload, which is then no JSON").advising("pass an Ignition payload as it is")
	}
	return nil
}

func (d *userData) wrongPayloadPart(message, encoded string) *breach {
	parts, multipart := userdata.Parts(message)
	if !multipart {
		return nil
	}
	if len(parts) == 0 && !strings.Contains(message, trial.Gap) {
		return d.breach("is a multipart message in which no line is the declared boundary").
			advising("begin each part with -- and the boundary of the Content-Type header")
	}

	const asGiven = "put var.bootstrap_data into that part as it is: it is base64 already"
	plain := strings.TrimSpace(fromBase64(encoded))
	for _, part := range parts {
		word := strings.Join(strings.Fields(part.Body), "")
		switch {
		case strings.Contains(part.Header, trial.Gap):
		case part.Base64 && strings.TrimSpace(part.Body) == plain:
			return d.breach("has the decoded payload in a part that declares base64").advising(asGiven)
		case part.Base64 && fromBase64(word) == encoded:
			return d.breach("has the payload encoded twice in a part that declares base64").advising(asGiven)
		case !part.Base64 && word == encoded:
			// A part under another type may be meant for a script of the module.
			return d.breach("has the payload as base64 in a part without Content-Transfer-Encoding").
				advising("give that part the header Content-Transfer-Encoding: base64, or in cloudinit_config pass base64decode(var.bootstrap_data)").
				suspectedIf(strings.Contains(strings.ToLower(part.Header), "application/"))
		}
	}
	return nil
}
