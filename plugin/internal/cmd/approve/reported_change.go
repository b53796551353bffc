package approve

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"reflect"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// reportedChange has the fields of check's JSON report that say what an approval would allow. It leaves out what
// may differ between two runs on the same change, such as the text of a download's error. It also leaves out
// "allowed", because approve does not count annotations.
type reportedChange struct {
	Command             string
	Approve             []string
	Rollouts, NodePools []reportedPool
	Units               []reportedUnit
	Changes             []reportedEdit
	NotEvaluated        []reportedNote
}

// reportedPool is a verdict. A pool of Cluster API has its causes in Because, and a NodePool in Reasons.
type reportedPool struct {
	Kind, Namespace, Name, Cluster, Folder, Pool string
	Change, Rolls, How, Due                      string
	Machines                                     *int
	ScaledDown                                   int
	Because                                      []reportedCause
	Reasons                                      []string
}

type reportedCause struct{ Path, From, To string }

type reportedUnit struct {
	Kind, Namespace, Name, Target string
	Changed, Rendered, Skipped    bool
}

// reportedEdit is a changed object, unit or file.
type reportedEdit struct{ Type, Kind, Namespace, Name, Target, Disposition string }

type reportedNote struct {
	ID, Because string
	Object      *model.ObjectRef
}

func readReportedChange(file string) (reportedChange, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return reportedChange{}, fmt.Errorf("--offer-for: %w", err)
	}
	change, err := parseReportedChange(text)
	if err != nil {
		return change, fmt.Errorf("--offer-for %s: %w: give the file of check --report json=FILE", file, err)
	}
	return change, nil
}

func parseReportedChange(report []byte) (reportedChange, error) {
	var change reportedChange
	if err := json.Unmarshal(report, &change); err != nil {
		return change, fmt.Errorf("read the report: %w", err)
	}
	if change.Command != "check" {
		return change, errors.New("this is no report of check")
	}
	return change, nil
}

// hasSameEffects reports whether two runs ask for the same approvals, and for the same causes.
func (c *reportedChange) hasSameEffects(other reportedChange) bool {
	return reflect.DeepEqual(c.effects(), other.effects())
}

// effects drops all that needs no approval. For example, the second run also lists the reports of the first as
// changed files.
func (c *reportedChange) effects() reportedChange {
	isAffected := func(p reportedPool) bool { return p.Rolls != "no" || p.How != "" || p.Due != "" || p.ScaledDown > 0 }
	return reportedChange{
		Rollouts:  selected(c.Rollouts, isAffected),
		NodePools: selected(c.NodePools, isAffected),
		Units:     selected(c.Units, func(u reportedUnit) bool { return u.Changed && !u.Rendered && !u.Skipped }),
		Changes:   selected(c.Changes, func(e reportedEdit) bool { return e.Disposition == evaluate.Unaccounted.String() }),
		// If a pool certainly rolls, only a note says that it may be deleted too.
		NotEvaluated: selected(c.NotEvaluated, func(n reportedNote) bool { return n.ID == model.RemovalNoteID }),
	}
}

// selected never returns nil, so that all empty lists are equal.
func selected[T any](all []T, keep func(T) bool) []T { return lists.NonNil(lists.Filter(all, keep)) }
