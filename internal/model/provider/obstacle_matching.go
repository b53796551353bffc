package provider

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Obstacles lists the settings that would likely or certainly keep the machine from becoming a Node. Each
// row of obstacles.yaml describes one by several criteria, all of which must hold. For example:
//
//	Flags           kube-apiserver gets --audit-policy-file,
//	When            no volume mounts that file into its pod,
//	UnlessMentions  and no script or file mentions kube-apiserver, and so might add the volume.
func (m *NewMachine) Obstacles() []Match {
	var out []Match
	for _, row := range obstaclesOfKinds(m) {
		if found := row.match(m); found.Likelihood >= Likely {
			out = append(out, found)
		}
	}
	return out
}

// rowsByKinds caches obstaclesOfKinds: a fleet has many machines, but few kinds.
var rowsByKinds sync.Map

func obstaclesOfKinds(m *NewMachine) []*Obstacle {
	kinds := [3]string{m.Owner, m.Bootstrap.Kind, m.Infrastructure.Kind}
	rows, cached := rowsByKinds.Load(kinds)
	if !cached {
		rows = lists.Filter(Obstacles(), func(row *Obstacle) bool { return row.coversKinds(m) })
		rowsByKinds.Store(kinds, rows)
	}
	return rows.([]*Obstacle)
}

// LikelihoodFor returns how sure it is that a machine has the obstacle.
func (row *Obstacle) LikelihoodFor(m *NewMachine) Likelihood {
	if !row.coversKinds(m) {
		return Absent
	}
	return row.match(m).Likelihood
}

func (row *Obstacle) coversKinds(m *NewMachine) bool {
	covers := func(patterns []string, kind string) bool { return len(patterns) == 0 || matchesAny(patterns, kind) }
	return covers(row.Bootstrap, m.Bootstrap.Kind) && covers(row.Infrastructure, m.Infrastructure.Kind) && covers(row.Owner, m.Owner)
}

// match checks a machine whose kinds the row covers.
func (row *Obstacle) match(m *NewMachine) Match {
	found := Match{Obstacle: row, Setting: row.Name, Likelihood: Absent, machine: m}
	if row.lacksInput(m) {
		found.Likelihood = Undecided
		return found
	}

	if row.Field != "" {
		if isZero(valueAt(m.bootstrapConfig(), row.Field)) {
			return found
		}
		found.SettingField = joinFields(m.configRoot(), row.Field)
	}
	if len(row.Flags) == 0 {
		found.Likelihood = row.likelihood(m, kubeflags.Argument{})
		return found
	}

	// Only the first offending flag is reported.
	for _, name := range row.Flags {
		a, given := m.effectiveArgument(row.Component, name)
		if !given {
			continue
		}
		found.Likelihood = row.likelihood(m, a)
		if found.Likelihood != Absent {
			found.Setting = a.Written()
			found.SettingField = a.Field
			found.flag = name
			break
		}
	}
	return found
}

// likelihood judges a machine that has the row's kinds and Field. a is one of the row's Flags, if it has any.
func (row *Obstacle) likelihood(m *NewMachine, a kubeflags.Argument) Likelihood {
	if !row.matchesWordsAndVersion(m) {
		return Absent
	}
	if row.When != nil {
		holds, err := row.When.evaluateWith(m.celVariables(a))
		if err != nil {
			return Undecided // it reads an object that is missing, or a value that is filled in later
		}
		if !holds {
			return Absent
		}
	}
	if len(row.UnlessMentions) > 0 && m.hasUnreadableScriptOrArgument() {
		return Undecided // one of the words may be in the unreadable part
	}

	if row.isCertain(m, a) {
		return Certain
	}
	return Likely
}

// matchesWordsAndVersion checks the criteria that need no CEL, which is slow to compile.
func (row *Obstacle) matchesWordsAndVersion(m *NewMachine) bool {
	switch {
	case len(row.Mentions) > 0 && !m.mentions(row.Mentions):
		return false
	case row.Image != "" && !ImageNameHas(m.Infrastructure.Kind, m.Infrastructure.Read, row.Image):
		return false
	case len(row.Kubernetes) > 0 && !inAny(row.Kubernetes, m.Version):
		return false
	}
	return !m.mentions(row.UnlessMentions)
}

// isCertain reports whether nothing, not even the machine's image, can compensate for the setting.
func (row *Obstacle) isCertain(m *NewMachine, a kubeflags.Argument) bool {
	if row.Certain == nil {
		return false
	}
	if len(row.Flags) > 0 && len(m.Arguments.Unreadable) > 0 {
		return false // an unreadable argument may override the setting
	}
	certain, _ := row.Certain.evaluateWith(m.celVariables(a)) // an expression that fails proves nothing
	return certain
}

// lacksInput reports whether the row needs a version or an object that is not known.
func (row *Obstacle) lacksInput(m *NewMachine) bool {
	if len(row.Kubernetes) > 0 && m.Version.IsZero() {
		return true
	}
	if row.readsInfrastructure() && !m.Infrastructure.isKnown() {
		return true
	}
	return row.readsBootstrap() && !m.Bootstrap.isKnown()
}

func (row *Obstacle) readsInfrastructure() bool {
	if row.Image != "" {
		return true
	}
	if row.Before != nil { // The row is about an edit.
		return false // it compares only the old and the new bootstrap configuration
	}
	if row.OnReplacement {
		return false // the kind of the template only shows the provider
	}
	isForCertainProviders := len(row.Infrastructure) > 0
	return isForCertainProviders && row.When != nil // the CEL expression may read their objects
}

func (row *Obstacle) readsBootstrap() bool {
	if row.When != nil || row.Field != "" {
		return true
	}
	return len(row.Flags) > 0 || len(row.Mentions) > 0
}

// effectiveArgument returns the last occurrence of a flag on a machine that joins the cluster.
func (m *NewMachine) effectiveArgument(component kubeflags.Component, name string) (kubeflags.Argument, bool) {
	for _, process := range m.Arguments.Processes {
		if process.Component.Name != component || process.Component.OnlyForInit {
			continue
		}
		for _, a := range slices.Backward(process.Arguments) {
			if a.Flag() == name {
				return a, true
			}
		}
	}
	return kubeflags.Argument{}, false
}
