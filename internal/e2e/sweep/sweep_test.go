package sweep

import (
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
)

func numbers(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}

func TestShareOfInputs(t *testing.T) {
	for _, test := range []struct {
		seed                   string
		wantSize, wantSubtests int
	}{
		{seed: "", wantSize: 81, wantSubtests: 81},
		{seed: "all", wantSize: 81, wantSubtests: 81},
		{seed: "1", wantSize: 11, wantSubtests: 7},
	} {
		t.Run("seed="+test.seed, func(t *testing.T) {
			t.Setenv(seedVariable, test.seed)
			inputs := numbers(81)
			assert.Equal(t, test.wantSize, Size(len(inputs)))
			assert.Len(t, Sample(t, inputs, strconv.Itoa), test.wantSize)

			subtests := 0
			for _, input := range inputs {
				t.Run(strconv.Itoa(input), func(t *testing.T) {
					SkipUnlessIncluded(t)
					subtests++
				})
			}
			assert.Equal(t, test.wantSubtests, subtests)
		})
	}
}

func TestOnlyAnotherSeedReshufflesASample(t *testing.T) {
	t.Setenv(seedVariable, "1")
	first := Sample(t, numbers(80), strconv.Itoa)
	assert.Subset(t, Sample(t, slices.Insert(numbers(80), 0, -1), strconv.Itoa), first)

	t.Setenv(seedVariable, "2")
	assert.NotSubset(t, Sample(t, numbers(80), strconv.Itoa), first)
}

func TestWholeInCI(t *testing.T) {
	for required, want := range map[string]int{"": 2, "all": 16} {
		t.Setenv("ROLLOUT_PIN_SAMPLE", "1")
		t.Setenv("ROLLOUT_PIN_REQUIRE", required)

		WholeInCI(t)

		assert.Equal(t, want, Size(16))
	}
}
