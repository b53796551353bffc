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
// edit matters only if a template for machines reads one of them. ytt's code is in comments that begin with "#@":
//
//	#@data/values        this annotation declares a file of values
//	---
//	aws:
//	  ami: {id: ami-1}   the leaf aws.ami.id
//
// Plain YAML can be passed as values too. Any other file with code is a template, and sets none.

// dataValues is a file, or an entry of a ConfigMap or Secret, with the values that it sets.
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

	parsed := p.g.Parse("values.yaml", []byte(s.text), manifest.WithoutPositions)
	nonKubernetesDocuments := parsed.Other
	for _, document := range nonKubernetesDocuments {
		for key, field := range document.Fields() {
			v.add(keyPath(key), field)
		}
	}

	// The loop misses values that do not parse, and those that look like a Kubernetes object.
	hasKindKey := len(s.kindsInText()) > 0
	mayHaveMissedValues := parsed.Err != nil || hasKindKey
	if s.isValues() && mayHaveMissedValues {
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

// replacesWholeMap matches the annotations that also affect keys which the file does not mention. For example,
// #@overlay/replace on aws drops the aws.region that an earlier file has set.
var replacesWholeMap = regexp.MustCompile(`overlay/(replace|remove)|schema/(default|nullable)`)

// changedSince lists the paths that may have another value than in another revision of the source.
func (v dataValues) changedSince(other dataValues) []keyPath {
	if v.sameIgnoringComments(other.source) {
		return nil
	}

	codeChanged := !v.sameCode(other.source)
	if codeChanged && replacesWholeMap.MatchString(v.code) { // anything below the top-level keys may change
		return lists.Map(v.paths(), func(at keyPath) keyPath { return keyPath(at.top()) })
	}
	hasStatements := slices.ContainsFunc(v.lines, line.isStatement) // such as "#@ if"
	if codeChanged || hasStatements {
		return v.paths() // code may compute any value from any other
	}
	return lists.Filter(v.paths(), func(at keyPath) bool { return v.leaves[at] != other.leaves[at] })
}
