package cloudinit

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// function evaluates the calls that build user data. Encodings are left out, because
// cloud-init undoes them, and another rule checks that they fit.
func (i *instance) function(call *hclsyntax.FunctionCallExpr, names bindings) value {
	args := i.evaluateAll(call.Args, names)
	if len(args) == 0 {
		return unknown()
	}
	first, last := args[0], args[len(args)-1]
	switch strings.TrimPrefix(call.Name, "core::") {
	case "base64encode", "base64decode", "base64gzip", "base64gunzip", "textencodebase64", "textdecodebase64",
		"chomp", "trimspace", "trim", "trimprefix", "trimsuffix", "replace",
		"sensitive", "nonsensitive", "tostring", "tolist", "tomap", "compact":
		return first
	case "try", "coalesce", "merge", "concat":
		return union(args...)
	case "lookup":
		return lookup(args)
	case "file", "filebase64":
		return i.file(first)
	case "templatefile":
		return i.render(i.file(first), last)
	case "templatestring":
		return i.render(first, last)
	case "join":
		return join(first, elements(last))
	case "format":
		return format(first, args[1:])
	case "indent":
		return indent(last)
	case "yamlencode", "jsonencode":
		return encode(first)
	case "regexall", "split":
		// These cut the payload into lines.
		if last.isPayload() {
			return last
		}
	}
	return unknown()
}

func lookup(args []value) value {
	if len(args) < 2 {
		return unknown()
	}
	found := args[0].attribute(args[1].first())
	if len(found.variants)+len(found.fields)+len(found.items) == 0 {
		return union(args[2:]...)
	}
	return found
}

func join(separator value, items []value) value {
	var parts []value
	for n, item := range items {
		if n > 0 {
			parts = append(parts, separator)
		}
		parts = append(parts, item)
	}
	return concatenate(parts...)
}

var formatVerb = regexp.MustCompile(`%[-+# 0-9.]*[a-z]`)

func format(pattern value, args []value) value {
	if len(pattern.variants) != 1 {
		return unknown()
	}
	var parts []value
	for _, p := range pattern.variants[0] {
		for n, chars := range formatVerb.Split(p.chars, -1) {
			if n > 0 && len(args) > 0 {
				parts = append(parts, args[0])
				args = args[1:]
			}
			parts = append(parts, literal(chars, p.at))
		}
	}
	return concatenate(parts...)
}

// indent moves all lines but the first to the right. How far does not matter.
func indent(v value) value {
	var out value
	for _, variant := range v.variants {
		out.variants = append(out.variants, lists.Map(variant, func(p piece) piece {
			return piece{strings.ReplaceAll(p.chars, "\n", "\n  "), p.at}
		}))
	}
	return out
}

// encode writes an object as YAML, one line for each key. Of the values only the merge
// settings are needed.
func encode(object value) value {
	var out text
	for _, f := range object.fields {
		content := "[]"
		if slices.Contains(mergeKeys, f.name) {
			content = flowStyle(f.value, 3)
		}
		out = append(out, piece{f.name + ": " + content + "\n", f.at})
	}
	if len(object.variants) > 0 || len(out) == 0 {
		out = append(out, piece{unknownMark, hcl.Range{}})
	}
	return value{variants: []text{out}}
}

func flowStyle(v value, depth int) string {
	var parts []string
	switch {
	case depth > 0 && len(v.fields) > 0:
		for _, f := range v.fields {
			parts = append(parts, strconv.Quote(f.name)+": "+flowStyle(f.value, depth-1))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	case depth > 0 && len(v.variants) == 0:
		for _, item := range v.items {
			parts = append(parts, flowStyle(item, depth-1))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	}
	return "'" + strings.ReplaceAll(v.first(), "'", "''") + "'"
}
