package poolname

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestParts(t *testing.T) {
	for args, want := range map[string][]Part{
		"secret/a":          {{Kind: Secret, Name: "a", Words: []string{"secret/a"}}},
		"Machine/prod/a":    {{Kind: Machine, Namespace: "prod", Name: "a", Words: []string{"Machine/prod/a"}}},
		"np/web ma/a":       {{Kind: Machine, Name: "a", Words: []string{"ma/a"}}},
		"secrets a prod/b":  {{Secret, "", "a", []string{"secrets", "a"}}, {Secret, "prod", "b", []string{"secrets", "prod/b"}}},
		"secret":            nil,
		"secret/":           nil,
		"machinepool/a web": nil,
	} {
		assert.Equal(t, want, Parts(strings.Fields(args)), args)
	}
}
