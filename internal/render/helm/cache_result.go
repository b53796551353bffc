package helm

import (
	"errors"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// cachedResult is what Chart.Render or Chart.renderUntraced returns.
type cachedResult struct {
	output       *Output
	lacksLookups map[string]bool
	err          error
}

func (r cachedResult) isOutputOrFault() bool {
	_, isFault := AsFault(r.err)
	return r.err == nil || isFault
}

// clone shares nothing that can be modified, because callers edit the output and the errors.
func (r cachedResult) clone() cachedResult {
	if both, ok := errors.AsType[*UntracedError](r.err); ok {
		r.err = &UntracedError{WithStandIns: new(*both.WithStandIns), Limit: new(*both.Limit)}
	} else if fault, ok := AsFault(r.err); ok {
		r.err = new(*fault)
	}
	if r.output != nil {
		r.output = new(cloneOutput(*r.output))
	}
	r.lacksLookups = maps.Clone(r.lacksLookups)
	return r
}

func cloneOutput(o Output) Output {
	o.Manifests = cloneEach(o.Manifests, cloneManifest)
	o.Empty, o.Credentials, o.Unanswered = slices.Clone(o.Empty), slices.Clone(o.Credentials), slices.Clone(o.Unanswered)
	return o
}

func cloneManifest(m Manifest) Manifest {
	m.Text, m.RandomVariant = slices.Clone(m.Text), slices.Clone(m.RandomVariant)
	m.Documents = cloneEach(m.Documents, cloneDocument)
	return m
}

func cloneDocument(d partial.Document) partial.Document {
	d.Types, d.Items = cloneTypes(d.Types), cloneTypes(d.Items)
	d.Guard, d.Fields = cloneField(d.Guard), cloneEach(d.Fields, cloneField)
	return d
}

func cloneTypes(t partial.Types) partial.Types {
	t.APIVersions, t.Kinds = slices.Clone(t.APIVersions), slices.Clone(t.Kinds)
	return t
}

func cloneField(f partial.Field) partial.Field {
	f.Path = slices.Clone(f.Path)
	return f
}

// cloneEach keeps nil and empty apart, since they mean different things in a Manifest.
func cloneEach[T any](items []T, clone func(T) T) []T {
	cloned := slices.Clone(items)
	for i, item := range cloned {
		cloned[i] = clone(item)
	}
	return cloned
}

// size estimates the bytes of a result.
func (r cachedResult) size() int {
	const bytesPerEntry, bytesPerStruct = 512, 128
	size := bytesPerEntry
	if r.err != nil {
		return size + len(r.err.Error())
	}
	size += sizeOfTexts(r.output.Empty...) + sizeOfTexts(r.output.Credentials...)
	for _, m := range r.output.Manifests {
		size += bytesPerStruct + len(m.Text) + len(m.RandomVariant)
		for _, d := range m.Documents {
			size += bytesPerEntry + len(d.Text)
			for _, f := range d.Fields {
				size += bytesPerStruct + len(f.Token) + len(f.Layout) + sizeOfTexts(f.Path...)
			}
		}
	}
	return size
}

func sizeOfTexts(texts ...string) (size int) {
	const bytesPerHeader = 16
	for _, text := range texts {
		size += bytesPerHeader + len(text)
	}
	return size
}
