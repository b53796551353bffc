package layout

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUpstreamNamesHaveOneConstant(t *testing.T) {
	const constantsFile = "internal/model/wellknown/wellknown.go"
	root := os.DirFS("../../..")

	source, err := fs.ReadFile(root, constantsFile)
	require.NoError(t, err)
	constants := regexp.MustCompile(`(\w+) += ("[^"]+")`).FindAllStringSubmatch(string(source), -1)
	require.NotEmpty(t, constants)

	comment := regexp.MustCompile(`(?m)^\s*//.*`)
	for _, p := range list(t) {
		dir := strings.TrimPrefix(p.ImportPath, module+"/")
		if strings.Contains(dir, "e2e") || dir == path.Dir(constantsFile) {
			continue
		}

		names, err := fs.Glob(root, dir+"/*.go")
		require.NoError(t, err)
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}

			text, err := fs.ReadFile(root, name)
			require.NoError(t, err)
			code := string(text)
			for _, constant := range constants {
				// Removing comments is slow, and few files need it.
				if strings.Contains(code, constant[2]) && strings.Contains(comment.ReplaceAllString(code, ""), constant[2]) {
					t.Errorf("%s spells out %s: use wellknown.%s", name, constant[2], constant[1])
				}
			}
		}
	}
}
