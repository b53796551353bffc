package poolspec

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// The types of strategy.
const (
	RollingUpdate = "RollingUpdate"
	OnDelete      = "OnDelete"
	InPlace       = "InPlace"
)

// Setting is one field of a strategy.
type Setting struct {
	// Text is empty if the field is not set.
	Text string
	// At is the field in the manifest. It is absent for a generated object.
	At model.Value
}

// IsZero reports whether the setting is 0 or 0%. An unset one is not.
func (s Setting) IsZero() bool { return s.Text == "0" || s.Text == "0%" }

// Strategy is how a pool replaces its machines. The zero value is the default of every kind:
// a rolling update with maxSurge 1 and maxUnavailable 0.
type Strategy struct {
	Type, MaxSurge, MaxUnavailable Setting
}

// OnDelete reports whether a machine is replaced only when somebody deletes it.
func (s Strategy) OnDelete() bool { return s.Type.Text == OnDelete }

// InPlace reports whether a NodePool updates its nodes without replacing them.
func (s Strategy) InPlace() bool { return s.Type.Text == InPlace }

// Surge returns how many machines a pool of this size adds before it deletes one. A percentage is rounded up.
func (s Strategy) Surge(size int) int {
	written := intstr.Parse(s.MaxSurge.Text)
	n, err := intstr.GetScaledValueFromIntOrPercent(&written, size, true)
	if err != nil {
		return 1
	}
	return max(0, n)
}

// Unavailable returns how many machines of a pool of this size may be unavailable. A percentage is
// rounded down. Without surge the result is at least 1, as in the MachineDeployment controller.
func (s Strategy) Unavailable(size int) int {
	written := intstr.Parse(s.MaxUnavailable.Text)
	n, err := intstr.GetScaledValueFromIntOrPercent(&written, size, false)
	if err == nil && n > 0 {
		return n
	}
	if s.Surge(size) == 0 {
		return 1
	}
	return 0
}

// StrategyOf returns the strategy of a pool. The layers are its spec, or its entries in the topology
// and the ClusterClass, in order of precedence. As in the topology controller, the first layer with a
// strategy wins, and layers are not merged.
func StrategyOf(kind string, layers ...model.Value) Strategy {
	for _, layer := range layers {
		if strategy := readStrategy(kind, "", manifestSpec{layer}); strategy != (Strategy{}) {
			return strategy
		}
		if kind == "MachineDeployment" && layer.Find("rollout", "after").Exists() {
			break // A topology entry's rollout field replaces that of its class as a whole.
		}
	}
	return Strategy{}
}

// OwnStrategy returns the strategy in a pool's own spec.
func OwnStrategy(pool *model.Object) Strategy {
	return readStrategy(pool.Kind, pool.APIVersion, manifestSpec{pool.Find("spec")})
}

// DecodedStrategy is like OwnStrategy, for unstructured data.
func DecodedStrategy(kind string, object provider.Reader) Strategy {
	apiVersion, _ := object("apiVersion").(string)
	return readStrategy(kind, apiVersion, decodedSpec{object})
}

var (
	v1beta2Path      = []string{"rollout", "strategy"}
	v1beta1Path      = []string{"strategy"}
	controlPlanePath = []string{"rolloutStrategy"}
	allPaths         = [][]string{v1beta2Path, v1beta1Path, controlPlanePath}
)

// strategyPaths returns the fields that can hold the strategy. The API server drops the field of
// another API version.
func strategyPaths(apiVersion string) [][]string {
	switch apiVersion {
	case wellknown.ClusterAPIV1Beta2:
		return [][]string{v1beta2Path}
	case wellknown.ClusterAPIV1Beta1:
		return [][]string{v1beta1Path}
	}
	return allPaths
}

func readStrategy(kind, apiVersion string, from specReader) Strategy {
	if kind == nodePool {
		return nodePoolStrategy(from)
	}

	for _, path := range strategyPaths(apiVersion) {
		strategy := Strategy{
			Type:           from.setting(path, "type"),
			MaxSurge:       from.setting(path, "rollingUpdate", "maxSurge"),
			MaxUnavailable: from.setting(path, "rollingUpdate", "maxUnavailable"),
		}
		if strategy != (Strategy{}) {
			return strategy
		}
	}
	return providerStrategy(kind, from)
}

func nodePoolStrategy(from specReader) Strategy {
	management := []string{"management"}
	if upgrade := from.setting(management, "upgradeType"); upgrade.Text == InPlace {
		return Strategy{Type: upgrade, MaxUnavailable: from.setting(management, "inPlace", "maxUnavailable")}
	}
	return Strategy{
		Type:           from.setting(management, "replace", "strategy"),
		MaxSurge:       from.setting(management, "replace", "rollingUpdate", "maxSurge"),
		MaxUnavailable: from.setting(management, "replace", "rollingUpdate", "maxUnavailable"),
	}
}

// providerStrategy reads the field with which a control plane provider deletes a machine before it
// creates the next, and returns that as a maxSurge of 0.
func providerStrategy(kind string, from specReader) Strategy {
	if !kinds.NamedLikeControlPlane(kind) {
		return Strategy{}
	}

	deletesFirst, _ := provider.SurgeOf(kind)
	for _, field := range deletesFirst.Fields {
		if setting := from.setting(strings.Split(field, ".")); setting.Text == deletesFirst.Value {
			return Strategy{Type: setting, MaxSurge: Setting{Text: "0", At: setting.At}}
		}
	}
	return Strategy{}
}

// specReader reads the fields of a pool's spec. An unset field gives the zero Setting.
type specReader interface {
	setting(parent []string, keys ...string) Setting
}

type manifestSpec struct{ value model.Value }

func (s manifestSpec) setting(parent []string, keys ...string) Setting {
	field := s.value.Find(parent...).Find(keys...)
	if !field.Exists() {
		return Setting{}
	}
	return Setting{Text: Text(field), At: field}
}

type decodedSpec struct{ read provider.Reader }

func (s decodedSpec) setting(parent []string, keys ...string) Setting {
	field := s.read(slices.Concat([]string{"spec"}, parent, keys)...)
	if field == nil {
		return Setting{}
	}
	return Setting{Text: fmt.Sprint(field)}
}
