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

// shape describes the JSON that encoding/json produces for a Go type. All uses of a named type share
// one *shape.
type shape struct {
	kind jsonKind
	// element is the element shape of a list or map.
	element *shape
	fields  map[string]*shape
}

// program derives shapes from the source code. Reflection would not work, because the reports'
// MarshalJSON methods encode unexported types.
type program struct {
	packages map[string]*packages.Package
	shapes   map[*types.Named]*shape
	// err collects the errors of all shapes that could not be derived.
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

// failedShape records an error, and returns a placeholder shape.
func (p *program) failedShape(format string, args ...any) *shape {
	p.err = errors.Join(p.err, fmt.Errorf(format, args...))
	return &shape{kind: jsonAny}
}

func (p *program) shapeOfReport(pkg, name string) *shape {
	object := p.packages[modulePath+"/plugin/internal/report/"+pkg].Types.Scope().Lookup(name)
	if object == nil {
		return p.failedShape("there is no type %s.%s", pkg, name)
	}
	return p.shapeOfType(object.Type())
}

// shapeEncodedInFile returns the shape of the first value that a file encodes as JSON.
func (p *program) shapeEncodedInFile(name string) *shape {
	if pkg := p.packages[modulePath+"/"+filepath.ToSlash(filepath.Dir(name))]; pkg != nil {
		for _, file := range pkg.Syntax {
			if filepath.Base(pkg.Fset.File(file.Pos()).Name()) == filepath.Base(name) {
				return p.shapeEncodedIn(pkg, file)
			}
		}
	}
	return p.failedShape("there is no file %s", name)
}

// shapeEncodedIn returns the shape of the first value that code passes to a JSON encoder.
func (p *program) shapeEncodedIn(pkg *packages.Package, code ast.Node) *shape {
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
			return p.shapeOfExpression(pkg, call.Args[0])
		}
	}
	return p.failedShape("%s encodes no JSON", pkg.Fset.Position(code.Pos()))
}

// shapeOfExpression treats a map literal as an object with fixed keys, and follows a call that returns
// an interface. Otherwise it uses the static type.
func (p *program) shapeOfExpression(pkg *packages.Package, expr ast.Expr) *shape {
	t := pkg.TypesInfo.TypeOf(expr)
	switch expr := expr.(type) {
	case *ast.CompositeLit:
		if _, isMap := t.Underlying().(*types.Map); isMap {
			return p.shapeOfMapLiteral(pkg, expr)
		}
	case *ast.CallExpr:
		if types.IsInterface(t) {
			return p.shapeOfResult(typeutil.Callee(pkg.TypesInfo, expr))
		}
	}
	return p.shapeOfType(t)
}

func (p *program) shapeOfMapLiteral(pkg *packages.Package, literal *ast.CompositeLit) *shape {
	out := &shape{kind: jsonObject, fields: map[string]*shape{}}
	for _, element := range literal.Elts {
		entry := element.(*ast.KeyValueExpr)
		key := pkg.TypesInfo.Types[entry.Key].Value
		if key == nil {
			return p.failedShape("%s: the key is not constant", pkg.Fset.Position(entry.Pos()))
		}
		out.fields[constant.StringVal(key)] = p.shapeOfExpression(pkg, entry.Value)
	}
	return out
}

// shapeOfResult returns the shape of the value in a function's final return statement.
func (p *program) shapeOfResult(function types.Object) *shape {
	pkg, body := p.functionBody(function)
	if body != nil {
		if last, ok := body.List[len(body.List)-1].(*ast.ReturnStmt); ok {
			return p.shapeOfExpression(pkg, last.Results[0])
		}
	}
	return p.failedShape("cannot tell what %v returns", function)
}

// functionBody returns nil for a function whose source is not loaded.
func (p *program) functionBody(function types.Object) (*packages.Package, *ast.BlockStmt) {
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

func (p *program) shapeOfType(t types.Type) *shape {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		if p.shapes[t] == nil {
			p.shapes[t] = &shape{} // Register it first, so that a recursive type terminates.
			*p.shapes[t] = *p.shapeOfNamed(t)
		}
		return p.shapes[t]
	case *types.Pointer:
		return p.shapeOfType(t.Elem())
	case *types.Slice:
		return &shape{kind: jsonList, element: p.shapeOfType(t.Elem())}
	case *types.Array:
		return &shape{kind: jsonList, element: p.shapeOfType(t.Elem())}
	case *types.Map:
		return &shape{kind: jsonMap, element: p.shapeOfType(t.Elem())}
	case *types.Struct:
		return &shape{kind: jsonObject, fields: p.structFields(t)}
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
	return p.failedShape("%s has no JSON form", t)
}

func (p *program) shapeOfNamed(t *types.Named) *shape {
	switch t.String() {
	case "time.Time":
		return &shape{kind: jsonString}
	case "encoding/json/jsontext.Value": // json.RawMessage is an alias of it.
		return &shape{kind: jsonAny}
	}
	if marshal := lookupMethod(t, "MarshalJSON"); marshal != nil {
		pkg, body := p.functionBody(marshal)
		if body == nil {
			return p.failedShape("the source of %s is not loaded", marshal)
		}
		return p.shapeEncodedIn(pkg, body)
	}
	if lookupMethod(t, "MarshalText") != nil {
		return &shape{kind: jsonString}
	}
	return p.shapeOfType(t.Underlying())
}

func lookupMethod(t *types.Named, name string) types.Object {
	object, _, _ := types.LookupFieldOrMethod(t, true, nil, name)
	return object
}

// structFields returns the JSON fields of a struct. Its own fields hide those of embedded structs.
func (p *program) structFields(t *types.Struct) map[string]*shape {
	fields := map[string]*shape{}
	for i := range t.NumFields() {
		field := t.Field(i)
		name, _, _ := strings.Cut(reflect.StructTag(t.Tag(i)).Get("json"), ",")
		switch {
		case name == "-":
			continue
		case name == "" && field.Embedded():
			for name, inner := range p.shapeOfType(field.Type()).fields {
				fields[name] = cmp.Or(fields[name], inner)
			}
		case field.Exported():
			fields[cmp.Or(name, field.Name())] = p.shapeOfType(field.Type())
		}
	}
	return fields
}
