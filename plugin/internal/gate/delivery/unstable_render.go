package delivery

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var unstable = model.Meta{
	ID: "rollout/unstable-render", Severity: model.Warning,
	Title:  "A pool's manifest is different every time it is rendered",
	Why:    "A template name that depends on a random value, the clock or the commit is different on every sync, so the pool rolls although nobody edited it.",
	Fix:    "Make the unstable field depend only on the machines' configuration, so that every rendering gives the same value. For example, end the template's name with a hash of the template's spec.",
	Source: "our own: the chart is rendered twice and the results are compared",
	Fails:  chartExample("{{ randAlpha 5 | lower }}"),
	Passes: chartExample("{{ toYaml .Values | sha256sum | trunc 5 }}"),
}

func chartExample(suffix string) model.Example {
	return model.Example{
		Args:  "check -f chart --base none",
		Files: "-- chart/Chart.yaml --\napiVersion: v2\nname: pools\nversion: 1.0.0\n-- chart/templates/pool.yaml --\n" + examplePool("prod-md-0", "prod-"+suffix),
	}
}

// Unstable reports a field that changes on every render. Reason says what it depends on.
func Unstable(o *model.Object, field, reason string) model.Finding {
	f := unstable.Finding(field + " " + reason + ", so machines may be replaced on every sync")
	f.Object, f.Field, f.Position = o.Ref(), field, o.At(o.Follow(field))
	return *f
}
