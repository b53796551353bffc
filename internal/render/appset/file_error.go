package appset

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"text/template"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// FileError reports a file of a git generator that Argo CD refuses too.
type FileError struct {
	File File
	// Line is zero if the fault has none.
	Line    int
	Fault   Fault
	Problem string
}

func (e *FileError) Error() string { return e.File.Name + ": " + e.Problem }

// File is a file from which a git generator reads parameters.
type File struct {
	Repository Repository
	Name       string
}

// Fault says what is wrong with a generator's file.
type Fault int

// The faults of a file.
const (
	// Unreadable is a file that is not YAML or JSON, or has no object.
	Unreadable Fault = iota
	// FailsTemplate is a file with whose parameters a template fails, as for a missing key.
	FailsTemplate
	// RepeatsName is a file that gives an Application the name of another. Unlike with the other faults, Argo CD
	// still updates the remaining Applications.
	RepeatsName
)

var (
	parserPrefix  = regexp.MustCompile(`^(?:error converting YAML to JSON: )?(?:yaml: )?(?:line (\d+): )?`)
	unknownAnchor = regexp.MustCompile(`^unknown anchor '(.*)' referenced`)
)

// unreadable describes why the content of a file gives no parameters.
func (f File) unreadable(data []byte, err error) error {
	switch {
	case failsOnlyHere(err):
		return fmt.Errorf("%s: %w", f.Name, err)
	case bytes.HasPrefix(data, []byte("version https://git-lfs.")), bytes.HasPrefix(data, []byte("\x00GITCRYPT")):
		return fmt.Errorf("%s: its content is in Git LFS, or encrypted by git-crypt", f.Name)
	}

	prefix := parserPrefix.FindStringSubmatch(err.Error())
	line, _ := strconv.Atoi(prefix[1]) // The parser may name no line.
	problem := strings.TrimPrefix(err.Error(), prefix[0])
	problem, _, _ = strings.Cut(problem, ": ") // What follows quotes the file.
	if alias := unknownAnchor.FindStringSubmatch(problem); alias != nil {
		before, _, _ := bytes.Cut(data, []byte("*"+alias[1]))
		line = bytes.Count(before, []byte("\n")) + 1
		problem = "a value that starts with * is a YAML alias, unless you quote it"
	}
	return &FileError{File: f, Line: line, Fault: Unreadable, Problem: "the git generator cannot read this file: " + mask.Text(problem)}
}

// failsTemplate blames a file if a valid template cannot be filled in with its parameters.
func (f File) failsTemplate(err error) error {
	if _, ran := errors.AsType[template.ExecError](err); !ran || failsOnlyHere(err) {
		return fmt.Errorf("parameters from %s: %w", f.Name, err)
	}
	return &FileError{File: f, Fault: FailsTemplate, Problem: "the parameters in this file do not fit the ApplicationSet: " + mask.Message(err.Error())}
}

// repeatedName describes a second Application with the name of first. files gave its parameters.
func repeatedName(first Application, files []File) error {
	for _, f := range files {
		if len(first.Files) > 0 && !slices.Contains(first.Files, f.Name) {
			problem := fmt.Sprintf("this file and %s both give an Application the name %q; make the names unique", strings.Join(first.Files, ", "), first.Name)
			return &FileError{File: f, Fault: RepeatsName, Problem: problem}
		}
	}
	problem := fmt.Sprintf("two Applications are named %q; make the template's name unique", first.Name)
	if len(files) == 0 {
		return errors.New(problem)
	}
	return &FileError{File: files[0], Fault: RepeatsName, Problem: problem}
}

// failsOnlyHere is true for the limits of this package, which Argo CD does not have.
func failsOnlyHere(err error) bool {
	limits := []error{errBudget, errTooMuchRead, errTooLarge, errVolatile}
	return slices.ContainsFunc(limits, func(limit error) bool { return errors.Is(err, limit) })
}
