package fn

import (
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/fn/framework"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// results converts the report to KRM function results. It omits field values, which may be secret.
func (c *invocation) results(doc *check.Check) framework.Results {
	unsuppressed := lists.Filter(doc.Findings(), func(f *model.Finding) bool { return f.Suppressed == nil })
	return slices.Concat(lists.Map(unsuppressed, c.findingResult), lists.Map(c.infoResults, infoResult.result), lists.Map(doc.NotEvaluated(), notEvaluatedResult))
}

func notEvaluatedResult(n model.NotEvaluated) *framework.Result {
	r := &framework.Result{
		Message: "not evaluated: " + n.Because, Severity: framework.Info, ResourceRef: resourceRef(n.Object),
		Tags: map[string]string{"notEvaluated": n.ID, "how": n.How},
	}
	if checkrun.LacksBase(n) {
		r.Tags["rules"] = strings.Join(rulesNeedingBase(), ", ")
	}
	return r
}

func (c *invocation) findingResult(f *model.Finding) *framework.Result {
	r := &framework.Result{
		Message: f.Message, Severity: framework.Severity(f.Severity), ResourceRef: resourceRef(f.Object),
		Tags: map[string]string{"rule": f.Rule},
	}
	if f.Subject != "" {
		r.Tags["subject"] = f.Subject
	}
	if f.Assumed {
		r.Tags["assumed"] = "true"
	}
	if f.Object == nil {
		c.locateInModule(r, f)
		return r
	}
	if f.Field != "" {
		r.Field = &framework.Field{Path: f.Field}
	}
	r.File = c.sourceFiles.of(f.Object)
	return r
}

// modulePosition returns the position of a finding in a Terraform module, or "" for other findings.
func modulePosition(f *model.Finding) string {
	inModule := module.IsModuleFile(f.File) || len(f.Path) > 0 // A data flow path may start in a template file.
	if f.Object != nil || !inModule {
		return ""
	}
	return fmt.Sprintf("%s:%d:%d", f.File, f.Line, f.Column)
}

// locateInModule points a result at its module file, or at the key of the ConfigMap that holds the file.
func (c *invocation) locateInModule(r *framework.Result, f *model.Finding) {
	position := modulePosition(f)
	if position == "" {
		return
	}
	r.Tags["position"] = position
	for name, configMap := range c.modules {
		if file, ok := strings.CutPrefix(f.File, name+"/"); ok {
			r.ResourceRef, r.File = resourceRef(configMap.Ref()), itemFile(configMap)
			r.Field = &framework.Field{Path: "data[" + strings.ReplaceAll(file, "/", modulelint.KeySeparator) + "]"}
			return
		}
	}
	r.File = &framework.File{Path: f.File}
}

// sanitizeStrings removes secrets and CI commands from results, which kpt prints as they are.
func sanitizeStrings(n *kyaml.Node, mask func(string) string) {
	if n.ShortTag() == kyaml.NodeTagString {
		n.Value = display.Sanitize(mask(n.Value))
	}
	for i, child := range n.Content {
		if n.Kind != kyaml.MappingNode || i%2 == 1 {
			sanitizeStrings(child, mask)
		}
	}
}

func resourceRef(o *model.ObjectRef) *kyaml.ResourceIdentifier {
	if o == nil {
		return nil
	}
	return &kyaml.ResourceIdentifier{
		TypeMeta: kyaml.TypeMeta{APIVersion: o.APIVersion, Kind: o.Kind},
		NameMeta: kyaml.NameMeta{Name: o.Name, Namespace: o.Namespace},
	}
}
