package coverage

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Content classifies a named file or pipe. If it has several documents, the highest value counts.
type Content int

// The contents.
const (
	// Blank has only comments, scalars and empty maps, as the output of a failed command does.
	Blank Content = iota
	// Foreign is data without a Kubernetes object.
	Foreign
	// EmptyList is what kubectl prints if it finds nothing, or the empty array of its items.
	EmptyList
	// Objects means Kubernetes objects of any kind.
	Objects
	// ErrorMessage is a file in a named folder or archive that has only a command's error message. If
	// the user names such a file directly, it is refused.
	ErrorMessage
)

// Input is a file or pipe that the user has named. For folders and archives, only the files with an
// error message are recorded.
type Input struct {
	// Name is "-" for standard input.
	Name    string
	Content Content
}

// Inputs are the inputs of one flag.
type Inputs []*Input

// CheckTheCommand is the advice for an input without objects.
const CheckTheCommand = "check that the command that renders the manifests succeeded"

// Title names an input in a sentence.
func (in *Input) Title() string {
	if in.Name == "-" {
		return "standard input"
	}
	return in.Name
}

// Note returns the "not evaluated" note for an input without objects.
func (in *Input) Note() model.NotEvaluated {
	because := in.Title() + " contains no manifests"
	switch in.Content {
	case Foreign:
		because = in.Title() + " has no object with an apiVersion and a kind"
	case ErrorMessage:
		because = in.Title() + " contains the error message of a command instead of manifests"
	}
	return model.NotEvaluated{ID: "empty-input", Because: because, How: CheckTheCommand}
}

// filesWithoutKind are expected to have no objects. A script that names all files of a folder includes them.
var filesWithoutKind = append(konfig.RecognizedKustomizationFileNames(), ".rollout-pin.yaml", ".rollout-pin.yml")

// configurationNames are the conventional names of files that configure Helm and SOPS.
var configurationNames = regexp.MustCompile(`^(?:(?:.+[-_.])?values(?:[-_.].+)?|Chart|\.sops)\.ya?ml$`)

// IsNamedAsConfiguration reports whether the name explains why a file has no Kubernetes object. A shell
// glob such as *.yaml includes such files, and they are not the output of a failed command.
func IsNamedAsConfiguration(in *Input) bool {
	return configurationNames.MatchString(filepath.Base(in.Name))
}

// With lists the inputs that have one of the given contents.
func (all Inputs) With(contents ...Content) Inputs {
	return lists.Filter(all, func(in *Input) bool {
		if in.Content == Foreign && slices.Contains(filesWithoutKind, path.Base(in.Name)) {
			return false
		}
		return slices.Contains(contents, in.Content)
	})
}

// Lost lists the inputs that have neither an object nor a list, which suggests that a command failed.
func (all Inputs) Lost() Inputs { return all.With(Blank, Foreign, ErrorMessage) }

// Notes has the note of each input.
func (all Inputs) Notes() []model.NotEvaluated { return lists.Map(all, (*Input).Note) }
