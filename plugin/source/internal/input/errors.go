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

// Error says where and why the input cannot be used. It never quotes the file, which could hold a
// secret.
type Error struct {
	model.Position
	// Problem is what is wrong, in words of this program.
	Problem string
	// How is the remedy, if it is not to repair the file.
	How string
	// Err is the underlying error, if any. Its text is not printed, as it may quote the file.
	Err error
}

// Error is "file:line:column: problem", without the parts that are unknown, and with
// the template that the text came from.
func (e *Error) Error() string {
	return manifest.Errorf(e.Position, "%s", e.Problem).Error()
}

// Unwrap returns the reason.
func (e *Error) Unwrap() error { return e.Err }

// PublicError converts a manifest.Error to the public Error.
func PublicError(err error) error {
	if fault, ok := errors.AsType[*manifest.Error](err); ok {
		return &Error{Position: fault.Position, Problem: fault.Problem, Err: fault.Err}
	}
	return err
}

// FileError wraps err in an Error for the file. It removes the path from an fs.PathError, so that the
// file is named only once.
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
