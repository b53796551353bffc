package topology

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// newFinding returns a finding about the Cluster, at a value of the new manifest.
func (c *Change) newFinding(v model.Value, format string, args ...any) model.Finding {
	return model.Finding{
		Message: fmt.Sprintf(format, args...), Object: c.New.Ref(),
		Field: v.Path(), Position: c.New.At(v),
	}
}

// pinFinding returns a finding at a pool's pin, or at its entry if it has no pin. For
// a removed pool, it points at the old manifest.
func (c *Change) pinFinding(p *Pool, format string, args ...any) model.Finding {
	e := p.entry()
	manifest := c.New
	if p.New == nil {
		manifest = c.Old
	}
	v := e.Get("version")
	f := c.poolFinding(p, v, format, args...)
	if !v.Present() {
		v = e.Value
	}
	f.Position = manifest.At(v)
	return f
}

// entryFinding returns a finding at a value in a pool's new entry, or at the entry if the value is absent.
func (c *Change) entryFinding(p *Pool, v model.Value, format string, args ...any) model.Finding {
	f := c.poolFinding(p, v, format, args...)
	if !v.Present() {
		f.Position = c.New.At(p.New.Value)
	}
	return f
}

func (c *Change) poolFinding(p *Pool, v model.Value, format string, args ...any) model.Finding {
	f := c.newFinding(v, format, args...)
	f.Subject = p.String()
	f.Order = p.order
	return f
}

// markAssumed marks a finding that holds only if the cluster matches the base. A report states that
// assumption once for all such findings.
func markAssumed(f model.Finding) model.Finding {
	f.Assumed = true
	return f
}

// markIfVersionAssumed marks a finding if the pool's running version was taken from the old manifest.
func markIfVersionAssumed(f model.Finding, assumed bool) model.Finding {
	if !assumed {
		return f
	}
	return markAssumed(f)
}

func withAdvice(f model.Finding, format string, args ...any) model.Finding {
	f.Fix = &model.Fix{Description: fmt.Sprintf(format, args...)}
	return f
}

// withReplacement adds an automatic edit that replaces the scalar v by text. It needs a finding with
// advice, and skips scalars whose end cannot be computed, such as multi-line ones.
func withReplacement(f model.Finding, v model.Value, text string) model.Finding {
	width, ok := v.Width()
	if !ok || v.Line() == 0 {
		return f
	}
	f.Fix.Edits = []model.Edit{{
		File: f.File, Line: v.Line(), Column: v.Column(), EndLine: v.Line(), EndColumn: v.Column() + width, NewText: text,
	}}
	return f
}

// pointAtClass moves a finding to the class's kubernetesVersions, for a Cluster that is not in the input.
func (c *Change) pointAtClass(f model.Finding) model.Finding {
	f.Related = append(f.Related, model.Related{Position: f.Position, Message: "the Cluster's version"})
	f.Position = c.class.At(c.class.versionsField)
	f.Field = c.class.versionsField.Path()
	return f
}

// maxListed is how many items a message lists before it counts the rest.
const maxListed = 3

func abbreviateNames(items []string) string { return abbreviate(", ", items) }

func abbreviateReasons(items []string) string { return abbreviate("; ", items) }

func abbreviate(separator string, items []string) string {
	if len(items) <= maxListed {
		return strings.Join(items, separator)
	}
	return fmt.Sprintf("%s%sand %d more", strings.Join(items[:maxListed], separator), separator, len(items)-maxListed)
}

func joinAll(items []string) string { return strings.Join(items, ", ") }
