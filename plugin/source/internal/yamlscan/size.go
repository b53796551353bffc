package yamlscan

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// sizeError gives an error of package docsize its place in the file.
func sizeError(err error, c chunk, file string) error {
	tooLarge, ok := errors.AsType[*docsize.TooLargeError](err)
	if !ok {
		return err
	}
	at := model.Position{File: file, Line: c.line + tooLarge.Line - 1}
	return &input.Error{Position: at, Problem: err.Error(), Err: err}
}
