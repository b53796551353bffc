package appset

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/template"

	"github.com/valyala/fasttemplate"
)

// renderer fills parameters into strings: as Go templates, {{.name}}, if goTemplate is set, and otherwise
// in Argo CD's older syntax, {{name}}. The budget limits its time and memory.
type renderer struct {
	*budget
	goTemplate bool
	missingKey string
	parsed     map[string]*template.Template
	// usesPlaceholders is true if a missing parameter may come from outside the repository, and gets a
	// placeholder.
	usesPlaceholders bool
}

func newRenderer(goTemplate bool, options []string) (*renderer, error) {
	r := &renderer{budget: newBudget(), goTemplate: goTemplate, missingKey: "missingkey=default", parsed: map[string]*template.Template{}}
	for _, option := range options {
		if goTemplate && !slices.Contains([]string{"missingkey=default", "missingkey=invalid", "missingkey=zero", "missingkey=error"}, option) {
			return nil, fmt.Errorf("spec.goTemplateOptions: unknown option %q", option)
		}
		r.missingKey = option
	}
	return r, nil
}

// renderObject renders every key and string separately. Like Argo CD, it drops nulls.
func (r *renderer) renderObject(o, params object) (object, error) {
	out := make(object, len(o))
	for _, key := range sortedKeys(o) {
		if o[key] == nil {
			continue
		}
		name, err := r.render(key, params)
		if err == nil {
			out[name], err = r.renderValue(o[key], params)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", key, err)
		}
	}
	return out, nil
}

func (r *renderer) renderValue(value any, params object) (any, error) {
	switch v := value.(type) {
	case string:
		return r.render(v, params)
	case object:
		return r.renderObject(v, params)
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			var err error
			if out[i], err = r.renderValue(item, params); err != nil {
				return nil, err
			}
		}
		return out, nil
	}
	return value, r.charge(nodeCost)
}

func (r *renderer) render(text string, params object) (string, error) {
	return r.renderWith(text, params, r.missingKey)
}

func (r *renderer) renderWith(text string, params object, missingKey string) (string, error) {
	if !strings.Contains(text, "{{") {
		return text, r.charge(len(text))
	}
	if !r.goTemplate {
		out := &meteredWriter{budget: r.budget}
		_, err := fasttemplate.ExecuteFunc(text, "{{", "}}", out, func(w io.Writer, tag string) (int, error) {
			if value, ok := params[strings.TrimSpace(tag)].(string); ok {
				return io.WriteString(w, value)
			}
			if r.usesPlaceholders {
				return io.WriteString(w, anyText)
			}
			return io.WriteString(w, "{{"+tag+"}}")
		})
		return out.text.String(), err
	}
	if r.usesPlaceholders {
		return r.renderWithPlaceholders(text, params)
	}
	return r.execute(text, params, missingKey)
}

// execute runs a Go template.
func (r *renderer) execute(text string, params object, missingKey string) (string, error) {
	out := &meteredWriter{budget: r.budget}
	t, found := r.parsed[text]
	if !found {
		var err error
		if t, err = r.parseMetered(text); err != nil {
			return "", err
		}
		r.parsed[text] = t
	}
	err := t.Option(missingKey).Execute(out, params)
	return out.text.String(), err
}
