package flux

import (
	"path"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/sourceignore"
	"github.com/stretchr/testify/assert"
)

func TestDefaultPatternsEqualFlux(t *testing.T) {
	all := strings.Join([]string{sourceignore.ExcludeVCS, sourceignore.ExcludeExt, sourceignore.ExcludeCI, sourceignore.ExcludeExtra, "pool.yaml"}, ",")
	for pattern := range strings.SplitSeq(all, ",") {
		element := path.Clean(strings.ReplaceAll(pattern, "*", "a"))
		for _, name := range []string{element, "apps/" + element, "apps/" + element + "/pool.yaml"} {
			assert.Equal(t, defaultMatcher().Match(strings.Split(name, "/"), false), ignoredByDefault(name), name)
		}
	}
}
