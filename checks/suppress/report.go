package suppress

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// annotationFindings reports problems with the ignore annotations on the report's objects.
func (run *suppressionRun) annotationFindings() []model.Finding {
	var out []model.Finding
	seen := map[annotationID]bool{}
	for covered := range run.coveredObjects {
		o := covered.object
		for key, v := range o.Get("metadata", "annotations").Fields() {
			name, ok := strings.CutPrefix(key, IgnoreAnnotation)
			if !ok {
				continue
			}
			id := annotationOf(o, key)
			if seen[id] {
				continue
			}
			seen[id] = true

			rule := strings.Replace(name, ".", "/", 1)
			f := run.checkSuppression(rule, v.Text(), "", run.usedAnnotation[id])
			if f == nil {
				continue
			}

			f.Object = o.Ref()
			f.Folder, f.ManagementCluster = covered.folder, covered.folder
			f.Subject = rule
			f.Field = v.Path()
			f.Position = o.At(v)
			out = append(out, *f)
		}
	}
	return out
}

// entryFindings reports problems with the ignore entries in the settings.
func (run *suppressionRun) entryFindings() []model.Finding {
	var out []model.Finding
	for i, entry := range run.Ignores {
		f := run.checkSuppression(entry.Rule, entry.Reason, entry.Until, run.usedEntry[i] || !run.appliesToThisRun(entry))
		if f == nil {
			continue
		}
		f.Subject = entry.Path
		f.Position = entry.Position
		f.Order = i
		out = append(out, *f)
	}
	return out
}

// appliesToThisRun reports whether the entry selects any object of this run. Settings serve many runs,
// so an entry about other objects or about files is not reported as unused.
func (run *suppressionRun) appliesToThisRun(entry Ignore) bool {
	if entry.File != "" {
		return false
	}
	if entry.Object.isEmpty() {
		return true
	}
	for covered := range run.coveredObjects {
		if entry.Object.matches(covered.object.Ref(), covered.object) {
			return true
		}
	}
	return false
}

// checkSuppression returns the problem with one suppression, or nil.
func (run *suppressionRun) checkSuppression(rule, reason, until string, used bool) *model.Finding {
	ruleIDs := run.matchingRuleIDs(rule)
	switch {
	case len(ruleIDs) == 0:
		return run.unknownRuleFinding(rule)
	case strings.TrimSpace(reason) == "":
		return suppressionWithoutReason.Finding(fmt.Sprintf("the suppression of %s gives no reason, so it suppresses nothing", rule))
	case expired(until, run.Clock):
		return suppressionExpired.Finding(fmt.Sprintf("the suppression of %s expired on %s, so it suppresses nothing", rule, until))
	case !used && run.allEvaluated(ruleIDs):
		return suppressionUnused.Finding(fmt.Sprintf("the suppression of %s matches no finding of this run", rule))
	}
	return nil
}

func (run *suppressionRun) matchingRuleIDs(pattern string) []string {
	var out []string
	for _, m := range run.Rules {
		if matchesRule(pattern, m.ID) {
			out = append(out, m.ID)
		}
	}
	return out
}

// allEvaluated reports whether this run fully evaluated all of the rules.
func (run *suppressionRun) allEvaluated(rules []string) bool {
	return !slices.ContainsFunc(rules, func(id string) bool {
		group, _, _ := strings.Cut(id, "/")
		return run.unevaluatedRules()[id] || !slices.Contains(run.Groups, group)
	})
}

func (run *suppressionRun) unknownRuleFinding(rule string) *model.Finding {
	message := fmt.Sprintf("the suppression names the rule %q, which does not exist", rule)
	ids := make([]string, len(run.Rules))
	for i, m := range run.Rules {
		ids[i] = m.ID
	}
	f := suppressionUnknownRule.Finding(message)
	if near, ok := model.ClosestWord(rule, ids); ok {
		f.Message += fmt.Sprintf("; did you mean %q?", near)
		f.Fix = &model.Fix{Description: "change the rule id to " + near}
	}
	return f
}
