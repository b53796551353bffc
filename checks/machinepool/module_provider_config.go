package machinepool

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func moduleProviderConfig() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/provider-config", Severity: model.Warning,
			Title: "A provider block contains a credential",
			Why: "The Cluster API Terraform provider (CAPTF) runs the module in a Job, and supplies the cloud credentials to that Job. A " +
				"credential in the module's source is copied into every container image of the module, where anyone who can pull the image can " +
				"read it. The same credential is also used for every cluster.",
			Fix:    "Remove the credential from the provider block. The Terraform provider then uses the credentials that CAPTF supplies to the Job.",
			Source: "tfcapi-lint module/provider-config",
			Fails:  model.Example{Args: lintArgs, Files: moduleProviderConfigFails},
			Passes: model.Example{Args: lintArgs, Files: moduleProviderConfigPasses},
		},
		Check: eachModule(func(_ *Input, m *module.Module, out *model.Sink) {
			for _, p := range m.Providers {
				visitArguments(p.Block.Body, func(name string, expr hclsyntax.Expression) {
					if isCredentialName(name) {
						reportCredential(m, p, name, expr, out)
					}
				})
			}
		}),
	}
}

// credentialNames are provider arguments that hold a secret.
var credentialNames = []string{
	"access_key", "secret_key", "secret_access_key", "session_token", "security_token", "token", "access_token", "auth_token",
	"bearer_token", "api_token", "api_key", "apikey", "password", "passphrase", "client_secret", "client_certificate",
	"client_certificate_password", "client_key", "private_key", "private_key_password", "ssh_private_key", "secret",
	"application_credential_secret", "credentials",
}

func isCredentialName(name string) bool {
	return slices.Contains(credentialNames, strings.ToLower(name))
}

// reportCredential reports a credential that is a literal, directly or through one local or default. It
// never shows the value.
func reportCredential(m *module.Module, p *module.Provider, name string, expr hclsyntax.Expression, out *model.Sink) {
	source := literalSource(m, expr)
	if source == nil {
		return
	}
	f := newFinding(expr.Range(), "provider."+p.Address(), "%s of provider %s is a credential that is written in the module's source, "+
		"so anyone who can read the module or its container image can use it", name, p.Address())
	if source != expr {
		f.Related = []model.Related{relatedPosition(source.Range(), "", "the credential is written here")}
	}
	out.Report(withAdvice(f, "remove the argument, so that the provider uses the credentials that the Cluster API Terraform provider supplies when it runs the module"))
}

// literalSource returns the non-empty string literal that expr is or refers to, or nil.
func literalSource(m *module.Module, expr hclsyntax.Expression) hclsyntax.Expression {
	if t, ok := expr.(*hclsyntax.ScopeTraversalExpr); ok && len(t.Traversal) == 2 {
		switch name := module.StepName(t.Traversal, 1); t.Traversal.RootName() {
		case "local":
			if l := m.Local(name); l != nil {
				expr = l.Expr
			}
		case "var":
			if v := m.Variable(name); v != nil && v.Default != nil {
				expr = v.Default.Expr
			}
		}
	}
	v, diags := expr.Value(nil)
	if diags.HasErrors() || !v.IsKnown() || v.IsNull() || v.Type() != cty.String || v.AsString() == "" {
		return nil
	}
	return expr
}

const moduleProviderConfigFails = `-- module/main.tf --
variable "key" {
  type    = string
  default = "an example"
}
provider "aws" {
  region     = "eu-west-1"
  secret_key = var.key
}
`

const moduleProviderConfigPasses = `-- module/main.tf --
variable "region" {
  type    = string
  default = "eu-west-1"
}
provider "aws" {
  region = var.region
}
`

// visitArguments calls visit for every argument and object attribute in a body and its nested blocks.
func visitArguments(b *hclsyntax.Body, visit func(name string, expr hclsyntax.Expression)) {
	for _, a := range module.SortedAttributes(b) {
		visitLeaves(a.Name, a.Expr, visit)
	}
	for _, n := range b.Blocks {
		visitArguments(n.Body, visit)
	}
}

func visitLeaves(name string, expr hclsyntax.Expression, visit func(name string, expr hclsyntax.Expression)) {
	switch e := expr.(type) {
	case *hclsyntax.ObjectConsExpr:
		for _, item := range e.Items {
			visitLeaves(module.KeyText(item.KeyExpr), item.ValueExpr, visit)
		}
	case *hclsyntax.TupleConsExpr:
		for _, item := range e.Exprs {
			visitLeaves(name, item, visit)
		}
	case *hclsyntax.ParenthesesExpr:
		visitLeaves(name, e.Expression, visit)
	default:
		visit(name, expr)
	}
}
