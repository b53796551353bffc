package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/types"
	"path/filepath"
	"reflect"
	"strings"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"
)

// jsonKind is a JSON type, as the reference names it.
type jsonKind string

const (
	jsonString  jsonKind = "string"
	jsonNumber  jsonKind = "number"
	jsonBoolean jsonKind = "boolean"
	jsonAny     jsonKind = "any"
	jsonList    jsonKind = "list"
	jsonMap     jsonKind = "map"
	jsonObject  jsonKind = "object"
)

// shape is what encoding/json makes of a Go type. A named struct has one shape wherever it is used.
type shape struct {
	kind jsonKind
	// element is that of a list or map.
	element *shape
	fields  map[string]*shape
}

// program derives shapes from the source. Reflection cannot, because the reports are
// encoded through unexported types that their MarshalJSON methods build.
type program struct {
	packages map[string]*packages.Package
	shapes   map[*types.Named]*shape
	// err collects what cannot be derived.
	err error
}

const modulePath = "github.com/rollout-pin/kubectl-rollout-pin"

func loadProgram() (*program, error) {
	mode := packages.NeedName | packages.NeedImports | packages.NeedTypes | packages.NeedSyntax | packages.NeedTypesInfo
	loaded, err := packages.Load(&packages.Config{Mode: mode}, "./plugin/...", "./checks/...", "./internal/model")
	if err != nil {
		return nil, fmt.Errorf("load the source: %w", err)
	}
	p := &program{packages: map[string]*packages.Package{}, shapes: map[*types.Named]*shape{}}
	for _, pkg := range loaded {
		if len(pkg.Errors) > 0 {
			return nil, fmt.Errorf("load the source: %w", pkg.Errors[0])
		}
		p.packages[pkg.PkgPath] = pkg
	}
	return p, nil
}

func (p *program) unknown(format string, args ...any) *shape {
	p.err = errors.Join(p.err, fmt.Errorf(format, args...))
	return &shape{kind: jsonAny}
}

// ofReport is the shape of a type of the package report.
func (p *program) ofReport(name string) *shape {
	object := p.packages[modulePath+"/plugin/report"].Types.Scope().Lookup(name)
	if object == nil {
		return p.unknown("there is no type report.%s", name)
	}
	return p.ofType(object.Type())
}

// ofFile is the shape of the first value that a file encodes.
func (p *program) ofFile(name string) *shape {
	if pkg := p.packages[modulePath+"/"+filepath.ToSlash(filepath.Dir(name))]; pkg != nil {
		for _, file := range pkg.Syntax {
			if filepath.Base(pkg.Fset.File(file.Pos()).Name()) == filepath.Base(name) {
				return p.ofEncoded(pkg, file)
			}
		}
	}
	return p.unknown("there is no file %s", name)
}

// ofEncoded is the shape of the first value that some code passes to an encoder.
func (p *program) ofEncoded(pkg *packages.Package, code ast.Node) *shape {
	for node := range ast.Preorder(code) {
		call, ok := node.(*ast.CallExpr)
		if !ok || len(call.Args) != 1 {
			continue
		}
		callee, ok := typeutil.Callee(pkg.TypesInfo, call).(*types.Func)
		if !ok {
			continue
		}
		switch callee.FullName() {
		case "encoding/json.Marshal", "(*encoding/json.Encoder).Encode", "(*" + modulePath + "/plugin/internal/cmd/cli.Shared).JSON":
			return p.ofExpression(pkg, call.Args[0])
		}
	}
	return p.unknown("%s encodes no JSON", pkg.Fset.Position(code.Pos()))
}

// ofExpression sees through a map with fixed keys, and through a function that returns any.
func (p *program) ofExpression(pkg *packages.Package, expr ast.Expr) *shape {
	t := pkg.TypesInfo.TypeOf(expr)
	switch expr := expr.(type) {
	case *ast.CompositeLit:
		if _, isMap := t.Underlying().(*types.Map); isMap {
			return p.ofMapLiteral(pkg, expr)
		}
	case *ast.CallExpr:
		if types.IsInterface(t) {
			return p.ofResult(typeutil.Callee(pkg.TypesInfo, expr))
		}
	}
	return p.ofType(t)
}

