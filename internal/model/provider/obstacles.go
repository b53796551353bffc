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
// machine does not become a node. A machine has it if every key that is given applies.
//
// When, Before and Certain are CEL expressions with optional fields (self.?a.orValue(b)) and:
//
//	self            the bootstrap configuration
//	infrastructure  the spec of the machine template
//	name            the name of that template
//	cluster.spec    that of the managed control plane, or else of the Cluster's infrastructure
//	scripts         the text of all files and commands
//	flags           values by component and flag; "first kubelet" is that of `kubeadm init`
//	flag, value     the one of Flags that is judged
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
	// Mentions has words of which the files or commands must have one.
	Mentions []string `json:"mentions"`
	// UnlessMentions has words by which a file or command may make up for the setting.
	// So may one that cannot be read.
	UnlessMentions []string `json:"unlessMentions"`
	// When is evaluated last. Compiling it takes time, so the keys above should exclude most machines.
	When *Condition `json:"when"`
	// Before must hold for the machines that the pool had before the change.
	Before *Condition `json:"before"`

	// Certain says when nothing can make up for the setting. Only then can a finding be an error.
	// A row with Flags is never certain for a machine with arguments that cannot be read.
	Certain *Condition `json:"certain"`
	// Stops is EveryMachine or Init.
	Stops Stage `json:"stops"`
	// Because is a clause, and Remedy an instruction. {flag} stands for the name of the flag.
	Because string `json:"because"`
	Remedy  string `json:"remedy"`
	Source  string `json:"source"`
}

// Obstacles lists all rows. Callers must not modify them.
func Obstacles() []*Obstacle { return builtinObstacles() }

var builtinObstacles = sync.OnceValue(func() []*Obstacle {
	var rows []*Obstacle
	text, err := files.ReadFile("obstacles.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &rows, yaml.DisallowUnknownFields)
	}
	if err != nil {
		panic(fmt.Errorf("obstacles.yaml: %w", err)) // the file is embedded, and the tests load it
	}
	return rows
})

// Chance says how sure it is that a machine has an obstacle.
type Chance int

// The chances.
const (
	Absent Chance = iota
	// Undecided is for a machine of which too little is known.
	Undecided
	// Likely leaves room for an image or a script that makes up for the setting.
	Likely
	Certain
)

// Match is what a row finds in a machine.
type Match struct {
	*Obstacle
	Chance Chance
	// Setting is the name of the row or of its flag.
	Setting string
	// At is the field of the setting below SpecOf, if the row has one.
	At string

	flag string
}

// Text puts the name of the flag into Because or Remedy.
func (m Match) Text(text string) string { return strings.ReplaceAll(text, "{flag}", m.Setting) }

// Obstacles lists those that the machine is likely or certain to have.
func (m *NewMachine) Obstacles() []Match {
	var out []Match
	for _, row := range obstaclesOfKinds(m) {
		if found := row.find(m); found.Chance >= Likely {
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

// ChanceOf judges one machine.
func (row *Obstacle) ChanceOf(m *NewMachine) Chance {
	if !row.coversKinds(m) {
		return Absent
	}
	return row.find(m).Chance
}

// find is for a machine of the row's kinds.
func (row *Obstacle) find(m *NewMachine) Match {
	found := Match{Obstacle: row, Setting: row.Name}
	if row.lacksInput(m) {
		found.Chance = Undecided
		return found
	}

	if row.Field != "" {
		if isZero(get(m.config(), row.Field)) {
			return found
		}
		found.At = joinFields(m.configRoot(), row.Field)
	}
	if len(row.Flags) == 0 {
		found.Chance = row.chance(m, kubeflags.Argument{})
		return found
	}

	for _, name := range row.Flags {
		a, given := m.argument(row.Component, name)
		if !given {
			continue
		}
		if found.Chance = row.chance(m, a); found.Chance != Absent {
			found.Setting = a.Written()
			found.At = a.Field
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

// lacksInput is false for a row that is only about kinds.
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
		return false // such a row compares two bootstrap configurations
	}
	return len(row.Infrastructure) > 0 && row.When != nil
}

func (row *Obstacle) readsBootstrap() bool {
	if row.When != nil || row.Field != "" {
		return true
	}
	return len(row.Flags) > 0 || len(row.Mentions) > 0
}

// chance evaluates the keys that cost more.
func (row *Obstacle) chance(m *NewMachine, a kubeflags.Argument) Chance {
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
		holds, err := row.When.eval(m.variables(a))
		if err != nil {
			return Undecided // it reads an object that is missing, or a value that is filled in later
		}
		if !holds {
			return Absent
		}
	}
	if len(row.UnlessMentions) > 0 && m.hidesScripts() {
		return Undecided
	}

	if row.Certain == nil {
		return Likely
	}
	if len(row.Flags) > 0 && len(m.Arguments.Unread) > 0 {
		return Likely // one of those may override the setting
	}
	if certain, _ := row.Certain.eval(m.variables(a)); !certain {
		return Likely
	}
	return Certain
}

// HeldBefore evaluates Before for the machine that the pool had.
func (m Match) HeldBefore(old *NewMachine) bool {
	if m.Before == nil {
		return true
	}
	holds, _ := m.Before.eval(old.variables(kubeflags.Argument{Name: m.flag}))
	return holds
}

// argument finds the one that counts on a machine that joins.
func (m *NewMachine) argument(component kubeflags.Component, name string) (kubeflags.Argument, bool) {
	for _, process := range m.Arguments.Processes {
		if process.Component.Name != component || process.Component.FirstMachine {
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
