package predict

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/utils/cpuset"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// validate returns a reconcile.Stop (an error that fails the operator's reconcile) for each manifest
// in the pool's ConfigMaps that the operator cannot decode. It quotes no values, as they may be secret.
func (l configList) validate(docs []document) []reconcile.Stop {
	var stops []reconcile.Stop
	for _, d := range docs {
		if problem, advice := l.problemOf(d); problem != "" {
			stops = append(stops, reconcile.Stop{Step: l.step, At: d.ref, Message: problem, Advice: advice})
		}
	}
	return stops
}

// problemOf returns why the operator rejects a manifest, or "". It accepts unknown text, which is
// encrypted or has placeholders.
func (l configList) problemOf(d document) (problem, advice string) {
	kind := d.kind()
	name := d.ref.Text()
	hasUnknownText := poolspec.IsUnknownText(d.raw)

	switch {
	case d.malformed:
		return fmt.Sprintf("data.%s of ConfigMap %s is not valid YAML", l.key, name), "correct the YAML in ConfigMap " + name + "; wrong indentation is the usual cause"
	case kind == "" && hasUnknownText, poolspec.IsUnknownText(kind):
		return "", ""
	case kind == "":
		return fmt.Sprintf("data.%s of ConfigMap %s has a document without a kind, such as a lone comment beside ---", l.key, name),
			"remove that document with its ---, or give it an apiVersion and a kind"
	case !slices.Contains(l.kinds, kind):
		return fmt.Sprintf("ConfigMap %s holds a %s, but spec.%s accepts only %s", name, kind, l.field, strings.Join(l.kinds, ", ")), misplacedKindAdvice(kind, name)
	}

	problem = manifestTypes[kind].problemOf(d, l.decodesStrictly())
	if problem == "" && !hasUnknownText {
		problem = profileProblem(d)
	}
	if problem == "" {
		return "", ""
	}
	return fmt.Sprintf("in the %s of ConfigMap %s, %s", kind, name, problem), "correct the " + kind + " in data." + l.key + " of ConfigMap " + name
}

func misplacedKindAdvice(kind, configMap string) string {
	for _, list := range []configList{machineConfigs, tuningConfigs} {
		if slices.Contains(list.kinds, kind) {
			return "move the " + kind + " to data." + list.key + " of a ConfigMap that spec." + list.field + " lists"
		}
	}
	return "correct the kind if it is misspelled; otherwise remove the " + kind + " from ConfigMap " + configMap
}

func (t manifestType) problemOf(d document, strict bool) string {
	if v := d.text("apiVersion"); !slices.Contains(t.apiVersions, v) && !poolspec.IsUnknownText(v) {
		return "apiVersion must be " + t.apiVersions[0]
	}
	if problem := metadataShape.describeMismatch("metadata", d.data["metadata"], false); problem != "" {
		return problem
	}

	root := mappingOf(shapes{"apiVersion": aString, "kind": aString, "metadata": aMapping, "spec": t.spec, "status": aMapping})
	return root.describeMismatch("", d.data, strict)
}

// profileProblem validates the CPUs and the selector of a PerformanceProfile.
func profileProblem(d document) string {
	if d.kind() != "PerformanceProfile" {
		return ""
	}

	assigned := cpuset.New()
	for _, field := range []string{"reserved", "isolated", "offlined", "shared"} {
		text := d.text("spec", "cpu", field)
		if hugeCPUList.MatchString(text) {
			continue
		}

		cpus, err := cpuset.Parse(text)
		required := field == "reserved" || field == "isolated"
		switch {
		case err != nil:
			return "spec.cpu." + field + " is not a list of CPUs"
		case required && cpus.IsEmpty():
			return "spec.cpu." + field + " is required"
		case !assigned.Intersection(cpus).IsEmpty():
			return "spec.cpu." + field + " overlaps another set of CPUs"
		}
		assigned = assigned.Union(cpus)
	}

	if selector := d.section("spec", "nodeSelector"); selector == nil || len(selector) > 1 {
		return "spec.nodeSelector must have one label"
	}
	return ""
}

// hugeCPUList matches lists of CPUs that would take long to expand.
var hugeCPUList = regexp.MustCompile(`\d{5}|.{1000}`)