func (p *program) ofMapLiteral(pkg *packages.Package, literal *ast.CompositeLit) *shape {
	out := &shape{kind: jsonObject, fields: map[string]*shape{}}
	for _, element := range literal.Elts {
		entry := element.(*ast.KeyValueExpr)
		key := pkg.TypesInfo.Types[entry.Key].Value
		if key == nil {
			return p.unknown("%s: the key is not constant", pkg.Fset.Position(entry.Pos()))
		}
		out.fields[constant.StringVal(key)] = p.ofExpression(pkg, entry.Value)
	}
	return out
}

func (p *program) ofResult(function types.Object) *shape {
	pkg, body := p.body(function)
	if body != nil {
		if last, ok := body.List[len(body.List)-1].(*ast.ReturnStmt); ok {
			return p.ofExpression(pkg, last.Results[0])
		}
	}
	return p.unknown("cannot tell what %v returns", function)
}

// body is nil for a function whose source is not loaded.
func (p *program) body(function types.Object) (*packages.Package, *ast.BlockStmt) {
	if function == nil {
		return nil, nil
	}
	pkg := p.packages[function.Pkg().Path()]
	if pkg == nil {
		return nil, nil
	}
	for _, file := range pkg.Syntax {
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Name.Pos() == function.Pos() {
				return pkg, f.Body
			}
		}
	}
	return nil, nil
}

func (p *program) ofType(t types.Type) *shape {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		if p.shapes[t] == nil {
			p.shapes[t] = &shape{} // a recursive type finds itself
			*p.shapes[t] = *p.ofNamed(t)
		}
		return p.shapes[t]
	case *types.Pointer:
		return p.ofType(t.Elem())
	case *types.Slice:
		return &shape{kind: jsonList, element: p.ofType(t.Elem())}
	case *types.Array:
		return &shape{kind: jsonList, element: p.ofType(t.Elem())}
	case *types.Map:
		return &shape{kind: jsonMap, element: p.ofType(t.Elem())}
	case *types.Struct:
		return &shape{kind: jsonObject, fields: p.fields(t)}
	case *types.Interface:
		return &shape{kind: jsonAny}
	case *types.Basic:
		switch {
		case t.Info()&types.IsString != 0:
			return &shape{kind: jsonString}
		case t.Info()&types.IsBoolean != 0:
			return &shape{kind: jsonBoolean}
		case t.Info()&types.IsNumeric != 0:
			return &shape{kind: jsonNumber}
		}
	}
	return p.unknown("%s has no JSON form", t)
}

func (p *program) ofNamed(t *types.Named) *shape {
	switch t.String() {
	case "time.Time":
		return &shape{kind: jsonString}
	case "encoding/json.RawMessage":
		return &shape{kind: jsonAny}
	}
	if marshal := method(t, "MarshalJSON"); marshal != nil {
		pkg, body := p.body(marshal)
		if body == nil {
			return p.unknown("the source of %s is not loaded", marshal)
		}
		return p.ofEncoded(pkg, body)
	}
	if method(t, "MarshalText") != nil {
		return &shape{kind: jsonString}
	}
	return p.ofType(t.Underlying())
}

func method(t *types.Named, name string) types.Object {
	object, _, _ := types.LookupFieldOrMethod(t, true, nil, name)
	return object
}

// fields include those of embedded structs, which the struct's own hide.
func (p *program) fields(t *types.Struct) map[string]*shape {
	fields := map[string]*shape{}
	for i := range t.NumFields() {
		field := t.Field(i)
		name, _, _ := strings.Cut(reflect.StructTag(t.Tag(i)).Get("json"), ",")
		switch {
		case name == "-":
		case name == "" && field.Embedded():
			for name, inner := range p.ofType(field.Type()).fields {
				fields[name] = cmp.Or(fields[name], inner)
			}
		case field.Exported():
			fields[cmp.Or(name, field.Name())] = p.ofType(field.Type())
		}
	}
	return fields
}
