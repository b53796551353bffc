package cloudinit

import (
	"regexp"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// function evaluates the calls that build user data.
func (i *instance) function(call *hclsyntax.FunctionCallExpr, names bindings) value {
	args := i.evaluateAll(call.Args, names)
	if call.ExpandFinal && len(args) > 0 {
		args = append(args[:len(args)-1], args[len(args)-1].elements()...)
	}
	if len(args) == 0 {
		return unknown()
	}
	first, last := args[0], args[len(args)-1]
	switch strings.TrimPrefix(call.Name, "core::") {
	case "sensitive", "nonsensitive", "tostring", "tolist", "toset", "tomap", "distinct", "chomp":
		return first
	case "trimspace":
		return trimStart(first)
	case "trim", "trimprefix":
		return trimStart(first).uncounted()
	case "trimsuffix":
		return first.uncounted()
	case "base64encode", "textencodebase64":
		return encodeBase64(first)
	case "base64decode", "textdecodebase64":
		return decodeBase64(first)
	case "base64gzip":
		return encodeBase64(i.compress(first))
	case "base64gunzip":
		return decodeBase64(first)
	case "yamlencode":
		return encodeYAML(first)
	case "jsonencode":
		return encodeJSON(first)
	case "file":
		return i.file(first)
	case "filebase64":
		return encodeBase64(i.file(first))
	case "templatefile":
		return i.render(i.file(first), last)
	case "templatestring":
		return i.render(first, last)
	case "join":
		return join(first, last.elements())
	case "format":
		return format(first, args[1:])
	case "indent":
		return indent(last)
	case "replace":
		if len(args) == 3 {
			return replace(first, args[1], last)
		}
	case "regexall", "split":
		// These cut the payload into lines.
		if last.String() == payloadMark {
			return last
		}
	case "try":
		return i.firstOf(lists.Filter(args, func(v value) bool { return v.kind != nullKind }))
	case "coalesce":
		return i.firstOf(lists.Filter(args, func(v value) bool { return !v.isEmpty() }))
	case "one":
		return i.firstOf(first.elements())
	case "element", "lookup":
		if len(args) > 1 {
			args[1] = i.scenario.index(first, args[1])
			return i.firstOf(lists.Filter(args[1:], func(v value) bool { return v.kind != nullKind }))
		}
	case "length":
		if first.isEmptyConstant() {
			return quoted("0", call.Range())
		}
	case "values":
		return list(first.elements()...)
	case "compact":
		return list(lists.Filter(first.elements(), func(v value) bool { return !v.isEmpty() })...)
	case "concat":
		return list(lists.Concat(args, value.elements)...)
	case "flatten":
		return list(flatten(first)...)
	case "merge":
		return merge(args)
	}
	out := unknown(args...)
	out.origin = call.Name + "(" + strings.Join(lists.Map(args, func(v value) string { return v.origin }), ",") + ")"
	return out
}

// firstOf takes the first value. One that is unknown may be absent, so the next has a scenario too.
func (i *instance) firstOf(values []value) value {
	for n, v := range values {
		if n == len(values)-1 || !v.isUnknown() || i.scenario.choose("has "+v.origin, 2) == 0 {
			return v
		}
	}
	return value{}
}

func flatten(v value) []value {
	if v.kind != listKind {
		return []value{v}
	}
	return lists.Concat(v.items, flatten)
}

func merge(objects []value) value {
	var fields []field
	place := map[string]int{}
	for _, f := range lists.Concat(objects, value.entries) {
		if n, overridden := place[f.name]; overridden && !hasGap(f.name) {
			fields[n] = f
			continue
		}
		place[f.name] = len(fields)
		fields = append(fields, f)
	}
	return object(fields...)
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

var formatVerb = regexp.MustCompile(`%%|%[-+# 0-9.]*[a-z]`)

func format(pattern value, args []value) value {
	if pattern.isUnknown() || strings.Contains(pattern.String(), "%[") {
		return unknown(args...)
	}
	return substitute(pattern, formatVerb, func(verb string) value {
		if verb == "%%" || len(args) == 0 {
			return literal("%", pattern.text[0].at)
		}
		next := args[0]
		args = args[1:]
		return next
	})
}

func replace(subject, search, replacement value) value {
	pattern := search.String()
	if !subject.isUnknown() && search.isFixed() && pattern != "" && !strings.HasPrefix(pattern, "/") {
		if literally, err := regexp.Compile(regexp.QuoteMeta(pattern)); err == nil {
			return substitute(subject, literally, func(string) value { return replacement })
		}
	}
	if replacement.derived {
		return unknown(replacement)
	}
	// Regular expressions wrap lines or strip comments, which leaves the meaning as it is.
	return trimStart(subject).uncounted()
}

// trimStart removes the white space before a text.
func trimStart(v value) value {
	for n, p := range v.text {
		rest := strings.TrimLeft(p.chars, " \t\r\n")
		if rest == "" {
			continue
		}
		p.at = fromLine(p.at, strings.Count(p.chars, "\n")-strings.Count(rest, "\n"))
		p.chars = rest
		v.text = append(text{p}, v.text[n+1:]...)
		break
	}
	return v
}

// substitute replaces each match, and keeps the positions of the rest.
func substitute(subject value, pattern *regexp.Regexp, replacement func(match string) value) value {
	var parts []value
	removed, added := 0, 0
	for _, p := range subject.text {
		end := 0
		for _, match := range pattern.FindAllStringIndex(p.chars, maxPieces) {
			v := replacement(p.chars[match[0]:match[1]])
			parts = append(parts, literal(p.chars[end:match[0]], p.at), v)
			p.at = fromLine(p.at, strings.Count(p.chars[end:match[1]], "\n"))
			removed, added, end = removed+match[1]-match[0], added+v.size, match[1]
		}
		parts = append(parts, literal(p.chars[end:], p.at))
	}
	out := concatenate(parts...)
	out.size = min(out.size, max(0, subject.size-removed)+added)
	out.base64, out.byDefault = subject.base64, out.byDefault || subject.byDefault
	out.derived = out.derived || subject.derived
	return out
}

// indent moves all lines but the first to the right. How far does not matter.
func indent(v value) value {
	v.text = lists.Map(v.text, func(p piece) piece {
		p.chars = strings.ReplaceAll(p.chars, "\n", "\n  ")
		return p
	})
	return v
}

func oneLine(chars string) string { return strings.Join(strings.Fields(chars), " ") }
