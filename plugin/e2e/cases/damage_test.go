package cases

import (
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var damagedRuns = flag.Int("damaged-runs", 3, "failing runs of each check that TestDamageIsNoPass takes")

// failingRun is a run of a case that exits with 1.
type failingRun struct {
	dir string
	of  testCase
	run
}

// damage spoils one argument, or one file of the working directory.
type damage struct {
	name  string
	args  []string
	file  string
	spoil func(text []byte) []byte
}

// qualified matches a first line that does not read as an all-clear.
var qualified = regexp.MustCompile(`not evaluated|could not|not read|may roll|unknown|records no output|which lacks|No pools found`)

// itemKind leaves a ResourceList whole, so that the function gets to its items.
var itemKind = regexp.MustCompile(`(?m)^(|  |- )kind: (Cluster|Machine|NodePool|Kubeadm)`)

// A failing run must not become a plain pass because one of its inputs is empty, unparsable or misspelt.
func TestDamageIsNoPass(t *testing.T) {
	byCheck := failingRuns(t)
	for _, check := range []string{"check", "check --base-ref", "check --checks", "check --workload", "lint", "render-version check", "render-version diff", "fn", "explain", "admission"} {
		runs := sweep.Shuffled(fmt.Sprint(*seed), byCheck[check], func(r failingRun) string { return filepath.Base(r.dir) })
		require.NotEmpty(t, runs, check)

		for _, r := range runs[:min(len(runs), sweep.Size(*damagedRuns))] {
			t.Run(check+"/"+filepath.Base(r.dir), func(t *testing.T) {
				t.Parallel()
				r.tryDamages(t)
			})
		}
	}
}

func failingRuns(t *testing.T) map[string][]failingRun {
	files, err := filepath.Glob(filepath.Join(root, "*", "*", "case.json"))
	require.NoError(t, err)

	byCheck := map[string][]failingRun{}
	for _, file := range files {
		c, err := load(filepath.Dir(file))
		require.NoError(t, err)
		if i := slices.IndexFunc(c.Runs, func(r run) bool { return fmt.Sprint(r.Exit) == "1" }); i >= 0 {
			check := checkOf(c.Runs[i].Args)
			byCheck[check] = append(byCheck[check], failingRun{filepath.Dir(file), c, c.Runs[i]})
		}
	}
	return byCheck
}

func checkOf(args []string) string {
	switch {
	case len(args) == 0:
		return "fn"
	case args[0] == "render-version":
		return args[0] + " " + args[1]
	}
	for _, name := range []string{"--checks", "--workload", "--base-ref"} {
		if slices.Contains(args, name) {
			return args[0] + " " + name
		}
	}
	return args[0]
}

func (r failingRun) tryDamages(t *testing.T) {
	dir := t.TempDir()
	if r.of.Git {
		makeRepository(t, r.dir, dir, r.of.Symlinks)
	} else {
		require.NoError(t, os.CopyFS(dir, os.DirFS(r.dir)))
	}

	args := slices.Clone(r.Args)
	if i := slices.Index(args, "-o"); i >= 0 {
		args = slices.Delete(args, i, i+2)
	}
	for _, d := range slices.Concat(misspellings(args), r.fileDamages(t, dir, args)) {
		got := r.runWith(t, dir, d)
		text := got.Stdout
		if checkOf(args) == "fn" {
			text = got.Stderr
		}
		first, _, _ := strings.Cut(string(text), "\n")
		if checkOf(args) == "explain" {
			first = string(got.Stdout) + string(got.Stderr) // it begins with its pools
		}
		if got.Code == 0 && !qualified.MatchString(first) {
			t.Errorf("%s, %s: %s passes with %q", r.dir, d.name, strings.Join(d.args, " "), first)
		}
	}
}

func (r failingRun) runWith(t *testing.T, dir string, d damage) answer {
	if d.file != "" {
		file := filepath.Join(dir, d.file)
		whole, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, d.spoil(whole), 0o600))
		defer func() { require.NoError(t, os.WriteFile(file, whole, 0o600)) }()
	}

	var stdin []byte
	if r.Stdin != "" {
		var err error
		stdin, err = os.ReadFile(filepath.Join(dir, r.Stdin))
		require.NoError(t, err)
	}
	got, err := pool.run(request{dir, d.args, stdin})
	require.NoError(t, err)
	return got
}

// misspellings leave out the flags for which another word is another valid question.
func misspellings(args []string) []damage {
	free := []string{"--set", "--ignore", "--unrelated", "--ignore-path", "--api-versions"}

	var out []damage
	for i := 1; i < len(args); i++ {
		if strings.HasPrefix(args[i], "-") || slices.Contains(free, args[i-1]) {
			continue
		}
		out = append(out, damage{name: "a misspelt argument", args: slices.Replace(slices.Clone(args), i, i+1, "x"+args[i])})
	}
	if strings.HasPrefix(checkOf(args), "check") {
		out = append(out, damage{name: "a misspelt label", args: append(slices.Clone(args), "-l", "teem=a")})
		out = append(out, damage{name: "a misspelt namespace", args: append(slices.Clone(args), "-n", "prdo")})
	}
	return out
}

// fileDamages empty only the files that the run names. In a folder, an empty file is a valid removal.
func (r failingRun) fileDamages(t *testing.T, dir string, args []string) []damage {
	const mostFiles = 8
	emptied := func([]byte) []byte { return nil }
	failed := func([]byte) []byte { return []byte("Error: no such chart\n") }
	kindless := func(text []byte) []byte { return itemKind.ReplaceAll(text, []byte("${1}knid: ${2}")) }
	broken := func(text []byte) []byte { return slices.Concat(text, []byte("\nbroken: {\"[\n")) }

	var files []string
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case name == ".git":
			return fs.SkipDir
		case entry.Type().IsRegular() && name != "case.json":
			files = append(files, name)
		}
		return nil
	}))

	var out []damage
	for _, i := range rand.New(rand.NewPCG(7, 2)).Perm(len(files))[:min(len(files), mostFiles)] {
		name := files[i]
		out = append(out, damage{name: name + " is unparsable", args: args, file: name, spoil: broken})

		isNamed := slices.ContainsFunc(args, func(arg string) bool { return arg == name || strings.HasSuffix(arg, "="+name) })
		if isNamed || name == r.Stdin {
			// An empty settings file is valid, and asks for no gate.
			if i := slices.Index(args, "--config"); i < 0 || args[i+1] != name {
				out = append(out, damage{name: name + " is empty", args: args, file: name, spoil: emptied})
			}
			out = append(out, damage{name: name + " is an error", args: args, file: name, spoil: failed})
			out = append(out, damage{name: name + " has no pools", args: args, file: name, spoil: kindless})
		}
	}
	return out
}

// These cases passed with some damage, so they do not depend on the sample.
func TestDamageOfKnownCases(t *testing.T) {
	known := []string{"np-leftover-baseline-any-pool-a", "render-hash-named", "chart-semver", "gate-scale-down-encrypted-beside-sibling"}
	tried := 0
	for _, runs := range failingRuns(t) {
		for _, r := range runs {
			if slices.Contains(known, filepath.Base(r.dir)) {
				r.tryDamages(t)
				tried++
			}
		}
	}
	require.Equal(t, len(known), tried)
}
