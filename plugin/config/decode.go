package config

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Positions maps the path of each decoded value, such as "ignore[0].reason", to its position in the
// file.
type Positions map[string]model.Position

// Error is a problem at a position in a document.
type Error struct {
	model.Position
	Problem string
}

// Error returns "file:line:column: problem".
func (e *Error) Error() string {
	return fmt.Sprintf("%s:%d:%d: %s", e.File, e.Line, e.Column, e.Problem)
}

// Decode strictly decodes a mapping into the struct that into points to. The keys are the struct's json
// tags, and an unknown key is an error that suggests a similar one. A field of type *yaml.Node receives
// the node undecoded. Errors have type *Error and never quote values.
func Decode(node *yaml.Node, file string, into any) (Positions, error) {
	d := &decoder{file: file, positions: Positions{}}
	err := d.decodeValue(node, reflect.ValueOf(into).Elem(), "")
	return d.positions, err
}

type decoder struct {
	file      string
	positions Positions
}

func (d *decoder) position(n *yaml.Node) model.Position {
	return model.Position{File: d.file, Line: n.Line, Column: n.Column}
}

func (d *decoder) errorf(n *yaml.Node, format string, args ...any) error {
	return &Error{Position: d.position(n), Problem: fmt.Sprintf(format, args...)}
}

var nodeType = reflect.TypeFor[*yaml.Node]()

// decodeValue decodes n into v and records its position. A null leaves v unchanged.
func (d *decoder) decodeValue(n *yaml.Node, v reflect.Value, path string) error {
	for n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	d.positions[path] = d.position(n)
	switch {
	case n.ShortTag() == "!!null":
		return nil
	case v.Type() == nodeType:
		v.Set(reflect.ValueOf(n))
		return nil
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		return d.decodeValue(n, v.Elem(), path)
	case reflect.Struct:
		return d.decodeStruct(n, v, path)
	case reflect.Map:
		return d.decodeMap(n, v, path)
	case reflect.Slice:
		return d.decodeList(n, v, path)
	}
	return d.decodeScalar(n, v, path)
}

func (d *decoder) decodeStruct(n *yaml.Node, v reflect.Value, path string) error {
	if v.Type() == reflect.TypeFor[Base]() && n.Kind != yaml.MappingNode {
		// A bare path is a likely mistake, because --base and a ConfigMap take one.
		return d.errorf(n, "%s must be a mapping: write `base: {files: [PATH]}` or `base: {objects: [MANIFEST]}`", describePath(path))
	}

	fields := fieldsOf(v.Type())
	return d.forEachEntry(n, path, func(key, value *yaml.Node) error {
		index, ok := fields[key.Value]
		if !ok {
			return d.unknownKeyError(key, fields, path)
		}
		return d.decodeValue(value, v.Field(index), joinPath(path, key.Value))
	})
}

func (d *decoder) unknownKeyError(key *yaml.Node, fields map[string]int, path string) error {
	known := slices.Sorted(maps.Keys(fields))
	where := ""
	if path != "" {
		where = " in " + path
	}
	if near, ok := model.ClosestWord(key.Value, known); ok {
		return d.errorf(key, "unknown key %q%s: did you mean %q?", key.Value, where, near)
	}
	return d.errorf(key, "unknown key %q%s: use %s", key.Value, where, strings.Join(known, ", "))
}

func (d *decoder) decodeMap(n *yaml.Node, v reflect.Value, path string) error {
	v.Set(reflect.MakeMap(v.Type()))
	return d.forEachEntry(n, path, func(key, value *yaml.Node) error {
		item := reflect.New(v.Type().Elem()).Elem()
		err := d.decodeValue(value, item, joinPath(path, key.Value))
		v.SetMapIndex(reflect.ValueOf(key.Value), item)
		return err
	})
}

// forEachEntry calls visit for each entry of a mapping. It fails on a duplicate key.
func (d *decoder) forEachEntry(n *yaml.Node, path string, visit func(key, value *yaml.Node) error) error {
	if n.Kind != yaml.MappingNode {
		return d.errorf(n, "%s must be a mapping", describePath(path))
	}
	lines := map[string]int{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := n.Content[i]
		if key.Kind != yaml.ScalarNode || key.ShortTag() == "!!merge" {
			return d.errorf(key, "keys of %s must be plain words", describePath(path))
		}
		if first, twice := lines[key.Value]; twice {
			return d.errorf(key, "%s appears twice, first in line %d", joinPath(path, key.Value), first)
		}
		lines[key.Value] = key.Line
		if err := visit(key, n.Content[i+1]); err != nil {
			return err
		}
	}
	return nil
}

func (d *decoder) decodeList(n *yaml.Node, v reflect.Value, path string) error {
	if n.Kind != yaml.SequenceNode {
		return d.errorf(n, "%s must be a list", describePath(path))
	}
	v.Set(reflect.MakeSlice(v.Type(), len(n.Content), len(n.Content)))
	for i, item := range n.Content {
		if err := d.decodeValue(item, v.Index(i), path+"["+strconv.Itoa(i)+"]"); err != nil {
			return err
		}
	}
	return nil
}

// decodeScalar accepts any scalar for a string, so that dates and versions need no quotes.
func (d *decoder) decodeScalar(n *yaml.Node, v reflect.Value, path string) error {
	if n.Kind != yaml.ScalarNode {
		return d.errorf(n, "%s must be a single value", describePath(path))
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(n.Value)
		return nil
	case reflect.Bool:
		var b bool
		if n.ShortTag() != "!!bool" || n.Decode(&b) != nil {
			return d.errorf(n, "%s must be true or false", path)
		}
		v.SetBool(b)
		return nil
	case reflect.Int:
		var i int
		if n.ShortTag() != "!!int" || n.Decode(&i) != nil {
			return d.errorf(n, "%s must be a whole number", path)
		}
		v.SetInt(int64(i))
		return nil
	}
	return d.errorf(n, "%s cannot be set", path)
}

// fieldsOf maps the json names of a struct to the indexes of its fields.
func fieldsOf(t reflect.Type) map[string]int {
	out := map[string]int{}
	for i := range t.NumField() {
		name, _, _ := strings.Cut(t.Field(i).Tag.Get("json"), ",")
		if name != "" && name != "-" {
			out[name] = i
		}
	}
	return out
}

func joinPath(path, key string) string {
	if path == "" {
		return key
	}
	return path + "." + key
}

func describePath(path string) string {
	if path == "" {
		return "the document"
	}
	return path
}
