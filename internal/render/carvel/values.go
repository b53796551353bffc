package carvel

import (
	"maps"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file finds the ytt data values that an edit may change, as dotted paths such as aws.ami.id. The
// edit matters only if a template for machines reads one of them.

// dataValues is a source that sets data values, or may be given as a plain file of them.
type dataValues struct {
	*source
	// leaves has the text of each scalar or list, for comparison. If several documents set it, it has all texts.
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
		// Each top-level key gets the whole text, so that any edit changes them all.
		for _, match := range topLevelKey.FindAllStringSubmatch(s.text, -1) {
			v.leaves[keyPath(match[1])] = s.text
		}
	}
	return v
}

var topLevelKey = regexp.MustCompile(`(?m)^([\w-]+):`)

func (v dataValues) add(fieldPath keyPath, field model.Value) {
	if fieldPath == "sops" { // the metadata of an encrypted file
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

	codeChanged := !v.sameCode(other.source)
	if codeChanged && dropsSiblings.MatchString(v.code) { // anything below the top-level keys may change
		return lists.Map(v.paths(), func(at keyPath) keyPath { return keyPath(at.top()) })
	}
	if codeChanged || slices.ContainsFunc(v.lines, line.isStatement) {
		return v.paths() // code may compute any value from any other
	}
	return lists.Filter(v.paths(), func(at keyPath) bool { return v.leaves[at] != other.leaves[at] })
}
