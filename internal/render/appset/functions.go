package appset

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	"github.com/gosimple/slug"
	"sigs.k8s.io/yaml"
)

var errVolatile = errors.New("its result differs on every run")

// functions are Argo CD's template functions. Those with random results fail, and map keys are sorted.
var functions = sync.OnceValue(func() template.FuncMap {
	f := sprig.TxtFuncMap()
	for _, name := range []string{"env", "expandenv", "getHostByName"} {
		delete(f, name)
	}
	volatile := []string{"now", "ago", "uuidv4", "shuffle", "bcrypt", "htpasswd", "encryptAES"}
	for name := range f {
		if slices.Contains(volatile, name) || strings.HasPrefix(name, "rand") || strings.HasPrefix(name, "gen") {
			f[name] = func(...any) (string, error) { return "", errVolatile }
		}
	}
	f["keys"] = func(dicts ...object) (keys []string) {
		for _, dict := range dicts {
			keys = append(keys, sortedKeys(dict)...)
		}
		return keys
	}
	f["values"] = func(dict object) (values []any) {
		for _, key := range sortedKeys(dict) {
			values = append(values, dict[key])
		}
		return values
	}
	f["normalize"], f["slugify"] = normalize, slugify
	f["toYaml"] = func(value any) (string, error) {
		data, err := yaml.Marshal(value)
		return strings.TrimSuffix(string(data), "\n"), err
	}
	f["fromYaml"] = func(text string) (object, error) {
		out := object{}
		err := newBudget().parseYAML([]byte(text), &out)
		return out, err
	}
	f["fromYamlArray"] = func(text string) ([]any, error) {
		out := []any{}
		err := newBudget().parseYAML([]byte(text), &out)
		return out, err
	}
	// The built-in functions that produce text are listed so that they are metered too.
	f["print"], f["printf"], f["println"] = fmt.Sprint, fmt.Sprintf, fmt.Sprintln
	f["html"], f["js"], f["urlquery"] = template.HTMLEscaper, template.JSEscaper, template.URLQueryEscaper
	return f
})

// normalize turns text into a DNS name.
func normalize(name string) string {
	name = strings.Map(func(r rune) rune {
		if r == '.' || 'a' <= r && r <= 'z' || '0' <= r && r <= '9' {
			return r
		}
		return '-'
	}, strings.ToLower(name))
	return strings.Trim(name[:min(len(name), 253)], "-.")
}

// slugSettings guards the package variables through which slug is configured.
var slugSettings sync.Mutex

func slugify(args ...any) (string, error) {
	name, length, wholeWords := "", 50, true
	for i, arg := range args {
		ok := true
		switch i {
		case len(args) - 1:
			name, ok = arg.(string)
		case 0:
			length, ok = arg.(int)
		case 1:
			wholeWords, ok = arg.(bool)
		}
		if !ok {
			return "", errors.New("expected slugify [LENGTH [true|false]] TEXT")
		}
	}
	slugSettings.Lock()
	defer slugSettings.Unlock()
	slug.MaxLength, slug.EnableSmartTruncate = length, wholeWords
	return slug.Make(normalize(name)), nil
}
