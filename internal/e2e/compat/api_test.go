package compat

import (
	"go/types"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/exp/apidiff"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

const (
	module         = "github.com/rollout-pin/kubectl-rollout-pin"
	root           = "../../.."
	firstRelease   = "12d69e932cfc6ce421ddc3620bc5674510f3e428"
	secondRelease  = "7a12dc353243e3cc01139685633c9c512dc3bab4"
	thirdRelease   = "da6a74ea92577673ceb656b40b30e2914a57c1de"
	fourthRelease  = "4db4e69d5e9d0c04a8aaedb82d11c2f7d8c1e086"
	fifthRelease   = "4e98923c0b551accb5638b9ac7e2889feaa9e8d7"
	sixthRelease   = "aba6c1370e47fddfd358919e255443102f0a9e05"
	seventhRelease = "a849c227482116a1296a6b00e26d0721f8869298"
	latestRelease  = "46caf007081e754d7133f4f1d087c17c335ce1a2"
)

// Some releases broke part of an earlier one's API, and no code can match both.
// Those breaks are listed for the earlier release alone.
func TestGoAPI(t *testing.T) {
	releases := []struct{ commit, releasedBreaks string }{
		{firstRelease, "testdata/12d69e9/api-changes.txt"},
		{secondRelease, ""},
		{thirdRelease, "testdata/da6a74e/api-changes.txt"},
		{fourthRelease, "testdata/4db4e69/api-changes.txt"},
		{fifthRelease, ""},
		{sixthRelease, ""},
		{seventhRelease, ""},
		{latestRelease, ""},
	}
	for _, release := range releases {
		known := lines(t, "testdata/api-internal-changes.txt")
		if release.releasedBreaks != "" {
			known = append(known, lines(t, release.releasedBreaks)...)
		}
		for _, change := range incompatibleChanges(t, release.commit) {
			if name, _, _ := strings.Cut(change, ":"); !slices.Contains(known, name) {
				t.Errorf("since %.7s: %s", release.commit, change)
			}
		}
	}
}

func incompatibleChanges(t *testing.T, release string) []string {
	t.Helper()
	var messages []string
	for _, change := range apiChanges(t, release) {
		if !change.Compatible {
			messages = append(messages, change.Message)
		}
	}
	slices.Sort(messages)
	return messages
}

// apiChanges compares the public packages of a release with those of the work tree.
func apiChanges(t *testing.T, release string) []apidiff.Change {
	t.Helper()
	if exec.Command("git", "cat-file", "-e", release).Run() != nil {
		realtest.Skip(t, "history", "the clone lacks release "+release+": run git fetch --unshallow")
	}

	packages := publicPackages(t, release)
	before := loadAPI(t, releasedSource(t, release), packages)
	after := loadAPI(t, os.DirFS(root), packages)

	changes := apidiff.Changes(before, after).Changes
	for i := range changes {
		changes[i].Message = readable(changes[i].Message)
	}
	return changes
}

// flatten makes one package of a module's public names and all its types. Apidiff compares
// the types of other packages by name alone: it would miss a change in an internal type that
// programs can reach, and take a move behind an alias for a break.
func flatten(public []*types.Package, all map[string]*types.Package) *types.Package {
	flat := types.NewPackage("flat", "flat")
	for _, pkg := range all {
		for _, name := range pkg.Scope().Names() {
			object := pkg.Scope().Lookup(name)
			qualified := "Flat./" + strings.TrimPrefix(pkg.Path(), module+"/") + "." + name
			listed := object.Exported() && slices.Contains(public, pkg)
			switch o := object.(type) {
			case *types.TypeName:
				*o = *types.NewTypeName(o.Pos(), flat, qualified, o.Type()) // in place, as its type points at it
			case *types.Func:
				signature := o.Signature()
				if qualified == "Flat./plugin/report.CheckOf" { // no program can make the evaluation that it takes
					signature = types.NewSignatureType(nil, nil, nil, nil, signature.Results(), false)
				}
				object = types.NewFunc(o.Pos(), flat, qualified, signature)
			case *types.Var:
				object = types.NewVar(o.Pos(), flat, qualified, o.Type())
			case *types.Const:
				object = types.NewConst(o.Pos(), flat, qualified, o.Type(), o.Val())
			}
			if listed {
				flat.Scope().Insert(object)
			}
		}
	}
	return flat
}

// flatName is a name that flatten gave, with what apidiff puts before the receiver of a method.
var flatName = regexp.MustCompile(`(?:(?:[\w.-]+/[\w./-]*?\.)?(\(\*)?flat\.)?Flat(\./[\w/]+\.)`)

// readable spells the names in a message as in "./plugin/report.(*Check).Text".
func readable(message string) string { return flatName.ReplaceAllString(message, "$2$1") }

func publicPackages(t *testing.T, release string) []string {
	t.Helper()
	dirs := publicFolders(output(t, "git", "ls-tree", "-r", "--name-only", release))
	require.NotEmpty(t, dirs)
	return dirs
}

// notImportable matches tests, programs, other modules and internal packages.
var notImportable = regexp.MustCompile(`_test\.go$|^(cmd|hack)/|(^|/)(internal|testdata)/`)

// publicFolders picks the packages that others can import from a listing of files.
func publicFolders(listing string) []string {
	var dirs []string
	for file := range strings.FieldsSeq(listing) {
		if strings.HasSuffix(file, ".go") && !notImportable.MatchString(file) {
			dirs = append(dirs, path.Dir(file))
		}
	}
	slices.Sort(dirs)
	return slices.Compact(dirs)
}

// output runs a program in the root of the repository.
func output(t *testing.T, program string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stderr = root, &stderr
	out, err := cmd.Output()
	require.NoError(t, err, stderr.String())
	return string(out)
}

func lines(t *testing.T, file string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}
