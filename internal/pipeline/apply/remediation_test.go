package apply_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
)

const uninstalled = "HelmRelease default/u is uninstalled, because its remediation strategy is uninstall"

var uninstalling = remediating("strategy: uninstall, retries: 1")

func remediating(settings string) string {
	return release("upgrade: {remediation: {" + settings + "}}")
}

func TestAFailedUpgradeUninstallsARelease(t *testing.T) {
	const retrying = "upgrade: {strategy: {name: RetryOnFailure}, remediation: {strategy: uninstall, retries: 1}}"
	texts{
		"with a retry":                    {updated(uninstalling, ""), uninstalled},
		"with endless retries":            {updated(remediating("strategy: uninstall, retries: -1"), ""), uninstalled},
		"with remediateLastFailure":       {updated(remediating("strategy: uninstall, remediateLastFailure: true"), ""), uninstalled},
		"not without retries":             {updated(remediating("strategy: uninstall"), ""), ""},
		"not with zero retries":           {updated(remediating("strategy: uninstall, retries: 0"), ""), ""},
		"not with the default, rollback":  {updated(remediating("retries: 1"), ""), ""},
		"not with RetryOnFailure":         {updated(release(retrying), ""), ""},
		"not a Kustomization":             {updated(flux("upgrade: {remediation: {strategy: uninstall, retries: 1}}"), ""), ""},
		"with its unchanged objects":      {edit(uninstalling+old, uninstalling+old+addOn), uninstalled},
		"without an object that is kept":  {updated(uninstalling, helmKeep), ""},
		"without one that does not exist": {edit(uninstalling, uninstalling+old), ""},
	}.run(t, func(t *testing.T, c change) string { return c.outcome(t).WhyUninstalledIfRefused.String() })
}

func TestARefusedUpdateCountsAsForcedUnderUninstall(t *testing.T) {
	texts{
		"an edited object":    {updated(uninstalling, ""), uninstalled},
		"an unchanged object": {edit(uninstalling+old, uninstalling+old+addOn), ""},
	}.run(t, func(t *testing.T, c change) string { return c.outcome(t).WhyDeletedIfRefused.String() })
}

func TestAnEditThatMayBeRefusedEndangersTheRelease(t *testing.T) {
	const infrastructure = "infrastructure.cluster.x-k8s.io"
	object := func(group, kind, metadata, spec string) string {
		text := delivered(model.GroupKind{Group: group, Kind: kind}, "name: b, "+metadata, spec)
		return textedit.First(text, "/v1\n", "/v1beta2\n")
	}
	edits := func(rest, group, kind, field string) change {
		return edit(rest+object(group, kind, "", field+": old"), rest+object(group, kind, "", field+": new"))
	}
	rest := uninstalling + old
	template := object(infrastructure, "ExampleMachineTemplate", "", "image: old")
	actions{
		"an immutable field": {
			edits(rest, infrastructure, "AWSManagedMachinePool", "amiType"), apply.MayDelete, "if the edit of AWSManagedMachinePool b is refused, " + uninstalled,
		},
		"a mutable field":                      {edits(rest, infrastructure, "AWSManagedMachinePool", "amiVersion"), apply.Unchanged, ""},
		"a machine template of any provider":   {edits(rest, infrastructure, "ExampleMachineTemplate", "image"), apply.MayDelete, "ExampleMachineTemplate b"},
		"another kind of such a provider":      {edits(rest, infrastructure, "ExampleCluster", "region"), apply.Unchanged, ""},
		"a template outside of Cluster API":    {edits(rest, "example.com", "ExampleMachineTemplate", "image"), apply.Unchanged, ""},
		"a release that is rolled back":        {edits(release("")+old, infrastructure, "ExampleMachineTemplate", "image"), apply.Unchanged, ""},
		"a pool that is kept":                  {edits(uninstalling+annotated(helmKeep, "old"), infrastructure, "ExampleMachineTemplate", "image"), apply.Unchanged, ""},
		"a new template":                       {edit(rest, rest+template), apply.Unchanged, ""},
		"only the labels of a template change": {edit(rest+template, rest+object(infrastructure, "ExampleMachineTemplate", "labels: {a: b}", "image: old")), apply.Unchanged, ""},
		"a certain deletion stays certain": {
			edits(uninstalling+annotated("helm.sh/hook: pre-upgrade", "old"), infrastructure, "ExampleMachineTemplate", "image"), apply.Recreate, "it is a Helm hook",
		},
	}.run(t)
}
