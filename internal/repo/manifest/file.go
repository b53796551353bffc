// Package manifest holds what the stages of the repository pipeline share: the kinds
// that they know, parsed files, and errors with positions.
package manifest

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// File is a parsed YAML or JSON file.
type File struct {
	// Objects are those of the kinds that matter. They have no default namespace yet.
	Objects []*model.Object
	// Other are the documents that are no Kubernetes objects, such as values and JSON
	// patches, and the configuration of kustomize.
	Other []model.Value
	// Complete lists the kinds and namespaces that a typed list holds in full.
	Complete []model.Reference
	Content  Content
	Stats    model.ReadStats
	// Err is the first syntax error. Relevant is true if a document with an error
	// mentions a kind that matters, and Unsafe if no other parser may see the file.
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
}

// YttMarker starts the comments that hold the code of Carvel's ytt.
const YttMarker = "#@"

// Parser parses text. Lines count from line; with line 0 the text has no positions.
type Parser func(name string, text []byte, line int) *File

// Store parses each content of a file once, whichever revisions hold it.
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
		return s.Parse(name, text, 1)
	})
}

// Document returns the first document of a file that is not a Kubernetes object.
func (f *File) Document() model.Value {
	if len(f.Other) == 0 {
		return model.Value{}
	}
	return LastKeyWins(f.Other[0])
}

// Error is a fault at a place in the input, in a manifest, a kustomization or a chart. Its text
// never quotes a value.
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

// At is the position of a value in a file.
func At(file string, v model.Value) model.Position {
	return model.Position{File: file, Line: v.Line(), Column: v.Column()}
}
