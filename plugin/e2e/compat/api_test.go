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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

const (
	module = "github.com/rollout-pin/kubectl-rollout-pin"
	root   = "../../.."
)

var latestRelease = project.Releases[len(project.Releases)-1].Commit

// Some releases broke part of an earlier one's API, and no code can match both.
// Those breaks are listed for the earlier release alone.
func TestGoAPI(t *testing.T) {
	sweep.WholeInCI(t)
	releasedBreaks := map[string]string{
		"v0.1.0": "testdata/12d69e9/api-changes.txt",
		"v0.3.0": "testdata/da6a74e/api-changes.txt",
		"v0.4.0": "testdata/4db4e69/api-changes.txt",
	}
	// A sample takes the latest releases, because they have the largest API.
	for _, release := range project.Releases[len(project.Releases)-sweep.Size(len(project.Releases)):] {
		known := lines(t, "testdata/api-internal-changes.txt")
		if file := releasedBreaks[release.Version]; file != "" {
			known = append(known, lines(t, file)...)
		}
		for _, change := range incompatibleChanges(t, release.Commit) {
			if name, _, _ := strings.Cut(change, ":"); !slices.Contains(known, name) {
				t.Errorf("since %s: %s", release.Version, change)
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
	if renderer := all[module+"/internal/render"]; renderer != nil {
		eraseRendererSignatures(renderer)
	}

	flat := types.NewPackage("flat", "flat")
	for _, pkg := range all {
		for _, name := range pkg.Scope().Names() {
			object := pkg.Scope().Lookup(name)
			qualified := "Flat./" + strings.TrimPrefix(pkg.Path(), module+"/") + "." + name
			listed := object.Exported() && slices.Contains(public, pkg)
			switch o := object.(type) {
			case *types.TypeName:
				*o = *types.NewTypeName(o.Pos(), flat, qualified, declaredType(o)) // in place, as its type points at it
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

// rendererInternals are the members behind source.Options.Pipeline whose signatures may change. A
// working call of each needs a render.Graph, or the revision.Tree to make one, and no other module can
// obtain either. The list must not grow. TestAnotherModuleCanUsePipeline covers the other members.
var rendererInternals = []struct{ owner, member string }{
	{"Renderer", "Graph"},
	{"Planner", "Layout"},
	{"Kind", "Plan"},
	{"Kind", "Paths"},
	{"Kind", "Supplement"},
}

// eraseRendererSignatures gives rendererInternals the type func(), so that only their names are compared.
func eraseRendererSignatures(renderer *types.Package) {
	for _, internal := range rendererInternals {
		owner := renderer.Scope().Lookup(internal.owner)
		if owner == nil {
			continue // an early release lacks the type
		}
		member, _, _ := types.LookupFieldOrMethod(owner.Type(), true, renderer, internal.member)
		switch m := member.(type) {
		case *types.Func:
			*m = *types.NewFunc(m.Pos(), renderer, m.Name(), types.NewSignatureType(m.Signature().Recv(), nil, nil, nil, nil, false))
		case *types.Var:
			*m = *types.NewField(m.Pos(), renderer, m.Name(), types.NewSignatureType(nil, nil, nil, nil, nil, false), false)
		}
	}
}

// declaredType resolves a generic alias to the generic type behind it. Apidiff would compare
// an instance with that type, and report a break.
func declaredType(name *types.TypeName) types.Type {
	alias, isAlias := name.Type().(*types.Alias)
	if !isAlias || alias.TypeParams().Len() == 0 {
		return name.Type()
	}
	if named, isNamed := types.Unalias(alias).(*types.Named); isNamed {
		return named.Origin()
	}
	return name.Type()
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
