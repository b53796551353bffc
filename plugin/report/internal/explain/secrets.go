package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// fateColor has a color for each Fate: what the HyperShift operator does with an ignition Secret.
var fateColor = map[nodepool.Fate]func(display.Style, string) string{
	nodepool.Kept: display.Style.Green, nodepool.Created: display.Style.Green, nodepool.Missing: display.Style.Red,
	nodepool.Expiring: display.Style.Yellow, nodepool.ExpiredFate: display.Style.Yellow, nodepool.Deleted: display.Style.Yellow,
	nodepool.UnknownFate: display.Style.Yellow, nodepool.Leftover: display.Style.Faint,
}

// secretsSection describes a NodePool's state, which decides the ignition Secrets that the operator
// keeps, and then lists each Secret with its Fate. If several states are possible, it says what they
// agree on.
func secretsSection(s display.Style, p *nodepool.Pool) pageSection {
	summary := secretstate.Of(p)
	out := pageSection{
		title:        s.Cyan("Secrets"),
		titleWidth:   len("Secrets"),
		leadSentence: summary.String(),
		entries:      plainParagraphs(stateSentences(p, summary, s.Wide)...),
		priority:     prioritySecrets,
	}

	secrets := SortedVerdicts(p)
	width := 0
	for _, v := range secrets {
		width = max(width, len(display.Clean(v.Name)))
	}
	for i, v := range secrets {
		fate := display.JoinNonEmpty(" at ", FateText(summary, v), v.At)
		if fate == string(nodepool.UnknownFate) {
			fate = unknownActionText(secretstate.Expiry(p, v.Name))
		}
		name := display.Clean(v.Name)
		label := name + strings.Repeat(" ", width-len(name)+2) + fateColor[v.Fate](s, fate)
		if remark := absenceRemark(p, v); remark != "" {
			label += s.Faint("  (" + remark + ")")
		}
		out.entries = append(out.entries, paragraph{label: label})
		nextHasSameReasons := i+1 < len(secrets) && slices.Equal(v.Because, secrets[i+1].Because)
		if s.Wide && !nextHasSameReasons {
			for _, because := range v.Because {
				out.entries = append(out.entries, paragraph{label: "  ", labelWidth: 2, text: ShortenAndClean(because)})
			}
		}
	}
	if len(secrets) == 0 && !p.HasNoSecretsYet() {
		out.entries = append(out.entries, paragraph{text: "The input has no Secrets of this pool."})
	}
	return out
}

// absenceRemark says that a Secret was not seen. It is "" if the Secret exists, or if its fate already
// says that it does not.
func absenceRemark(p *nodepool.Pool, v nodepool.Verdict) string {
	switch {
	case v.Observed:
		return ""
	case !p.Has.Secrets: // without a complete list of Secrets, it may exist
		return "not read"
	case v.Fate == nodepool.Deleted, v.Fate == nodepool.Missing, v.Fate == nodepool.Created:
		return ""
	}
	return "does not exist"
}

// FateText says in a few words what the operator does with a Secret, in agreement with the summary.
func FateText(summary secretstate.Summary, v nodepool.Verdict) string {
	// Such a Secret has no certain verdict, because a newer payload may be about to replace it.
	isKeptForNow := summary.Outcome == secretstate.KeptForNow && v.Hash == summary.Payload
	if isKeptForNow && v.Fate == nodepool.UnknownFate {
		return "kept for now"
	}
	return wording.SecretFate(string(v.Fate), v.Observed)
}

// deferredChangeText describes a change of the ignition payload that came from the management cluster
// and that the operator defers, or returns "". Only its hash is known, since no Secret has it yet.
func deferredChangeText(p *nodepool.Pool, wide bool) string {
	if p.State != nodepool.ManagementDrift && p.State != nodepool.ContinuedRollout {
		return ""
	}

	payload := "the new payload"
	if p.Hashes.Current.Set() {
		payload += " " + p.Hashes.Current.Value
	}
	what := "No object shows what changes in " + payload + "; usually an operator upgrade has brought another HAProxy image."
	if wide {
		return what // the details say when it rolls out
	}
	return what + " Nodes get the new payload with your next edit of the pool's configuration or release."
}

// stateSentences explains the state. If that is uncertain, it names the input that would decide it.
func stateSentences(p *nodepool.Pool, summary secretstate.Summary, wide bool) []string {
	sentences := []string{display.Sentence(summary.Meaning()), deferredChangeText(p, wide)}

	secretsAreUncertain := !summary.Alike // the possible states keep different Secrets
	if missingFact := p.Decider; secretsAreUncertain && missingFact != nil {
		remedy := secretstate.Settle(p)
		if wide {
			remedy = "add " + missingFact.Fact + ": " + missingFact.How
		}
		sentences = append(sentences, display.Sentence("to be sure, "+remedy))
	}
	if !secretsAreUncertain && hasUndecidedOldSecret(p) {
		sentences = append(sentences, "On this platform, the HyperShift operator does not delete old user-data Secrets. To see which ones are no longer used, add the Machines and MachineSets to the input.")
	}
	if hazard := secretstate.Hazard(summary.States); hazard != "" && secretsAreUncertain {
		sentences = append(sentences, display.Sentence("warning: "+hazard))
	}
	return lists.Filter(sentences, func(text string) bool { return text != "" })
}

// hasUndecidedOldSecret reports whether the input may lack the machines that use a Secret which the
// operator never cleans up.
func hasUndecidedOldSecret(p *nodepool.Pool) bool {
	return slices.ContainsFunc(p.NotEvaluated, func(n model.NotEvaluated) bool {
		return n.ID == "machines" && slices.Contains(n.Rules, "nodepool/leftover-secrets")
	})
}

// SortedVerdicts returns what happens to each Secret, ordered by payload hash: the one that the
// operator maintains, the one being deployed, the last completed one, then others.
func SortedVerdicts(p *nodepool.Pool) []nodepool.Verdict {
	order := []string{p.EffectiveHash, p.Hashes.Deployed.Value, p.Hashes.Completed.Value}
	rank := func(v nodepool.Verdict) int {
		if i := slices.Index(order, v.Hash); i >= 0 {
			return i
		}
		return len(order)
	}
	out := slices.Clone(p.Verdicts)
	slices.SortStableFunc(out, func(a, b nodepool.Verdict) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Hash, b.Hash), cmp.Compare(a.Name, b.Name))
	})
	return out
}
