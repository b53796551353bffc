package render

import (
	"fmt"
	"slices"

	"go.yaml.in/yaml/v3"
)

// Pinned is the accepted version and fingerprint of rendered output. It has no secret value and no
// digest of one.
type Pinned struct {
	Version     int64                        `yaml:"version"`
	Fingerprint string                       `yaml:"fingerprint"`
	Documents   map[string]map[string]string `yaml:"documents,omitempty"`
	// Unbumped is the reason given when a change was pinned without a new version.
	Unbumped string `yaml:"unbumped,omitempty"`
	// SemanticVersion, if set, takes the place of Version, also in the file.
	SemanticVersion string `yaml:"-" json:",omitempty"`

	// coversAllFiles is true if files other than manifests are pinned too. Older pins leave them out.
	coversAllFiles bool
	// coversFirstLines is true if first lines such as #cloud-config are pinned too.
	coversFirstLines bool
	// coversScripts is true if the other text of a string with a secret is pinned too.
	coversScripts bool
}

// Side returns the pinned state as a side that has digests but no outputs.
func (p Pinned) Side() *Side {
	return &Side{
		Version: Version{Number: p.Version, Semantic: p.SemanticVersion},
		Digests: Digests{p.Fingerprint, p.Documents}, coversOnlyManifests: !p.coversAllFiles, mayLackFirstLines: !p.coversFirstLines,
		mayLackScripts: !p.coversScripts,
	}
}

// Pinned returns the state to store in a pin.
func (s *Side) Pinned() Pinned {
	return Pinned{
		Version: s.Version.Number, SemanticVersion: s.Version.Semantic, Fingerprint: s.Digests.Fingerprint, Documents: s.Digests.Documents,
		coversAllFiles:   slices.ContainsFunc(s.Outputs, func(o Output) bool { return o.hasFiles }),
		coversFirstLines: slices.ContainsFunc(s.Outputs, func(o Output) bool { return o.mayHaveFirstLines }),
		// A token counts too, since an edit can put a command around it.
		coversScripts: !s.omitsScripts() && slices.ContainsFunc(s.Outputs, func(o Output) bool { return o.hasEntry(Entry.isSecretString) }),
	}
}

// storedPinned is the YAML form of Pinned, with one field for both kinds of version.
type storedPinned struct {
	Version     yaml.Node                    `yaml:"version"`
	Fingerprint string                       `yaml:"fingerprint"`
	AllFiles    bool                         `yaml:"allFiles,omitempty"`
	FirstLines  bool                         `yaml:"firstLines,omitempty"`
	Scripts     bool                         `yaml:"scripts,omitempty"`
	Documents   map[string]map[string]string `yaml:"documents,omitempty"`
	Unbumped    string                       `yaml:"unbumped,omitempty"`
}

// MarshalYAML implements yaml.Marshaler.
func (p Pinned) MarshalYAML() (any, error) {
	return storedPinned{
		Version:     yaml.Node{Kind: yaml.ScalarNode, Value: p.Side().Version.Text()},
		Fingerprint: p.Fingerprint,
		AllFiles:    p.coversAllFiles,
		FirstLines:  p.coversFirstLines,
		Scripts:     p.coversScripts,
		Documents:   p.Documents,
		Unbumped:    p.Unbumped,
	}, nil
}

// UnmarshalYAML uses the older callback signature, because only that one keeps unknown keys an error.
func (p *Pinned) UnmarshalYAML(decode func(any) error) error {
	var stored storedPinned
	if err := decode(&stored); err != nil {
		return err
	}
	*p = Pinned{
		Fingerprint: stored.Fingerprint, Documents: stored.Documents, Unbumped: stored.Unbumped,
		coversAllFiles: stored.AllFiles, coversFirstLines: stored.FirstLines, coversScripts: stored.Scripts,
	}

	// Decoding would cut a version such as 1.10 down to the integer 1.
	if stored.Version.ShortTag() != "!!float" && stored.Version.Decode(&p.Version) == nil {
		return nil
	}
	v, err := ParseVersion(stored.Version.Value)
	if err != nil {
		return fmt.Errorf("line %d: %w", stored.Version.Line, err)
	}
	p.Version, p.SemanticVersion = v.Number, v.Semantic
	return nil
}
