package machinepool

import (
	"slices"
	"strconv"
	"strings"

	"github.com/agext/levenshtein"
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// shapeChecker collects what is wrong with the structure of an output, without evaluating it. It checks
// each alternative: an expression that may give the value, such as a branch of a conditional. In
//
//	value = { state = "Running", healthy = true }
//
// it finds that the state should be "running". It ignores an alternative that is neither a constructor
// nor a literal.
type shapeChecker struct {
	in       *Input
	subject  string
	fallback hcl.Range
	findings []model.Finding
	reported []reportedProblem
}

type reportedProblem struct {
	at      model.Position
	message string
}

// reportWithFix adds a finding at an alternative, unless it is a duplicate. replacement is the correct
// text of the expression. It and advice may be empty.
func (c *shapeChecker) reportWithFix(a shape.Alternative, message, advice, replacement string) {
	f := newExprFinding(a.Node, c.fallback, c.subject, "%s", message)
	if advice != "" {
		var edits []model.Edit
		if replacement != "" {
			edits = c.in.replaceEdits(a.Expr.Range(), replacement)
		}
		f = withFix(f, advice, edits)
	}
	if slices.Contains(c.reported, reportedProblem{f.Position, message}) {
		return
	}
	c.reported = append(c.reported, reportedProblem{f.Position, message})

	// One mistake, such as a loop over the wrong object, can make dozens of alternatives wrong. Only those
	// with an edit of their own need a finding of their own.
	first := slices.IndexFunc(c.findings, func(o model.Finding) bool { return o.Message == f.Message })
	if first < 0 || replacement != "" {
		c.findings = append(c.findings, f)
		return
	}
	c.findings[first].Related = append(c.findings[first].Related, model.Related{Subject: c.subject, Position: f.Position, Message: "this value has the same problem"})
}

func (c *shapeChecker) report(a shape.Alternative, message string) {
	c.reportWithFix(a, message, "", "")
}

// checkIsObject reports whether a is an object whose attributes can be checked. It adds a finding if a
// certainly is not an object.
func (c *shapeChecker) checkIsObject(a shape.Alternative, name string) bool {
	switch e := a.Expr.(type) {
	case *hclsyntax.ObjectConsExpr:
		return true
	case *hclsyntax.FunctionCallExpr:
		return e.Name == "merge"
	case *hclsyntax.TupleConsExpr:
		c.report(a, name+" must be an object, not a list")
	case *hclsyntax.TemplateExpr:
		c.report(a, name+" must be an object, not a string")
	case *hclsyntax.LiteralValueExpr:
		if !e.Val.IsNull() {
			c.report(a, name+" must be an object, not a "+e.Val.Type().FriendlyName())
		}
	}
	return false
}

func (c *shapeChecker) checkRequiredKey(a shape.Alternative, key string, known []string, name string) {
	if len(shape.Attribute(a.Node, key)) > 0 {
		return
	}
	message, advice := name+" lacks the required key "+key, "add the key "+key
	if o, ok := a.Expr.(*hclsyntax.ObjectConsExpr); ok {
		if value := shape.Item(o, key); value != nil {
			c.checkReference(a.At(value), name, key)
			return
		}
		if written, _ := similarKey(o, key, known); written != "" {
			message, advice = message+", and the Cluster API Terraform provider does not read the key "+written, "rename the key "+written+" to "+key
		}
	}
	c.reportWithFix(a, message, advice, "")
}

// checkReference examines the value of a key for which no alternative was found. It adds a finding if the
// value is a reference such as member.id, and member is an object without id. Other values may only be
// unreachable, such as an element of an empty list.
func (c *shapeChecker) checkReference(value shape.Alternative, name, key string) {
	reference, ok := value.Expr.(*hclsyntax.ScopeTraversalExpr)
	if !ok {
		return
	}
	last := len(reference.Traversal) - 1
	attribute := module.StepName(reference.Traversal, last)
	if attribute == "" {
		return
	}
	owner := value.At(&hclsyntax.ScopeTraversalExpr{Traversal: reference.Traversal[:last], SrcRange: reference.SrcRange})
	lacksAttribute := func(a shape.Alternative) bool {
		o, isObject := a.Expr.(*hclsyntax.ObjectConsExpr)
		return isObject && shape.Item(o, attribute) == nil
	}
	if slices.ContainsFunc(shape.Alternatives(owner.Node), lacksAttribute) {
		c.reportWithFix(value, name+" takes "+key+" from the attribute "+attribute+" of an object that has no such attribute",
			"read an attribute that the object has, or add "+attribute+" to the object", "")
	}
}

func (c *shapeChecker) checkState(a shape.Alternative, name string) {
	c.checkAllowedValues(a, "state", name, c.in.Contract.States, stateSynonyms)
}

func (c *shapeChecker) checkAllowedValues(a shape.Alternative, key, name string, allowed []string, synonyms map[string]string) {
	for _, alternative := range c.nonNullAlternatives(a, key, name, false) {
		v, ok := literalValue(alternative.Expr)
		switch {
		case !ok:
			continue
		case v.Type() != cty.String:
			c.report(alternative, name+" must be a string")
			continue
		}
		word := v.AsString()
		if slices.Contains(allowed, word) {
			continue
		}
		meant := closestAllowedValue(word, allowed, synonyms)
		advice, replacement := "use one of the values "+strings.Join(allowed, ", "), ""
		if meant != "" {
			replacement = strconv.Quote(meant)
			advice = "use " + replacement
		}
		c.reportWithFix(alternative, name+" is "+strconv.Quote(word)+", which the Cluster API Terraform provider does not accept", advice, replacement)
	}
}

// checkAttributeType checks an attribute that is a literal or certainly a collection.
func (c *shapeChecker) checkAttributeType(a shape.Alternative, key, name, typeName string, t cty.Type, nullable bool) {
	alternatives := c.nonNullAlternatives(a, key, name, nullable)
	for _, alternative := range alternatives {
		v, ok := literalValue(alternative.Expr)
		switch {
		case ok && v.RawEquals(cty.EmptyObjectVal) && len(alternatives) > 1:
			continue // Like null, the {} of try(resource[0], {}) is a fallback that may never be reached.
		case ok && v.Type() != t:
			advice, replacement := "", ""
			if t == cty.Bool && v.Type() == cty.String && (v.AsString() == "true" || v.AsString() == "false") {
				advice, replacement = "write the value without quotes", v.AsString()
			}
			c.reportWithFix(alternative, name+" must be "+typeName, advice, replacement)
		case alternative.Expr != nil && shape.IsCollection(alternative.Expr):
			c.report(alternative, name+" must be "+typeName+", not a list")
		}
	}
}

// nonNullAlternatives returns the alternatives of an attribute that are not null. It reports null only
// if there is no other, as a fallback may never be reached.
func (c *shapeChecker) nonNullAlternatives(a shape.Alternative, key, name string, nullable bool) []shape.Alternative {
	alternatives := shape.Attribute(a.Node, key)
	var out []shape.Alternative
	for _, alternative := range alternatives {
		if v, ok := literalValue(alternative.Expr); !ok || !v.IsNull() {
			out = append(out, alternative)
		}
	}
	if len(out) == 0 && len(alternatives) > 0 && !nullable {
		c.report(alternatives[0], name+" is always null")
	}
	return out
}

// stateSynonyms maps common state names to those of the contract.
var stateSynonyms = map[string]string{
	"active": "running", "ok": "running", "ready": "running", "healthy": "running", "up": "running", "inservice": "running",
	"in_service": "running", "available": "running", "started": "running",
	"starting": "pending", "creating": "pending", "provisioning": "pending", "scaling": "pending", "updating": "pending", "staging": "pending",
	"failed": "degraded", "error": "degraded", "unhealthy": "degraded", "warning": "degraded", "impaired": "degraded",
	"stopping": "stopped", "shutdown": "stopped", "deallocated": "stopped", "suspended": "stopped", "off": "stopped",
	"deleted": "terminated", "deleting": "terminated", "terminating": "terminated", "shutting-down": "terminated", "gone": "terminated",
}

// closestAllowedValue returns the entry of list that was probably meant by word, or "".
func closestAllowedValue(word string, list []string, synonyms map[string]string) string {
	plain := strings.ToLower(strings.TrimSpace(word))
	if meant, ok := synonyms[plain]; ok {
		return meant
	}
	for _, w := range list {
		if strings.EqualFold(w, plain) || levenshtein.Distance(strings.ToLower(w), plain, nil) <= 2 {
			return w
		}
	}
	return ""
}
