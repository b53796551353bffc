// Package sweep decides how much of a sweep runs. A sweep is a test that checks one property on many
// inputs, such as every case, every combination of faults, or a range of seeds.
//
// `make test` and `.ci/run` set ROLLOUT_PIN_SAMPLE to a seed, and each sweep then takes an eighth of its inputs.
// If the variable is unset or "all", as in a plain `go test` and in `.ci/run full`, each sweep takes them all.
// Inputs are chosen by a hash of their names, so a new input does not reshuffle the sample.
package sweep

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"os"
	"slices"
	"testing"
)

const (
	// seedVariable is read at each call, because go test's cache ignores what is read before the tests start.
	seedVariable = "ROLLOUT_PIN_SAMPLE"
	oneIn        = 8
)

// IsWhole reports whether sweeps take all their inputs. Assertions about totals hold only then.
func IsWhole() bool {
	seed := os.Getenv(seedVariable)
	return seed == "" || seed == "all"
}

// WholeInCI makes the sweeps of a serial test take all their inputs in both tiers of .ci/run.
func WholeInCI(t *testing.T) {
	t.Helper()
	if os.Getenv("ROLLOUT_PIN_REQUIRE") != "" {
		t.Setenv(seedVariable, "all")
	}
}

// Size returns how many of n inputs to take. It rounds up, so that no sweep becomes empty.
func Size[N int | uint64](n N) N {
	if IsWhole() {
		return n
	}
	return (n + oneIn - 1) / oneIn
}

// Sample returns the inputs that the test takes. Each test gets a different sample.
func Sample[T any](t *testing.T, inputs []T, name func(T) string) []T {
	if IsWhole() {
		return inputs
	}
	return Shuffled(os.Getenv(seedVariable)+t.Name(), inputs, name)[:Size(len(inputs))]
}

// Includes reports whether a subtest is in the sample. It may choose none of a few subtests, so
// a short list needs Sample.
func Includes(t *testing.T) bool {
	return IsWhole() || rank(os.Getenv(seedVariable), t.Name())%oneIn == 0
}

// SkipUnlessIncluded skips a subtest that is not in the sample.
func SkipUnlessIncluded(t *testing.T) {
	t.Helper()
	if !Includes(t) {
		t.Skip("not in the sample: set " + seedVariable + "=all")
	}
}

// Shuffled returns the inputs in a random order, which depends only on the seed and on their names.
// A sweep that is too slow to run whole even in CI takes the first few.
func Shuffled[T any](seed string, inputs []T, name func(T) string) []T {
	return slices.SortedStableFunc(slices.Values(inputs), func(a, b T) int {
		return cmp.Compare(rank(seed, name(a)), rank(seed, name(b)))
	})
}

func rank(seed, name string) uint64 {
	sum := sha256.Sum256([]byte(seed + name))
	return binary.BigEndian.Uint64(sum[:])
}
