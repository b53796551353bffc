package locate

import (
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// refineInString moves the position of a cause from the start of a multi-line string, such as the line
// "content: |" of a script, to the first edited line of that string. Between git revisions, the file diff
// shows that line for any YAML style.
func (l *Locator) refineInString(cause rollout.Cause, objects ...model.Reference) model.Position {
	at := cause.Position
	if at.Line == 0 {
		return at
	}
	if file, changed := l.mgmt.Change.Files[at.File]; changed && l.mgmt.Change.ComparesRevisions() {
		return l.diffs.firstEditInScalar(at, file)
	}
	return l.firstEditInLiteralBlock(cause, objects)
}

// firstEditInLiteralBlock works without a file diff, by comparing the string in both versions of the
// objects. Only in a literal block (|) is each line of the string also a line of the file.
func (l *Locator) firstEditInLiteralBlock(cause rollout.Cause, objects []model.Reference) model.Position {
	at := cause.Position
	for _, ref := range objects {
		old := l.mgmt.Base.Find(ref)
		now := l.mgmt.Written.Find(ref)
		if old == nil || now == nil {
			continue
		}
		if len(now.Sources) > 0 { // the source file may write the string in another style
			continue
		}
		edit, found := diff.First(diff.Pair{Old: old.Follow(cause.Path), New: now.Follow(cause.Path)}, changedScalars{})
		text := edit.New
		beginsHere := found && now.At(text) == at
		if beginsHere && text.Node().Style&yaml.LiteralStyle != 0 {
			at.Line += firstChangedLine(edit.Old.Text(), text.Text())
			at.Column = 0
			break
		}
	}
	return at
}

// changedScalars are diff.Rules that find only changed scalars which both sides have.
type changedScalars struct{}

func (changedScalars) Split(p diff.Pair) ([]diff.Part, bool) {
	switch {
	case p.New.IsMap():
		return p.Fields(model.Keys(p.New)), true
	case p.New.IsList():
		return p.ItemsByIndex()
	}
	return nil, false
}

func (changedScalars) Same(p diff.Pair) bool {
	if !p.Old.IsScalar() || !p.New.IsScalar() {
		return true
	}
	return p.Old.Text() == p.New.Text()
}

// firstChangedLine counts from 1. It is the last line if the text only lost its end.
func firstChangedLine(old, now string) int {
	before := strings.Split(old, "\n")
	lines := strings.Split(strings.TrimSuffix(now, "\n"), "\n")
	for i, line := range lines {
		if i >= len(before) || line != before[i] {
			return i + 1
		}
	}
	return len(lines)
}
