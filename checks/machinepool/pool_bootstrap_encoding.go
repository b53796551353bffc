package machinepool

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapEncoding() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-encoding", Severity: model.Error,
			Title: "The bootstrap data reaches the instances in the wrong encoding",
			Why: "The Cluster API Terraform provider (CAPTF) passes the configuration with which an instance joins the cluster in " +
				"var.bootstrap_data, already encoded as base64. Some user data arguments expect base64, and others expect plain text. If an " +
				"argument gets the wrong encoding, the instance cannot read its configuration and never joins the cluster.",
			Fix: "If the user data argument expects base64, pass var.bootstrap_data unchanged. If the argument expects plain text, pass " +
				"base64decode(var.bootstrap_data).",
			Source: "CAPTF MachinePool role, bootstrap_data (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("= local.user_data", "= base64encode(var.bootstrap_data)")},
		},
		Check: requirePoolResource(func(in *Input, out *model.Sink) {
			for _, n := range in.flowOf(contract.BootstrapData).Nodes() {
				if isVerifiedType(n) {
					in.checkEncodings(n, out)
				}
			}
		}),
	}
}

// These are the forms in which an argument can get the bootstrap data. They are bits, because the
// branches of a conditional may have different forms.
const (
	encodedOnce   = flow.AsGiven     // var.bootstrap_data
	encodedTwice  = flow.Twice       // base64encode(var.bootstrap_data)
	decodedData   = flow.Text        // base64decode(var.bootstrap_data)
	inPlainText   = flow.Mixed       // "payload: ${var.bootstrap_data}"
	inEncodedText = flow.MixedBase64 // base64encode("payload: ${var.bootstrap_data}")
)

// wrongForms maps the encoding that an argument expects to the forms that instances then cannot read.
var wrongForms = map[provider.Encoding]flow.Form{
	provider.Base64: decodedData | encodedTwice | inPlainText,
	provider.Plain:  encodedOnce | encodedTwice | inEncodedText,
	provider.Either: encodedTwice,
}

// checkEncodings reports the first user data argument of n that gets the wrong encoding. On Google
// Cloud, the metadata key user-data-encoding switches the expected encoding. A module may set it from
// var.bootstrap_format, so an unknown encoding is checked again for each format.
func (in *Input) checkEncodings(n *flow.Node, out *model.Sink) {
	for _, p := range typeFacts(n).Payloads {
		views := []*flow.View{in.flowOf(contract.BootstrapData)}
		if _, expectedEncodingIsKnown := n.Encodes(p); !expectedEncodingIsKnown {
			views = in.viewsPerAcceptedFormat(n)
		}
		for _, view := range views {
			if in.checkEncoding(view, view.Node(n.Address()), p, out) {
				return
			}
		}
	}
}

// viewsPerAcceptedFormat returns the analysis of the payload for each bootstrap format that the module
// does not reject.
func (in *Input) viewsPerAcceptedFormat(n *flow.Node) []*flow.View {
	var out []*flow.View
	for _, assumption := range formatAssumptions() {
		if in.moduleRejects(assumption, n) != flow.Yes {
			out = append(out, in.flowOfInputAssuming(contract.BootstrapData, assumption))
		}
	}
	return out
}

// checkEncoding compares the encoding that the argument p expects with the forms in which it gets the
// payload.
func (in *Input) checkEncoding(view *flow.View, n *flow.Node, p provider.Payload, out *model.Sink) (reported bool) {
	taint := n.Written(p.Argument) // which inputs reach the argument, by which path, and in which forms
	carriesPayload := view.Of(taint, contract.BootstrapData)
	want, known := n.Encodes(p)
	if !known {
		if carriesPayload != flow.No {
			out.Skip(unknownEncodingNote(n, p))
		}
		return false
	}

	wrong := taint.Forms() & wrongForms[want]
	isCertainlyWrong := wrong != 0 && carriesPayload == flow.Yes
	if !isCertainlyWrong {
		return false
	}
	path := append(taint.Steps(), flow.Step{Text: "unreadable user data", Range: n.Resource().Block.DefRange(), Kind: flow.Effect})
	f := newFindingWithProof(lastArgumentRange(path), n.Address(), path,
		"%s of %s expects %s but gets %s, so instances cannot read their bootstrap data and never join the cluster", p.Argument, n.Address(), encodingText(want), formText(wrong))
	edits := in.encodingEdits(n, p.Argument, want, wrong)
	if wrong == inPlainText && taint.Forms()&encodedOnce != 0 {
		edits = nil // Another branch is correct, and would be encoded twice.
	}
	out.Report(withFix(f, encodingAdvice(want, wrong), edits))
	return true
}

func unknownEncodingNote(n *flow.Node, p provider.Payload) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "unknown-value", Because: "the value of " + p.SwitchedBy + " of " + n.Address() + " is unknown, so lint cannot tell which encoding " + p.Argument + " expects",
		How: "set " + p.SwitchedBy + " to a literal value, or to a variable that has a default",
	}
}

func encodingText(e provider.Encoding) string {
	switch e {
	case provider.Base64:
		return "base64"
	case provider.Either:
		return "plain text or base64"
	}
	return "plain text"
}

func formText(wrong flow.Form) string {
	switch {
	case wrong&encodedTwice != 0:
		return "bootstrap data that is base64-encoded twice"
	case wrong&encodedOnce != 0:
		return "base64-encoded bootstrap data"
	case wrong&inEncodedText != 0:
		return "base64"
	case wrong&decodedData != 0:
		return "decoded bootstrap data"
	}
	return "plain text"
}

func encodingAdvice(want provider.Encoding, wrong flow.Form) string {
	switch {
	case wrong&encodedTwice != 0:
		return "remove one base64encode() call, because var.bootstrap_data is already base64-encoded"
	case want == provider.Plain:
		return "wrap the value in base64decode()"
	case wrong&decodedData != 0:
		return "remove base64decode(), and pass var.bootstrap_data as it is"
	}
	return "wrap the whole text in base64encode()"
}

// encodingEdits fixes the simple cases: one call of base64encode or base64decode too many or too few.
func (in *Input) encodingEdits(n *flow.Node, argument string, want provider.Encoding, wrong flow.Form) []model.Edit {
	settings := n.Settings(argument)
	file := in.editableFile(n)
	if len(settings) != 1 || file == nil {
		return nil
	}
	expr := settings[0].Expr
	if expr == nil {
		return nil
	}

	if want == provider.Plain {
		if wrong == encodedOnce || wrong == inEncodedText {
			return fix.Wrap(expr.Range(), "base64decode(", ")")
		}
		return nil
	}

	switch wrong {
	case encodedTwice:
		return removeCall(file, expr, "base64encode")
	case decodedData:
		return removeCall(file, expr, "base64decode")
	case inPlainText:
		return fix.Wrap(expr.Range(), "base64encode(", ")")
	}
	return nil
}

func removeCall(file *module.File, expr hclsyntax.Expression, name string) []model.Edit {
	call, isCall := expr.(*hclsyntax.FunctionCallExpr)
	if !isCall {
		return nil
	}
	if call.Name != name || len(call.Args) != 1 {
		return nil
	}
	return []model.Edit{fix.Replace(expr.Range(), string(call.Args[0].Range().SliceBytes(file.Source)))}
}
