package workload

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"regexp"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// readDump reads the saved output of `kubectl get` for a workload cluster, as named by
// --workload CLUSTER=PATH. Text and gzip are streamed. Folders, globs and archives are read into memory.
func (r *Reader) readDump(ctx context.Context, d *dumpReader) (*workloadcluster.Cluster, error) {
	name := d.path
	_, alreadyOpened := r.opened.LoadOrStore(name, true)
	if name == stdin {
		if alreadyOpened {
			return nil, errStdinTaken
		}
		d.path = "standard input"
		return d.read(ctx, r.options.Stdin)
	}
	if info, err := os.Stat(name); err != nil || info.IsDir() {
		return d.loadInMemory(ctx, source.Options{Filenames: []string{name}, Recursive: true})
	}

	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()

	stop := context.AfterFunc(ctx, func() { _ = file.Close() })
	defer stop()
	return d.read(ctx, file)
}

const (
	stdin = "-"
	// maxUnzipped stops a gzip bomb.
	maxUnzipped = 4 << 30
)

var (
	objectStart = regexp.MustCompile(`^\s*\{\s*"`)
	arrayStart  = regexp.MustCompile(`^\s*\[\s*\{\s*"`)

	errStdinTaken = errors.New("standard input is not available for this dump: write it to a file")
)

// checkDump checks that a dump exists. It does not open the file, which may be a pipe.
func (r *Reader) checkDump(name string) error {
	if name == stdin {
		if r.options.Stdin == nil {
			return errStdinTaken
		}
		return nil
	}

	_, err := os.Stat(name)
	failed, ok := errors.AsType[*fs.PathError](err)
	if !ok {
		return err
	}
	if matches, _ := doublestar.FilepathGlob(name); len(matches) > 0 {
		return nil
	}
	return fmt.Errorf("%w: %s, or name a context as context:NAME", failed.Err, dumpRemedy)
}

// ProbeUnread returns an error if a dump that the run did not need is unreadable or empty. Otherwise a
// CI job whose kubectl step fails would pass until the day that a change drains that cluster's nodes.
func (r *Reader) ProbeUnread(ctx context.Context) error {
	for _, name := range r.Names() {
		from := r.origins[name]
		isDump := from.path != "" // Otherwise it is a kubeconfig context.
		if _, opened := r.opened.Load(from.path); opened || !isDump {
			continue
		}

		// Stopping early is itself signalled by an error, so only the count tells success from failure.
		d := newDumpReader(from.path)
		d.stopAtFirstObject = true
		if _, err := r.readDump(ctx, d); d.objectCount == 0 {
			return fmt.Errorf("--workload %s: %w", from.value, err)
		}
	}
	return nil
}

func (d *dumpReader) read(ctx context.Context, content io.Reader) (*workloadcluster.Cluster, error) {
	in := bufio.NewReaderSize(content, 1<<16)
	if hasMagic(in, 0, "\x1f\x8b") { // These bytes begin a gzip file.
		unzipped, err := gzip.NewReader(in)
		if err != nil {
			return nil, d.errorAt(1, err.Error())
		}
		// Unlike io.LimitReader, this one fails at its limit.
		in = bufio.NewReaderSize(http.MaxBytesReader(nil, unzipped, maxUnzipped), 1<<16)
	}
	isZipOrTar := hasMagic(in, 0, "PK\x03\x04") || hasMagic(in, 257, "ustar")
	if isZipOrTar {
		return d.loadInMemory(ctx, source.Options{Filenames: []string{stdin}, Stdin: in})
	}

	err := d.readText(in)
	switch {
	case errors.Is(err, inputfile.ErrErrorMessage):
		return nil, d.errorAt(1, "it holds the error message of a command")
	case errors.As(err, new(*http.MaxBytesError)):
		return nil, d.errorAt(1, "it unpacks to more than 4 GiB")
	case errors.Is(err, io.ErrUnexpectedEOF):
		return nil, d.errorAt(1, "the file is cut off")
	case err != nil:
		return nil, err
	}
	return d.cluster()
}

func hasMagic(in *bufio.Reader, offset int, magic string) bool {
	head, err := in.Peek(offset + len(magic))
	return err == nil && string(head[offset:]) == magic
}

// readText skips leading empty lines, and reads the rest as JSON or YAML, by how it begins.
func (d *dumpReader) readText(content io.Reader) error {
	text, err := inputfile.Decode(content)
	if err != nil {
		return err
	}

	in := bufio.NewReader(text)
	for line := 1; ; line++ {
		start, _ := in.Peek(256) // a short file is fine, and the next read repeats any other error
		switch {
		case bytes.HasPrefix(start, []byte("\n")): // Decode has replaced each warning of kubectl with an empty line.
		case objectStart.Match(start):
			return d.readJSON(in, line, listDepth)
		case arrayStart.Match(start):
			return d.readJSON(in, line, arrayDepth)
		default:
			return d.readYAML(in, line)
		}
		if _, err := in.Discard(1); err != nil {
			return err
		}
	}
}

func (d *dumpReader) loadInMemory(ctx context.Context, files source.Options) (*workloadcluster.Cluster, error) {
	files.Inputs = new(coverage.Inputs) // makes Documents skip kubectl's warnings
	documents, err := source.Documents(ctx, files)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", d.path, err)
	}

	for _, document := range documents {
		if err := d.addDocument(document.Value); err != nil && !errors.Is(err, errNoObject) {
			d.path = document.File
			return nil, d.errorAt(document.Line(), err.Error())
		}
	}
	return d.cluster()
}

func (d *dumpReader) cluster() (*workloadcluster.Cluster, error) {
	if d.objectCount == 0 {
		return nil, d.errorAt(1, "the dump is empty, probably because the kubectl command that wrote it failed")
	}
	c := d.builder.Cluster()
	c.Dumped = true
	return c, nil
}
