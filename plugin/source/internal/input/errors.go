package input

import (
	"errors"
	"io"
	"io/fs"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Stdin is how standard input is named on the command line.
const Stdin = "-"

// TooLong is the error about a limit of bytes.
func TooLong(limit int64) error {
	return tree.LimitError("more than " + strconv.FormatInt(limit, 10) + " bytes")
}

// TooMany is the error about a limit of files or documents.
func TooMany(limit int, what string) error {
	return tree.LimitError("more than " + strconv.Itoa(limit) + " " + what + " in all")
}

// Error says which place of the input cannot be used and why. Its text never
// holds content of the file: that could be a secret.
type Error struct {
	model.Position
	// Problem is what is wrong, in words of this program.
	Problem string
	// How says what to do, where that is not to repair the file.
	How string
	// Idle is that of a problem of the snapshot.
	Idle bool
	// Err is the reason, if there is one; its text is left out on purpose.
	Err error
}

// Error is "file:line:column: problem", without the parts that are unknown, and with
// the template that the text came from.
func (e *Error) Error() string {
	return manifest.Errorf(e.Position, "%s", e.Problem).Error()
}

// Unwrap returns the reason.
func (e *Error) Unwrap() error { return e.Err }

// PublicError gives a fault of an internal package the type that callers know.
func PublicError(err error) error {
	if fault, ok := errors.AsType[*manifest.Error](err); ok {
		return &Error{Position: fault.Position, Problem: fault.Problem, Err: fault.Err}
	}
	return err
}

// FileError names the file once: errors of package fs name it as well, in the
// form the system knows it.
func FileError(name string, err error) error {
	var known *Error
	if errors.As(err, &known) {
		return err
	}
	problem := err.Error()
	var path *fs.PathError
	switch {
	case errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, io.EOF):
		problem = "it ends too early"
	case errors.As(err, &path):
		problem = path.Err.Error()
	}
	return &Error{Position: model.Position{File: name}, Problem: problem, Err: err}
}
