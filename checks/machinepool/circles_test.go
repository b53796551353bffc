package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// circles are modules whose references come back to where they began. Some are
// legal, because single outputs form no circle; the others are refused by the
// runtimes, and are there while somebody writes a module.
var circles = map[string]string{
	"a remote module reads itself": `module "a" {
  source = "registry.example/o/network/x"
  other  = module.a.id
}
`,
	"remote modules read each other": `module "a" {
  source = "registry.example/o/network/x"
  other  = module.b.id
  name   = var.machinepool_name
}
module "b" {
  source = "registry.example/o/group/x"
  other  = module.a.id
  data   = var.bootstrap_data
}
`,
	"three remote modules in a ring, through named values": `locals {
  a = module.a.id
  b = [for x in module.b.ids : x]
  c = { id = module.c.id }
}
module "a" {
  source = "o/a/x"
  in     = local.c
}
module "b" {
  source = "o/b/x"
  in     = local.a
}
module "c" {
  source = "o/c/x"
  in     = local.b
}
`,
	"a remote module and a resource": `module "a" {
  source   = "o/a/x"
  balancer = aws_lb.a
}
resource "aws_lb" "a" {
  security_groups = [module.a.group]
  name            = var.machinepool_name
}
`,
	"repeated remote modules": `module "a" {
  source   = "o/a/x"
  for_each = toset(module.a["x"].ids)
  in       = module.a
}
`,
	"a local module reads itself": `module "a" {
  source = "./inner"
  in     = module.a.other
}
`,
	"a local module counts itself": `module "a" {
  source   = "./inner"
  for_each = module.a
  count    = length(module.a)
  in       = module.a
}
`,
	"a local module gets itself whole": `module "a" {
  source = "./inner"
  in     = module.a
}
`,
	"named values": `locals {
  a = local.b
  b = { x = local.c, y = local.a }
  c = [for v in local.b : v if contains(local.c, v)]
}
resource "aws_launch_template" "a" {
  user_data = local.a
  name      = local.c
}
`,
	"the default of a variable": `variable "own" {
  default = var.own
}
resource "aws_launch_template" "a" {
  name = var.own
}
`,
	"a resource reads itself": `resource "aws_autoscaling_group" "a" {
  for_each = aws_autoscaling_group.a
  name     = aws_autoscaling_group.a["x"].name
  min_size = aws_autoscaling_group.a["x"].max_size
  max_size = aws_autoscaling_group.a["x"].min_size
  lifecycle {
    replace_triggered_by = [aws_autoscaling_group.a]
  }
}
`,
	"resources read each other": `resource "terraform_data" "a" {
  input            = terraform_data.b
  triggers_replace = terraform_data.b.output
}
resource "terraform_data" "b" {
  input = data.aws_instances.a
}
data "aws_instances" "a" {
  instance_tags = terraform_data.a
  depends_on    = [terraform_data.a, module.a]
}
module "a" {
  source = "./inner"
  in     = data.aws_instances.a
}
`,
	"a list is filtered by itself": `data "aws_instances" "a" {}
locals {
  up = [for i in data.aws_instances.a.ids : i if contains(local.up, i)]
}
output "provider_id_list" {
  value = local.up
}
`,
	"outputs of the root": `output "provider_id_list" {
  value = output.provider_id_list
}
output "health" {
  value = local.health
}
locals {
  health = merge(local.health, { state = local.health.state })
}
`,
}

const innerModule = `
variable "in" {}
resource "terraform_data" "x" {
  input = var.in
}
output "id" { value = terraform_data.x.id }
output "other" { value = var.in }
output "third" { value = var.in.third }
`

// TestCircles: every module gets an answer, alone and as part of a whole one.
func TestCircles(t *testing.T) {
	for name, text := range circles {
		for whole, example := range map[string]string{"alone": "", "in a pool": awsPool()} {
			t.Run(name+" "+whole, func(t *testing.T) {
				if example != "" && !sweep.IsWhole() {
					t.Skip("a pool repeats the circle for each scenario, so a sample takes each circle alone")
				}
				archive := txtar.Parse([]byte(example))
				archive.Files = append(archive.Files,
					txtar.File{Name: "module/circle.tf", Data: []byte(text)}, txtar.File{Name: "module/inner/main.tf", Data: []byte(innerModule)})
				for _, n := range Evaluate(input(t, string(txtar.Format(archive)), module.Terraform)).NotEvaluated {
					assert.NotEqual(t, "internal-error", n.ID, n.Because)
				}
			})
		}
	}
}
