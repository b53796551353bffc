package carvel

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Nothing records which values ytt gets with which templates. So any values may reach any template,
// and only its code can show that it does not read them.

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

const keySteps = `\b((?:\.\w+|\[["'][\w.-]+["']\])*)(\(?)`

var (
	valuesUse    = regexp.MustCompile(`\w\.values` + keySteps)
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
		if isCall := match[2] != ""; isCall {
			if len(keys) == 0 {
				continue // the method of a dictionary
			}
			keys = keys[:len(keys)-1]
		}

		if len(keys) == 0 {
			r.readsAll = true
		} else {
			r.paths = append(r.paths, keyPath(strings.Join(keys, ".")))
		}
	}
	return r
}

// firstOverlap returns a value that the code may take from one of the paths, or "".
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

// dataValues is a source that sets data values, or may be given as a plain file of them.
type dataValues struct {
	*source
	// leaves has the content of each path that leads to no mapping.
	leaves map[keyPath]string
}

func (p *Project) valuesIn(s *source) dataValues {
	v := dataValues{source: s, leaves: map[keyPath]string{}}
	if s.isTemplate() {
		return v
	}

	f := p.g.Parse("values.yaml", []byte(s.text), 0)
	for _, document := range f.Other {
		for key, field := range document.Fields() {
			v.add(keyPath(key), field)
		}
	}
	isUnparsed := f.Err != nil || len(s.kindsInText()) > 0 // the parser takes values with a kind for an object
	if isUnparsed && s.isValues() {
		for _, match := range topLevelKey.FindAllStringSubmatch(s.text, -1) {
			v.leaves[keyPath(match[1])] = s.text
		}
	}
	return v
}

var topLevelKey = regexp.MustCompile(`(?m)^([\w-]+):`)

func (v dataValues) add(fieldPath keyPath, field model.Value) {
	if fieldPath == "sops" {
		return
	}

	isLeaf := true
	for key, inner := range field.Fields() {
		isLeaf = false
		v.add(fieldPath+"."+keyPath(key), inner)
	}
	if isLeaf {
		v.leaves[fieldPath] += manifest.Canonical(field) + "\n"
	}
}

func (v dataValues) paths() []keyPath { return slices.Sorted(maps.Keys(v.leaves)) }

// dropsSiblings matches the annotations with which values also change keys that they do not have.
var dropsSiblings = regexp.MustCompile(`overlay/(replace|remove)|schema/(default|nullable)`)

// changedSince lists the paths that may have another value than in another revision of the source.
func (v dataValues) changedSince(other dataValues) []keyPath {
	if v.sameIgnoringComments(other.source) {
		return nil
	}
	if !v.sameCode(other.source) && dropsSiblings.MatchString(v.code) {
		return lists.Map(v.paths(), func(at keyPath) keyPath { return keyPath(at.top()) })
	}
	if !v.sameCode(other.source) || slices.ContainsFunc(v.lines, line.isStatement) {
		return v.paths() // code may compute any value from any other
	}
	return lists.Filter(v.paths(), func(at keyPath) bool { return v.leaves[at] != other.leaves[at] })
}

// readerOf finds a template for machines that may read one of the paths. It is nil if none does.
func (p *Project) readerOf(paths []keyPath) (reader *template, key keyPath) {
	for _, t := range p.machineTemplates() {
		if key := t.valueReads.firstOverlap(paths); key != "" {
			return t, key
		}
	}
	return nil, ""
}
