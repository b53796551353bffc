package helm

import (
	"hash/fnv"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"text/template"
	_ "unsafe" // for go:linkname
)

// helmFunctions is the table of Helm's engine, which does not export it.
//
//go:linkname helmFunctions helm.sh/helm/v4/pkg/engine.funcMap
func helmFunctions() template.FuncMap

// rules is a grammar of charts. A rule refers to others as «name». Those that end in "0" refer to
// no expression, and take the place of their namesakes at the greatest depth.
var rules = map[string][]string{
	"key":   {`"a"`, `"b"`, `"k"`},
	"name":  {"a", "b", "k"},
	"width": {"6", "8"},
	"word":  {"a", "b", "k", "x", "a b", "ba"},
	"space": {"", " ", "  "},

	"text0": {
		`"«word»"`, `"«space»«word»«space»"`, "$s", "$t", "$.Values.size", "$.Values.zone", "$.Values.secret", "$.Values.choice", "$.Values.choice",
		"$.Values.lines", "$.Values.tags.a", `(toString $m.«name»)`, `(dig "data" «key» "none" $found)`,
	},
	"map0": {
		"$m", "$m", "$n", "$n", "$.Values.pools", "$.Values.pools.«pool»", "$.Values.pools.«pool»", "$.Values.tags", "(dict)",
		`(dict «key» "«word»")`, `(dict «key» (dict «key» "«word»"))`, `($found.data | default dict)`, "(fromYaml $.Values.yaml)",
	},
	"pool":    {"a", "b"},
	"list0":   {"$l", "$l", "$.Values.items", `(splitList "," $.Values.secret)`, "(list $m $n)", `(list "«word»" "«word»")`, "(values $.Values.pools)"},
	"number0": {"0", "1", "2", "(int $.Values.count)"},
	"flag0":   {"$.Values.on", "$.Values.on", "$b", "(eq $.Values.choice «key»)", "(hasKey $m «key»)", "(empty $found)", "(not $.Values.on)"},

	"text": {
		"«text0»", "«text0»", "«text call»", "«text call»", "(toString «any»)", "(toString (get «map» «any key»))", "(toString (index «map» «any key»))",
		"(default «text» «text»)", "(ternary «text» «text» «flag»)", "(«text» | indent «width» | trim)", "(trim «text»)", "(toYaml «any»)",
		`(printf "%s-%s" «text» «text»)`, "«run»", "«run»", "(«run» | trim)",
	},
	"run": {
		`(include "«name»" «context»)`, `(include $.Values.helper «context»)`, `(include (print $.Values.choice "") «context»)`,
		`(include (get $.Values.helpers $.Values.choice) «context»)`, `(include (last (list «key» (toString $s))) «context»)`,
		`(include "deep" (dict "m" «map» "v" «text»))`, `(tpl «code» «context»)`, `(tpl «code» «context»)`,
	},
	"code": {
		"$.Values.scripts.«name»", "(index $.Values.scripts $.Values.choice)", `($.Files.Get (printf "files/%s" $.Values.choice))`,
		`($.Files.Get "files/«name»")`, "(toYaml $.Values.scripts)", `(print $.Values.secret «snippet»)`, "(ternary «snippet» «snippet» «flag»)",
		`(printf "{{ .Values.tags.%s }}" $.Values.choice)`, `(index (dict "a" (b64enc «snippet») "b" "" "k" "") $.Values.choice | b64dec)`,
	},
	"snippet": {"`«script»`"},
	"script":  {"{{ .Values.size }}", "{{ .Values.zone }}", "x", `{{ .m.«name» }}`, `{{ $_ := set .m «key» .Values.size }}`, `{{ $_ := set .n «key» .Values.zone }}`},
	"context": {`(dict "Values" $.Values "Files" $.Files "m" «map0» "n" $n)`},
	"any key": {"«key»", "«key»", "$.Values.choice", "$s"},
	"map": {
		"«map0»", "«map0»", "«map0»", "«map call»", "(«merge» «map» «map»)", "(«merge» (dict) «map» «map»)", "(deepCopy «map»)", "(set «map» «any key» «any»)",
		"(dict «any key» «any»)", `(dict "a" «map» "b" «map»)`, "(«map» | toYaml | fromYaml)", "(«map» | toJson | fromJson)", "(ternary «map» «map» «flag»)",
		"(default «map» «map»)", "«selected»", "«selected»", "(omit «map» «any key»)", "(pick «map» «any key»)",
	},
	"selected": {
		`(index (dict "a" «map0» "b" «map0» "k" «map0») $.Values.choice)`, "(index (list «map0» «map0» «map0») «number0»)", "(first (values $.Values.pools))",
		"(get $.Values.pools $.Values.choice | default dict)", `(first (pluck "a" $.Values.pools))`, "(last (without (list «map0» «map0») $.Values.secret))",
		"(first (first (chunk 1 (list «map0»))))", `(dig $.Values.choice $m $.Values.pools)`, "(last (append $.Values.items «map0»))",
	},
	"merge":  {"merge", "mergeOverwrite", "mustMerge", "mustMergeOverwrite"},
	"list":   {"«list0»", "«list0»", "«list call»", "(list «any» «any»)", "(append «list» «any»)", "(keys «map» | sortAlpha)", "(values «map»)", "(sortAlpha «list»)"},
	"number": {"«number0»", "«number0»", "(int «number call»)", "(len «list»)", "(len «map»)"},
	"flag":   {"«flag0»", "«flag0»", "«flag call»", "(not «any»)", "(and «flag» «flag»)", "(or «flag» «flag»)", `(kindIs "map" «any»)`, "(eq «text» «text»)"},
	"any":    {"«text»", "«text»", "«map»", "«list»", "«number»", "«flag»", "(get «map» «key»)"},
	"any0":   {"«text0»", "«map0»"},

	"step0": {"{{ $s = «text0» }}", "{{ $t = $s }}", "{{ $_ := set «map0» «key» «text0» }}"},
	"step": {
		"{{ $s = «text» }}", "{{ $t = $s }}", "{{ $m = «map» }}", "{{ $n = «map» }}", "{{ $l = «list» }}", "{{ $b = «flag» }}",
		"{{ $_ := set «map» «any key» «any» }}", "{{ $_ := set «map» «key» «text0» }}", "{{ $_ := set «selected» «key» «text0» }}", "{{ $_ := unset «map» «any key» }}",
		"{{ $_ := «merge» «map» «map» }}", "{{ $_ := «run» }}", "{{ $_ := sortAlpha $l }}", "«step»«step»", "«first use»",
		"{{ if «flag» }}«step»{{ else }}«step»{{ end }}", "{{ if «any» }}«step»{{ end }}",
		"{{ range $k, $v := «collection» }}«loop step»«loop step»«loop step»{{ end }}", "{{ range $k, $v := «collection» }}«loop step»{{ end }}",
	},
	"first use": {
		`{{ if not $n.k }}{{ $_ := set $n "k" dict }}{{ end }}{{ if kindIs "map" $n.k }}«use»«use»{{ end }}`,
		`{{ if not (hasKey $n "k") }}{{ $_ := set $n "k" (dict) }}{{ end }}{{ if kindIs "map" $n.k }}«use»{{ end }}`,
		`{{ if «flag0» }}«first use»{{ end }}«step0»`, `{{ range «list0» }}«first use»{{ end }}`,
	},
	"use": {
		"{{ $_ := set $n.k «key» «text0» }}", "{{ $_ := set $n.k «key» «text0» }}", "{{ $m = $n.k }}", "{{ $s = toJson $n.k }}", "{{ $_ := set $m «key» «text0» }}",
		"{{ $_ := unset $n.k «key» }}", `{{ if «flag0» }}{{ $_ := unset $n "k" }}{{ end }}`, "",
	},
	"collection": {"«map»", "«list»", "$.Values.pools", "$.Values.items", `(splitList "," $.Values.secret)`, "(until (int $.Values.count))"},
	"loop step": {
		"«step»", "«first use»", "{{ $t = $s }}", "{{ $s = toString $k }}", "{{ $s = «text0» }}", "{{ $l = append $l $v }}", "{{ $_ := set $m (toString $k) $v }}", "{{ $b = not $b }}",
		`{{ if kindIs "map" $v }}{{ $_ := set $v «key» «text0» }}{{ end }}`, `{{ if kindIs "map" $v }}{{ $m = «merge» $v «map0» }}{{ end }}`,
		"{{ if «flag0» }}{{ break }}{{ end }}", "{{ if «flag0» }}{{ continue }}{{ end }}", "{{ if $b }}«step0»{{ end }}",
	},

	"inline0": {"«word»", "{{ «text0» | b64enc }}", "{{ $.Values.choice }}"},
	"inline": {
		"«inline0»", "«inline»«inline»", "{{ toJson «any» | b64enc }}", "{{ toJson «read» | b64enc }}", "{{ if «flag» }}«inline»{{ end }}«space»«inline0»",
		"{{ if «flag0» }}«inline0»«space»{{ else }}«inline0»{{ end }}", "{{ range $k, $v := «collection» }}«inline0»«loop step»«loop step»{{ end }}",
	},
	"read": {"$s", "$t", "$l", "$m", "$n", "$m.«name»", "$n.«name»", "$.Values.pools.«pool».«name»", "$.Values.tags.«name»"},
	"value": {
		" {{ toJson «any» }}", " {{ toJson «read» }}", " {{ toJson «read» }}", " {{ quote «text» }}", " v«inline»", " *«anchor»",
		"{{ toYaml «map» | nindent 4 }}", "{{ toYaml «list» | nindent 4 }}", "\n    <<: *labels\n    «name»: «word»",
		" |\n      «word»«block line»«block line»", " \"«word»\n      # {{ $.Values.choice }}«word»\n      end\"", "«item»«item»«item»", "«entry»«entry»«entry»",
	},
	"anchor": {"labels", "label"},
	"block line": {
		"\n      «inline»", "\n", "{{ «text» | nindent «width» }}", "\n      {{ «text» | indent «width» | trim }}",
		"{{ if «flag» }}\n      «inline»{{ end }}", "\n      {{ if «flag0» }}«space»{{ end }}«word»",
	},
	"item": {"\n    - «word»", "\n    - v«inline»", "{{ if «flag» }}\n    - «word»{{ end }}", "{{ range «list» }}\n    - {{ toJson . }}{{ end }}", "{{ with «list0» }}{{ toYaml . | nindent 4 }}{{ end }}"},
	"entry": {
		"\n    «name»:\n      «name»: v«inline»", "{{ if «flag0» }}\n    «name»:{{ end }}\n      «name»: «word»", "{{ if «flag» }}\n    «name»: «word»{{ end }}",
		"{{ range $k, $v := «map» }}\n    {{ quote $k }}: {{ toJson $v }}{{ end }}",
	},

	"variables": {`{{ $s := "«word»" }}{{ $t := "«word»" }}{{ $b := false }}{{ $l := list }}{{ $found := lookup "v1" "ConfigMap" "a" "b" }}`},
	"helper":    {"«variables»{{ $m := .m }}{{ $n := .n }}«step0»«helper text»"},
	"helper text": {
		"«space»«inline0»«space»", "«space»{{ if «flag0» }}«inline0»{{ end }}«space»«word»", "{{ $.Values.lines }}", "{{ toJson «read» }}",
	},
	"helpers": {`{{ define "a" }}«helper»{{ end }}{{ define "b" }}«helper»{{ end }}{{ define "k" }}«helper»{{ end }}` +
		`{{ define "deep" }}{{ range $k, $v := .m }}{{ if kindIs "map" $v }}{{ include "deep" (dict "m" $v "v" $.v) }}{{ end }}{{ end }}«deep step»{{ end }}`},
	"deep step": {"{{ .v }}", "{{ $_ := set .m «key» .v }}"},
	"template": {`«variables»{{ $m := dict «key» "«word»" }}{{ $n := dict }}«step»«step»«step»
kind: Pool
metadata:
  labels: &labels
    a: &label v«inline0»
spec:
  one:«value»«step»
  two:«value»
  three: {{ toJson «read» }}
`},

	"visible": {`{helper: «name», size: «word», zone: «word», secret: visible, choice: «name», lines: visible, yaml: "{}", "on": false, count: 1,
 tags: {a: «word», b: «word»}, items: [«word»], pools: {a: {a: «word», b: «word»}, b: {k: {a: «word»}}},
 helpers: {a: «name», b: «name», k: «name»}, scripts: {a: '«script»', b: '«script»', k: '«script»'}}`},
	"hidden": {`{secret: "«word»,«word»,«word»", choice: «name», lines: "«word»\n«word»", yaml: "«name»: {«name»: «word»}", "on": «truth», count: «digit»«hidden more»«hidden pools»}`},
	"truth":  {"true", "false"},
	"digit":  {"0", "1", "2"},
	"hidden more": {
		"", ", tags: {«name»: «word»}", ", items: [«word», «word», {«name»: «word»}]",
	},
	"hidden pools": {"", ", pools: {a: {k: {b: «word»}}}", ", pools: {k: {«name»: «word»}, aa: {a: {k: {a: {b: {k: «word»}}}}}}", ", pools: {b: {a: «word»}}"},
	"found":        {"{}", "{data: {«name»: «word»}}"},
}

