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
	// kinds reports whether the objects of a kind are wanted. If it is nil, all are.
	kinds        func(model.GroupKind) bool
	machineKinds kinds.Set
	limits       Limits
	// scanners keeps buffers between calls, since a repository has many small files.
	scanners sync.Pool
}

func newFileParser(wanted func(model.GroupKind) bool, machineKinds kinds.Set, limits Limits) manifest.Parser {
	if wanted != nil {
		wanted = memoizeKinds(wanted)
	}
	return (&fileParser{kinds: wanted, machineKinds: machineKinds, limits: input.WithDefaults(limits)}).parse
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
	if line > 0 && p.needsStream(name, text) { // Only a text from a file has a line.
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
	hasYttCode := f.Ytt && manifest.HasYttCode(text)
	take := func(d yamlscan.Document) {
		d.HasYttCode = hasYttCode // The annotation of an overlay stands before its document.
		p.addDocument(f, name, index, d)
		index++
	}
	fail := func(err error, broken []byte) {
		skipsKind := input.Unwanted(p.kinds)
		mentionsWantedKind := input.Mentions(broken, skipsKind)
		recordError(f, name, err, mentionsWantedKind)
	}
	scanner.Scan(name, text, line, take, fail)
}

// needsStream is true for archives, other encodings, and texts that are too long to parse at once.
func (p *fileParser) needsStream(name string, text []byte) bool {
	return !files.IsText(name, text) || int64(len(text)) > p.limits.ParseBytes
}

// parseAsStream has three stages: the reader unpacks and decodes the text, the stream parses it, and the
// merger delivers the documents in order.
func (p *fileParser) parseAsStream(f *manifest.File, name string, text []byte) {
	merger := &yamlscan.Merger{Document: func(file string, index int, d yamlscan.Document) error {
		p.addDocument(f, file, index, d)
		return nil
	}}
	stream := yamlscan.NewStream(yamlscan.Options{Limits: p.limits, Workers: 1, Objects: true, Drop: input.UnwantedUnlessWrapping(p.kinds, p.machineKinds)})
	reader := files.NewReader(files.Options{Limits: p.limits, Objects: true, Verbatim: true}, stream)

	send := func(ctx context.Context) error { return reader.ReadMemory(ctx, name, text) }
	if err := stream.Run(context.Background(), send, merger); err != nil {
		recordError(f, name, err, alwaysRelevant)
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

	// The collector unpacks lists, and keeps the wanted kinds. The file notes the names of the others.
	c := collector{kinds: p.kinds, machineKinds: p.machineKinds, hasYttCode: d.HasYttCode, origin: model.Origin{File: name, Document: index, Template: d.Template}}
	c.skip = func(o *model.Object) { manifest.Skip(f, o) }
	c.addDocument(d)
	if c.err != nil {
		recordError(f, name, c.err, alwaysRelevant)
	}
	if c.out.stats.Documents <= 0 { // It is no manifest.
		f.Other = append(f.Other, d.Value)
	}

	f.Content |= c.out.damaged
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
	return o.GroupKind() == model.CRDKind && kinds.DescribesMachines(model.GroupKind{Group: o.Find("spec", "group").Text()})
}

const alwaysRelevant = true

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
