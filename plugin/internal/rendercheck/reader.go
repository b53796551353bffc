package rendercheck

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Reader reads rendered output and RenderPin files from the working tree, or from Revision if that is set.
type Reader struct {
	Revision string
	// Artifact, if set, is read instead. No path can lead out of it.
	Artifact *revision.Tree
	// Stdin is read for "-". It is nil where a render must be read again later.
	Stdin io.Reader
	// Ignore, Secret and OpenEmbedded come from the command line, and add to a pin's own options.
	Ignore, Secret render.Globs
	OpenEmbedded   bool
	// UnusedTemplates, if set, receives the templates of a chart that no case renders.
	UnusedTemplates func([]string)
	// Dependencies supplies the remote charts that a chart has not vendored. The default is the download cache.
	Dependencies helm.Resolver

	// removedPin, if set, is a pin that the change removes. Deleted values files are read beside it.
	removedPin *PinFile
	// pinWithNewCases, if set, has cases that the base lacks. Their values files are read beside it.
	pinWithNewCases *PinFile
}

// PinnedSide reads the version and the output that the RenderPin file at name points to:
//
//	spec:
//	  versionFrom: {value: 7}
//	  cases:
//	  - name: worker                # one set of inputs
//	    renders: [a.yaml, b.yaml]   # its output, generated twice with different secrets
//
// The renders of a case are merged into one output without the secrets. An unreadable version is recorded in
// the result, for a rule to report, while an unreadable render is an error.
func (r Reader) PinnedSide(ctx context.Context, name string, pin *render.Pin) (*render.Side, error) {
	dir := filepath.Dir(name)
	out, err := r.cases(ctx, dir, pin.Spec)
	if err != nil {
		return nil, err
	}
	if len(out.unusedTemplates) > 0 && r.UnusedTemplates != nil {
		r.UnusedTemplates(out.unusedTemplates)
	}

	outputs := lists.Map(out.cases, func(c render.Case) render.Output {
		output := c.Merge(r.Options(pin.Options()))
		output.ChartFiles, output.ChartSources = out.chartFiles, out.chartSources
		return output
	})
	version, err := r.Version(ctx, dir, name, pin.Spec.VersionFrom)
	return render.NewSide(version, err, outputs), nil
}

// Options returns o with the reader's options added.
func (r Reader) Options(o render.Options) render.Options {
	o.Ignore = append(append(render.Globs{}, o.Ignore...), r.Ignore...)
	o.SecretPaths = append(append(render.Globs{}, o.SecretPaths...), r.Secret...)
	o.OpenEmbedded = o.OpenEmbedded || r.OpenEmbedded
	return o
}

// WithoutFlags returns a reader that hashes output only as its pin says.
func (r Reader) WithoutFlags() Reader {
	r.Ignore = nil
	r.OpenEmbedded = false
	return r
}

// Render reads the documents of one render from a file or folder.
func (r Reader) Render(ctx context.Context, name string) (render.Render, error) {
	if name == "-" && r.Stdin == nil {
		return nil, errors.New("a pin cannot read a render from standard input: write it to a file")
	}
	docs, err := r.documents(ctx, name)
	if err != nil {
		return nil, err
	}

	// A path that a revision lacks is read as empty.
	if len(docs) == 0 && r.Revision != "" {
		if _, err := r.readFile(ctx, name); err != nil {
			return nil, fmt.Errorf("%s is %w", name, errNotCommitted)
		}
	}

	out := make(render.Render, 0, len(docs))
	for _, d := range docs {
		document, err := render.NewDocument(d.File, d.Value)
		if err != nil {
			return nil, err
		}
		document.FirstLine = d.FirstLine
		out = append(out, document)
	}
	return out, nil
}

// Pin reads a pin file.
func (r Reader) Pin(ctx context.Context, name string) (*render.Pin, error) {
	data, err := r.readFile(ctx, name)
	if err != nil {
		return nil, err
	}
	return ParsePin(name, data)
}

// rendered holds the renders of each case of a pin.
type rendered struct {
	cases []render.Case
	// unusedTemplates are the templates of a chart that no case renders.
	unusedTemplates []string
	// chartFiles has the digests of a chart's files, by path.
	chartFiles map[string]string
	// chartSources has their texts.
	chartSources map[string]render.SourceFile
}

func (r Reader) cases(ctx context.Context, dir string, spec render.PinSpec) (rendered, error) {
	if spec.Chart != nil {
		return r.chartCases(ctx, dir, spec)
	}

	var cases []render.Case
	for _, c := range spec.Cases {
		renderCase := render.Case{Name: c.Name}
		for _, file := range c.Renders {
			docs, err := r.Render(ctx, filepath.Join(dir, file))
			if err != nil {
				return rendered{}, fmt.Errorf("case %s: %w", c.Name, err)
			}
			if err := r.AddRender(ctx, &renderCase, filepath.Join(dir, file), docs); err != nil {
				return rendered{}, fmt.Errorf("case %s: %w", c.Name, err)
			}
		}
		cases = append(cases, renderCase)
	}
	return rendered{cases: cases}, nil
}

// Version reads the version that a pin declares.
func (r Reader) Version(ctx context.Context, dir, pinFile string, from render.VersionFrom) (render.Version, error) {
	switch {
	case !from.Value.IsZero():
		version, err := render.VersionOf(pinFile, model.NewValue(&from.Value))
		if err != nil {
			err = fmt.Errorf("%s:%d:%d: spec.versionFrom.value: %w", pinFile, from.Value.Line, from.Value.Column, err)
		}
		return version, err
	case from.GoConst != nil:
		name := filepath.Join(dir, from.GoConst.File)
		src, err := r.readFile(ctx, name)
		if err != nil {
			return render.Version{}, err
		}
		return render.GoConst(name, src, from.GoConst.Name)
	}
	return r.fieldVersion(ctx, filepath.Join(dir, from.Field.File), from.Field.Path)
}

func (r Reader) fieldVersion(ctx context.Context, name, field string) (render.Version, error) {
	path, err := render.ParseFieldPath(field)
	if err != nil {
		return render.Version{}, err
	}

	data, err := r.readFile(ctx, name)
	if err != nil {
		return render.Version{}, err
	}
	docs, err := render.ParseRender(name, data)
	if err != nil {
		return render.Version{}, err
	}

	fields := lists.Map(docs, func(d render.Document) model.Value { return path.In(d.Root) })
	found := lists.Filter(fields, model.Value.Present)
	if len(found) != 1 {
		return render.Version{}, fmt.Errorf("%s: %d documents have the field %s; exactly one must", name, len(found), field)
	}

	version, err := render.VersionOf(name, found[0])
	if err != nil {
		return render.Version{}, fmt.Errorf("%s:%d:%d: %s: %w", name, version.Line, version.Column, field, err)
	}
	return version, nil
}