// untried are the functions whose calls no rule generates from their signatures.
var untried = regexp.MustCompile(`^(` +
	// Their results are random or take seconds, so two renders cannot be compared.
	`rand.*|gen.*|uuidv4|shuffle|bcrypt|htpasswd|encryptAES|derivePassword|now|ago|.*[dD]ate.*|unixEpoch|getHostByName` +
	// The engine replaces these, and the rules above have them.
	`|include|tpl|lookup|fail` +
	`)$`)

// samples are values of each type of expression, to find the arguments that a function takes.
func samples() map[string]any {
	return map[string]any{"text": "1", "number": 1, "flag": true, "list": []any{"a", "b"}, "map": map[string]any{"a": "b"}}
}

// grammar adds a rule for each way to call each function of Helm.
var grammar = sync.OnceValue(func() map[string][]string {
	all, functions := maps.Clone(rules), helmFunctions()
	for _, name := range slices.Sorted(maps.Keys(functions)) {
		if untried.MatchString(name) {
			continue
		}
		for _, call := range callsOf(name, reflect.ValueOf(functions[name])) {
			rule := name + " as " + call.result
			if all[rule] == nil {
				all[call.result+" call"] = append(all[call.result+" call"], "«"+rule+"»")
			}
			all[rule] = append(all[rule], call.text)
		}
	}
	return all
})

