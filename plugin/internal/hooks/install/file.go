package install

import (
	"bytes"
	"regexp"
)

// jobTemplate generates the manifest of the preflight Job.
const jobTemplate = "job.yaml"

// recordedCommand matches the comment in kustomization.yaml that holds Hook.Command.
var recordedCommand = regexp.MustCompile(`(?m)^# To generate .*\n#   kubectl .*\n`)

// File is a generated file. Its path is relative to the repository's root.
type File struct {
	Path    string
	Content []byte
	// Optional is true if the file is not applied with the others. The instructions say when to apply
	// it.
	Optional bool
	template string
}

// IsJob reports whether the file is the manifest of the preflight Job.
func (f File) IsJob() bool { return f.template == jobTemplate }

// IsEquivalentTo reports whether content equals that of the file, apart from the recorded command.
// Different flags can generate the same manifests, and older releases recorded no command.
func (f File) IsEquivalentTo(content []byte) bool {
	return bytes.Equal(recordedCommand.ReplaceAll(f.Content, nil), recordedCommand.ReplaceAll(content, nil))
}
