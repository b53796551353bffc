package checkrun

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// workTreeRef stands for the work tree where a git revision is expected.
const workTreeRef = ""

// inputAt tells the pipeline what to render for one side of a change: the manifests in files, with the
// --values files, the --lookup files and the setting releases as they are in the git revision ref.
func (r reader) inputAt(ctx context.Context, files source.Options, ref string) (in pipeline.Input, err error) {
	_, in = files.Pipeline()
	if in.Values, err = valuesAt(ctx, ref, r.Input.Values, r.pipedFiles); err != nil {
		return in, err
	}
	if in.Lookup, err = r.lookupAt(ctx, ref); err != nil {
		return in, err
	}
	in.Releases, err = releasesAt(ctx, r.Policy.revisions, ref)
	return in, err
}

// revisionInput is inputAt for a base revision. It also takes the values of ${NAME} variables from that
// revision, and allows downloads from the hosts that it uses.
func (r reader) revisionInput(ctx context.Context, ref string) (in pipeline.Input, err error) {
	files := r.sourceOptions()
	if files.Variables, err = r.variablesAt(ctx, ref); err != nil {
		return in, err
	}
	in, err = r.inputAt(ctx, files, ref)
	in.NoteURL = r.trustURL
	return in, err
}

func (r reader) variablesAt(ctx context.Context, ref string) (*source.Variables, error) {
	return r.Input.Placeholders.ValuesAt(ctx, r.Policy.revisions, ref, r.Input.Files.Variables)
}

// valuesAt reads the --values files of a revision. It converts UTF-16 files to UTF-8, and leaves others
// byte for byte, since stored approvals contain digests of those bytes.
func valuesAt(ctx context.Context, ref string, names []string, pipes pipedFiles) ([]render.File, error) {
	files, err := filesAt(ctx, ref, "--values", names, pipes)
	if err != nil {
		return nil, err
	}

	for i, f := range files {
		if !inputfile.IsUTF16(f.Text) {
			continue
		}
		// A damaged file of the base stays as it is, so that a change which repairs it can pass.
		text, err := inputfile.Text(f.Name, f.Text)
		if err == nil {
			files[i].Text = text
		} else if ref == workTreeRef {
			return nil, fmt.Errorf("--values: %w", err)
		}
	}
	return files, nil
}

// filesAt reads files at a revision. flag names them in errors.
func filesAt(ctx context.Context, ref, flag string, names []string, pipes pipedFiles) ([]render.File, error) {
	var files []render.File
	for _, name := range names {
		text, err := fileAt(ctx, ref, name, pipes)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", flag, err)
		}
		files = append(files, render.File{Name: filepath.ToSlash(filepath.Clean(name)), Text: text})
	}
	return files, nil
}

// fileAt reads a file such as Helm values, which the base revision may lack.
func fileAt(ctx context.Context, ref, name string, pipes pipedFiles) ([]byte, error) {
	if read, isPiped := pipes[name]; isPiped {
		return read()
	}
	if ref == workTreeRef {
		return readWorkTreeFile(name)
	}

	text, err := source.ReadFile(ctx, ref, name)
	switch {
	case err == nil:
		return text, nil
	case source.Tracked(ctx, name):
		return text, nil // The change adds the file, so it counts as empty in the base.
	}
	return workdir.ReadWorkTree(name) // An untracked file is the same for both sides.
}

func readWorkTreeFile(name string) ([]byte, error) {
	text, err := workdir.ReadWorkTree(name)
	if err == nil {
		_, err = inputfile.Text(name, text) // only validates the encoding, since the bytes must not change
	}
	return text, err
}
