package carvel

import (
	"regexp"
	"slices"
	"strings"
)

// Nothing records which data values ytt gets with which templates. So any values may reach any template,
// and only its code can show that it does not read them. This file finds the values that code reads.

// keyPath leads to a value, as in `aws.ami.id`.
type keyPath string

func (k keyPath) top() string {
	top, _, _ := strings.Cut(string(k), ".")
	return top
}

// overlaps reports whether one of two paths leads through the other.
func (k keyPath) overlaps(other keyPath) bool {
	return strings.HasPrefix(string(k)+".", string(other)+".") || strings.HasPrefix(string(other)+".", string(k)+".")
}

// valueReads are the data values that some code uses.
type valueReads struct {
	paths []keyPath
	// readsAll is true if it may take any of them, as in `yaml.encode(data.values)`.
	readsAll bool
}

// keySteps captures a chain such as `.aws["ami"].id`, and then the "(" if its last step is a method call.
const keySteps = `\b((?:\.\w+|\[["'][\w.-]+["']\])*)(\(?)`

var (
	valuesUse    = regexp.MustCompile(`\w\.values` + keySteps) // the module data may be loaded under any name
	valuesAlias  = regexp.MustCompile(`(?m)^\s*(\w+)\s*=\s*\w+\.values[ \t]*$`)
	valuesByName = regexp.MustCompile(`getattr\(\s*\w+\s*,\s*["']values["']`)
	keyStep      = regexp.MustCompile(`[\w-]+`)
)

// valueReadsOf finds the uses of data.values in ytt code, also through an alias as in `v = data.values`.
func valueReadsOf(code string) valueReads {
	aliases := valuesAlias.FindAllStringSubmatch(code, -1)
	code = valuesAlias.ReplaceAllString(code, "")

	uses := valuesUse.FindAllStringSubmatch(code, -1)
	for _, alias := range aliases {
		uses = append(uses, regexp.MustCompile(`\b`+alias[1]+keySteps).FindAllStringSubmatch(code, -1)...)
	}

	r := valueReads{readsAll: valuesByName.MatchString(code)}
	for _, match := range uses {
		keys := keyStep.FindAllString(match[1], -1)
		if match[2] != "" { // It is a call.
			if len(keys) == 0 {
				continue // labels.values() is the method of a dictionary
			}
			keys = keys[:len(keys)-1] // data.values.name.upper() reads name
		}

		if len(keys) == 0 {
			r.readsAll = true
		} else {
			r.paths = append(r.paths, keyPath(strings.Join(keys, ".")))
		}
	}
	return r
}

// firstOverlap returns a value that the code reads and that lies at, above or below one of the paths, or "".
func (r valueReads) firstOverlap(paths []keyPath) keyPath {
	for _, read := range r.paths {
		if slices.ContainsFunc(paths, read.overlaps) {
			return read
		}
	}
	if r.readsAll && len(paths) > 0 {
		return keyPath(paths[0].top())
	}
	return ""
}

// machineTemplateReading finds a template for machines that may read one of the paths. It is nil if none does.
func (p *Project) machineTemplateReading(paths []keyPath) (reader *template, key keyPath) {
	for _, t := range p.machineTemplates() {
		if key := t.valueReads.firstOverlap(paths); key != "" {
			return t, key
		}
	}
	return nil, ""
}
