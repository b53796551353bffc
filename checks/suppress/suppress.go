// Package suppress marks findings that somebody accepted (by an annotation, a
// comment, an entry of the settings or a baseline), and finds fault with what
// accepts them: no reason, an unknown rule, over, or no longer needed.
//
// This package is kept for compatibility. New programs should use package plugin.
package suppress

import (
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// IgnoreAnnotation is how the annotations begin that accept findings about
// their object: the rule id follows, with a dot for its slash; the value is
// the reason.
const IgnoreAnnotation = "rollout-pin.dev/ignore."

// Ignore is an entry of the settings that accepts findings. Rule, Subject,
// File and the fields of Object are patterns in which * stands for any text.
// Rule is required; another one that is empty matches all. All that are given
// must match.
type Ignore struct {
	Rule    string   `json:"rule"`
	Object  Selector `json:"object,omitzero"`
	Subject string   `json:"subject,omitempty"`
	File    string   `json:"file,omitempty"`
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

// any reports whether the selector asks for nothing.
func (s Selector) any() bool {
	return s.Kind == "" && s.Namespace == "" && s.Name == "" && len(s.Labels) == 0
}

// matches judges a reference; the labels are those of o, which may be nil.
func (s Selector) matches(ref *model.ObjectRef, o *model.Object) bool {
	if s.any() {
		return true
	}
	if ref == nil || !model.Wildcard(s.Kind, ref.Kind) || !model.Wildcard(s.Namespace, ref.Namespace) || !model.Wildcard(s.Name, ref.Name) {
		return false
	}
	for key, pattern := range s.Labels {
		if o == nil {
			return false
		}
		if value, ok := o.Label(key); !ok || !model.Wildcard(pattern, value) {
			return false
		}
	}
	return true
}

// matches reports whether the entry speaks of a finding about object o.
func (i Ignore) matches(f *model.Finding, o *model.Object) bool {
	return matchesRule(i.Rule, f.Rule) && model.Wildcard(i.Subject, f.Subject) && model.Wildcard(i.File, f.File) && i.Object.matches(f.Object, o)
}

// expired reports whether the last valid day is over.
func expired(until string, clock time.Time) bool {
	return until != "" && clock.UTC().Format(time.DateOnly) > until
}

// Suppressor marks findings that somebody accepted, and finds fault with the
// suppressions themselves.
type Suppressor struct {
	// Rules are all that exist; suppressions of others are errors.
	Rules []model.Meta
	// Groups are those whose rules this run evaluates as far as they apply:
	// only of these can a suppression be called unused.
	Groups []string
	// Snapshots hold the objects that findings name: first what was judged,
	// then what it was compared with. The first that has an object decides
	// which annotations it carries.
	Snapshots []*model.Snapshot
	// Covers limits which objects of the first snapshot the report is about;
	// nil stands for all.
	Covers func(*model.Object) bool
	// Missing lists the evidence that rules lacked; nil stands for none.
	Missing func() []model.NotEvaluated
	// Ignores are the entries of the settings.
	Ignores []Ignore
	// Comments are those of the files that were judged.
	Comments []Comment
	// Baseline holds what was accepted as it stood.
	Baseline []BaselineEntry
	// BaselineOnly leaves everything but the baseline out of account, also
	// what is marked as suppressed already (--no-suppressions).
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
		lastDay = s.Clock.UTC().Truncate(24 * time.Hour) // other text can expire with any day
	}
	return lastDay.AddDate(0, 0, 1)
}

// Apply sets Suppressed on findings that an annotation, an entry or the
// baseline accepts, and returns findings about expired, unused, unknown and
// unreasoned suppressions. Findings that are suppressed already, by a comment,
// stay as they are.
func (s Suppressor) Apply(findings []*model.Finding) []model.Finding {
	u := &suppressing{
		Suppressor: s, usedEntry: map[int]bool{}, usedComment: map[int]bool{}, usedAnnotation: map[string]bool{}, usedBaseline: map[string]bool{},
		missing: sync.OnceValue(s.missingRules), covered: s.coveredObjects(),
	}
	var about []model.Finding
	if s.BaselineOnly {
		for _, f := range findings {
			f.Suppressed = nil
		}
	} else {
		for _, f := range findings {
			o := u.find(f.Object)
			u.byComment(f)
			u.byAnnotation(f, o)
			u.byEntry(f, o)
		}
		about = slices.Concat(u.annotationFindings(), u.commentFindings(), u.entryFindings())
	}
	u.byBaseline(findings)
	return append(about, u.baselineFindings()...)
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

// suppressing is one pass over a report.
type suppressing struct {
	Suppressor
	usedEntry      map[int]bool
	usedComment    map[int]bool
	usedAnnotation map[string]bool
	usedBaseline   map[string]bool
	missing        func() map[string]bool
	covered        []*model.Object
}

func (u *suppressing) find(ref *model.ObjectRef) *model.Object {
	if ref == nil {
		return nil
	}
	group := model.GroupOf(ref.APIVersion)
	for _, s := range u.Snapshots {
		if s == nil {
			continue
		}
		if o, ok := s.Get(model.GroupKind{Group: group, Kind: ref.Kind}, ref.Namespace, ref.Name); ok {
			return o
		}
	}
	return nil
}

func (u *suppressing) byAnnotation(f *model.Finding, o *model.Object) {
	if o == nil || !o.Find("metadata", "annotations").Exists() {
		return
	}
	for _, id := range RuleIDs(f.Rule) {
		key := IgnoreAnnotation + strings.Replace(id, "/", ".", 1)
		reason, ok := o.Annotation(key)
		if !ok {
			continue
		}
		u.usedAnnotation[annotationID(o, key)] = true
		if f.Suppressed == nil && strings.TrimSpace(reason) != "" {
			f.Suppressed = &model.Suppression{Reason: reason, By: "annotation"}
		}
	}
}

func annotationID(o *model.Object, key string) string {
	return strings.Join([]string{o.Group(), o.Kind, o.Namespace, o.Name, key}, "\x00")
}

func (u *suppressing) byEntry(f *model.Finding, o *model.Object) {
	for i, entry := range u.Ignores {
		if !entry.matches(f, o) {
			continue
		}
		u.usedEntry[i] = true
		if f.Suppressed == nil && strings.TrimSpace(entry.Reason) != "" && !expired(entry.Until, u.Clock) {
			f.Suppressed = &model.Suppression{Reason: entry.Reason, Until: entry.Until, By: "config"}
		}
	}
}
