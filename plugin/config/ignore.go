package config

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// completeIgnoreEntry validates an entry of the setting ignore, and records its position.
func (l *Loaded) completeIgnoreEntry(i int) error {
	e := &l.Ignore[i]
	e.Path = fmt.Sprintf("ignore[%d]", i)
	e.Position = l.Positions[e.Path]
	if date, found := strings.CutSuffix(e.Until, "T00:00:00Z"); found && date != "" {
		e.Until = date // kustomize passes a date to functions as a timestamp.
	}
	_, hasActions := l.Positions[e.Path+".actions"] // The list is also nil for `actions: null`.
	if key, problem := problemOfEntry(e, hasActions); problem != "" {
		return &Error{l.Positions[e.Path+key], e.Path + key + " " + problem}
	}
	return nil
}

const actionWords = "replace, scale-down or delete"

var actions = []model.Action{model.ActionReplace, model.ActionScaleDown, model.ActionDelete}

// problemOfEntry says what is wrong with an entry, or returns "". key is the place within it, such as ".until".
func problemOfEntry(e *suppress.Ignore, needsActions bool) (key, problem string) {
	_, dateErr := time.Parse(time.DateOnly, e.Until)
	misspelt := slices.IndexFunc(e.Actions, func(a model.Action) bool { return !slices.Contains(actions, a) })
	switch {
	case e.Rule == "":
		return "", "has no rule: give a rule id, or a pattern such as pin/*"
	case e.Until != "" && dateErr != nil:
		return ".until", "must be a date such as 2026-12-31"
	case needsActions && len(e.Actions) == 0:
		return ".actions", "names no action: list " + actionWords
	case misspelt >= 0:
		return fmt.Sprintf(".actions[%d]", misspelt), "must be " + actionWords
	case needsActions && e.File != "":
		return ".file", "cannot be combined with actions, because a preflight Job has no files: select the pool with object and subject"
	}
	return "", ""
}

// Permissions returns the entries of the setting ignore that have actions. A preflight Job gets a copy of each.
func (s *Settings) Permissions() []suppress.Ignore {
	return lists.Filter(s.Ignore, suppress.Ignore.IsPermission)
}

// PermissionFlag begins the argument that gives a preflight Job a permission.
const PermissionFlag = "--ignore="

// FormatPermission returns the JSON for the Job's flag --ignore. Equal permissions give equal text.
func FormatPermission(e suppress.Ignore) string {
	e.Actions = lists.SortedUnique(e.Actions)
	text, _ := json.Marshal(e) // An entry consists of strings, so this cannot fail.
	// The kubelet expands $(NAME) in an argument, and Flux may expand ${NAME}.
	return strings.ReplaceAll(string(text), "$", `\u0024`)
}

// ParsePermission reads what FormatPermission writes. Its errors quote no value.
func ParsePermission(text string) (suppress.Ignore, error) {
	var e suppress.Ignore
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	if !json.Valid([]byte(text)) || decoder.Decode(&e) != nil {
		return e, errors.New("the value is no entry of the setting ignore in JSON")
	}
	const needsActions = true
	if key, problem := problemOfEntry(&e, needsActions); problem != "" {
		return e, errors.New("entry" + key + " " + problem)
	}
	return e, nil
}
