package kustomize

import (
	"errors"
	"path"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// knownErrors translates kustomize's errors. Its own text quotes files, which may contain secrets.
var knownErrors = []struct{ text, explanation string }{
	{"Found multiple kustomization files", "a directory has more than one kustomization file"},
	{"cycle detected", "kustomizations include each other"},
	{"already registered id", "two resources are the same object"},
	{"ID conflict", "two resources are the same object"},
	{"no matches for Id", "a patch matches no resource"},
	{"no resource matches", "a patch matches no resource"},
	{"failed to find unique target for patch", "a patch matches no resource, or several"},
	{"operation does not apply", "a JSON patch names a path that its target lacks"},
	{"nonexistent key", "a JSON patch names a path that its target lacks"},
	{"unable to parse SM or JSON patch", "a patch is neither a strategic merge patch nor a JSON patch"},
	{"unknown field", "a kustomization has an unknown field"},
	{"cannot unmarshal", "a field of a kustomization has the wrong type"},
	{"missing metadata.name", "a resource has no metadata.name"},
	{"missing Resource metadata", "a resource is not a Kubernetes object"},
	{"missing kind", "a resource has no kind"},
	{"is empty", "a kustomization is empty"},
	{"replacement", "a replacement does not find its source or target"},
	{"nothing selected by", "a replacement does not find its source"},
	{"file does not exist", "a file that it names does not exist"},
}

// errorSubject matches the object or the field that an error is about, which cannot be a secret value.
var errorSubject = regexp.MustCompile(`(?:registered id:|matches for Id) (\w+)\.[\w.\[\]-]+/([\w.-]+)|(?:missing (?:key|path):|unknown field) "?([\w/.~-]+)`)

// ErrUnreadableFile marks a build that stops at a file which is missing or is not valid YAML. Unlike a patch
// without a target, that cannot be the consequence of an omitted part.
var ErrUnreadableFile = errors.New("kustomize cannot read a file")

// parserError matches the errors of kustomize's YAML parsers, which it passes on only as text.
var parserError = regexp.MustCompile(`(^|\s)yaml: |MalformedYAMLError|unable to parse SM or JSON patch`)

func (p *Plan) explainError(err error) *manifest.Error {
	if syntax := p.syntaxError(); syntax != nil {
		// Kustomize accepts some text that does not parse here, so it may have stopped for another reason.
		if parserError.MatchString(err.Error()) {
			return &manifest.Error{Position: syntax.Position, Err: errors.Join(syntax.Err, ErrUnreadableFile), Problem: syntax.Problem}
		}
		return syntax
	}
	for _, file := range p.absentFiles {
		if strings.Contains(err.Error(), "file does not exist") && strings.Contains(err.Error(), path.Base(file.name)) {
			return &manifest.Error{Position: file.Position, Err: errors.Join(err, ErrUnreadableFile), Problem: "it names a file that does not exist: " + file.name}
		}
	}

	problem := "kustomize cannot render it"
	for _, cause := range knownErrors {
		if strings.Contains(err.Error(), cause.text) {
			problem += ": " + cause.explanation
			break
		}
	}
	if m := errorSubject.FindStringSubmatch(err.Error()); m != nil {
		problem += " (" + strings.TrimSpace(m[1]+" "+strings.TrimSuffix(m[2], ".")+m[3]) + ")"
	}
	// The error names the folders on the way to the kustomization that failed.
	at := model.Position{File: path.Dir(p.root.file)}
	for _, l := range p.layers {
		if p.tree.IsFile(l.file) && (l == p.root || strings.Contains(err.Error(), "'/"+path.Dir(l.file)+"'")) {
			at = model.Position{File: l.file, Line: 1}
		}
	}
	return &manifest.Error{Position: at, Err: err, Problem: problem + "; run `kustomize build` for its full message, which may contain secrets"}
}

func (p *Plan) syntaxError() *manifest.Error {
	for _, name := range p.documents() {
		f := p.store.File(p.tree, name)
		if f.Err != nil {
			return f.Err
		}
		for _, o := range f.Objects {
			if len(o.Duplicates) > 0 {
				return manifest.Errorf(o.Duplicates[0].Second, "a key appears twice in one map, first in line %d", o.Duplicates[0].First.Line)
			}
		}
	}
	return nil
}
