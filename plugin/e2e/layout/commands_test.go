package layout

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCommandsAreBuiltByPackageShell(t *testing.T) {
	root := os.DirFS("../../..")
	positions := token.NewFileSet()
	var files []*ast.File
	for _, p := range list(t) {
		dir := strings.TrimPrefix(p.ImportPath, module+"/")
		if strings.Contains(dir, "e2e") {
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
			file, err := parser.ParseFile(positions, name, text, parser.SkipObjectResolution)
			require.NoError(t, err)
			files = append(files, file)
		}
	}

	constants := constantNames(files)
	for _, file := range files {
		for _, at := range unquotedValues(file, constants) {
			t.Errorf("%s: a value is put into a command without quotes: use shell.Command", positions.Position(at))
		}
	}
}

func TestUnquotedValuesAreFound(t *testing.T) {
	for expression, isFound := range map[string]bool{
		`"run kubectl get md " + name`:                                       true,
		`"kubectl get " + resource + " -n " + namespace`:                     true,
		`"kubectl logs job/" + strings.ToLower(name)`:                        true,
		`fmt.Sprintf("run git fetch %[1]s, and try again", remote)`:          true,
		`shell.Command("kubectl get md %s", name) + " -n " + namespace`:      true,
		`shell.Command("kubectl get md '%s'", name)`:                         true,
		`shell.Command("kubectl get md %s -n %s", name)`:                     true,
		`"leave it out with --ignore " + file`:                               true,
		`"--workload " + cluster + "=context:NAME"`:                          true,
		`fmt.Errorf("--workload %s: %w", value, err)`:                        false,
		`shell.Command("kubectl get " + kind)`:                               true,
		`"see " + shell.Command("kubectl get md %s -n %s", name, namespace)`: false,
		`"kubectl get " + resource + shell.Suffix(flags)`:                    false,
		`fmt.Sprintf("run kubectl get crds, and put them into %s", dir)`:     false,
		`"run kubectl apply -k on the folder " + dir`:                        false,
	} {
		t.Run(expression, func(t *testing.T) {
			file, err := parser.ParseFile(token.NewFileSet(), "", "package p; const resource = `md`; var _ = "+expression, 0)
			require.NoError(t, err)
			assert.Equal(t, isFound, len(unquotedValues(file, constantNames([]*ast.File{file}))) > 0)
		})
	}
}

func constantNames(files []*ast.File) map[string]bool {
	names := map[string]bool{}
	for _, file := range files {
		for _, declaration := range file.Decls {
			if group, ok := declaration.(*ast.GenDecl); ok && group.Tok == token.CONST {
				for _, spec := range group.Specs {
					for _, name := range spec.(*ast.ValueSpec).Names {
						names[file.Name.Name+"."+name.Name] = true
					}
				}
			}
		}
	}
	return names
}

var (
	// commandStart matches the programs that advice names, with enough of a subcommand to tell them from prose.
	commandStart = regexp.MustCompile(`\b(?:(?:kubectl|oc) (?:adm|annotate|apply|auth|config|create|debug|delete|describe|drain|edit|get|label|logs|patch|rollout|scale|uncordon)` +
		`|argocd (?:app|appset|proj)|clusterctl (?:describe|generate|get|move|upgrade)|flux (?:build|get|reconcile|resume|rollout-pin|suspend)` +
		`|git (?:add|checkout|diff|fetch|lfs|merge|mv|rebase|restore|revert|rm|show)|helm (?:dependency|get|pull|registry|repo|template)` +
		`|kustomize (?:build|edit)|(?:terraform|tofu) (?:init|plan|show|test)|journalctl|talosctl)\b`)
	// commandEnd matches the punctuation or the word with which a sentence goes on.
	commandEnd = regexp.MustCompile("[`\n)]|[.,:;]( |$)| (?:after|and|before|does|for|if|in|of|on|or|that|the|to|with) ")
	formatVerb = regexp.MustCompile(`%(?:\[\d\])?[sqv]`)
	// advisedFlag matches a flag that the user is told to add to a command, with a verb in its value.
	advisedFlag = regexp.MustCompile(`\b(?:add|as in|give|mean|pass|use|with) --?[a-z][a-z-]*[ =][^ ]*` + formatVerb.String())
	// loneFlag matches a flag with a value that is built apart from the sentence that advises it.
	loneFlag = regexp.MustCompile(`^ ?--[a-z][a-z-]* (?:[\w.]+=)?%s`)
	// quotedVerb matches a %s within quotes, where the quotes of its value would have no effect.
	quotedVerb = regexp.MustCompile(`^(?:[^'"]|'[^']*'|"[^"]*")*(?:'[^']*|"[^"]*)%s`)
)

// unquotedValues returns the positions of the expressions in which a variable or format verb is part of a command.
func unquotedValues(file *ast.File, constants map[string]bool) []token.Pos {
	// text returns the value of a string expression, with %s for each part that may come from the input.
	var text func(ast.Expr) string
	text = func(expr ast.Expr) string {
		switch e := expr.(type) {
		case *ast.BasicLit:
			value, _ := strconv.Unquote(e.Value) // A number has no command.
			return value
		case *ast.BinaryExpr:
			return text(e.X) + text(e.Y)
		case *ast.CallExpr:
			if qualifiedName(file, e.Fun) == "shell.Command" {
				return strings.ReplaceAll(text(e.Args[0]), "%s", "QUOTED")
			}
			if strings.HasPrefix(qualifiedName(file, e.Fun), "shell.") {
				return "QUOTED"
			}
		}
		if name := qualifiedName(file, expr); constants[name] || alreadyQuoted.MatchString(name) {
			return "SAFE"
		}
		return "%s"
	}

	var found []token.Pos
	ast.Inspect(file, func(node ast.Node) bool {
		switch e := node.(type) {
		case *ast.CallExpr:
			if qualifiedName(file, e.Fun) != "shell.Command" {
				return true
			}
			format := text(e.Args[0])
			if strings.Count(format, "%s") != len(e.Args)-1 || quotedVerb.MatchString(format) {
				found = append(found, e.Pos())
			}
			return false
		case *ast.BasicLit, *ast.BinaryExpr:
			_, isJoined := e.(*ast.BinaryExpr) // A format that begins with a flag is an error about that flag.
			if value := text(e.(ast.Expr)); hasVerbInCommand(value) || isJoined && loneFlag.MatchString(value) {
				found = append(found, e.Pos())
				return false
			}
		}
		return true
	})
	return found
}

// alreadyQuoted matches the name of a variable or function that holds arguments which package shell has quoted.
var alreadyQuoted = regexp.MustCompile(`(?:Flags|[cC]ontextFlag|\.quotedArgs)$`)

// qualifiedName returns "shell.Command" for that expression, and adds the file's package to a plain name.
func qualifiedName(file *ast.File, expr ast.Expr) string {
	switch e := expr.(type) {
	case *ast.Ident:
		return file.Name.Name + "." + e.Name
	case *ast.SelectorExpr:
		return strings.TrimPrefix(qualifiedName(file, e.X), file.Name.Name+".") + "." + e.Sel.Name
	case *ast.CallExpr:
		return qualifiedName(file, e.Fun)
	}
	return ""
}

func hasVerbInCommand(text string) bool {
	for _, start := range commandStart.FindAllStringIndex(text, -1) {
		if command := commandEnd.Split(text[start[0]:], 2)[0]; formatVerb.MatchString(command) {
			return true
		}
	}
	return advisedFlag.MatchString(text)
}
