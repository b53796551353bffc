package machinepool

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// arguments visits every argument of a body, of its nested blocks, and every
// attribute of objects in it.
func arguments(b *hclsyntax.Body, visit func(name string, expr hclsyntax.Expression)) {
	for _, a := range module.SortedAttributes(b) {
		members(a.Name, a.Expr, visit)
	}
	for _, n := range b.Blocks {
		arguments(n.Body, visit)
	}
}

func members(name string, expr hclsyntax.Expression, visit func(name string, expr hclsyntax.Expression)) {
	switch e := expr.(type) {
	case *hclsyntax.ObjectConsExpr:
		for _, item := range e.Items {
			members(module.KeyText(item.KeyExpr), item.ValueExpr, visit)
		}
	case *hclsyntax.TupleConsExpr:
		for _, item := range e.Exprs {
			members(name, item, visit)
		}
	case *hclsyntax.ParenthesesExpr:
		members(name, e.Expression, visit)
	default:
		visit(name, expr)
	}
}

const moduleConfigurationAliasesPasses = `-- module/main.tf --
terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 5.60"
    }
  }
}
provider "aws" {
  alias  = "images"
  region = "eu-west-1"
}
`
