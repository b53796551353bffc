//go:build linux

package cli

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// What any input may cost.
const (
	mostMegabytes = 512
	// mostTimeRatio is CPU time as a multiple of that for yardstick, so a slow or busy machine changes nothing.
	mostTimeRatio = 20
)

// hostile is an input that is made to exhaust or to mislead the program.
type hostile struct {
	name string
	// file is written by write; args name it.
	file, args string
	write      func(io.Writer)
	// answer is what the last line of the output has to contain.
	answer string
}

func repeated(head, text string, n int, tail string) func(io.Writer) {
	return func(w io.Writer) {
		_, _ = io.WriteString(w, head)
		for range n {
			_, _ = io.WriteString(w, text)
		}
		_, _ = io.WriteString(w, tail)
	}
}

func numbered(head, format string, n int, tail string) func(io.Writer) {
	return func(w io.Writer) {
		_, _ = io.WriteString(w, head)
		for i := range n {
			_, _ = fmt.Fprintf(w, format, i)
		}
		_, _ = io.WriteString(w, tail)
	}
}

// laughs doubles a value with every line.
func laughs(w io.Writer) {
	_, _ = io.WriteString(w, "apiVersion: v1\nkind: ConfigMap\na0: &a0 [x, x]\n")
	for i := range 60 {
		_, _ = fmt.Fprintf(w, "a%d: &a%d [*a%d, *a%d]\n", i+1, i+1, i, i)
	}
}

// doubling is the same in a module, and reaches a group of machines.
func doubling(w io.Writer) {
	_, _ = io.WriteString(w, "variable \"bootstrap_data\" {}\nresource \"aws_launch_template\" \"lt\" {\n  user_data = jsonencode(local.x60)\n}\nlocals {\n  x0 = [var.bootstrap_data]\n")
	for i := range 60 {
		_, _ = fmt.Fprintf(w, "  x%d = [local.x%d, local.x%d]\n", i+1, i, i)
	}
	_, _ = io.WriteString(w, "}\n")
}

// bomb is a gigabyte in a megabyte: members of gzip follow each other.
func bomb(w io.Writer) {
	var member bytes.Buffer
	z := gzip.NewWriter(&member)
	_, _ = z.Write(bytes.Repeat([]byte("# nothing\n"), 1<<20))
	_ = z.Close()
	for range 100 {
		_, _ = w.Write(member.Bytes())
	}
}

func tarOfLinks(w io.Writer) {
	t := tar.NewWriter(w)
	defer func() { _ = t.Close() }()
	for _, h := range []tar.Header{
		{Name: "passwd.yaml", Linkname: "/etc/passwd", Typeflag: tar.TypeSymlink},
		{Name: "../../../../etc/cron.d/x.yaml", Typeflag: tar.TypeReg},
		{Name: "null.yaml", Typeflag: tar.TypeChar, Devmajor: 1, Devminor: 3},
	} {
		_ = t.WriteHeader(&h)
	}
}

func tarOfChart(template string) func(io.Writer) {
	return func(w io.Writer) {
		t := tar.NewWriter(w)
		add := func(name, text string) {
			_ = t.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: int64(len(text))})
			_, _ = io.WriteString(t, text)
		}
		add("charts/c/Chart.yaml", "apiVersion: v2\nname: c\nversion: 1.0.0\n")
		add("charts/c/templates/pool.yaml", poolHead+template)
		_ = t.Close()
	}
}

func zipOfMany(w io.Writer) {
	z := zip.NewWriter(w)
	defer func() { _ = z.Close() }()
	for i := range 100_000 {
		_, _ = z.CreateHeader(&zip.FileHeader{Name: strconv.Itoa(i) + ".yaml"})
	}
}

func noise(w io.Writer) {
	r := rand.NewChaCha8([32]byte{1})
	_, _ = io.CopyN(w, r, 20<<20)
}

