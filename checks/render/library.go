package render

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Rendered is one case in a renderer's own test: the output for fixed inputs, rendered with several
// sets of secrets.
type Rendered struct {
	Name string
	// Bundles hold a YAML or JSON stream each, rendered under different secrets.
	Bundles [][]byte
}

// Verify compares what the cases render, and the renderer's version, with a pin.
// It returns nil when both are as pinned; otherwise an error that says what to do.
func Verify(pin Pinned, version int64, cases []Rendered) error {
	outputs, err := outputsOf(cases, Options{})
	if err != nil {
		return err
	}

	c := &Comparison{Head: NewSide(Version{Number: version}, nil, outputs), Pinned: &pin, HasPin: true}
	if unchecked := c.entryNames(Entry.hasInseparableSecret); len(unchecked) > 0 {
		return fmt.Errorf("the fingerprint is incomplete, because it misses some edits of %s: give each secret there the same dummy value in all bundles",
			lists.JoinAtMost(unchecked, maxNamedStrings))
	}
	got := c.Head.Digests.Fingerprint
	// Only dropped documents can still be incomplete. They alone do not fail the test.
	if unchecked := c.entryNames(Entry.isIncompleteScript); len(unchecked) > 0 {
		got += " (it misses some edits of " + lists.JoinAtMost(unchecked, maxNamedStrings) + ": give each secret there the same dummy value in all bundles)"
	}
	switch c.Verdict() {
	case OK:
		if scripts := c.unpinnedScripts(); len(scripts) > 0 {
			return fmt.Errorf("the pin does not cover %s, so it cannot show whether that text has changed: raise the version only if it has, and pin version %d and fingerprint %s",
				lists.JoinAtMost(scripts, maxNamedStrings), version, got)
		}
		return nil
	case MissingBump:
		return fmt.Errorf("the output changed and the version did not: raise it from %d to %d and pin fingerprint %s", version, version+1, got)
	case StalePin:
		return fmt.Errorf("version and output changed: pin version %d and fingerprint %s", version, got)
	case NeedlessBump:
		return fmt.Errorf("the version was raised from %d to %d but the output is the same", pin.Version, version)
	}
	return fmt.Errorf("the version is %d, below the pinned %d: a version must not be used twice", version, pin.Version)
}

func outputsOf(cases []Rendered, o Options) ([]Output, error) {
	var out []Output
	for _, c := range cases {
		parsed := Case{Name: c.Name}
		for i, bundle := range c.Bundles {
			r, err := ParseRender(fmt.Sprintf("case %s, bundle %d", c.Name, i), bundle)
			if err != nil {
				return nil, err
			}
			parsed.Renders = append(parsed.Renders, r)
		}

		merged := parsed.Merge(o)
		if len(merged.Unequal) > 0 {
			return nil, fmt.Errorf("case %s: only some bundles have %v", c.Name, merged.Unequal)
		}
		out = append(out, merged)
	}
	return out, nil
}
