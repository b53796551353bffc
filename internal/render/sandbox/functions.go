package sandbox

import (
	"fmt"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"text/template"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Builtins returns the functions of text/template that build text, so that they can be metered.
func Builtins() template.FuncMap {
	return template.FuncMap{
		"print": fmt.Sprint, "printf": fmt.Sprintf, "println": fmt.Sprintln,
		"html": template.HTMLEscaper, "js": template.JSEscaper, "urlquery": template.URLQueryEscaper,
	}
}

// cheapFunctions neither build a large value nor walk a whole one.
var cheapFunctions = nameSet(`default empty coalesce all any ternary get unset hasKey dig first last mustFirst mustLast
	slice mustSlice kindIs kindOf typeIs typeIsLike typeOf hasPrefix hasSuffix`)

// shallowFunctions do not look inside the elements of their arguments. Charts pass them
// the root context, which is large and may contain itself.
var shallowFunctions = nameSet(`list tuple dict set pick omit pluck append push prepend concat rest initial reverse compact chunk
	mustAppend mustPush mustPrepend mustRest mustInitial mustReverse mustCompact mustChunk`)

func nameSet(names string) map[string]bool {
	return lists.Set(strings.Fields(names))
}

// Meter wraps a template function so that it charges the budget (the limits of one render). The
// signature stays the same. A function with a Sprig name must have Sprig's signature.
func (b *Budget) Meter(name string, function any) any {
	checkedInTemplate := argumentProbes[name] != "" // Instrument rewrites the template to check these calls.
	if cheapFunctions[name] || checkedInTemplate {
		return function
	}
	switch f := function.(type) { // The most common signatures are much cheaper without reflect.MakeFunc.
	case func(string) string:
		return func(text string) string {
			b.beforeCall(name, reflect.ValueOf(text))
			return charged(b, name, f(text))
		}
	case func(int, string) string:
		return func(n int, text string) string {
			b.beforeCall(name, reflect.ValueOf(n), reflect.ValueOf(text))
			return charged(b, name, f(n, text))
		}
	case func(...any) []any:
		return meterVariadic(b, name, f)
	case func(...any) map[string]any:
		return meterVariadic(b, name, f)
	case func(...any) string:
		return meterVariadic(b, name, f)
	}

	f := reflect.ValueOf(function)
	invoke := f.Call
	if f.Type().IsVariadic() {
		invoke = f.CallSlice
	}
	return reflect.MakeFunc(f.Type(), func(args []reflect.Value) []reflect.Value {
		b.beforeCall(name, args...)
		results := invoke(args)
		b.afterCall(name, results[0])
		return results
	}).Interface()
}

func meterVariadic[T any](b *Budget, name string, f func(...any) T) func(...any) T {
	return func(args ...any) T {
		b.beforeCall(name, reflect.ValueOf(args))
		return charged(b, name, f(args...))
	}
}

func charged[T any](b *Budget, name string, result T) T {
	b.afterCall(name, reflect.ValueOf(result))
	return result
}

func (b *Budget) beforeCall(name string, args ...reflect.Value) {
	b.checkArguments(name, args)
	b.CheckSize(b.predictSize(name, args))
}

func (b *Budget) afterCall(name string, result reflect.Value) {
	switch name {
	case "set", "merge", "mustMerge", "mergeOverwrite", "mustMergeOverwrite":
		b.Allocate(mapEntryBytes) // they change and return their argument, which is already charged
	case "deepCopy", "mustDeepCopy", "chunk", "mustChunk":
		b.Allocate(b.checkExpandedSize(result).bytes)
	default:
		b.CheckSize(float64(shallowSize(result)))
		b.Allocate(shallowSize(result))
	}
}

// checkArguments ends the render if the function would walk a value that is too large or cyclic.
func (b *Budget) checkArguments(name string, args []reflect.Value) {
	switch name {
	case "dict": // prints its keys
		for i := 0; i < args[0].Len(); i += 2 {
			b.checkExpandedSize(args[0].Index(i))
		}
	case "merge", "mustMerge", "mergeOverwrite", "mustMergeOverwrite":
		maps := []reflect.Value{args[0]}
		for _, source := range args[1].Seq2() {
			for _, earlier := range maps {
				b.checkMerge(earlier, source, 0)
			}
			maps = append(maps, source)
		}
	case "derivePassword":
		const scryptBytes = 32 << 20
		b.Read(scryptBytes + b.checkExpandedSize(args...).bytes)
	case "mustFromJson":
		b.Decode(args[0].String())
	default:
		if !shallowFunctions[name] {
			b.Read(b.checkExpandedSize(args...).bytes)
		}
	}
}

// checkMerge walks the keys that two maps share, as merging them does.
func (b *Budget) checkMerge(target, source reflect.Value, depth int) {
	target, source = unwrapInterface(target), unwrapInterface(source)
	if target.Kind() != reflect.Map || source.Kind() != reflect.Map || target.Type().Key() != source.Type().Key() {
		return
	}
	if depth > maxValueDepth {
		b.Exceed("a value contains itself or exceeds the limit of %d levels", maxValueDepth)
	}
	b.Step()
	b.Allocate(source.Len() * 2 * elementBytes) // a key and a value for each entry
	for key, value := range source.Seq2() {
		b.checkMerge(target.MapIndex(key), value, depth+1)
	}
}

// predictSize estimates the result's bytes for functions whose cost is not proportional to their
// arguments, so that they can be refused before they run.
func (b *Budget) predictSize(name string, args []reflect.Value) float64 {
	intArg := func(i int) float64 { return float64(args[i].Int()) }
	sizeOfArg := func(i int) float64 { return float64(shallowSize(args[i])) }
	piecesAfterSplit := func(i int, part string) float64 { return float64(strings.Count(args[i].String(), part) + 1) }
	switch name {
	case "repeat": // count, text
		return intArg(0) * sizeOfArg(1)
	case "indent", "nindent": // spaces, text
		return intArg(0) * piecesAfterSplit(1, "\n")
	case "until":
		return rangeSize(0, intArg(0), 1)
	case "untilStep":
		return rangeSize(intArg(0), intArg(1), intArg(2))
	case "seq":
		return seqSize(args[0].Interface().([]int))
	case "replace": // old, new, text
		return piecesAfterSplit(2, args[0].String()) * sizeOfArg(1)
	case "join": // separator, list
		return sizeOfArg(0) * sizeOfArg(1) / elementBytes
	case "wrapWith": // width, separator, text
		return sizeOfArg(1) * sizeOfArg(2) / max(1, intArg(0))
	case "split", "splitn", "splitList": // separator first, text last
		return piecesAfterSplit(len(args)-1, args[0].String()) * mapEntryBytes
	case "concat":
		size := 0
		for _, list := range args[0].Seq2() {
			size += shallowSize(list)
		}
		return float64(size)
	case "uniq", "mustUniq": // compares every pair
		return math.Pow(sizeOfArg(0)/elementBytes, 2) / 2
	case "printf":
		return b.formatSize(args[0].String(), args[1])
	}
	if len(args) > 1 && (strings.HasPrefix(name, "regex") || strings.HasPrefix(name, "mustRegex")) {
		// Matching time grows with pattern length times text length, so the size limit bounds that too.
		const stepsPerByte = 16
		b.CheckSize(sizeOfArg(0) * sizeOfArg(1) / stepsPerByte)
		return matchesSize(args)
	}
	return 0
}

func rangeSize(from, to, step float64) float64 {
	if math.Abs(to)+math.Abs(step) >= math.MaxInt64 {
		return math.Inf(1) // Sprig's counter would overflow and never arrive
	}
	return elementBytes * math.Abs(to-from) / max(1, math.Abs(step))
}

func seqSize(args []int) float64 {
	switch len(args) {
	case 1:
		return rangeSize(1, float64(args[0]), 1)
	case 2:
		return rangeSize(float64(args[0]), float64(args[1]), 1)
	case 3:
		return rangeSize(float64(args[0]), float64(args[2]), float64(args[1]))
	}
	return 0
}

// matchesSize estimates the bytes of a regexp function's matches, or of their replacements. args are
// the pattern, the text, and a replacement or count.
func matchesSize(args []reflect.Value) float64 {
	if len(args) < 3 {
		return 0
	}
	text := args[1].String()
	perMatch := 3 * elementBytes
	groups := 0
	if args[2].Kind() == reflect.String {
		perMatch += args[2].Len()
		groups = strings.Count(args[2].String(), "$") // Over all matches, each $1 can copy the whole text once.
	}
	// Assume a match at every position, and count the real ones only if that would exceed the limit.
	matches := len(text) + 1
	if allowed := maxValueBytes / perMatch; matches > allowed {
		if pattern, err := regexp.Compile(args[0].String()); err == nil {
			matches = len(pattern.FindAllStringIndex(text, allowed+1))
		}
	}
	return float64(matches)*float64(perMatch) + float64(groups)*float64(len(text))
}

var (
	formatModifiers = regexp.MustCompile(`%[-+# .\d*\[\]]+`)
	digits          = regexp.MustCompile(`\d+`)
)

// formatSize bounds what widths and repeated arguments add to the result of printf. A short format
// can give a huge text: %999999v pads every element of a list, and %[1]s%[1]s repeats an argument. So each
// verb with a modifier is assumed to print the largest operand, padded by the sum of the verb's numbers.
func (b *Budget) formatSize(format string, operands reflect.Value) float64 {
	const widestPadding = 1e6 // of package fmt
	verbs := formatModifiers.FindAllString(format, maxNodes+1)
	if len(verbs) == 0 {
		return 0
	}
	b.checkNodes(len(verbs))
	var largest expandedSize
	for _, operand := range operands.Seq2() {
		e := b.checkExpandedSize(operand)
		largest = expandedSize{max(largest.bytes, e.bytes), max(largest.nodes, e.nodes)}
	}
	size := 0.0
	for _, verb := range verbs {
		width := widestPadding * float64(strings.Count(verb, "*")) // %*d takes its width from an argument
		for _, number := range digits.FindAllString(verb, 4) {
			n, _ := strconv.ParseFloat(number, 64)
			width += n
		}
		size += width*float64(largest.nodes) + float64(largest.bytes)
	}
	return size
}
