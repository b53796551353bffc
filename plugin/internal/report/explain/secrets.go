package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// secretsSection lists the ignition Secrets of a NodePool.
//
// For each payload (a version of the nodes' boot configuration, named by its hash), the HyperShift operator
// creates a token Secret and a user-data Secret. The pool's state, here NewRollout, decides the fate of each:
//
//	Secrets
//	  kept for payload 1fae70fb; b84b74e5 expires (NewRollout)
//	  A requested change is starting or rolling out.
//	  token-drained-1fae70fb      kept
//	  user-data-drained-1fae70fb  kept
//	  token-drained-b84b74e5      expiring at 2026-09-20T11:40:00Z
//	  user-data-drained-b84b74e5  deleted
//
// If the input allows several states, the first line says what they agree on.
func secretsSection(s display.Style, p *nodepool.Pool) pageSection {
	summary := secretstate.Of(p)
	entries := slices.Concat(plainParagraphs(stateSentences(p, summary, s.Wide)...), secretRows(s, p, summary))
	section := newSection(secretsTitle, prioritySecrets, entries)
	section.leadSentence = summary.String()
	return section
}

func secretRows(s display.Style, p *nodepool.Pool, summary secretstate.Summary) []paragraph {
	secrets := SortedVerdicts(p)
	if len(secrets) == 0 && !p.HasNoSecretsYet() {
		return plainParagraphs("The input has no Secrets of this pool.")
	}

	nameWidth := 0
	for _, secret := range secrets {
		nameWidth = max(nameWidth, len(display.Clean(secret.Name)))
	}

	var rows []paragraph
	for i, secret := range secrets {
		name := display.Clean(secret.Name)
		padding := strings.Repeat(" ", nameWidth-len(name)+2)
		rows = append(rows, preformatted(name+padding+fateCell(s, p, summary, secret)))

		// -o wide gives the reasons once, below the last of the Secrets that share them.
		nextHasSameReasons := i+1 < len(secrets) && slices.Equal(secret.Because, secrets[i+1].Because)
		if s.Wide && !nextHasSameReasons {
			rows = append(rows, lists.Map(secret.Because, indentedReason)...)
		}
	}
	return rows
}

func indentedReason(reason string) paragraph {
	const indent = "  "
	return paragraph{label: indent, labelWidth: len(indent), text: ShortenAndClean(reason)}
}

func fateCell(s display.Style, p *nodepool.Pool, summary secretstate.Summary, secret nodepool.Verdict) string {
	fate := display.JoinNonEmpty(" at ", FateText(summary, secret), secret.At)
	if fate == string(nodepool.UnknownFate) { // A token may still show when it expires.
		fate = unknownActionText(secretstate.Expiry(p, secret.Name))
	}

	cell := fateColor[secret.Fate](s, fate)
	if remark := absenceRemark(p, secret); remark != "" {
		cell += s.Faint("  (" + remark + ")")
	}
	return cell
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

// fateColor has a color for each Fate: what the HyperShift operator does with an ignition Secret.
var fateColor = map[nodepool.Fate]func(display.Style, string) string{
	nodepool.Kept: display.Style.Green, nodepool.Created: display.Style.Green, nodepool.Missing: display.Style.Red,
	nodepool.Expiring: display.Style.Yellow, nodepool.ExpiredFate: display.Style.Yellow, nodepool.Deleted: display.Style.Yellow,
	nodepool.UnknownFate: display.Style.Yellow, nodepool.Leftover: display.Style.Faint,
}
