package provider

import (
	"encoding/json"
	"fmt"
	gopath "path"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/cel-go/ext"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Condition is a CEL expression in the YAML file that describes a provider. Its variables are:
//
//   - self and oldSelf: the new and old spec, after conversion and defaulting. They are equal on
//     create.
//   - cluster: for a MachinePool, the old object whose settings it inherits, or empty if unknown.
//   - name: the object's name.
//   - object and oldObject: in admission, the whole objects as they are written. oldObject is empty on
//     create. An object that is generated from a ClusterClass has no name.
//   - stored: in admission, whether the old object comes from a cluster, and so has its status and
//     the fields that the provider has filled in.
//   - trimmed: whether such an object has lost the fields that the new manifest omits and never set, so that the
//     update removes all others that it omits.
//   - poolAnnotations: the new annotations of the MachinePool, if there is one.
//
// cel.bind, all(i, item, ...) and CEL's extensions for strings and sets are available. The functions
// minor(v) and newer(a, b) take versions. Conditions about controller upgrades
// ([Subject]) and about settings that keep machines from joining ([Obstacle]) have the other variables
// of environment.
type Condition struct {
	// program is compiled on first use: most runs need few conditions, or none.
	program func() (cel.Program, error)
}

// UnmarshalJSON reads the expression from a string.
func (c *Condition) UnmarshalJSON(data []byte) error {
	var source string
	c.program = sync.OnceValues(func() (cel.Program, error) {
		env, err := environment()
		if err != nil {
			return nil, err
		}
		ast, issues := env.Compile(source)
		if err := issues.Err(); err != nil {
			return nil, err
		}
		return env.Program(ast)
	})
	return json.Unmarshal(data, &source)
}

// variables are what a condition can read.
type variables struct {
	self, oldSelf, cluster Object
	object, oldObject      Object
	poolAnnotations        Object
	name                   string
	stored, trimmed        bool
}

func (v variables) byName() Object {
	return Object{
		"self": v.self, "oldSelf": v.oldSelf, "cluster": v.cluster, "object": v.object, "oldObject": v.oldObject,
		"poolAnnotations": v.poolAnnotations, "name": v.name, "stored": v.stored, "trimmed": v.trimmed,
	}
}

// text returns the string that the expression gives, or "" if it fails.
func (c *Condition) text(v variables) string {
	program, err := c.program()
	if err != nil {
		return ""
	}
	out, _, err := program.Eval(v.byName())
	if err != nil {
		return ""
	}
	text, _ := out.Value().(string)
	return text
}

// evaluate returns true for a nil condition. It fails if a field is absent or has the wrong type.
func (c *Condition) evaluate(v variables) (bool, error) {
	return c.evaluateWith(v.byName())
}

func (c *Condition) evaluateWith(vars Object) (bool, error) {
	if c == nil {
		return true, nil
	}
	program, err := c.program()
	if err != nil {
		return false, err
	}
	out, _, err := program.Eval(vars)
	return out == types.True, err
}

// applies reports whether the condition of the check is true. An error counts as false.
func (c Check) applies(v variables) bool {
	holds, err := c.When.evaluate(v)
	return err == nil && holds
}

var environment = sync.OnceValues(func() (*cel.Env, error) {
	object := cel.MapType(cel.StringType, cel.DynType)
	return cel.NewEnv(
		cel.OptionalTypes(), ext.Bindings(), ext.Strings(), ext.Sets(), ext.TwoVarComprehensions(),

		// These describe an edit; see Condition.
		cel.Variable("self", object),
		cel.Variable("oldSelf", object),
		cel.Variable("cluster", object),
		cel.Variable("name", cel.StringType),
		cel.Variable("object", object),
		cel.Variable("oldObject", object),
		cel.Variable("stored", cel.BoolType),
		cel.Variable("trimmed", cel.BoolType),
		cel.Variable("poolAnnotations", object),

		// These describe a pool whose controller is upgraded; see Subject.
		cel.Variable("infrastructure", object),
		cel.Variable("configs", cel.ListType(object)),
		cel.Variable("haproxy", cel.StringType),
		cel.Variable("proxyRoute", cel.StringType),
		cel.Variable("outdated", cel.BoolType),
		cel.Variable("metadataPatch", cel.BoolType),
		cel.Variable("settings", cel.ListType(cel.StringType)),
		cel.Variable("leftoverBaseline", cel.BoolType),
		cel.Variable("release", cel.StringType),
		cel.Variable("payloadOrigin", cel.StringType),

		// These describe a machine that has to join the cluster; see Obstacle.
		cel.Variable("newSelf", object),
		cel.Variable("scripts", cel.StringType),
		cel.Variable("flag", cel.StringType),
		cel.Variable("value", cel.StringType),
		cel.Variable("flags", cel.MapType(cel.StringType, cel.MapType(cel.StringType, cel.StringType))),

		cel.Function("baseName", cel.Overload("baseName_string", []*cel.Type{cel.StringType}, cel.StringType, cel.UnaryBinding(baseName))),
		versionFunction("minor", []*cel.Type{cel.StringType}, cel.IntType, func(v []version.Version) ref.Val {
			return types.Int(v[0].Minor())
		}),
		versionFunction("newer", []*cel.Type{cel.StringType, cel.StringType}, cel.BoolType, func(v []version.Version) ref.Val {
			return types.Bool(version.Newer(v[0], v[1], version.CoreOnly))
		}),
	)
})

func baseName(path ref.Val) ref.Val { return types.String(gopath.Base(fmt.Sprint(path.Value()))) }

// versionFunction declares a function whose arguments are versions.
func versionFunction(name string, params []*cel.Type, result *cel.Type, body func([]version.Version) ref.Val) cel.EnvOption {
	return cel.Function(name, cel.Overload(name+"_version", params, result, cel.FunctionBinding(func(args ...ref.Val) ref.Val {
		versions := make([]version.Version, len(args))
		for i, arg := range args {
			var err error
			if versions[i], err = version.ParseTolerant(fmt.Sprint(arg.Value())); err != nil {
				return types.WrapErr(err)
			}
		}
		return body(versions)
	})))
}
