package ci

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// policyAPI is a Kubernetes API for policy reports. Both APIs have the same results.
type policyAPI struct{ version, kind, clusterKind string }

var (
	policyReports = policyAPI{"wgpolicyk8s.io/v1alpha2", "PolicyReport", "ClusterPolicyReport"}
	openReports   = policyAPI{"openreports.io/v1alpha1", "Report", "ClusterReport"}
)

// policyLimit is how many results one report has at most: the API server takes objects
// of little more than a megabyte.
const policyLimit = 1000

// write writes a YAML stream with one report for each namespace, and a cluster-wide report for results
// without a namespace. A run without results writes an empty cluster-wide report.
//
// An error becomes "fail", a warning or info "warn", a suppressed finding "skip", and a check that was
// not evaluated "error".
func (api policyAPI) write(w io.Writer, doc document.Document) error {
	findings, notEvaluated := map[string][]*model.Finding{}, map[string][]model.NotEvaluated{}
	namespaces := map[string]bool{}
	if d, ok := doc.(interface{ Namespaces() []string }); ok {
		for _, ns := range d.Namespaces() {
			namespaces[reportNamespace(&model.ObjectRef{Namespace: ns})] = true
		}
	}
	for _, f := range doc.Findings() {
		ns := reportNamespace(f.Object)
		findings[ns] = append(findings[ns], f)
		namespaces[ns] = true
	}
	for _, n := range doc.NotEvaluated() {
		ns := reportNamespace(n.Object)
		notEvaluated[ns] = append(notEvaluated[ns], n)
		namespaces[ns] = true
	}
	if len(namespaces) == 0 {
		namespaces[""] = true
	}

	var b bytes.Buffer
	for _, ns := range slices.Sorted(maps.Keys(namespaces)) {
		data, err := yaml.Marshal(api.report(doc, ns, policyResults(findings[ns], notEvaluated[ns])))
		if err == nil {
			data, err = display.SanitizeYAML(data)
		}
		if err != nil {
			return fmt.Errorf("encode report: %w", err)
		}
		b.WriteString("---\n")
		b.Write(data)
	}
	_, err := w.Write(b.Bytes())
	return err
}

// policyResults returns a result for each finding and for each group of equal notes. Above policyLimit,
// it keeps the worst findings.
func policyResults(findings []*model.Finding, notEvaluated []model.NotEvaluated) []jsonObject {
	notes := document.Notes(notEvaluated, display.Style{Complete: true})
	if room := max(policyLimit-len(notes), 1); len(findings) > room {
		findings = worstFirst(findings)
		findings = append(findings[:room-1:room-1], omittedFindingsSummary(findings[room-1:], "a report holds "+display.Thousands(policyLimit)+" results"))
	}
	return slices.Concat(lists.Map(findings, policyFindingResult), lists.Map(notes, policyNoteResult))
}

func (api policyAPI) report(doc document.Document, namespace string, results []jsonObject) jsonObject {
	kind := api.kind
	if namespace == "" {
		kind = api.clusterKind
	}
	summary := map[string]int{"pass": 0, "fail": 0, "warn": 0, "error": 0, "skip": 0}
	for _, r := range results {
		summary[r["result"].(string)]++
	}
	return jsonObject{
		"apiVersion": api.version, "kind": kind, "summary": summary, "results": lists.NonNil(results),
		"metadata": jsonObject{"name": policyReportName(doc.Command()) + shardSuffix(doc), "namespace": namespace, "labels": reportLabels(doc.Command())}.withoutEmpty(),
	}
}

func reportLabels(command string) map[string]string {
	return map[string]string{wellknown.AppManagedByLabel: "rollout-pin", ReportLabel: strings.ReplaceAll(command, " ", "-")}
}

// policyReportName is one name for each command, so that applying a report again replaces the last one.
func policyReportName(command string) string {
	return "rollout-pin-" + strings.ReplaceAll(command, " ", "-")
}

// reportNamespace returns the namespace of the report for an object. It is "" if the object has no
// valid namespace.
func reportNamespace(o *model.ObjectRef) string {
	if o == nil || len(validation.IsDNS1123Label(o.Namespace)) > 0 {
		return ""
	}
	return o.Namespace
}

func policyFindingResult(f *model.Finding) jsonObject {
	result := "warn"
	switch {
	case f.Suppressed != nil:
		result = "skip"
	case f.Severity == model.Error:
		result = "fail"
	}
	group, _, _ := strings.Cut(f.Rule, "/")
	out := jsonObject{
		"rule": display.Clean(f.Rule), "severity": policySeverity(f.Severity), "resources": resources(f.Object), "properties": policyProperties(f),
	}.withoutEmpty()
	return out.with(jsonObject{"source": "rollout-pin", "policy": display.Clean(group), "result": result, "scored": result == "fail", "message": display.Clean(f.Message)})
}

func policyNoteResult(n document.Note) jsonObject {
	all := resources(n.Object)
	for _, p := range n.Places {
		all = append(all, resources(p.Object)...)
	}
	out := jsonObject{
		"rule": display.Clean(n.ID), "resources": all,
		"properties": jsonObject{"evidence": display.Clean(n.ID), "rules": display.Clean(strings.Join(n.Rules, " ")), "how": display.Clean(n.How)}.withoutEmpty(),
	}.withoutEmpty()
	return out.with(jsonObject{"source": "rollout-pin", "policy": "not-evaluated", "result": "error", "scored": false, "message": display.Clean(n.Because)})
}

// policySeverity returns a severity that every release of the API accepts. Early releases of v1alpha2
// have no "info".
func policySeverity(s model.Severity) string {
	switch s {
	case model.Error:
		return "high"
	case model.Warning:
		return "medium"
	}
	return "low"
}

func resources(o *model.ObjectRef) []model.ObjectRef {
	if o == nil {
		return nil
	}
	return []model.ObjectRef{{
		APIVersion: display.Clean(o.APIVersion), Kind: display.Clean(o.Kind), Namespace: display.Clean(o.Namespace), Name: display.Clean(o.Name),
	}}
}

// policyProperties holds what the API has no field for.
func policyProperties(f *model.Finding) jsonObject {
	p := jsonObject{"fingerprint": f.Fingerprint(), "subject": display.Clean(f.Subject), "field": display.Clean(f.Field), "file": display.Clean(f.File)}
	if f.Line > 0 {
		p["line"] = strconv.Itoa(f.Line)
	}
	if f.Fix != nil {
		p["fix"] = display.Clean(f.Fix.Description)
	}
	if f.Suppressed != nil {
		p["suppressed"] = display.Clean(document.SuppressedText(f.Suppressed))
	}
	return p.withoutEmpty()
}

// PolicyReport writes the reports of the Kubernetes policy working group.
func PolicyReport(w io.Writer, doc document.Document, _ document.Context) error {
	return policyReports.write(w, doc)
}

// OpenReports writes the reports of OpenReports, the successor of PolicyReport.
func OpenReports(w io.Writer, doc document.Document, _ document.Context) error {
	return openReports.write(w, doc)
}
