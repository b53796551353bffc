package checkrun

import (
	"context"
	"errors"
	"io/fs"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// This file reads the files of --lookup and of the setting lookup, which answer Helm's lookup function.

// lookupSetting names the setting in errors.
const lookupSetting = "the setting lookup"

func lookupPaths(s *config.Loaded) []string { return lists.Map(s.Lookup, s.Path) }

// lookupAt reads the files at a revision ("" for the work tree). The setting comes from the base, so that
// a change cannot supply its own answers.
func (r reader) lookupAt(ctx context.Context, ref string) ([]render.File, error) {
	var files []render.File
	for _, name := range r.Input.Lookup {
		file, err := readLookupFile(ctx, ref, "--lookup", name, r.pipedFiles)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}

	p := r.Policy
	for _, name := range lookupPaths(p.base) {
		file, err := readLookupFile(ctx, ref, lookupSetting, name, r.pipedFiles)
		isRemoved := !slices.Contains(lookupPaths(p.revisions.Current), name)
		switch {
		case err == nil:
			files = append(files, file)
		case p.baseRef != "" && errors.Is(err, fs.ErrNotExist):
			// The change may remove the file with the setting.
		case isRemoved:
			// The change may repair a setting that names the wrong file.
			p.revisions.WarnOfSkipped("an entry of lookup", err)
		default:
			return nil, err
		}
	}
	return files, nil
}

// readLookupFile reads one file at a revision ("" for the work tree). origin is the flag or setting that
// names it. Invalid content is an error only in the work tree, so that a change can repair it.
func readLookupFile(ctx context.Context, ref, origin, name string, pipes pipedFiles) (render.File, error) {
	files, err := filesAt(ctx, ref, origin, []string{name}, pipes)
	if err != nil {
		return render.File{}, err
	}

	file := files[0]
	if err := decodeLookup(&file); err != nil && ref == "" {
		return render.File{}, err
	}
	return file, nil
}

// decodeLookup validates a --lookup file. It converts an encoding such as UTF-16 only if the file is invalid
// as saved, because approvals store a digest of its bytes.
func decodeLookup(f *render.File) error {
	if chart.CheckLookup(*f) == nil {
		return nil
	}
	text, err := inputfile.Text(f.Name, f.Text)
	if err != nil {
		return err
	}
	f.Text = text
	return chart.CheckLookup(*f)
}