const (
	poolHead    = "apiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool\nmetadata: {name: workers, namespace: clusters}\n"
	poolJSON    = `{"apiVersion": "hypershift.openshift.io/v1beta1", "kind": "NodePool", "metadata": {"name": "workers"}, "spec": {`
	tooManyKeys = "more than 200000 keys and list items"
	clusterHead = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: c, namespace: default}\nspec:\n  topology:\n    classRef: {name: a}\n    version: v1.32.1\n    workers:\n      machineDeployments:\n"
)

func hostiles() []hostile {
	return []hostile{
		{"YAML whose aliases expand to 2^60 values", "x.yaml", "explain -f x.yaml", laughs, "aliases would make the document more than 10 times larger"},
		{"lists in lists, 5,000,000 deep", "x.yaml", "explain -f x.yaml", repeated(poolHead+"spec: ", "[", 5_000_000, ""), "nested too deep"},
		{"JSON objects in objects, 1,000,000 deep", "x.json", "explain -f x.json", repeated("", `{"a":`, 1_000_000, ""), "nested more than 200 levels deep"},
		{"a gigabyte of YAML, compressed to a few megabytes", "x.yaml.gz", "explain -f x.yaml.gz", bomb, "more than 200 times its size"},
		{"an archive with links, a device and a path out of it", "x.tar", "explain -f x.tar", tarOfLinks, ""},
		{"a zip archive of 100,000 empty files", "x.zip", "explain -f x.zip", zipOfMany, ""},
		{"20 MB of noise", "x.yaml", "explain -f x.yaml", noise, "x.yaml"},
		{"1,000,000 empty documents", "x.yaml", "explain -f x.yaml", repeated("", "---\n", 1_000_000, ""), ""},
		{"a text of 150 MB in one line", "x.yaml", "explain -f x.yaml", repeated(poolHead+"spec: {clusterName: ", strings.Repeat("x", 1<<20), 150, "}\n"), ""},
		{"a map just below the limit", "x.yaml", "explain -f x.yaml", numbered(poolHead+"spec:\n", "  k%d: x\n", 199_900, ""), ""},
		{"a map with 300,000 keys", "x.yaml", "explain -f x.yaml", numbered(poolHead+"spec:\n", "  k%d: x\n", 300_000, ""), tooManyKeys},
		{"a map with 1,200,000 keys", "x.yaml", "explain -f x.yaml", numbered(poolHead+"spec:\n", "  key-%d: value\n", 1_200_000, ""), "x.yaml:1: " + tooManyKeys},
		{"the same in JSON", "x.json", "check -f x.json --base none", numbered(poolJSON, `"key-%d": "value", `, 1_200_000, `"a": 1}}`), tooManyKeys},
		{"the same in a List", "x.yaml", "explain -f x.yaml", numbered("apiVersion: v1\nkind: List\nitems:\n- "+poolJSON, "k%d: x, ", 1_200_000, "}}\n"), "x.yaml:4: " + tooManyKeys},
		{"a list with 1,200,000 items", "x.yaml", "check -f x.yaml --base x.yaml", numbered(poolHead+"spec:\n  config:\n", "  - name: c%d\n", 1_200_000, ""), tooManyKeys},
		{"a key repeated 100,000 times", "x.yaml", "explain -f x.yaml", repeated(poolHead+"spec:\n", "  a: x\n", 100_000, ""), ""},
		{"a Cluster with 5,000 pools", "x.yaml", "check -f x.yaml --base none", numbered(clusterHead, "      - {class: w, name: md-%d}\n", 5_000, ""), ""},
		{"a version of 10,000,000 digits", "x.yaml", "check -f x.yaml --base none", repeated(strings.Replace(clusterHead, "1.32.1", "1.32.", 1), "", 0, "      - {class: w, name: a, version: v1.1."+strings.Repeat("9", 10_000_000)+"}\n"), ""},
		{"a module with 1,000,000 open brackets", "main.tf", "lint .", repeated("locals {\n  x = ", "[", 1_000_000, ""), ""},
		{"a module whose locals double 60 times", "main.tf", "lint .", doubling, ""},
		{"a module with 20,000 resources", "main.tf", "lint .", numbered("", "resource \"aws_instance\" \"r%d\" {\n  user_data = var.bootstrap_data\n}\n", 20_000, ""), ""},
		{"a chart that loops for ever", "x.tar", "check -f x.tar --base none", tarOfChart("{{ range 99999999999 }}{{ end }}"), "limit of 1000000 loop iterations"},
		{"a chart that searches a terabyte", "x.tar", "check -f x.tar --base none", tarOfChart(`{{ $s := repeat 999999 "x" }}{{ range 999999 }}{{ $_ := contains "y" $s }}{{ end }}`), "limit of 2 GiB"},
		{"settings whose aliases expand to 2^60 values", ".rollout-pin.yaml", "explain --demo", laughs, ""},
	}
}

