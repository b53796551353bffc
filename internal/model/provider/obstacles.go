package provider

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// CannotJoin is the id of the rule that reports the rows of obstacles.yaml.
const CannotJoin = "rollout/cannot-join"

// Obstacle is a row of obstacles.yaml: a setting that admission accepts, and with which a
// machine does not become a node. A machine has the obstacle if all fields that are set match.
//
// When, Before and Certain are CEL expressions with optional fields (self.?a.orValue(b)) and:
//
//	self            the bootstrap configuration
//	infrastructure  the spec of the machine template
//	name            the name of that template
//	cluster.spec    that of the managed control plane, or else of the Cluster's infrastructure
//	scripts         the text of all files and commands
//	flags           values by component and flag; "first kubelet" is that of `kubeadm init`
//	flag, value     the flag from Flags that is being checked
//	baseName(path)  the last element of a path
//	minor(version)  the minor of a version, as a number
//
// An expression that fails, because an object is missing or a value is a variable, reports nothing.
type Obstacle struct {
	// Name is the subject of findings. A row with Flags has the name of the flag instead.
	Name string `json:"name"`

	// Owner, Bootstrap and Infrastructure are patterns for kinds. A control plane is its own bootstrap kind.
	Owner          []string `json:"owner"`
	Bootstrap      []string `json:"bootstrap"`
	Infrastructure []string `json:"infrastructure"`
	Kubernetes     []Range  `json:"kubernetes"`
	// Field must be set in the bootstrap configuration.
	Field string `json:"field"`
	// Component must get one of Flags. A field of a KubeletConfiguration counts as its flag.
	Component kubeflags.Component `json:"component"`
	Flags     []string            `json:"flags"`
	// Image is a word in the name of the image.
	Image string `json:"image"`
	// Mentions are words of which the files or commands must contain at least one.
	Mentions []string `json:"mentions"`
	// UnlessMentions are words that suggest that a file or command compensates for the setting. An
	// unreadable file or command may compensate too.
	UnlessMentions []string `json:"unlessMentions"`
	// When is evaluated last. Compiling it is slow, so the fields above should exclude most machines.
	When *Condition `json:"when"`
	// Before must hold for the machines that the pool had before the change.
	Before *Condition `json:"before"`

	// Certain is the condition under which nothing can compensate for the setting. Only then can a
	// finding be an error. A row with Flags is never certain for a machine with arguments that cannot be read.
	Certain *Condition `json:"certain"`
	// FailingStage says which machines fail: EveryMachine, or only the first of a cluster (Init).
	FailingStage Stage `json:"stops"`
	// Because is the reason, as a clause, and Remedy is an instruction. {flag} stands for the name of the flag.
	Because string `json:"because"`
	Remedy  string `json:"remedy"`
	Source  string `json:"source"`
}

// Obstacles lists all rows. Callers must not modify them.
func Obstacles() []*Obstacle { return builtinObstacles() }

var builtinObstacles = sync.OnceValue(func() []*Obstacle {
	var rows []*Obstacle
	text, err := dataFiles.ReadFile("obstacles.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &rows, yaml.DisallowUnknownFields)
	}
	if err != nil {
		panic(fmt.Errorf("obstacles.yaml: %w", err)) // the file is embedded, and the tests load it
	}
	return rows
})

// Likelihood says how sure it is that a machine has an obstacle.
type Likelihood int

// The likelihoods, in ascending order.
const (
	Absent Likelihood = iota
	// Undecided is for a machine of which too little is known.
	Undecided
	// Likely means that an image or a script may still compensate for the setting.
	Likely
	Certain
)

// Match is the result of checking a machine for one obstacle.
type Match struct {
	*Obstacle
	Likelihood Likelihood
	// Setting is the name of the row or of its flag.
	Setting string
	// SettingField is the path of the setting relative to [SpecOf], if it has one.
	SettingField string

	flag string
}

// FillInFlag puts the name of the flag into Because or Remedy.
func (m Match) FillInFlag(text string) string { return strings.ReplaceAll(text, "{flag}", m.Setting) }

// Obstacles lists the obstacles that the machine is likely or certain to have.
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

// match checks a machine whose kinds the row covers.
func (row *Obstacle) match(m *NewMachine) Match {
	found := Match{Obstacle: row, Setting: row.Name}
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

func (row *Obstacle) coversKinds(m *NewMachine) bool {
	covers := func(patterns []string, kind string) bool { return len(patterns) == 0 || matchesAny(patterns, kind) }
	return covers(row.Bootstrap, m.Bootstrap.Kind) && covers(row.Infrastructure, m.Infrastructure.Kind) && covers(row.Owner, m.Owner)
}

// lacksInput reports whether the row needs a version or an object that is not known. Read is nil for an
// unknown object.
func (row *Obstacle) lacksInput(m *NewMachine) bool {
	if len(row.Kubernetes) > 0 && m.Version.IsZero() {
		return true
	}
	if row.readsInfrastructure() && m.Infrastructure.Read == nil {
		return true
	}
	return row.readsBootstrap() && m.Bootstrap.Read == nil
}

func (row *Obstacle) readsInfrastructure() bool {
	if row.Image != "" {
		return true
	}
	if row.Before != nil {
		return false // such a row reads only the old and the new bootstrap configuration
	}
	return len(row.Infrastructure) > 0 && row.When != nil
}

func (row *Obstacle) readsBootstrap() bool {
	if row.When != nil || row.Field != "" {
		return true
	}
	return len(row.Flags) > 0 || len(row.Mentions) > 0
}

// likelihood evaluates the expensive conditions of the row, for one argument if the row has Flags.
func (row *Obstacle) likelihood(m *NewMachine, a kubeflags.Argument) Likelihood {
	switch {
	case len(row.Mentions) > 0 && !m.mentions(row.Mentions):
		return Absent
	case row.Image != "" && !ImageNameHas(m.Infrastructure.Kind, m.Infrastructure.Read, row.Image):
		return Absent
	case len(row.Kubernetes) > 0 && !inAny(row.Kubernetes, m.Version):
		return Absent
	case len(row.UnlessMentions) > 0 && m.mentions(row.UnlessMentions):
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
	if len(row.UnlessMentions) > 0 && m.hasUnreadableInput() {
		return Undecided
	}

	if row.Certain == nil {
		return Likely
	}
	if len(row.Flags) > 0 && len(m.Arguments.Unreadable) > 0 {
		return Likely // an unreadable argument may override the setting
	}
	if certain, _ := row.Certain.evaluateWith(m.celVariables(a)); !certain {
		return Likely
	}
	return Certain
}

// MatchesOldMachine evaluates Before for a machine as the pool created it before the change.
func (m Match) MatchesOldMachine(old *NewMachine) bool {
	if m.Before == nil {
		return true
	}
	holds, _ := m.Before.evaluateWith(old.celVariables(kubeflags.Argument{Name: m.flag}))
	return holds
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