type call struct{ text, result string }

// callsOf tries a function with all types of arguments, and lists the calls that succeed.
func callsOf(name string, function reflect.Value) (calls []call) {
	count := function.Type().NumIn()
	if name == "dig" {
		count = 3
	}
	signatures := [][]string{nil}
	for range count {
		var longer [][]string
		for _, signature := range signatures {
			for _, next := range slices.Sorted(maps.Keys(samples())) {
				longer = append(longer, append(slices.Clip(signature), next))
			}
		}
		signatures = longer
	}
	for _, signature := range signatures {
		result, ok := tryCall(function, signature)
		if !ok {
			continue
		}
		text := "(" + name
		for _, argument := range signature {
			text += " «" + argument + "»"
		}
		calls = append(calls, typedCall(text+")", result))
	}
	return calls
}

func tryCall(function reflect.Value, signature []string) (result any, ok bool) {
	defer func() { ok = recover() == nil && ok }()
	var arguments []reflect.Value
	for _, argument := range signature {
		arguments = append(arguments, reflect.ValueOf(samples()[argument]))
	}
	out := function.Call(arguments)
	return out[0].Interface(), len(out) == 1 || out[1].IsNil()
}

func typedCall(text string, result any) call {
	switch result.(type) {
	case bool:
		return call{text, "flag"}
	case int, int64, float64:
		return call{text, "number"}
	case map[string]any:
		return call{text, "map"}
	}
	if reflect.ValueOf(result).Kind() == reflect.Slice {
		return call{text, "list"}
	}
	return call{"(toString " + text + ")", "text"}
}

