package install

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSecondAssignmentKeepsTheFirstValue(t *testing.T) {
	for written, want := range map[string]string{
		"b":        markUnresolved(",a,b"),
		"my/TAG":   markUnresolved(",a,my/TAG"),
		"$TAG_B":   markUnresolved(",a,b"),
		"${TAG}-1": "a-1",
	} {
		t.Run(written, func(t *testing.T) {
			variables := shellVariables{"TAG_B": "b"}
			variables.assign("TAG", "a", expandsVariable)
			variables.assign("TAG", written, expandsVariable)
			assert.Equal(t, want, variables["TAG"])
		})
	}
}
