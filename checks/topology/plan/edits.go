package plan

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Edit is one change of the topology version or of pins (pools' own versions), which admission accepts
// once the previous edits have rolled out.
type Edit struct {
	// Wait is true when there is nothing to change yet.
	Wait bool
	// Version is the new topology version, zero when it stays.
	Version Choice
	// Pins lists the pins that change.
	Pins []PinEdit
	// Release names the pools whose defer and hold annotations are removed.
	Release []string
	// Create is true for a cluster that does not exist yet.
	Create bool
	// deferAgain names the pools that get their defer and hold annotations, or get them back.
	deferAgain []string
}

// Choice is an exact version, or any patch of a minor.
type Choice struct {
	version.Version
	AnyPatch bool
}

// String is the version as it is written, or "v1.32.x".
func (c Choice) String() string {
	if c.AnyPatch {
		return c.MinorString() + ".x"
	}
	return c.Version.String()
}

// PinEdit changes the pin of pools; From or To is zero when there is none.
type PinEdit struct {
	// Pools are named as in findings, "MachineDeployment/md-0".
	Pools []string
	From  version.Version
	To    Choice
}

// Sentences describes the edits to people.
func Sentences(edits []Edit) []string {
	out := []string{}
	for i, e := range edits {
		text := e.String()
		if i < len(edits)-1 && !e.Wait {
			text += ", and wait until the cluster has settled"
		}
		out = append(out, text)
	}
	return out
}

// String is the edit as an instruction.
func (e Edit) String() string {
	if e.Wait {
		return "wait until the cluster has settled"
	}
	var parts []string
	if e.Create {
		parts = append(parts, "create the cluster at "+e.Version.String())
	} else if !e.Version.IsZero() {
		parts = append(parts, "set topology.version to "+e.Version.String())
	}
	if len(e.Release) > 0 {
		parts = append(parts, "remove the annotations that defer "+abbreviateNames(e.Release))
	}
	if len(e.deferAgain) > 0 {
		parts = append(parts, "add the annotations that defer "+abbreviateNames(e.deferAgain)+" in this step, and not earlier")
	}
	for _, p := range e.Pins {
		parts = append(parts, p.String())
	}
	return strings.Join(parts, "; ")
}

// String is the edit of pins as an instruction.
func (p PinEdit) String() string {
	pools := abbreviateNames(p.Pools)
	switch {
	case p.To.IsZero():
		return "remove the pin of " + pools
	case p.From.IsZero():
		return fmt.Sprintf("pin %s at %s", pools, p.To)
	case !p.To.AnyPatch && version.Newer(p.From, p.To.Version, version.BuildTags): // a new cluster's pin is above its control plane
		return fmt.Sprintf("pin %s at %s instead of %s", pools, p.To, p.From)
	}
	return fmt.Sprintf("raise %s from %s to %s", pools, p.From, p.To)
}
