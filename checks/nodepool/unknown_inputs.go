package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/ordinary"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// unknownInputNotes tells the user what to fetch if the explanation of a NodePool is uncertain:
//
//	Because  the result depends on values that the input does not show: the version of the HostedCluster
//	How      kubectl get hostedcluster -n clusters demo -o yaml
//
// possible has every remaining guess at the unknown values. A value on which all guesses agree has been
// inferred, and needs no note. Values with the same ID and command share a note.
func unknownInputNotes(p *Pool, unknowns func() []unknownInput, possible []*possibleWorld) []model.NotEvaluated {
	if p.isCertain() || p.hasNoSecretsYet {
		return nil
	}

	var out []model.NotEvaluated
	for _, input := range unknowns() {
		if !variesAcrossWorlds(input, possible) {
			continue
		}

		how := input.howToGet()
		i := slices.IndexFunc(out, func(n model.NotEvaluated) bool { return n.ID == input.id && n.How == how })
		if i < 0 {
			out = append(out, model.NotEvaluated{ID: input.id, How: how, Object: p.Object.Ref(), Because: input.description})
			continue
		}
		out[i].Because += ", " + input.description
	}

	for i := range out {
		out[i].Because = "the result depends on values that the input does not show: " + out[i].Because
	}
	return out
}

// isCertain reports whether nothing that more input could show is unknown.
func (p *Pool) isCertain() bool {
	answers := []Answer{p.Outdated, p.Gates.Version, p.Gates.Config, p.Gates.Revert}
	stateIsOpen := p.State == Undetermined && !ordinary.IsRollout(p.Candidates)
	if stateIsOpen || slices.Contains(answers, Unknown) {
		return false
	}
	return !slices.ContainsFunc(p.Verdicts, func(v Verdict) bool { return v.Fate == UnknownFate })
}

func variesAcrossWorlds(input unknownInput, possible []*possibleWorld) bool {
	first := input.valueIn(&possible[0].World)
	return slices.ContainsFunc(possible, func(w *possibleWorld) bool { return input.valueIn(&w.World) != first })
}

// unknownInput is an input of the operator's rollout decision that the objects may not show, with a way
// for the user to get it. valueIn reads it from a World, which is one guess at all such inputs.
type unknownInput struct {
	// missing is true if this pool's objects do not show the value.
	missing bool
	// id is the ID of the not-evaluated note about the input.
	id          string
	description string
	// howToGet returns the command or flag. It is a function because few of these texts are ever shown.
	howToGet func() string
	valueIn  func(*World) string
}

// The ids of the notes about hashes that no object records.
const (
	currentHashID = "current-hash"
	rolloutHashID = "rollout-hash"
)

// unknownInputs returns the inputs that the objects do not show, those that are easiest to get first.
func unknownInputs(p *Pool) []unknownInput {
	hashes := p.Hashes
	versions := p.Versions

	// No object records the hashes that the operator wants now, so ask for what shows their effect.
	howToGetHash := func() string {
		d := askForHashEvidence(p)
		return "add " + d.Fact + ": " + d.How
	}
	all := []unknownInput{
		{
			description: "the design of the HyperShift operator",
			id:          "conditions",
			missing:     len(p.Operator.possibleGenerations()) > 1,
			valueIn:     func(w *World) string { return string(w.Generation) },
			howToGet: func() string {
				return shell.Command("kubectl get deployment operator -n hypershift -o yaml") + model.ContextFlag(p.Object) + ", then pass --operator-generation"
			},
		},
		{
			description: "the version of the HostedCluster",
			id:          "hosted-cluster",
			missing:     p.HostedCluster == nil && p.ControlPlane == nil,
			// The version matters only because it decides whether old Secrets are cleaned up.
			valueIn: func(w *World) string { return string(AnswerOf(w.Janitor)) },
			howToGet: func() string {
				return shell.Command("kubectl get hostedcluster -n %s %s -o yaml", p.Namespace, p.ClusterName) + model.ContextFlag(p.Object)
			},
		},
		{
			description: "the payload and version in the pool's " + p.workloadKind().Kind,
			id:          "workload",
			missing:     !hashes.Deployed.Known,
			valueIn:     func(w *World) string { return w.DeployedHash + "|" + w.DeployedVersion + "|" + w.Target },
			howToGet:    p.getWorkloadCommand,
		},
		{
			description: "the hash of the last completed rollout",
			id:          "conditions",
			missing:     !hashes.Completed.Known,
			valueIn:     func(w *World) string { return w.CompletedHash },
			howToGet:    p.getPoolCommand,
		},
		{
			description: "the hash that the operator uses to detect edits",
			id:          "conditions",
			missing:     !hashes.RolloutBaseline.Known,
			valueIn:     func(w *World) string { return w.Baseline },
			howToGet:    p.getPoolCommand,
		},
		{
			description: "the version of the last completed rollout",
			id:          "conditions",
			missing:     !versions.Completed.Known,
			valueIn:     func(w *World) string { return w.CompletedVersion },
			howToGet:    p.getPoolCommand,
		},
		{
			description: "the version of the release image",
			id:          "release-version",
			missing:     !versions.Requested.Known,
			valueIn:     func(w *World) string { return w.RequestedVersion },
			howToGet: func() string {
				return shell.Command("oc adm release info %s -o jsonpath={.metadata.version}, then pass --assume %s:%s=VERSION", p.ReleaseImage(), p.Name, string(KeyVersion))
			},
		},
		{
			description: "the hash of the newest payload",
			id:          currentHashID,
			missing:     !hashes.Current.Known,
			valueIn:     func(w *World) string { return w.CurrentHash },
			howToGet:    howToGetHash,
		},
		{
			description: "the hash of the pool's settings without the version",
			id:          rolloutHashID,
			missing:     !hashes.RolloutWithoutVersion.Known,
			valueIn:     func(w *World) string { return w.RequestedConfigHash },
			howToGet:    howToGetHash,
		},
		{
			description: "the hash of the pool's settings with the version",
			id:          rolloutHashID,
			missing:     !hashes.Rollout.Known,
			valueIn:     func(w *World) string { return w.RolloutHash },
			howToGet:    howToGetHash,
		},
	}
	return lists.Filter(all, func(f unknownInput) bool { return f.missing })
}
