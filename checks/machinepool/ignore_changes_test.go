package machinepool

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// withIgnoredChanges adds an argument to ignore_changes of the resource with the given name.
func withIgnoredChanges(t *testing.T, text, name, argument string) string {
	t.Helper()
	block := regexp.MustCompile(`(?s)resource "\w+" "` + name + `" \{\n.*?\n\}\n`).FindString(text)
	require.NotEmpty(t, block)

	var edited string
	switch list := regexp.MustCompile(`ignore_changes +=\s\[`).FindString(block); {
	case list != "":
		edited = strings.Replace(block, list, list+argument+", ", 1)
	case strings.Contains(block, "lifecycle {"):
		edited = strings.Replace(block, "lifecycle {", "lifecycle {\nignore_changes = ["+argument+"]", 1)
	default:
		edited = strings.TrimSuffix(block, "}\n") + "lifecycle { ignore_changes = [" + argument + "] }\n}\n"
	}
	return strings.Replace(text, block, edited, 1)
}

func TestIgnoreChangesOnEachCarrier(t *testing.T) {
	const (
		harmless   = ""
		oldVersion = "pool/version-not-delivered"
		noRoll     = "pool/version-no-roll"
		oldData    = "pool/bootstrap-stale"
		oldLabels  = "pool/labels-not-rendered"

		trigger = "    replace_triggered_by  = [terraform_data.roll]\n"
		labels  = `"--node-labels=${join(",", [for k, v in local.labels : "${k}=${v}"])}"`
	)
	// An upgrade replaces the group instead of the launch template.
	newGroup := func(pairs ...string) string {
		return awsPool(append(pairs, trigger, "",
			"name                      = var.machinepool_name", `name = "${var.machinepool_name}-${sha1(jsonencode(var.kubernetes_version))}"`,
			"ignore_changes = [desired_capacity]", "ignore_changes = [desired_capacity]\ncreate_before_destroy = true")...)
	}
	stored := func(value string, pairs ...string) []string {
		return adding("resource \"aws_s3_object\" \"stored\" {\nbucket = \"b\"\nkey = \"node-data\"\ntags = var.captf_tags\n"+value+"\n}", pairs...)
	}
	through := func(resourceType, arguments string, pairs ...string) string {
		return awsPool(adding(`resource "`+resourceType+`" "between" {`+"\n"+arguments+"\n}", pairs...)...)
	}
	const image, named = "data.aws_ami.node.id", "name = \"node\"\ntags = var.captf_tags\n"
	const fetch = "runcmd: [aws s3 cp s3://b/node-data /run]\n--part--"

	type ignored struct{ resource, argument, wantRule string }
	for name, test := range map[string]struct {
		module string
		edits  []ignored
	}{
		"aws": {awsPool(), []ignored{
			{"roll", "triggers_replace", noRoll},
			{"lt", "image_id", harmless}, // The upgrade replaces the template.
			{"lt", "user_data", oldData},
			{"g", "launch_template", noRoll},
			{"g", "launch_template[0].name", noRoll},
			{"g", "launch_template[0].version", harmless}, // It stays at $Latest.
		}},
		"aws with a new group": {newGroup(), []ignored{
			{"lt", "image_id", oldVersion},
			{"lt", "user_data", oldData},
			{"lt", "instance_type", harmless},
			{"g", "name", noRoll},
			{"g", "launch_template", harmless},
		}},
		"aws with the image in a variable": {newGroup(adding(`variable "image" { default = "ami-1" }`, "data.aws_ami.node.id", "var.image")...), []ignored{
			{"lt", "image_id", oldVersion},
		}},
		"aws that also installs the version": {newGroup("payload = var", "release = local.release\npayload = var", "--part--", "runcmd: [install ${release}]\n--part--"), []ignored{
			{"lt", "image_id", harmless},
		}},
		"aws with the default version": {newGroup(`"$Latest"`, "aws_launch_template.lt.default_version", "  instance_refresh {\n    strategy = \"Rolling\"\n  }\n", ""), []ignored{
			{"g", "launch_template[0].version", oldData},
		}},
		"aws with the version in a bucket": {awsPool(stored("content = local.release", "data.aws_ami.node.id", `"ami-1"`, "--part--", fetch)...), []ignored{
			{"stored", "content", oldVersion},
		}},
		"aws with the labels in a bucket": {awsPool(stored("content = "+labels, "--node-labels=${labels}", "", "--part--", fetch)...), []ignored{
			{"stored", "content", oldLabels},
		}},
		"aws with the user data in a bucket": {awsPool(stored("content_base64 = local.user_data\netag = md5(local.user_data)",
			"user_data              = local.user_data", `user_data = base64encode("#include\nhttps://b.example.com/node-data")`)...), []ignored{
			{"stored", "content_base64", oldData},
			{"stored", "etag", harmless},
		}},
		"aws with the image in terraform_data": {through("terraform_data", "input = data.aws_ami.node.image_id", image, "terraform_data.between.output"), []ignored{
			{"between", "input", oldVersion},
		}},
		"aws with a copied image": {through("aws_ami_copy", named+"source_ami_id = data.aws_ami.node.image_id", image, "aws_ami_copy.between.id"), []ignored{
			{"between", "source_ami_id", oldVersion},
			{"between", "name", harmless},
		}},
		"aws with the image in a parameter": {through("aws_ssm_parameter", named+"value = data.aws_ami.node.image_id", image, `"resolve:ssm:${aws_ssm_parameter.between.name}"`), []ignored{
			{"between", "value", oldVersion},
		}},
		"aws with the user data in terraform_data": {through("terraform_data", "input = local.user_data",
			"user_data              = local.user_data", "user_data = terraform_data.between.output"), []ignored{
			{"between", "input", oldData},
		}},
		"google": {googlePool(), []ignored{
			{"roll", "triggers_replace", harmless}, // A new image still replaces the template.
			{"tpl", "disk[0].source_image", harmless},
			{"mig", "version", noRoll},
			{"mig", "version[0].instance_template", noRoll},
			{"mig", "all_instances_config", oldData},
			{"mig", `all_instances_config[0].metadata["user-data"]`, oldData},
		}},
		"google without a trigger": {googlePool(trigger, "", `replace(local.release, ".", "-")`, "sha1(jsonencode(var.kubernetes_version))"), []ignored{
			{"tpl", "disk", noRoll},
			{"tpl", "disk[0].source_image", noRoll},
		}},
		"google with labels in a script": {googlePool("--node-labels=${labels}", "", `"user-data-encoding"`, `"startup-script" = `+labels+"\n"+`"user-data-encoding"`), []ignored{
			{"mig", `all_instances_config[0].metadata["startup-script"]`, oldLabels},
		}},
		"gke": {gkePool(), []ignored{
			{"pool", "version", noRoll},
			{"pool", "node_config[0].labels", oldLabels},
		}},
		"azure": {azurePool(), []ignored{
			{"set", "name", noRoll},
			{"set", "source_image_id", harmless}, // The upgrade replaces the scale set.
			{"set", "custom_data", oldData},
		}},
		"azure with labels in user_data": {azurePool("--node-labels=${labels}", "", "  custom_data ", "user_data = base64encode("+labels+")\n  custom_data "), []ignored{
			{"set", "user_data", oldLabels},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			require.Empty(t, rulesThatWarn(t, test.module), "the module must conform")
			for _, e := range test.edits {
				t.Run(e.resource+"."+e.argument, func(t *testing.T) {
					assert.Equal(t, e.wantRule, rulesThatWarn(t, withIgnoredChanges(t, test.module, e.resource, e.argument)))
				})
			}
		})
	}
}

func rulesThatWarn(t *testing.T, text string) string {
	t.Helper()
	findings := Evaluate(input(t, text, module.Terraform)).Findings
	return strings.Join(lists.FilterMap(findings, func(f model.Finding) (string, bool) { return f.Rule, f.Severity != model.Info }), " ")
}
