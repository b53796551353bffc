package source

import (
	"bytes"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// fileParser parses whole files in memory for package pipeline, which renders a repository.
type fileParser struct {
	kinds  func(model.GroupKind) bool
	limits Limits
	// scanners keeps buffers between calls, since a repository has many small files.
	scanners sync.Pool
}

func newFileParser(kinds func(model.GroupKind) bool, limits Limits) manifest.Parser {
	if kinds != nil {
		kinds = memoizeKinds(kinds)
	}
	return (&fileParser{kinds: kinds, limits: input.WithDefaults(limits)}).parse
}

var aliasToken = regexp.MustCompile(`(?m)(^|[\s,\[{])\*[\w-]`)

// unsafeAliasCount is the number of YAML aliases from which a broken file may be an alias bomb. Fewer
// can expand a text only some thousand times.
const unsafeAliasCount = 20

// parse implements manifest.Parser. The text begins at the given line of its file; 0 means the output of
// Helm or kustomize. Errors are stored in the result, because a broken file matters only if it is used.
func (p *fileParser) parse(name string, text []byte, line int) *manifest.File {
	f := &manifest.File{
		Encrypted:     bytes.Contains(text, []byte("kind: "+manifest.CiphertextPrefix)),
		Ytt:           bytes.Contains(text, []byte(manifest.YttMarker)),
		SkipRendering: bytes.Contains(text, []byte("+argocd:skip-file-rendering")),
	}
	if isFromFile := line > 0; isFromFile && (!files.IsText(name, text) || int64(len(text)) > p.limits.ParseBytes) {
		p.parseAsStream(f, name, text)
	} else {
		p.parseDocuments(f, name, text, line)
	}
	if f.Err == nil {
		f.Stats.Files = 1
		return f
	}
	describeBrokenFile(f, text)
	return f
}

// describeBrokenFile guesses from a text that does not parse what it would contain, whether it is a
// template, and whether it is unsafe to pass to another parser.
func describeBrokenFile(f *manifest.File, text []byte) {
	f.Stats.SkippedFiles = 1
	f.Content |= manifest.ContentMentionedIn(string(text))
	f.Template = bytes.Contains(text, []byte("{{")) || bytes.Contains(text, []byte("{%")) || yamlscan.HasLoneVariable(text)
	f.Unsafe = f.Unsafe || len(aliasToken.FindAllIndex(text, unsafeAliasCount)) == unsafeAliasCount
}

func (p *fileParser) parseDocuments(f *manifest.File, name string, text []byte, line int) {
	scanner, ok := p.scanners.Get().(*yamlscan.Scanner)
	if !ok {
		scanner = yamlscan.NewScanner(p.limits)
	}
	defer p.scanners.Put(scanner)

	index := 0
	take := func(d yamlscan.Document) {
		p.addDocument(f, name, index, d)
		index++
	}
	fail := func(err error, broken []byte) {
		recordError(f, name, err, input.Mentions(broken, input.Unwanted(p.kinds)))
	}
	scanner.Scan(name, text, line, take, fail)
}

// parseAsStream reads archives, other encodings and lists that are too long to parse at once.
func (p *fileParser) parseAsStream(f *manifest.File, name string, text []byte) {
	m := &yamlscan.Merger{Document: func(file string, index int, d yamlscan.Document) error {
		p.addDocument(f, file, index, d)
		return nil
	}}
	stream := yamlscan.NewStream(yamlscan.Options{Limits: p.limits, Workers: 1, Objects: true, Drop: input.Unwanted(p.kinds)})
	r := files.NewReader(files.Options{Limits: p.limits, Objects: true, Verbatim: true}, stream)

	send := func(ctx context.Context) error { return r.ReadMemory(ctx, name, text) }
	if err := stream.Run(context.Background(), send, m); err != nil {
		recordError(f, name, err, true)
	}
}

// kustomizeGroups are those of documents that configure kustomize and reach no cluster.
var kustomizeGroups = []string{"kustomize.config.k8s.io", "builtin", "viaduct.ai"}

// addDocument adds a document's Kubernetes objects to f.Objects, and other YAML, such as Helm values, to
// f.Other. The bit set f.Content summarizes the objects, for example whether any describes machines.
func (p *fileParser) addDocument(f *manifest.File, name string, index int, d yamlscan.Document) {
	if group, _, _ := strings.Cut(d.Find("apiVersion").Text(), "/"); slices.Contains(kustomizeGroups, group) {
		f.Other = append(f.Other, d.Value)
		f.Stats.Documents++
		return
	}
	c := collector{kinds: p.kinds, origin: model.Origin{File: name, Document: index, Template: d.Template}}
	c.skip = func(o *model.Object) { manifest.Skip(f, o) }
	c.addDocument(d)
	if c.err != nil {
		recordError(f, name, c.err, true)
	}
	if isManifest := c.out.stats.Documents > 0; !isManifest {
		f.Other = append(f.Other, d.Value)
	}

	f.Stats.Add(c.out.stats)
	for _, o := range c.out.objects {
		f.Objects = append(f.Objects, o)
		f.Content |= manifest.ContentOf(o.GroupKind())
		if isMachineCRD(o) {
			f.Content |= manifest.Machines
		}
	}
	// A typed list, such as a NodePoolList, has all objects of its kind in their namespaces.
	for _, s := range c.out.complete {
		f.Complete = append(f.Complete, model.Reference{GroupKind: s.GroupKind, Namespace: s.namespace})
	}
}

func isMachineCRD(o *model.Object) bool {
	return o.GroupKind() == manifest.CRD && kinds.DescribesMachines(model.GroupKind{Group: o.Find("spec", "group").Text()})
}

// recordError keeps one error for a file: the first relevant one, or else the first of all. An error is
// relevant if the broken text may have an object of a wanted kind.
func recordError(f *manifest.File, name string, err error, isRelevant bool) {
	isFirstRelevant := isRelevant && !f.Relevant
	if known, ok := errors.AsType[*Error](input.FileError(name, err)); ok && (f.Err == nil || isFirstRelevant) {
		f.Err = &manifest.Error{Position: known.Position, Problem: known.Problem, Err: known.Err}
	}
	f.Relevant = f.Relevant || isRelevant
	f.Unsafe = f.Unsafe || errors.Is(err, ErrLimit)
}
