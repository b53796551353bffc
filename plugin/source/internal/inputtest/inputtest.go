// Package inputtest has the texts that the tests of several readers use.
package inputtest

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/dumptest"
)

// List is a list as kubectl prints it; every third item is a NodePool, and
// the indentation of the items is given.
func List(kind string, items int, indent string) string {
	var b strings.Builder
	b.WriteString("# from a cluster\napiVersion: v1\nitems:\n")
	for i := range items {
		apiVersion, name := "v1", "ConfigMap"
		if i%3 == 0 {
			apiVersion, name = wellknown.HyperShiftV1Beta1, "NodePool"
		}
		item := fmt.Sprintf("- apiVersion: %s\n  kind: %s\n  metadata:\n    name: x%d\n    namespace: n\n  data:\n    kind: NodePool\n    text: |\n      - a\n\n      b\n  spec:\n    list:\n    - {a: b}\n", apiVersion, name, i)
		for line := range strings.Lines(item) {
			b.WriteString(indent + line)
		}
	}
	b.WriteString("kind: " + kind + "\nmetadata:\n  resourceVersion: \"\"\n")
	return b.String()
}

// AliasBomb is a small document that would grow to billions of values.
func AliasBomb() string {
	bomb := "apiVersion: v1\nkind: ConfigMap\na0: &a0 [x,x,x,x,x,x,x,x,x,x]\n"
	for i := range 9 {
		alias := "*a" + strconv.Itoa(i)
		bomb += "a" + strconv.Itoa(i+1) + ": &a" + strconv.Itoa(i+1) + " [" + strings.Repeat(alias+",", 9) + alias + "]\n"
	}
	return bomb
}

// OnlyNodePools wants one kind.
func OnlyNodePools(gk model.GroupKind) bool {
	return gk == model.NodePoolKind
}

// ListWithFalseItem has 2,500 items, and a text across lines that looks like one more.
func ListWithFalseItem() string {
	return strings.Replace(List("List", 2500, ""), "    kind: NodePool\n", "    text2: \"\n- kind: x\n  \"\n    kind: NodePool\n", 1)
}

// DumpText concatenates a dump into one multi-document text.
func DumpText(tb testing.TB, pools int) []byte {
	tb.Helper()
	dir := tb.TempDir()
	require.NoError(tb, dumptest.GenerateDump(dir, pools))

	var out bytes.Buffer
	err := filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		out.WriteString("---\n")
		out.Write(data)
		return err
	})
	require.NoError(tb, err)
	return out.Bytes()
}
