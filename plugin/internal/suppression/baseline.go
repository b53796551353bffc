package suppression

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

const maxBaselineBytes = 64 << 20

// baselineFile is the list of accepted findings that --write-baseline writes.
type baselineFile struct {
	APIVersion string                   `json:"apiVersion"`
	Kind       string                   `json:"kind"`
	Entries    []suppress.BaselineEntry `json:"entries"`
}

// marker tells a baseline from those of releases up to v0.12.0, which reported less. In theirs, the entry for
// the last pool also stands for its deleted cluster. It is a comment, because they reject unknown fields.
const marker = "# Keep this line: each entry covers only what was reported."

func isAboutRollout(e suppress.BaselineEntry) bool { return gate.Enforces(e.Rule) }

func formatBaseline(entries []suppress.BaselineEntry) ([]byte, error) {
	data, err := sigsyaml.Marshal(baselineFile{document.APIVersion, "Baseline", entries})
	if err != nil {
		return nil, fmt.Errorf("encode baseline: %w", err)
	}
	if slices.ContainsFunc(entries, isAboutRollout) {
		data = append([]byte(marker+"\n"), data...)
	}
	return data, nil
}

// readBaseline reads the baseline file, if one is configured. With --write-baseline, the file may be
// missing.
func (o Options) readBaseline() ([]suppress.BaselineEntry, error) {
	if o.Baseline == "" {
		return nil, nil
	}
	data, err := inputfile.Read(o.Baseline, maxBaselineBytes)
	if errors.Is(err, fs.ErrNotExist) && o.WriteBaseline != "" {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read baseline: %w", err)
	}
	return ParseBaseline(data, o.Baseline)
}

// ParseBaseline decodes a baseline. name is the file name for errors and positions.
func ParseBaseline(data []byte, name string) ([]suppress.BaselineEntry, error) {
	data, err := inputfile.Text(name, data)
	if err != nil {
		return nil, fmt.Errorf("baseline %w", err)
	}

	entries, err := decodeBaseline(data, name)
	if err == nil {
		return entries, nil
	}

	// A code fence, a tab or a no-break space explains the failure better than the parser does.
	damage, found := inputfile.FindDamage(name, data, err, func(repaired []byte) error {
		_, err := decodeBaseline(repaired, name)
		return err
	})
	if found {
		return nil, fmt.Errorf("baseline %w", &config.Error{Position: damage.Position, Problem: damage.Problem})
	}
	return nil, err
}

func decodeBaseline(data []byte, name string) ([]suppress.BaselineEntry, error) {
	var node yaml.Node
	switch err := yaml.NewDecoder(bytes.NewReader(data)).Decode(&node); {
	case errors.Is(err, io.EOF):
		return nil, fmt.Errorf("baseline %s is empty: write it with --write-baseline", name)
	case err != nil:
		return nil, fmt.Errorf("baseline %s: %s", name, strings.TrimPrefix(err.Error(), "yaml: "))
	}
	var file baselineFile
	positions, err := config.Decode(node.Content[0], name, &file)
	if err != nil {
		return nil, fmt.Errorf("baseline %w", err)
	}
	if file.APIVersion != document.APIVersion || file.Kind != "Baseline" {
		return nil, fmt.Errorf("baseline %s: it is of kind %q, apiVersion %q: write it with --write-baseline", name, file.Kind, file.APIVersion)
	}
	hasMarker := bytes.Contains(data, []byte(marker))
	for i := range file.Entries {
		file.Entries[i].MatchesFormer = !hasMarker && isAboutRollout(file.Entries[i])
		path := fmt.Sprintf("entries[%d]", i)
		file.Entries[i].Position = positions[path]
		if file.Entries[i].Rule == "" || file.Entries[i].Fingerprint == "" {
			return nil, fmt.Errorf("baseline %w", &config.Error{Position: positions[path], Problem: path + " needs a rule and a fingerprint"})
		}
	}
	return file.Entries, nil
}
