package helm

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"path"
	"strings"

	"helm.sh/helm/v4/pkg/chart/loader/archive"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/ignore"
)

// loadPath loads a chart folder or archive with its vendored subcharts. Like Helm, it skips the files of
// a folder that .helmignore lists.
func (l *chartLoader) loadPath(ctx context.Context, name string) (*chart.Chart, error) {
	info, err := fs.Stat(l.fsys, name)
	if err != nil {
		return nil, fileError(name, err)
	}
	if !info.IsDir() {
		data, err := l.readFile(name, info)
		if err != nil {
			return nil, err
		}
		c, err := l.loadArchive(data, "")
		return c, inFile(name, err)
	}
	if _, err := fs.Stat(l.fsys, path.Join(name, "Chart.yaml")); err != nil {
		return nil, fileError(path.Join(name, "Chart.yaml"), err)
	}
	rules, err := l.ignoreRules(path.Join(name, ignore.HelmIgnore))
	if err != nil {
		return nil, err
	}
	files, err := l.readFolder(ctx, name, "", rules)
	if err != nil {
		return nil, err
	}
	return l.assemble(files, func(string) string { return name })
}

func (l *chartLoader) ignoreRules(name string) (ignoreRules, error) {
	var data []byte
	info, err := fs.Stat(l.fsys, name)
	if err == nil {
		data, err = l.readFile(name, info)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fileError(name, err)
	}
	if _, err := ignore.Parse(bytes.NewReader(data)); err != nil {
		return nil, fileError(name, err)
	}
	return parseIgnoreRules(string(data)), nil
}

func (l *chartLoader) readFile(name string, info fs.FileInfo) ([]byte, error) {
	if !info.Mode().IsRegular() {
		return nil, NewFault(name, "not a regular file")
	}
	if err := l.addToSize(name, info.Size()); err != nil {
		return nil, err
	}
	data, err := fs.ReadFile(l.fsys, name)
	if err != nil {
		return nil, fileError(name, err)
	}
	const byteOrderMark = "\xef\xbb\xbf"
	return bytes.TrimPrefix(data, []byte(byteOrderMark)), nil
}

func (l *chartLoader) readFolder(ctx context.Context, root, sub string, rules ignoreRules) ([]*archive.BufferedFile, error) {
	dir := path.Join(root, sub)
	if strings.Count(sub, "/") >= maxFolderDepth {
		return nil, limitError(dir, "folders nest more than %d deep; look for a symbolic link to a parent folder", maxFolderDepth)
	}
	if err := errors.Join(ctx.Err(), l.addToSize(dir, 0)); err != nil {
		return nil, err
	}
	entries, err := fs.ReadDir(l.fsys, dir)
	if err != nil {
		return nil, fileError(dir, err)
	}
	var files []*archive.BufferedFile
	for _, entry := range entries {
		name, full := path.Join(sub, entry.Name()), path.Join(dir, entry.Name())
		// Decide before Stat where possible, so that an ignored file is no input of the chart.
		if entry.Name() == ".git" || rules.ignore(name, entry.IsDir()) {
			continue
		}
		info, err := fs.Stat(l.fsys, full)
		switch {
		case err != nil:
			return nil, fileError(full, err)
		case rules.ignore(name, info.IsDir()):
			continue
		case info.IsDir():
			nested, err := l.readFolder(ctx, root, name, rules)
			if err != nil {
				return nil, err
			}
			files = append(files, nested...)
		default:
			data, err := l.readFile(full, info)
			if err != nil {
				return nil, err
			}
			files = append(files, &archive.BufferedFile{Name: name, Data: data})
		}
	}
	return files, nil
}

// loadArchive reports the files of an archive as if it were unpacked in parent.
func (l *chartLoader) loadArchive(data []byte, parent string) (*chart.Chart, error) {
	files, err := archive.LoadArchiveFiles(bytes.NewReader(data))
	if err != nil {
		return nil, NewFault("", "cannot read the chart archive: "+err.Error())
	}
	for _, f := range files {
		if err := l.addToSize("", int64(len(f.Data))); err != nil {
			return nil, err
		}
	}
	return l.assemble(files, func(name string) string { return path.Join(parent, name) })
}