// yardstick is a harmless input. Its objects are small, so no fault that a hostile input exploits slows it too.
var yardstick = hostile{file: "x.yaml", args: "explain -f x.yaml", write: numbered("", "---\n"+strings.Replace(poolHead, "workers", "pool-%d", 1), 200, "")}

// cost is what one run of the program has printed and used.
type cost struct {
	exitCode  int
	output    string
	cpu       time.Duration
	megabytes int
}

func (h hostile) run(t *testing.T) cost {
	t.Helper()
	dir := t.TempDir()
	file, err := os.Create(filepath.Join(dir, h.file))
	require.NoError(t, err)
	w := bufio.NewWriterSize(file, 1<<20)
	h.write(w)
	require.NoError(t, w.Flush())
	require.NoError(t, file.Close())

	peak := filepath.Join(dir, "peak")
	cmd := exec.Command(filepath.Join(program.InPath(t), program.Name), strings.Fields(h.args)...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "HOME="+dir, "KUBECONFIG="+filepath.Join(dir, "none"), program.PeakEnv+"="+peak, "GOGC=")
	out, _ := cmd.CombinedOutput()
	state := cmd.ProcessState
	require.Contains(t, []int{program.ExitOK, program.ExitFindings, program.ExitFailed}, state.ExitCode(), "%.2000s", out)

	megabytes, err := strconv.Atoi(fixture.Read(t, peak))
	require.NoError(t, err)
	return cost{state.ExitCode(), string(out), state.UserTime() + state.SystemTime(), megabytes}
}

// TestHostileInputs holds every input to the limits, and to an answer.
func TestHostileInputs(t *testing.T) {
	var rows []string
	t.Cleanup(func() { t.Log("\n" + strings.Join(rows, "\n")) })
	for _, h := range sweep.Sample(t, hostiles(), func(h hostile) string { return h.name }) {
		t.Run(h.name, func(t *testing.T) {
			got := h.run(t)
			ratio := float64(got.cpu) / float64(yardstick.run(t).cpu)

			require.NotContains(t, got.output, "internal error")
			require.Less(t, len(got.output), 64<<10, "the answer is as long as the input")
			assert.Less(t, got.megabytes, mostMegabytes)
			assert.Less(t, ratio, float64(mostTimeRatio))
			lines := strings.Split(strings.TrimSpace(got.output), "\n")
			last := lines[len(lines)-1]
			assert.Contains(t, last, h.answer)
			rows = append(rows, fmt.Sprintf("| %s | `%s` | %d | %.1f s | %.1f times | %d MB |",
				h.name, strings.ReplaceAll(shortened(last), "|", "\\|"), got.exitCode, got.cpu.Seconds(), ratio, got.megabytes))
		})
	}
}

func shortened(line string) string {
	if r := []rune(line); len(r) > 110 {
		return string(r[:110]) + "..."
	}
	return line
}
