package provider

import (
	"fmt"
	"maps"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// CannotJoin is the id of the rule that reports the rows of obstacles.yaml.
const CannotJoin = "rollout/cannot-join"

// Obstacle is a row of obstacles.yaml: a setting that admission accepts, and with which a
// machine does not become a node. A machine has the obstacle if all fields that are set match.
//
// For example, this row finds a MachineDeployment that refers to a KubeadmConfig instead of a template:
//
//	name: configRef
//	owner: [MachineDeployment]
//	bootstrap: ["*Config"]
//
// When, Before and Certain are CEL expressions with optional fields (self.?a.orValue(b)) and:
//
//	self            the bootstrap configuration
//	newSelf         in Before, the bootstrap configuration after the change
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
	// OnReplacement is true for a setting that harms only when existing machines are replaced. It is reported with
	// each such rollout, even if the pool has had the setting all along. Such a row cannot read infrastructure.
	OnReplacement bool `json:"onReplacement"`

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
	return embedded.MustHaveEntries("obstacles.yaml", rows)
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

	// flag is the entry of Flags that matched, if any.
	flag string
	// machine is the one that was checked.
	machine *NewMachine
}

// FillInFlag puts the name of the flag into Because or Remedy.
func (m Match) FillInFlag(text string) string { return strings.ReplaceAll(text, "{flag}", m.Setting) }

// MatchesOldMachine evaluates Before for a machine as the pool created it before the change.
func (m Match) MatchesOldMachine(old *NewMachine) bool {
	if m.Before == nil {
		return true
	}
	vars := maps.Clone(old.celVariables(kubeflags.Argument{Name: m.flag}))
	vars["newSelf"] = clone(m.machine.bootstrapConfig())
	holds, _ := m.Before.evaluateWith(vars)
	return holds
}
