package argocd_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

func TestInWhichOrderValuesFilesApply(t *testing.T) {
	taking := func(files string) string {
		return withValues(printsSize, "valueFiles: ["+files+"]") + file("pools/v/b.yaml", "size: b") + file("pools/v/c.yaml", "size: c") + file("pools/v/a/deep.yaml", "size: deep")
	}
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"matches by name":                           {Files: taking("'v/*.yaml'"), Want: spec("size:c")},
		"those of a folder before its subfolders":   {Files: taking("'v/**/*.yaml'"), Want: spec("size:deep")},
		"a named file keeps its place after a glob": {Files: taking("'v/*.yaml', v/b.yaml"), Want: spec("size:b")},
		"and its place before one":                  {Files: taking("v/c.yaml, 'v/*.yaml'"), Want: spec("size:b")},
		"a second match does not count":             {Files: taking("'v/*.yaml', 'v/b*'"), Want: spec("size:c")},
		"a glob must match":                         {Files: taking("'w/*.yaml'"), Want: []string{"broken, any objects: the values file pools/w/*.yaml does not exist"}},
		"a file named twice depends on the version": {Files: taking("v/b.yaml, v/c.yaml, v/b.yaml"), Want: []string{"team/a {size:c} unknown: spec.size"}},
		"unless both orders give the same":          {Files: taking("v/b.yaml, v/b.yaml, v/c.yaml"), Want: spec("size:c")},
	})
}
