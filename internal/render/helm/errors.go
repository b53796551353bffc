package helm

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"helm.sh/helm/v4/pkg/chart/loader/archive"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The causes of the errors that say why a chart cannot be loaded or rendered.
var (
	// ErrChart is in the chain of all of them.
	ErrChart = errors.New("the chart is faulty")
	// ErrMissingValues says that other values may render: after `required`, `fail`,
	// a schema violation or the use of a nil value.
	ErrMissingValues = fmt.Errorf("%w: it needs other values", ErrChart)
	// ErrLimit says that the chart exceeds a limit on time, size or nesting.
	ErrLimit = fmt.Errorf("%w: it exceeds a limit", ErrChart)
)

// UntracedError says that a chart fails with stand-ins for its unknown inputs, and that the evaluator reached
// a limit before it could tell whether the chart fails with the real inputs too.
type UntracedError struct {
	WithStandIns, Limit *manifest.Error
}

func (e *UntracedError) Error() string { return e.Limit.Error() }

// Unwrap returns Helm's error, which decides whether other values may render.
func (e *UntracedError) Unwrap() error { return e.WithStandIns }

// IsLimit reports whether a render ended at a limit of the sandbox or of the evaluator.
func IsLimit(err error) bool {
	_, isUntraced := errors.AsType[*UntracedError](err)
	return isUntraced || errors.Is(err, ErrLimit)
}

// NewFault reports a problem of a file of a chart.
func NewFault(file, problem string) *manifest.Error {
	return &manifest.Error{Position: model.Position{File: file}, Problem: problem, Err: ErrChart}
}

// AsFault finds the fault of a chart in the chain of an error.
func AsFault(err error) (*manifest.Error, bool) {
	e, ok := errors.AsType[*manifest.Error](err)
	if !ok || !errors.Is(e, ErrChart) {
		return nil, false
	}
	return e, true
}

func limitError(file, format string, args ...any) *manifest.Error {
	e := NewFault(file, fmt.Sprintf(format, args...))
	e.Err = ErrLimit
	return e
}

func sandboxError(err error) error {
	if e, ok := errors.AsType[*manifest.Error](err); ok && errors.Is(e, sandbox.ErrRefused) {
		return &manifest.Error{Position: e.Position, Problem: e.Problem, Err: ErrLimit}
	}
	return err
}

// runError is sandboxError for a run of the templates. Helm has other limits, so the chart may be valid.
func runError(err error) error {
	err = sandboxError(err)
	if e, ok := AsFault(err); ok && errors.Is(e, ErrLimit) {
		e.Problem = "the plugin stopped at one of its own limits: " + e.Problem
	}
	return err
}

// fileError keeps the file system's error in the chain.
func fileError(file string, err error) *manifest.Error {
	if e, ok := AsFault(err); ok {
		return e
	}
	e := NewFault(file, err.Error())
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		e.Problem = path.Err.Error()
	}
	e.Err = errors.Join(ErrChart, err)
	return e
}

// inFile sets the file of a chart error that has none.
func inFile(file string, err error) error {
	if e, ok := AsFault(err); ok && e.File == "" {
		e.File = file
	}
	return err
}

// Helm flattens its errors to text, so positions have to be read back from it.
var (
	// loadFailure matches "cannot load FILE: ... yaml: line LINE: PROBLEM". The line is optional.
	loadFailure = regexp.MustCompile(`(?s)^cannot load (\S+): (?:.*?yaml: line (\d+): )?(.*)`)
	quotedYAML  = regexp.MustCompile("(?s)(, key: |: map\\[|: \\[\\]).*| `.*`| '[^']{2,}'")
)

func loadError(dir string, files []*archive.BufferedFile, err error) *manifest.Error {
	m := loadFailure.FindStringSubmatch(err.Error())
	if m == nil {
		return NewFault(path.Join(dir, "Chart.yaml"), err.Error())
	}
	if i := slices.IndexFunc(files, func(f *archive.BufferedFile) bool { return f.Name == m[1] }); i >= 0 {
		if conflict, found := inputfile.FindConflict(path.Join(dir, m[1]), files[i].Data); found {
			return &manifest.Error{Position: conflict.Position, Problem: conflict.Problem, Err: ErrChart}
		}
	}
	line, _ := strconv.Atoi(m[2])
	return &manifest.Error{Position: model.Position{File: path.Join(dir, m[1]), Line: line}, Problem: yamlProblem(m[3]), Err: ErrChart}
}

// yamlProblem strips the converter's prefixes, and the values that it quotes.
func yamlProblem(message string) string {
	if strings.Contains(message, "into Go value of type map") {
		return "the file must contain a YAML mapping"
	}
	if _, problem, ok := strings.Cut(message, "yaml: "); ok {
		message = problem
	}
	return quotedYAML.ReplaceAllString(message, "")
}
