package evaluate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// Prediction is the errors of one rule about one object, which the user can approve by the rule's name.
type Prediction struct {
	approval.Prediction
	// Desired has the manifests of the object's management cluster.
	Desired *model.Snapshot
	// Approval is the result of looking for a recorded approval.
	Approval gate.Approval
}

// AddPredictions looks up the approvals of findings that were made from the final verdicts, as those about
// drains are. It edits the findings in place.
func (r *Result) AddPredictions(findings []model.Finding) {
	for _, a := range r.acceptors {
		r.Predictions = append(r.Predictions, a.settle(lists.Filter(lists.Pointers(findings), a.isAboutOwnObject))...)
	}
}

func (a *acceptor) isAboutOwnObject(f *model.Finding) bool {
	o := model.FindIn(f.Object.Reference(), a.scope.Desired, a.scope.Base)
	isDeleted := o == nil && a.scope.Outcome(f.Object.Reference()) != nil
	return (f.Folder == "" || f.Folder == a.scope.Folder) && (isDeleted || o != nil && a.scope.Reports(o))
}

// passesRule reports whether a rule has examined an object, and has found no error. Drains are examined only
// after the gate.
func (r mgmtResult) passesRule(rule string, o *model.Object) bool {
	isError := func(f model.Finding) bool {
		return f.Severity == model.Error && ruleAndObjectOf(&f) == ruleAndObject{rule, o.Reference()}
	}
	return rule != drain.BlockedRule && r.mgmt.ShouldReport(o) && !slices.ContainsFunc(r.Findings, isError)
}

func basisOf(mgmt management.Cluster) approval.Basis {
	base := mgmt.Scope.Base
	switch {
	case mgmt.Change.Live:
		return approval.LiveCluster
	case base != nil && !mgmt.Change.ComparesRevisions() && slices.ContainsFunc(base.All(), management.CameFromAPIServer):
		return approval.Dump
	}
	return approval.Manifests
}

func predictionMatcher(mgmt management.Cluster, options Options) *approval.Matcher {
	approvals := options.Approvals
	if options.Acceptance.Approvals != nil {
		approvals = options.Acceptance.Approvals()
	}
	approvals.Ledger = cmp.Or(approvals.Ledger, approval.NewLedger())
	in := &gate.Input{New: mgmt.Written, Base: mgmt.Scope.Base, Target: mgmt.Scope.Folder}
	_ = approvals.load(in) // A damaged approval accepts nothing, and the gate reports it.

	return &approval.Matcher{
		Ledger: approvals.Ledger, Change: in, Mask: approvals.mask, Now: options.Now,
		WrittenManifest: func(ref model.Reference) approval.Written { return writtenManifest(mgmt, ref) },
		Live:            basisOf(mgmt) != approval.Manifests,
		EnforceWindows:  approvals.InPreflight,
	}
}

// isPrediction reports whether a finding is an error that can be mistaken. The answer of a real API server cannot.
func (a *acceptor) isPrediction(f *model.Finding) bool {
	if f.Severity != model.Error || f.Object == nil || !model.IsPrediction(a.options.Rules[f.Rule]) {
		return false
	}
	return !a.isRejectionBy(apiserver.Server, f)
}

func (a *acceptor) isRejectionBy(validator apiserver.Validator, f *model.Finding) bool {
	return refuserOf(f) == model.RefusedByAdmission && a.rejectedBy[f.Object.Reference()] == validator
}

// predictedErrors is a prediction with its findings.
type predictedErrors struct {
	prediction Prediction
	findings   []*model.Finding
}

// markApproved marks the errors that an approval accepts as suppressed, and returns all predictions.
func (a *acceptor) markApproved(findings []*model.Finding) []predictedErrors {
	var out []predictedErrors
	for _, same := range lists.GroupBy(lists.Filter(findings, a.isPrediction), ruleAndObjectOf) {
		rule := a.options.Rules[same[0].Rule]
		p := Prediction{Prediction: a.matcher().Prediction(rule, same, a.basis), Desired: a.scope.Desired}
		p.Approval = a.matcher().Accepts(p.Prediction)
		out = append(out, predictedErrors{p, same})

		isNamed := a.options.Approves != nil && a.options.Approves(rule.ID)
		// An entry has the digest of the head's manifest. If the cluster takes that, it may take a state before it.
		isAcceptedInHead := a.isIntermediateState && a.matcher().HasEntryFor(p.Prediction)
		if isNamed || isAcceptedInHead || isApproved(p.Approval) {
			for _, f := range same {
				f.Suppressed = &model.Suppression{By: model.ByApproval, Reason: p.Approval.Reason}
			}
		}
	}
	return out
}

