package machinepool

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestVersionNotDelivered(t *testing.T) {
	const image, fixed = "data.aws_ami.node.id", `"ami-1"`
	testVariants(t, poolVersionNotDelivered(), model.Warning, variants{
		"a fixed image":                {image, fixed},
		"a lookup without the version": {"node-${local.release}-*", "node-*"},
		"the version in a name":        {image, fixed, `"${var.machinepool_name}-"`, "local.release"},
	}, variants{
		"an image from the user":    adding(`variable "image" { default = "ami-1" }`, image, "var.image"),
		"an image from the cluster": {image, "var.captf_cluster_outputs.image"},
		"the version in user data":  {image, fixed, "payload = var", "release = local.release\npayload = var", "--part--", "runcmd: [install ${release}]\n--part--"},
		"the version in a store":    adding(`resource "aws_ssm_parameter" "v" { value = local.release }`, image, fixed),
		"a script that reads tags":  {image, fixed, "--part--", "runcmd: [aws ec2 describe-tags]\n--part--"},
	})
}
