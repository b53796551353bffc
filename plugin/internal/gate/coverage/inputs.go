package coverage

import (
	"path"
	"slices"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Content is what a named file or pipe holds. Of several documents, the one with the highest value counts.
type Content int

// The contents.
const (
	// Blank is nothing but comments, scalars and empty collections, as a failed command leaves it.
	Blank Content = iota
	// Foreign is data without a Kubernetes object.
	Foreign
	// EmptyList is what kubectl prints if it finds nothing.
	EmptyList
	// Objects are those of any kind.
	Objects
	// ErrorMessage is all that a file in a named folder or archive holds. A named file with one is refused.
	ErrorMessage
)

// Input is a file or pipe that the user has named. Of folders and archives, only the files
// with an error message count.
type Input struct {
	// Name is "-" for standard input.
	Name    string
	Content Content
}

// Inputs are those of one flag, as their reader reports them.
type Inputs []*Input

// CheckTheCommand is the advice for an input without objects.
const CheckTheCommand = "check that the command that renders it succeeded"

// Title names an input in a sentence.
func (in *Input) Title() string {
	if in.Name == "-" {
		return "standard input"
	}
	return in.Name
}

// Note says that the input gave no object.
func (in *Input) Note() model.NotEvaluated {
	because := in.Title() + " contains no manifests"
	switch in.Content {
	case Foreign:
		because = in.Title() + " has no object with an apiVersion and a kind"
	case ErrorMessage:
		because = in.Title() + " holds the error message of a command"
	}
	return model.NotEvaluated{ID: "empty-input", Because: because, How: CheckTheCommand}
}

// filesWithoutKind are those that a script names along with the manifests of a folder.
var filesWithoutKind = append(konfig.RecognizedKustomizationFileNames(), ".rollout-pin.yaml", ".rollout-pin.yml")

// With lists the inputs that have one of some contents.
func (all Inputs) With(contents ...Content) Inputs {
	return lists.Filter(all, func(in *Input) bool {
		if in.Content == Foreign && slices.Contains(filesWithoutKind, path.Base(in.Name)) {
			return false
		}
		return slices.Contains(contents, in.Content)
	})
}

// Lost lists the inputs that hold neither an object nor a list.
func (all Inputs) Lost() Inputs { return all.With(Blank, Foreign, ErrorMessage) }

// Notes has the note of each input.
func (all Inputs) Notes() []model.NotEvaluated { return lists.Map(all, (*Input).Note) }
