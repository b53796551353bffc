package provider

import (
	_ "embed" // for spellings.yaml
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Spelling lists kinds of one API group that have had the same API versions.
type Spelling struct {
	Group    string   `json:"group"`
	Versions []string `json:"versions"`
	Kinds    []string `json:"kinds"`
}

// Spellings lists the kinds in which typos are detected. Callers must not modify it.
func Spellings() []Spelling { return loadSpellings() }

//go:embed spellings.yaml
var spellingsFile []byte

var loadSpellings = sync.OnceValue(func() []Spelling {
	var out []Spelling
	if err := yaml.UnmarshalStrict(spellingsFile, &out); err != nil {
		panic(err) // the file is embedded, and the tests load it
	}
	return embedded.MustHaveEntries("spellings.yaml", out)
})
