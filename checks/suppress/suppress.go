// Package suppress marks the findings that users have accepted with an annotation, a comment, a
// settings entry or a baseline. It also reports suppressions that lack a reason, name an unknown rule,
// have expired or are unused.
package suppress

import (
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// IgnoreAnnotation is the prefix of the annotations that suppress findings about their object. The rule
// ID follows, with a dot for its slash. The value is the reason.
const IgnoreAnnotation = "rollout-pin.dev/ignore."

// Ignore is a settings entry that suppresses findings. Rule, Subject, File and the fields of Object are
// patterns in which * stands for any text, and all must match. Rule is required; any other empty
// pattern matches everything.
type Ignore struct {
	Rule    string   `json:"rule"`
	Object  Selector `json:"object,omitzero"`
	Subject string   `json:"subject,omitempty"`
	File    string   `json:"file,omitempty"`
	// Actions make the entry a permission, which covers only what it names.
	Actions []model.Action `json:"actions,omitempty"`
	// Reason is required: without one the entry suppresses nothing.
	Reason string `json:"reason"`
	// Until is the last valid day, YYYY-MM-DD.
	Until string `json:"until,omitempty"`
	// Position of the entry in the settings.
	model.Position `json:"-"`
	// Path of the entry in the settings, for example "ignore[0]".
	Path string `json:"-"`
}

// Selector selects objects by patterns.
type Selector struct {
	Kind      string            `json:"kind,omitempty"`
	Namespace string            `json:"namespace,omitempty"`
	Name      string            `json:"name,omitempty"`
	Labels    map[string]string `json:"labels,omitempty"`
}

func (s Selector) isEmpty() bool {
	return s.Kind == "" && s.Namespace == "" && s.Name == "" && len(s.Labels) == 0
}

// matches reports whether the selector matches ref. Labels are read from o, which may be nil.
func (s Selector) matches(ref *model.ObjectRef, o *model.Object) bool {
	if s.isEmpty() {
		return true
	}
	if ref == nil || !model.MatchesWildcard(s.Kind, ref.Kind) || !model.MatchesWildcard(s.Namespace, ref.Namespace) || !model.MatchesWildcard(s.Name, ref.Name) {
		return false
	}
	for key, pattern := range s.Labels {
		if o == nil {
			return false
		}
		if value, ok := o.Label(key); !ok || !model.MatchesWildcard(pattern, value) {
			return false
		}
	}
	return true
}

// matches reports whether the entry covers a finding about o.
func (i Ignore) matches(f *model.Finding, o *model.Object) bool {
	if i.IsPermission() {
		return matchesRule(i.Rule, f.Rule) && i.permits(f.Pool) && i.selectsPool(f, o)
	}
	namesFile := model.MatchesWildcard(i.File, f.File) || f.FormerFile != "" && model.MatchesWildcard(i.File, f.FormerFile)
	return matchesRule(i.Rule, f.Rule) && model.MatchesWildcard(i.Subject, f.Subject) && namesFile && i.Object.matches(f.Object, o)
}

// expired reports whether the last valid day is over.
func expired(until string, now time.Time) bool {
	return until != "" && now.UTC().Format(time.DateOnly) > until
}

// Suppressor marks suppressed findings, and reports problems with the suppressions themselves.
type Suppressor struct {
	// Rules are all that exist; suppressions of others are errors.
	Rules []model.Meta
	// Groups are the rule groups that this run evaluates. Only their suppressions can be reported as
	// unused.
	Groups []string
	// Snapshots have the objects that findings name: first the checked ones, then those that they were
	// compared with. An object's annotations come from the first snapshot that has it.
	Snapshots []*model.Snapshot
	// Identities tells apart the objects whose name occurs in several management clusters. It is for this
	// module's commands, and may be empty.
	Identities identity.Index
	// Covers limits which of the checked objects the report is about;
	// nil stands for all.
	Covers func(*model.Object) bool
	// Missing returns the notes about rules that lacked input. It may be nil.
	Missing func() []model.NotEvaluated
	// Ignores are the entries of the settings.
	Ignores []Ignore
	// Comments are the suppression comments in the checked files.
	Comments []Comment
	// Baseline has the entries of the baseline file.
	Baseline []BaselineEntry
	// BaselineOnly ignores all suppressions but the baseline and approvals, even on findings that are already marked
	// (--no-suppressions).
	BaselineOnly bool
	// Clock is the time that Until is compared with.
	Clock time.Time
}

// NextExpiry is when the next entry of the settings or the baseline expires, zero if none will.
func (s Suppressor) NextExpiry() time.Time {
	dates := lists.Map(s.Ignores, func(e Ignore) string { return e.Until })
	dates = append(dates, lists.Map(s.Baseline, func(e BaselineEntry) string { return e.Until })...)
	dates = slices.DeleteFunc(dates, func(until string) bool { return until == "" || expired(until, s.Clock) })
	if len(dates) == 0 {
		return time.Time{}
	}

	lastDay, err := time.Parse(time.DateOnly, slices.Min(dates))
	if err != nil {
		lastDay = s.Clock.UTC().Truncate(24 * time.Hour) // an invalid date is compared as text, so it may expire on any day
	}
	return lastDay.AddDate(0, 0, 1)
}

// Apply sets Suppressed on findings that an annotation, an entry or the
// baseline accepts, and returns findings about expired, unused, unknown and
// unreasoned suppressions. Findings that are suppressed already, by a comment,
// stay as they are.
func (s Suppressor) Apply(findings []*model.Finding) []model.Finding {
	run := &suppressionRun{
		Suppressor: s, usedEntry: map[int]bool{}, usedComment: map[int]bool{}, usedAnnotation: map[annotationID]bool{}, usedBaseline: map[baselineKey]bool{},
		unevaluatedRules: sync.OnceValue(s.missingRules),
	}

	var problems []model.Finding
	if s.BaselineOnly {
		for _, f := range findings {
			if !model.IsSuppressedBy(f, model.ByApproval) {
				f.Suppressed = nil
			}
		}
	} else {
		for _, f := range findings {
			o := run.locate(f).object
			run.suppressByComment(f)
			run.suppressByAnnotation(f, o)
			run.suppressByEntry(f, o)
		}
		problems = slices.Concat(run.annotationFindings(), run.commentFindings(), run.entryFindings())
	}

	run.suppressByBaseline(findings)
	return append(problems, run.baselineFindings()...)
}

func (s Suppressor) missingRules() map[string]bool {
	out := map[string]bool{}
	if s.Missing == nil {
		return out
	}
	for _, n := range s.Missing() {
		for _, rule := range n.Rules {
			out[rule] = true
		}
	}
	return out
}

// suppressionRun tracks which suppressions were used while they are applied to one report.
type suppressionRun struct {
	Suppressor
	usedEntry        map[int]bool
	usedComment      map[int]bool
	usedAnnotation   map[annotationID]bool
	usedBaseline     map[baselineKey]bool
	unevaluatedRules func() map[string]bool
}

func (run *suppressionRun) suppressByAnnotation(f *model.Finding, o *model.Object) {
	if o == nil || !o.Find("metadata", "annotations").Exists() {
		return
	}
	for _, id := range RuleIDs(f.Rule) {
		key := IgnoreAnnotation + strings.Replace(id, "/", ".", 1)
		reason, ok := o.Annotation(key)
		if !ok {
			continue
		}
		run.usedAnnotation[annotationOf(o, key)] = true
		if f.Suppressed == nil && strings.TrimSpace(reason) != "" {
			f.Suppressed = &model.Suppression{Reason: reason, By: "annotation"}
		}
	}
}

// annotationID identifies an annotation by the place where it is written. So two folders each have their
// own, while one in a file that several management clusters share is used if any of them needs it.
type annotationID struct {
	object      model.Reference
	key, reason string
	at          model.Position
}

func annotationOf(o *model.Object, key string) annotationID {
	reason := o.Get("metadata", "annotations", key)
	return annotationID{object: o.Reference(), key: key, reason: reason.Text(), at: o.At(reason)}
}

func (run *suppressionRun) suppressByEntry(f *model.Finding, o *model.Object) {
	for i, entry := range run.Ignores {
		if !entry.matches(f, o) {
			continue
		}
		run.usedEntry[i] = true
		if f.Suppressed == nil && strings.TrimSpace(entry.Reason) != "" && !expired(entry.Until, run.Clock) {
			f.Suppressed = &model.Suppression{Reason: entry.Reason, Until: entry.Until, By: "config", IsPermission: entry.IsPermission()}
		}
	}
}
