package render

import (
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Version is a render version and where it was read.
type Version struct {
	Number int64
	model.Position
	// Semantic, if set, is a version such as 1.2.3 that takes the place of Number.
	Semantic string
}

// locationText returns " in FILE:LINE", or "" for a version that is not from a file.
func (v Version) locationText() string {
	if v.File == "" {
		return ""
	}
	return fmt.Sprintf(" in %s:%d", v.File, v.Line)
}

// GoConst reads a package-level constant or variable of a Go source file: an integer, or
// a string with a semantic version. It refuses iota, which changes when lines move.
func GoConst(file string, src []byte, name string) (Version, error) {
	fset := token.NewFileSet()
	tree, err := parser.ParseFile(fset, file, src, parser.SkipObjectResolution)
	if err != nil {
		return Version{}, fmt.Errorf("%s: not valid Go source: %w", file, err)
	}

	found := declarations(tree, name)
	switch len(found) {
	case 0:
		return Version{}, fmt.Errorf("%s: no constant or variable %s at package level", file, name)
	case 1: // as expected
	default:
		return Version{}, fmt.Errorf("%s: %s is declared %d times: keep one declaration", positionOf(fset, found[1].name), name, len(found))
	}

	d := found[0]
	place := positionOf(fset, d.name)
	if d.value == nil {
		return Version{}, fmt.Errorf("%s: %s has no value", place, name)
	}
	version, err := constantVersion(d.value)
	if err != nil {
		return Version{}, fmt.Errorf("%s: %s: %w", place, name, err)
	}

	p := fset.Position(d.name.Pos())
	version.Position = model.Position{File: file, Line: p.Line, Column: p.Column}
	return version, nil
}

func constantVersion(e ast.Expr) (Version, error) {
	if literal, ok := e.(*ast.BasicLit); ok && literal.Kind == token.STRING {
		if v, err := ParseVersion(strings.Trim(literal.Value, "\"`")); err == nil && v.Semantic != "" {
			return v, nil
		}
	}
	number, err := evaluateInteger(e)
	return Version{Number: number}, err
}

func positionOf(fset *token.FileSet, n ast.Node) string {
	p := fset.Position(n.Pos())
	return fmt.Sprintf("%s:%d:%d", p.Filename, p.Line, p.Column)
}

type declaration struct {
	name  *ast.Ident
	value ast.Expr
}

// declarations finds every package-level constant and variable of the name. A
// constant without a value repeats the expression before it.
func declarations(tree *ast.File, name string) []declaration {
	var out []declaration
	for _, decl := range tree.Decls {
		gen, ok := decl.(*ast.GenDecl)
		if !ok || (gen.Tok != token.CONST && gen.Tok != token.VAR) {
			continue
		}
		var previous []ast.Expr
		for _, spec := range gen.Specs {
			values := spec.(*ast.ValueSpec)
			if len(values.Values) > 0 || gen.Tok == token.VAR {
				previous = values.Values
			}
			for i, ident := range values.Names {
				if ident.Name != name {
					continue
				}
				d := declaration{name: ident}
				if i < len(previous) {
					d.value = previous[i]
				}
				out = append(out, d)
			}
		}
	}
	return out
}

var (
	errMissing    = errors.New("it is missing")
	errIota       = errors.New("its value depends on iota, which changes when lines move")
	errNoInteger  = errors.New("its value is not an integer")
	errExpression = errors.New("its value is not a plain integer")
)

// evaluateInteger computes an expression of integer literals.
func evaluateInteger(e ast.Expr) (int64, error) {
	v, err := foldConstant(e)
	if err != nil {
		return 0, err
	}
	number, exact := constant.Int64Val(constant.ToInt(v))
	if v.Kind() != constant.Int || !exact {
		return 0, errNoInteger
	}
	return number, nil
}

func foldConstant(e ast.Expr) (constant.Value, error) {
	switch e := e.(type) {
	case *ast.BasicLit:
		if e.Kind != token.INT {
			return nil, errNoInteger
		}
		return constant.MakeFromLiteral(e.Value, e.Kind, 0), nil
	case *ast.ParenExpr:
		return foldConstant(e.X)
	case *ast.UnaryExpr:
		return foldUnary(e)
	case *ast.BinaryExpr:
		return foldBinary(e)
	case *ast.CallExpr: // a conversion such as int32(7)
		if _, named := e.Fun.(*ast.Ident); named && len(e.Args) == 1 {
			return foldConstant(e.Args[0])
		}
	case *ast.Ident:
		if e.Name == "iota" {
			return nil, errIota
		}
	}
	return nil, errExpression
}

func foldUnary(e *ast.UnaryExpr) (constant.Value, error) {
	x, err := foldConstant(e.X)
	if err != nil {
		return nil, err
	}
	if e.Op != token.SUB && e.Op != token.ADD {
		return nil, errExpression
	}
	return constant.UnaryOp(e.Op, x, 0), nil
}

func foldBinary(e *ast.BinaryExpr) (constant.Value, error) {
	x, err := foldConstant(e.X)
	if err != nil {
		return nil, err
	}
	y, err := foldConstant(e.Y)
	if err != nil {
		return nil, err
	}
	switch e.Op {
	case token.ADD, token.SUB, token.MUL:
		return constant.BinaryOp(x, e.Op, y), nil
	}
	return nil, errExpression
}