// maxPredictionsInCommand keeps the command of a preflight short, which names each prediction with its digest.
const maxPredictionsInCommand = 10

// settle marks the approved errors among the final findings, and tells the user how to approve the others.
func (a *acceptor) settle(findings []*model.Finding) []Prediction {
	all := a.markApproved(findings)
	for _, f := range findings {
		if a.isRejectionBy(apiserver.BuiltInSchema, f) {
			a.advise(f, model.Remedy{Kind: model.RemedyCaveat, Text: builtInSchemaAdvice(f.Object)})
		}
	}

	predictionOf := func(e predictedErrors) Prediction { return e.prediction }
	unapproved := lists.Filter(all, func(e predictedErrors) bool { return a.options.Command != nil && e.findings[0].Suppressed == nil })
	for _, ofRule := range lists.GroupBy(unapproved, func(e predictedErrors) string { return e.prediction.Rule }) {
		for some := range slices.Chunk(ofRule, maxPredictionsInCommand) {
			command := a.options.Command(lists.Map(some, predictionOf))
			for _, e := range some {
				a.offerApproval(e, command)
			}
		}
	}
	return lists.Map(all, predictionOf)
}

func (a *acceptor) offerApproval(e predictedErrors, command string) {
	recorded := e.prediction.Approval
	for _, f := range e.findings {
		if recorded.Problem != "" {
			f.Message += " (" + recorded.Problem + ")"
		}
		if !recorded.Opens.IsZero() {
			f.Fix = &model.Fix{Description: "sync again when the approval's time window has opened"}
			continue
		}
		a.advise(f,
			model.Remedy{Kind: model.RemedyAssumption, Text: assumptionPrefix + a.assumption(f)},
			model.Remedy{Kind: model.RemedyCaveat, Text: "if you know that it is mistaken, accept it"},
			model.Remedy{Kind: model.RemedyCommand, Text: "`" + command + "`"},
		)
	}
}

const assumptionPrefix = "this error assumes that "

// Offer is the end of a prediction's advice: what the error assumes, and the command that accepts it as mistaken.
type Offer struct {
	Rule string
	// Assumption is a clause such as "the cluster stays as it is now".
	Assumption string
	Command    string
}

// CutOffer separates the remedies that correct an error from the offer to accept it. Most findings have no offer.
func CutOffer(f *model.Finding) (correction []model.Remedy, offer Offer, found bool) {
	if f.Fix == nil {
		return nil, Offer{}, false
	}
	remedies := f.Fix.Remedies
	i := slices.IndexFunc(remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyAssumption })
	if i < 0 {
		return remedies, Offer{}, false
	}
	_, command := model.CutCommand(f.Fix)
	correction = lists.Filter(remedies[:i], func(r model.Remedy) bool { return r.Kind != model.RemedyConsequence })
	return correction, Offer{Rule: f.Rule, Assumption: strings.TrimPrefix(remedies[i].Text, assumptionPrefix), Command: command}, true
}

// advise adds to the advice of a finding, which always begins with how to correct the manifest.
func (a *acceptor) advise(f *model.Finding, more ...model.Remedy) {
	f.Fix = model.AppendRemedies(cmp.Or(f.Fix, &model.Fix{Description: a.options.Rules[f.Rule].Fix}), more...)
}

func (a *acceptor) assumption(f *model.Finding) string {
	switch {
	case a.options.Rules[f.Rule].Assumes == model.AssumesTables && IsRefusal(f) && a.basis == approval.Manifests:
		return "the plugin knows your controllers' releases, and that the base is what the cluster has"
	case a.options.Rules[f.Rule].Assumes == model.AssumesTables:
		return "the plugin's schemas and tables are current"
	case a.basis == approval.LiveCluster:
		return "the cluster stays as it is now"
	}
	return "the input and the base show the cluster's current state"
}

func builtInSchemaAdvice(o *model.ObjectRef) string {
	release := "Cluster API " + rollout.ClusterAPI
	if o.Reference().Group == wellknown.HyperShiftGroup {
		release = "HyperShift at commit " + crd.HyperShiftRevision
	}
	return "the built-in schema describes " + release + ", so for another release, list its CRDs in the setting crds or pass --crds"
}
