// Package onboard is the `init` command. It surveys a repository, replays its history through
// the gate, and writes the settings and the CI job.
//
// A new .sourceignore repeats Flux's default patterns, such as .github/, which any other pattern
// switches off.
package onboard

// Report is what `init` found and did.
type Report struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Survey
	// Commits are those that were replayed, the newest first.
	Commits []Commit `json:"commits"`
	// Proposals are candidates for the setting unrelated.
	Proposals []Proposal `json:"proposedUnrelated"`
	// Releases are candidates for the setting releases.
	Releases []Release `json:"proposedReleases,omitempty"`
	// Files is empty without --write.
	Files []File `json:"files"`
	// Notes say what limits the rest, and what is left to do.
	Notes []string `json:"notes"`

	// notesRelease is true if a note shows an entry of releases.
	notesRelease bool
}