// derivation makes texts from the grammar. Each choice depends only on its place in the tree, so
// that another one in one place is a small edit.
type derivation struct {
	// edited is the place that chooses otherwise.
	edited uint64
	// places are those that had a choice.
	places []uint64
}

var reference = regexp.MustCompile(`«[^»]*»`)

const maxExpressionDepth = 4

func mix(place uint64, with string) uint64 {
	sum := fnv.New64a()
	sum.Write([]byte(strconv.FormatUint(place, 16) + with))
	mixed := sum.Sum64() * 0x9e3779b97f4a7c15
	return mixed ^ mixed>>29
}

func (d *derivation) expand(rule string, place uint64, depth int) string {
	if depth >= maxExpressionDepth && grammar()[rule+"0"] != nil {
		rule += "0"
	}
	if grammar()[rule+"0"] != nil {
		depth++
	}
	options := grammar()[rule]
	choice := mix(place, rule) % uint64(len(options))
	if len(options) > 1 {
		d.places = append(d.places, place)
		if place == d.edited {
			choice = (choice + 1 + mix(place, "edit")%uint64(len(options)-1)) % uint64(len(options))
		}
	}
	count := 0
	return reference.ReplaceAllStringFunc(options[choice], func(name string) string {
		count++
		return d.expand(strings.Trim(name, "«»"), mix(place, strconv.Itoa(count)), depth)
	})
}
