package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// unseenChartEdits returns the files of a chart that differ from the base although no case (set of
// values) renders differently. Such an edit is a refactoring, or lies in a branch that no case takes:
//
//	{{- if .Values.gpu }}  # false in every case
//	driver: "550"          # was "535"
//	{{- end }}
func (c *Comparison) unseenChartEdits() []string {
	before, after := c.Base.chartFiles(), c.Head.chartFiles()
	if before == nil || after == nil || c.outputChangeSince(c.Base) == outputDiffers {
		return nil
	}
	return lists.Filter(lists.SortedKeyUnion(before, after), func(name string) bool { return before[name] != after[name] })
}

// chartFiles returns nil unless the side was rendered from a chart. All cases have the same files.
func (s *Side) chartFiles() map[string]string {
	if s == nil || len(s.Outputs) == 0 {
		return nil
	}
	return s.Outputs[0].ChartFiles
}

// noteUnseenChartEdits tells the author to judge such edits, since the comparison cannot.
func noteUnseenChartEdits(c *Comparison, out *model.Sink) {
	const maxFiles = 10

	files := c.unseenChartEdits()
	if len(files) == 0 {
		return
	}
	how := "if the change alters the output for other values, add a case with such values to spec.cases in " + c.Where.File
	if c.Head.Version.changeSince(c.Base.Version) == unbumped {
		how += ", and raise the version"
	}
	out.Skip(model.NotEvaluated{
		ID:      "chart-edit",
		Because: "these files of the chart changed, but no checked case (set of values) shows an effect: " + lists.JoinAtMost(files, maxFiles),
		How:     how,
	})
}
