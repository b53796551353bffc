package machinepool

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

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
			Title: "The user data lacks the bootstrap data, or contains a damaged copy",
			Why: "The Cluster API Terraform provider (CAPTF) passes the configuration with which an instance joins the cluster in " +
				"var.bootstrap_data. If the user data omits or truncates this bootstrap data, or declares the wrong encoding for it in a " +
				"multipart message, the apply succeeds but no node joins the cluster. The finding is only a warning if the problem is limited to " +
				"gzipped or Ignition data. It is also a warning if the module stores the data as base64 text, for example in a bucket, and lint " +
				"finds nothing in the user data that decodes it.",
			Fix: "Pass the whole of var.bootstrap_data to the instances. In a multipart message, put the bootstrap data into a part of its own, " +
				"after a boundary line. Give that part the header Content-Transfer-Encoding: base64, unless you decode the data first.",
			Source: "CAPTF MachinePool role, bootstrap_data (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("Content-Transfer-Encoding: base64\n", "")},
		},
		Check: withNoteIfUncheckable(payloadAspect, reportFirstViolation(eachUserData(checkPayloadArrives), eachUserData(checkStoredPayloadIsDecoded))),
	}
}

// checkPayloadArrives returns a violation if the user data, evaluated with a scenario's sample inputs,
// lacks the intact bootstrap payload. It is only a warning for an input that few clusters pass, such as
// Ignition.
func checkPayloadArrives(in *Input, s *scenario, data *userData) *violation {
	if isManagedNodePool(data.pool) || s.replicas() == 0 || in.Module.Variable(contract.BootstrapData) == nil {
		return nil
	}
	if in.mayRejectUnusualPayload(s) {
		return nil
	}

	encoded := s.Inputs[contract.BootstrapData].AsString()
	for _, value := range data.values {
		text := trial.DecodeText(value)
		if v := cmp.Or(data.checkPayloadPart(text, encoded), data.checkAppendedText(s, text, encoded)); v != nil {
			return v.asWarningIf(v.uncertain || !s.topic.occursInEveryCluster())
		}
	}

	// A payload that is not found is a fault only if it cannot reach the instances in another way.
	if containsPayload(data.text, encoded) || !in.canOnlyArriveInUserData(data, contract.BootstrapData) {
		return nil
	}
	v := data.violation("does not contain the complete bootstrap data, which instances need to join the cluster").
		withAdvice("put the whole of var.bootstrap_data into the user data, in every branch of a conditional")
	return v.asWarningIf(!s.topic.occursInEveryCluster() || in.editsPayload())
}

// mayRejectUnusualPayload reports whether the scenario has an input that few clusters pass, such as
// gzipped data, and a condition on var.bootstrap_data that lint cannot evaluate may reject it.
func (in *Input) mayRejectUnusualPayload(s *scenario) bool {
	return in.unknownConditionMayReject(s, contract.BootstrapData) && !s.topic.occursInEveryCluster()
}

// editsPayload reports whether the module changes the payload, which may then work although it is not
// found.
func (in *Input) editsPayload() bool {
	return slices.ContainsFunc(in.flowOf(contract.BootstrapData).Nodes(), func(n *flow.Node) bool {
		_, edited := editedPayload(n)
		return edited
	})
}

// payloadKeys matches the keys that every cloud-config payload has.
var payloadKeys = regexp.MustCompile(`(?m)^"?(write_files|runcmd)"?:`)

// checkAppendedText returns a violation if text that is appended to the payload breaks it.
func (d *userData) checkAppendedText(s *scenario, text, encoded string) *violation {
	added, startsWithPayload := strings.CutPrefix(text, decodeIfBase64(encoded))
	isIgnition := s.Inputs[contract.BootstrapFormat].AsString() == ignitionFormat
	switch {
	case !startsWithPayload:
		return nil
	case payloadKeys.MatchString(added):
		return d.violation("appends a second write_files or runcmd key to the bootstrap data, which overrides the files or commands that join the node to the cluster").
			withAdvice("move your write_files and runcmd to a separate MIME part after the bootstrap data, with the merge type %s", cloudinit.Append)
	case isIgnition && strings.Trim(added, " \n"+trial.UnknownMark) != "":
		return d.violation("appends text to the bootstrap data, so Ignition no longer gets valid JSON").
			withAdvice("pass var.bootstrap_data unchanged if var.bootstrap_format is ignition")
	}
	return nil
}

// checkPayloadPart returns a violation if a multipart message has no parts, or declares the wrong
// encoding for the payload.
func (d *userData) checkPayloadPart(message, encoded string) *violation {
	parts, multipart := userdata.Parts(message)
	if !multipart {
		return nil
	}
	if len(parts) == 0 && !strings.Contains(message, trial.UnknownMark) {
		return d.violation("is a multipart message in which no line matches the declared boundary, so cloud-init finds no parts").
			withAdvice("begin each part with a line that consists of -- and the boundary from the Content-Type header")
	}

	const passUnchangedAdvice = "put var.bootstrap_data into that part unchanged, because the variable is already base64-encoded"
	plain := strings.TrimSpace(decodeIfBase64(encoded))
	for _, part := range parts {
		compactBody := strings.Join(strings.Fields(part.Body), "")
		switch {
		case strings.Contains(part.Header, trial.UnknownMark):
			continue // The part's encoding is unknown.
		case part.Base64 && strings.TrimSpace(part.Body) == plain:
			return d.violation("has decoded bootstrap data in a MIME part that is declared as base64, so cloud-init cannot read the data").withAdvice(passUnchangedAdvice)
		case part.Base64 && decodeIfBase64(compactBody) == encoded:
			return d.violation("has a MIME part in which the bootstrap data is base64-encoded twice, so cloud-init cannot read the data").withAdvice(passUnchangedAdvice)
		case !part.Base64 && compactBody == encoded:
			// A part under another type may be meant for a script of the module.
			return d.violation("has base64-encoded bootstrap data in a MIME part that is not declared as base64, so cloud-init does not decode the data").
				withAdvice("give that part the header Content-Transfer-Encoding: base64; if you use the cloudinit_config data source, " +
					"pass base64decode(var.bootstrap_data) instead").
				asWarningIf(strings.Contains(strings.ToLower(part.Header), "application/"))
		}
	}
	return nil
}
