package nodepool

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Parameters are what an explanation needs beside the objects.
type Parameters struct {
	// Now is the time at which ages and expiry are evaluated.
	Now time.Time
	// Assume has the values that the user gave with --assume. The last one for a key wins.
	Assume []Assumption
	// Generation overrides the detected operator generation unless it is empty.
	Generation Generation
	// Payloads makes rules note it when ignition payloads are missing. Payloads in the input are used
	// in any case.
	Payloads bool
	// Clock adjusts the time limits of the pool's health.
	Clock health.Clock
	// InputFlags are appended to a suggested explain command, so that it reads the same objects. An
	// example is " -f dump.yaml".
	InputFlags string
}

// Key names a value that the user can give with --assume, because no object records it.
type Key string

// The keys of --assume.
const (
	KeyHash           Key = "hash"
	KeyRollout        Key = "rolloutHash"
	KeyRolloutWithout Key = "rolloutHashWithoutVersion"
	KeyVersion        Key = "version"
)

// Keys lists the assumable values.
func Keys() []Key { return []Key{KeyHash, KeyRollout, KeyRolloutWithout, KeyVersion} }

// Assumption is a value given by the user.
type Assumption struct {
	// Pool is a name, "namespace/name", or empty for every pool.
	Pool  string
	Key   Key
	Value string
}

var (
	hashPattern    = regexp.MustCompile(`^[0-9a-f]{8}$`)
	versionPattern = regexp.MustCompile(`^\d+\.\d+\.\d+([-+].+)?$`)
)

// ParseAssumption reads [POOL:]KEY=VALUE. Hashes are 8 lower-case hexadecimal
// digits, versions are semantic versions such as 4.18.5.
func ParseAssumption(text string) (Assumption, error) {
	left, value, ok := strings.Cut(text, "=")
	if !ok {
		return Assumption{}, fmt.Errorf("%q is not of the form [POOL:]KEY=VALUE", text)
	}

	var a Assumption
	a.Key = Key(left)
	a.Value = value
	if pool, key, hasPool := strings.CutLast(left, ":"); hasPool {
		a.Pool, a.Key = pool, Key(key)
		if a.Pool == "" || strings.Contains(a.Pool, ":") {
			return Assumption{}, fmt.Errorf("%q has no pool name before the colon", text)
		}
	}

	if !slices.Contains(Keys(), a.Key) {
		return Assumption{}, fmt.Errorf("unknown key %q: use one of hash, rolloutHash, rolloutHashWithoutVersion, version", a.Key)
	}
	return a, a.validate()
}

func (a Assumption) validate() error {
	if a.Key == KeyVersion {
		if !versionPattern.MatchString(a.Value) {
			return fmt.Errorf("%s %q is not a release version such as 4.18.5", a.Key, a.Value)
		}
		return nil
	}

	if !hashPattern.MatchString(a.Value) {
		return fmt.Errorf("%s %q is not a hash of 8 lower-case hexadecimal digits", a.Key, a.Value)
	}
	return nil
}

func (a Assumption) appliesTo(namespace, name string) bool {
	return slices.Contains([]string{"", name, namespace + "/" + name}, a.Pool)
}

// Strangers returns the pool names in the assumptions that match none of the given NodePools.
func (p Parameters) Strangers(pools []*model.Object) []string {
	return lists.Distinct(lists.FilterMap(p.Assume, func(a Assumption) (string, bool) {
		matchesPool := slices.ContainsFunc(pools, func(o *model.Object) bool { return a.appliesTo(o.Namespace, o.Name) })
		return a.Pool, a.Pool != "" && !matchesPool
	}))
}

// Assumed finds the value that the user gave for a pool.
func (p Parameters) Assumed(namespace, name string, key Key) (string, bool) {
	for _, a := range slices.Backward(p.Assume) {
		if a.Key == key && a.appliesTo(namespace, name) {
			return a.Value, true
		}
	}
	return "", false
}
