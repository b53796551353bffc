package provider

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// The ids of the rules that report the rows of incompatible.yaml.
const (
	KubernetesTooOld  = "rollout/kubernetes-too-old"
	ControllerTooOld  = "rollout/controller-too-old"
	NoImageForVersion = "rollout/no-image-for-version"
)

// Incompatibility is a row of incompatible.yaml: versions of Kubernetes that do not go together
// with some releases of a controller, or with the image that an infrastructure object selects.
type Incompatibility struct {
	// Rule is the id of the rule that reports it.
	Rule       string  `json:"rule"`
	Kubernetes []Range `json:"kubernetes"`
	// Bootstrap and Infrastructure are patterns for the kinds that a machine is made from.
	// A control plane is its own bootstrap kind. Without patterns, any kind is meant.
	Bootstrap      []string `json:"bootstrap"`
	Infrastructure []string `json:"infrastructure"`

	// Controller names a controller in controllers/, and Releases are its affected releases.
	Controller string  `json:"controller"`
	Releases   []Range `json:"releases"`
	// Fixed are the first good releases of each branch, in ascending order.
	Fixed        []string `json:"fixed"`
	FailingStage Stage    `json:"stops"`

	// When reads the spec of the infrastructure object as self, and the managed control plane
	// as cluster. Note says it in words, and Field is the one to correct.
	When  *Condition `json:"when"`
	Note  string     `json:"note"`
	Field string     `json:"field"`

	// Because is the reason, as the end of a sentence about the controller or the infrastructure object.
	Because string `json:"because"`
	// Remedy is an instruction, for a row without Fixed.
	Remedy string `json:"remedy"`
	Source string `json:"source"`
}

// Stage is the point in a cluster's life at which an incompatibility takes effect.
type Stage string

// The stages.
const (
	// EveryMachine is the default: no machine can be created.
	EveryMachine Stage = ""
	// Upgrade is the first rollout to such a version. A cluster that is created with it works.
	Upgrade Stage = "upgrade"
	// Init is the first machine of a cluster. Later ones can join.
	Init Stage = "init"
)

// Incompatibilities lists all rows. Callers must not modify them.
func Incompatibilities() []*Incompatibility { return builtinIncompatibilities() }

var builtinIncompatibilities = sync.OnceValue(func() []*Incompatibility {
	var rows []*Incompatibility
	text, err := dataFiles.ReadFile("incompatible.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &rows, yaml.DisallowUnknownFields)
	}
	if err != nil {
		panic(fmt.Errorf("incompatible.yaml: %w", err)) // the file is embedded, and the tests load it
	}
	return embedded.MustHaveEntries("incompatible.yaml", rows)
})

func inAny(ranges []Range, v version.Version) bool {
	return slices.ContainsFunc(ranges, func(r Range) bool { return r.Contains(v) })
}

// CoversKinds reports whether the row applies to machines that are made from these kinds.
func (row *Incompatibility) CoversKinds(bootstrap, infrastructure string) bool {
	if len(row.Bootstrap) > 0 && !matchesAny(row.Bootstrap, bootstrap) {
		return false
	}
	return len(row.Infrastructure) == 0 || matchesAny(row.Infrastructure, infrastructure)
}

// CoversKubernetes reports whether a Kubernetes version is affected. An unknown version is not.
func (row *Incompatibility) CoversKubernetes(v version.Version) bool { return inAny(row.Kubernetes, v) }

// CoversRelease reports whether a release of the controller is affected. An unknown release is not.
func (row *Incompatibility) CoversRelease(v version.Version) bool { return inAny(row.Releases, v) }

// MatchesSpecs evaluates When. It fails if When reads the control plane and controlPlaneSpec is nil.
func (row *Incompatibility) MatchesSpecs(infrastructureSpec, controlPlaneSpec Object) (bool, error) {
	cluster := Object{}
	if controlPlaneSpec != nil {
		cluster["spec"] = clone(controlPlaneSpec)
	}
	return row.When.evaluate(variables{self: clone(infrastructureSpec).(Object), cluster: cluster})
}

// Advice returns what to do when the controller runs the given release, which may be unknown.
func (row *Incompatibility) Advice(release version.Version) string {
	if len(row.Fixed) == 0 {
		return row.Remedy
	}
	newer := slices.DeleteFunc(slices.Clone(row.Fixed), func(fixed string) bool {
		return !version.Newer(version.ParseOrZero(fixed), release, version.CoreOnly)
	})
	return "upgrade Cluster API first, to at least " + strings.Join(newer, " or ")
}
