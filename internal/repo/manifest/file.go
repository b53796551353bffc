// Package manifest has what the stages that render a repository share: the kinds that they know, parsed
// files, and errors with positions.
package manifest

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// File is a parsed YAML or JSON file.
type File struct {
	// Objects has the objects of the kinds that rules read. They have no default namespace yet.
	Objects []*model.Object
	// Other has the documents that are not Kubernetes objects, such as Helm values and JSON patches,
	// and kustomize's configuration.
	Other []model.Value
	// Complete lists the kinds and namespaces that a typed list, such as a MachineList, holds in full.
	Complete []model.Reference
	Content  Content
	Stats    model.ReadStats
	// Err is the first syntax error. Relevant is true if a document with an error mentions a kind that
	// rules read. Unsafe is true if the file exceeds a limit, and must not be given to another parser.
	Err              *Error
	Relevant, Unsafe bool
	// Encrypted is true if SOPS encrypted the kind of an object.
	Encrypted bool
	// Template is true if the text has Go or Jinja template delimiters.
	Template bool
	// Ytt is true if the text has YttMarker.
	Ytt bool
	// SkipRendering is true if the text has Argo CD's marker for files to skip.
	SkipRendering bool

	skipped []Skipped
	// text is kept only for the files that Text is usually asked for.
	text string
}

// YttMarker starts the comments that hold the code of Carvel's ytt.
const YttMarker = "#@"

var yttCode = regexp.MustCompile(`(?:^|\s)#@(?: |[a-z]+/)`)

// HasYttCode reports whether a text has a statement or annotation of ytt. A shell's ${#@} is neither.
func HasYttCode(text []byte) bool {
	return bytes.Contains(text, []byte(YttMarker)) && yttCode.Match(text)
}

// Parser parses a text that starts at the given line.
type Parser func(name string, text []byte, line int) *File

// WithoutPositions is the line of a generated text, to which no finding can point.
const WithoutPositions = 0

// Store caches parsed files by name and content, so that revisions share them.
type Store struct {
	Parse Parser
	files Memo[[2]string, *File]
}

// File returns a parsed file of a revision.
func (s *Store) File(t *revision.Tree, name string) *File {
	return s.files.Get([2]string{name, t.ID(name)}, func() *File {
		text, err := t.ReadFile(name)
		if err != nil {
			return &File{Err: Errorf(model.Position{File: name}, "%v", errors.Unwrap(err)), Relevant: true}
		}
		file := s.Parse(name, text, 1)
		if len(text) <= maxKeptText && (file.Content.Has(Clusters) || len(file.Other) > 0) {
			file.text = string(text)
		}
		return file
	})
}

const maxKeptText = 4 << 10

// Text returns the text of a YAML file, or "" if it cannot be read. Small files with a Cluster or a
// kustomization are not read again, because an edit of one Cluster makes --changed-only search them all.
func Text(s *Store, t *revision.Tree, name string) string {
	if kept := s.File(t, name).text; kept != "" {
		return kept
	}
	text, _ := t.ReadFile(name)
	return string(text)
}

// Document returns the first document of a file that is not a Kubernetes object.
func (f *File) Document() model.Value {
	if len(f.Other) == 0 {
		return model.Value{}
	}
	return LastKeyWins(f.Other[0])
}

// Error is a problem at a position in a manifest, a kustomization or a chart. Its text never quotes a
// value.
type Error struct {
	model.Position
	Problem string
	// Err is the cause, for errors.Is. Its text may hold secrets and is not shown.
	Err error
}

// Errorf makes an Error.
func Errorf(at model.Position, format string, args ...any) *Error {
	return &Error{Position: at, Problem: fmt.Sprintf(format, args...)}
}

func (e *Error) Error() string {
	at := e.File
	if at == "-" {
		at = "standard input"
	}
	for _, n := range []int{e.Line, e.Column} {
		if n > 0 {
			at += ":" + strconv.Itoa(n)
		}
	}
	if e.Template != "" && e.Template != e.File {
		at += " (" + e.Template + ")"
	}
	if at == "" {
		return e.Problem
	}
	return at + ": " + e.Problem
}

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// At returns the position of a value in a file.
func At(file string, v model.Value) model.Position {
	return model.Position{File: file, Line: v.Line(), Column: v.Column()}
}
