package evaluate_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

func tuningWith(argument string) string {
	return object("v1", "ConfigMap", "tuning", `data:
  config: |
    apiVersion: machineconfiguration.openshift.io/v1
    kind: MachineConfig
    metadata: {name: kernel}
    spec: {kernelArguments: [`+argument+`]}`)
}

func tuningIn(folder, argument string) string {
	return file(folder+"/tuning.yaml", tuningWith(argument))
}

// poolIn is a NodePool that is named after its folder, and that reads the ConfigMap tuning.
func poolIn(folder string) string {
	return file(folder+"/pool.yaml", with(tunedNodePool, "name: nodes", "name: "+filepath.Base(folder)))
}

func siteWith(folder, argument string) string { return poolIn(folder) + tuningIn(folder, argument) }

func changedOnly(t *testing.T, s sides) *pipeline.Change {
	t.Helper()
	change, err := pipelinetest.Revisions(t, s.before, s.after).Compare(pipeline.Mode{ChangedOnly: true})
	require.NoError(t, err)
	return change
}

func testWithAndWithoutChangedOnly(t *testing.T, scenarios map[string]scenario) {
	t.Helper()
	t.Run("all", func(t *testing.T) { testScenarios(t, revisions, scenarios) })
	t.Run("changed only", func(t *testing.T) { testScenarios(t, changedOnly, scenarios) })
}

const ifApplied = "several manifests define it, and if this one applies, "

func TestSitesThatRepeatAConfigMap(t *testing.T) {
	east, west := siteWith("sites/east", "quiet"), siteWith("sites/west", "nosmt")
	archived := strings.ReplaceAll(east+west, "sites/", "archive/sites/")
	withoutFiles := poolIn("sites/east") + poolIn("sites/west") + tuningIn("shared", "quiet")
	withoutOwn := poolIn("pools") + tuningIn("config", "quiet")
	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"an edit of the second counts the machines": {
			change: replacing(east+west, "nosmt", "debug"), blocked: ifApplied, says: "NodePool west: rolls unknown Replace, 3 machines",
		},
		"its error counts the pools, and names the other file": {
			change: replacing(east+west, "nosmt", "debug"), blocked: ifApplied + "2 NodePools roll ...; it is also defined in sites/east/tuning.yaml", omits: "not evaluated, unaccounted: it depends",
		},
		"a single pool is named": {change: replacing(tuningIn("examples", "quiet")+west, "nosmt", "debug"), blocked: ifApplied + "NodePool fleet/west rolls"},
		"approve learns of the limit that its approval does not lift": {
			change: replacing(east+west, "nosmt", "debug"), blocked: "rollout/too-many: the change may roll up to 6 machines",
			option: func(o *evaluate.Options) {
				o.Limits = gate.Limits{RequireApproval: true, MaxMachines: new(5)}
				o.Acceptance.Approves = func(string) bool { return false }
			},
		},
		"a label on the second passes": {
			change: sides{east + west, east + poolIn("sites/west") + with(tuningIn("sites/west", "nosmt"), "  namespace: fleet\n", "  namespace: fleet\n  labels: {a: b}\n")},
		},
		"a new site with its own values passes":      {change: adding(east+west, siteWith("sites/south", "debug")), says: "no existing pool gets"},
		"also if it sorts first":                     {change: adding(east+west, siteWith("sites/alder", "debug"))},
		"but not beside a pool without its own":      {change: adding(withoutOwn, siteWith("sites/south", "debug")), blocked: ifApplied},
		"new values in a folder without pools":       {change: adding(east+west, tuningIn("zones", "debug")), blocked: ifApplied},
		"a sample of existing values passes":         {change: adding(east+west, tuningIn("examples", "nosmt"))},
		"the values of west in the folder of east":   {change: adding(east+west, file("sites/east/z.yaml", tuningWith("nosmt"))), blocked: ifApplied},
		"removing a sample that sorts first passes":  {change: removing(east+west, tuningIn("examples", "debug"))},
		"renaming the first site passes":             {change: sides{east + west, strings.ReplaceAll(east, "sites/east", "sites/z") + west}},
		"moving all sites passes":                    {change: sides{east + west, strings.ReplaceAll(east+west, "sites/", "regions/")}},
		"swapping their values on the way does not":  {change: sides{east + west, siteWith("regions/east", "nosmt") + siteWith("regions/west", "quiet")}, blocked: "rollout/not-"},
		"a new site does not replace a removed file": {change: sides{east + west, east + poolIn("sites/west") + siteWith("sites/south", "nosmt")}, blocked: "the change deletes this object"},
		"falling back on the values of a parent":     {change: removing(east+poolIn("sites/west")+tuningIn("sites", "quiet"), tuningIn("sites/west", "nosmt")), blocked: ifApplied},
		"merging the sites beside a saved copy": {
			change:  sides{east + west + file("saved.yaml", tuningWith("nosmt")), poolIn("sites/east") + poolIn("sites/west") + file("saved.yaml", tuningWith("nosmt")) + tuningIn("shared", "quiet")},
			blocked: "rollout/not-",
		},
		"merging the sites counts their machines beside a copy of all files": {
			change: sides{east + west + archived, withoutFiles + archived}, blocked: notKnown, says: "NodePool west: rolls unknown Replace, 3 machines",
		},
		"a removal and an edit are both named":        {change: sides{east + west + siteWith("sites/z", "a"), east + poolIn("sites/west") + siteWith("sites/z", "b")}, blocked: "it also changes in sites/z/tuning.yaml"},
		"a move that takes the values of the sample":  {change: sides{tuningIn("examples", "debug") + west, tuningIn("examples", "debug") + poolIn("sites/west") + file("sites/west/new.yaml", tuningWith("debug"))}, blocked: ifApplied},
		"the limit on machines counts possible pools": {change: replacing(east+west, "nosmt", "debug"), option: limits(gate.Limits{MaxMachines: new(5)}), blocked: "it is unknown whether this change replaces the machines of NodePool"},
	})
}

func TestAPoolThatSwitchesToARepeatedConfigMap(t *testing.T) {
	named := func(name, text string) string { return with(text, "name: tuning", "name: "+name) }
	pool := poolIn("pools") + file("pools/old.yaml", tuningWith("quiet"))
	next := func(argument string) string {
		return file("a/next.yaml", named("next", tuningWith("quiet"))) + file("b/next.yaml", named("next", tuningWith(argument)))
	}
	west := siteWith("west", "nosmt")
	renamed := func(argument string) string {
		return named("own", poolIn("west")) + named("own", tuningIn("west", argument))
	}
	renamedEast := named("own", poolIn("east")) + named("own", tuningIn("east", "quiet"))
	const depends = "it depends on which definition of ConfigMap"
	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"whose second definition differs": {change: replacing(pool+next("debug"), "name: tuning", "name: next"), blocked: notKnown, says: depends},
		"whose definitions are equal":     {change: replacing(pool+next("quiet"), "name: tuning", "name: next")},
		"whose sample lies beside the pool": {
			change: replacing(pool+with(next("debug"), "a/next", "pools/sample", "b/next", "z/next"), "name: tuning", "name: next"), blocked: notKnown, says: depends,
		},
		"whose other definition belongs to another site": {
			change: replacing(pool+with(next("debug"), "a/next", "pools/next", "b/next", "z/next")+with(poolIn("z"), "name: tuning", "name: other"), "name: tuning", "name: next"),
		},
		"while every site renames its own": {change: sides{siteWith("east", "quiet") + west, renamedEast + renamed("nosmt")}},
		"and one takes the values of another": {
			change: sides{siteWith("east", "quiet") + west, renamedEast + renamed("quiet")}, blocked: notKnown, says: "NodePool west: rolls unknown",
		},
		"or away from one, to the values of another site": {
			change: sides{siteWith("east", "quiet") + west, siteWith("east", "quiet") + renamed("quiet")}, blocked: notKnown, says: depends,
		},
	})
}

func TestACopyBesideWhatAControllerApplies(t *testing.T) {
	namespace := "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: fleet}\n"
	applied := func(manifests string) string { return reconciled(manifests, "") }
	copied := func(manifests string) string { return file("bootstrap/all.yaml", manifests) }
	tuned := tunedNodePool + tuningWith("quiet")
	renamedValue := func(key, version string) string {
		chart := released(tunedNodePool+tuningWith("{{ .Values."+key+" }}"), "values: {"+key+": quiet}")
		return regexp.MustCompile(`version: [\d.]+`).ReplaceAllString(chart, "version: "+version)
	}
	ignored := with(tuningWith("quiet"), "  namespace: fleet\n", "  namespace: fleet\n  annotations: {kustomize.toolkit.fluxcd.io/ssa: Ignore}\n")
	ignoringUnits := func(first, second string) string {
		return applied(first+nodePool) + file("flux/z.yaml", kustomization("z", "z", "")) + file("z/all.yaml", banner+second)
	}
	twoRoots := file("infra/app.yaml", application("namespaces", "namespaces", "")) + file("namespaces/all.yaml", banner) +
		file("clusters/app.yaml", application("pools", "pools", "")) + file("pools/all.yaml", web)
	handedOver := applied(web) + file("flux/more.yaml", kustomization("more", "more", "")) + file("more/all.yaml", banner+namespace)
	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"does not hide a handover of the Namespace": {
			change:  sides{copied(namespace) + applied(web+namespace), copied(namespace) + handedOver},
			blocked: notKnown, says: "web: rolls unknown Deleted",
		},
		"does not part a pool from its Namespace": {
			change:  removing(twoRoots+copied(web), file("namespaces/fleet.yaml", namespace)),
			blocked: notKnown, says: "web: rolls unknown Deleted",
		},
		"is not the place of the finding": {
			change:  sides{copied(tuningWith("quiet")) + applied(tuned), copied(tuningWith("quiet")) + applied(with(tuned, "quiet", "debug"))},
			blocked: ifApplied, says: "error rollout/not-known at pools/all.yaml",
		},
		"is judged if it is edited": {change: replacing(copied(tuningWith("quiet"))+applied(tuned), "quiet", "debug"), blocked: notAllowed},
		"does not hide a state in the middle of the sync": {
			change:  sides{copied(tuningWith("quiet")) + renamedValue("argument", "1.0.0"), copied(tuningWith("quiet")) + renamedValue("kernel", "1.0.1")},
			blocked: notKnown, says: "NodePool nodes: rolls unknown",
		},
		"may follow a definition that Flux ignores": {
			change: sides{ignoringUnits("", ""), with(ignoringUnits(ignored, tuningWith("debug")), nodePool, tunedNodePool)}, blocked: "rollout/not-",
		},
		"may be removed": {change: removing(applied(tuned), copied(tuningWith("debug")))},
		"may save the old pool": {
			change:  sides{synced(web, ""), synced(with(web, "image-1", "image-2"), "") + file("archive/web.yaml", web)},
			blocked: notAllowed, omits: "defined-twice",
		},
	})
}

func TestFurtherDefinitionsOfOtherKinds(t *testing.T) {
	secret := func(key string) string { return object("v1", "Secret", "files", "stringData: {"+key+": x}") }
	reader := joiningWeb + object("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfigTemplate", "join",
		"spec: {template: {spec: {files: [{path: /etc/a, contentFrom: {secret: {name: files, key: a}}}]}}}")
	sample := file("examples/secret.yaml", secret("a"))
	operator := func(folder, version string) string {
		return file(folder+"/operator.yaml", object("apps/v1", "Deployment", "operator",
			"spec: {template: {spec: {containers: [{name: operator, image: 'example.com/hypershift-operator:"+version+"'}]}}}"))
	}
	pools := file("pools/all.yaml", nodePool) + operator("operators/prod", "v0.1.75")
	withTemplate := func(folder string) string { return file(folder+"/all.yaml", web+webImage) }
	infra := func(folder string) string {
		return file("clusters/"+folder+"/pool.yaml", machinePool) + file("instances/"+folder+"/all.yaml", instances)
	}
	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"a Secret loses a key": {
			change:  sides{sample + file("prod/all.yaml", reader+secret("a")), sample + file("prod/all.yaml", reader+secret("b"))},
			blocked: ifApplied + "rollout/missing-secret reports",
		},
		"its sample is removed": {change: removing(file("prod/all.yaml", reader+secret("a")), sample)},
		"the later of two operators is upgraded": {
			change: sides{pools + operator("operators/test", "v0.1.75"), pools + operator("operators/test", "v0.1.76")}, blocked: ifApplied,
		},
		"the instances of a pool lie in a folder of their own": {
			change: replacing(infra("prod")+infra("test"), "m5.large", "m5.xlarge"), blocked: ifApplied, says: "MachinePool spot: rolls unknown..., 5 machines",
		},
		"a folder of templates gains an equal copy": {change: adding(withTemplate("prod")+withTemplate("test"), file("dev/all.yaml", webImage))},
		"a pool leaves one of two folders": {
			change: removing(file("prod/old/pool.yaml", nodePool), file("prod/pool.yaml", nodePool)), blocked: notKnown,
		},
		"an equal duplicate of a pool is removed": {change: removing(file("prod/a.yaml", nodePool), file("prod/b.yaml", nodePool))},
	})
}

func TestDefinitionsBeyondTheLimitAreUnknown(t *testing.T) {
	var sites string
	for i := range pipeline.MaxAlternatives + 2 {
		sites += tuningIn(fmt.Sprintf("site-%03d", i), fmt.Sprint("a", i))
	}
	elsewhere := strings.NewReplacer("namespace: fleet", "namespace: monitoring", "  config: |", "  sample: |").Replace(sites)
	mutable := strings.ReplaceAll(sites, "\ndata:\n", "\nimmutable: false\ndata:\n")
	testScenarios(t, revisions, map[string]scenario{
		"but not if no pool can read them": {change: sides{poolIn("pools") + elsewhere, poolIn("pools") + strings.ReplaceAll(elsewhere, "  sample: |", "  other: |")}},
		"harmless edits":                   {change: sides{poolIn("pools") + sites, poolIn("pools") + mutable}, blocked: "more than 64 of them"},
	})
}

func TestTheApprovalOfAFurtherDefinition(t *testing.T) {
	edited := replacing(siteWith("east", "quiet")+siteWith("west", "nosmt"), "nosmt", "debug")
	testSequels(t, wholeFolders, map[string]sequel{
		"covers the pools":          {edited, nil, ""},
		"but no later edit of it":   {edited, []string{"debug", "other"}, notKnown},
		"nor an edit of the first":  {edited, []string{"quiet", "other"}, notAllowed},
		"nor an upgrade of a pool ": {edited, []string{"4.19.1", "4.19.2"}, notAllowed},
	})
}

func TestTheApprovalOfAPoolThatIsDefinedTwice(t *testing.T) {
	twice := file("pools/a.yaml", web) + file("pools/b.yaml", with(web, "image-1", "other-1", "replicas: 3", "replicas: 7"))
	first, second := replacing(twice, "image-1", "image-2"), replacing(twice, "other-1", "other-2")
	const outdated = "the definitions of MachineDeployment"
	testSequels(t, revisions, map[string]sequel{
		"covers the approved edit":        {second, nil, ""},
		"and scaling the first":           {first, []string{"replicas: 3", "replicas: 4"}, ""},
		"or the second":                   {second, []string{"replicas: 7", "replicas: 8"}, ""},
		"but no later edit of the second": {second, []string{"other-2", "other-3"}, outdated},
		"nor its first edit":              {first, []string{"other-1", "other-2"}, outdated},
	})
}

// Each object that a unit renders differently must have an entry in the report, whichever other definitions it has.
// So every file of the case gets an unapplied copy that sorts before it.
func TestNoEditedDefinitionIsLost(t *testing.T) {
	cases := casetest.Select(t, 200, func(c casetest.Case) bool { return c.Git && c.Command() == "check" })
	for _, c := range sweep.Sample(t, cases, casetest.Case.String) {
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			before, after := asArchive(t, c.Dir, "before", ""), asArchive(t, c.Dir, "after", "")
			copies := asArchive(t, c.Dir, "before", "00-bootstrap/")
			if before == "" {
				t.Skip("the base is empty")
			}
			change, err := pipelinetest.Revisions(t, before+copies, after+copies).Compare(pipeline.Mode{})
			if err != nil {
				t.Skip("the case is about bad input")
			}
			result, err := evaluate.Run(change, gateOptions())
			if err != nil {
				t.Skip("the case is about bad input")
			}
			for _, o := range editedDefinitions(change) {
				isListed := slices.ContainsFunc(result.Changes, func(c evaluate.Change) bool { return c.Kind == o.Kind && c.Name == o.Name })
				assert.True(t, isListed, "%s %s in %s has no entry", o.Kind, o.Name, o.Origin.File)
			}
		})
	}
}

// asArchive returns one side of a case in txtar format. With a prefix, it returns only the plain manifests.
func asArchive(t *testing.T, dir, side, prefix string) string {
	var archive string
	root := os.DirFS(filepath.Join(dir, side))
	require.NoError(t, fs.WalkDir(root, ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return nil //nolint:nilerr // A case may lack a side.
		}
		text, err := fs.ReadFile(root, name)
		isPlain := strings.HasPrefix(string(text), "apiVersion:") && !holds(string(text), "kustomize...io/") && !holds(string(text), "{{") &&
			!holds(string(text), "fluxcd") && !holds(string(text), "argoproj") && filepath.Base(name) != "Chart.yaml"
		if prefix == "" || isPlain {
			archive += file(prefix+name, strings.TrimSuffix(string(text), "\n"))
		}
		return err
	}))
	return archive
}

// editedDefinitions compares the objects of each unit directly, without the pairs of the pipeline. It leaves out what
// is accounted for in another way: the objects that define units or have variables, and the edits that a setting
// keeps from being applied.
func editedDefinitions(change *pipeline.Change) (edited []*render.Object) {
	for _, u := range target.WithoutListings(target.DeliveredUnits(change.Units.Head)) {
		if u.OtherSide == nil || len(u.Gaps)+len(u.OtherSide.Gaps) > 0 || u.Definition != nil && mayIgnoreEdits(u.Definition) {
			continue
		}
		for _, o := range u.Objects {
			isEdited := func(old *render.Object) bool {
				return old.Reference() == o.Reference() && manifest.Canonical(old.Value, "apiVersion", "metadata") != manifest.Canonical(o.Value, "apiVersion", "metadata")
			}
			isLiteral := len(o.Placeholders)+len(o.Opaque) == 0
			if isLiteral && !manifest.DefinesUnit(o.GroupKind()) && !mayIgnoreEdits(o) && slices.ContainsFunc(u.OtherSide.Objects, isEdited) {
				edited = append(edited, o)
			}
		}
	}
	return edited
}

func mayIgnoreEdits(o *render.Object) bool {
	return o.Mentions("ignoreDifferences") || o.Mentions("RespectIgnoreDifferences") || o.Find("spec", "ignore").Exists() ||
		strings.Contains(manifest.Canonical(o.Find("metadata", "annotations")), "toolkit.fluxcd.io")
}

// With --changed-only, neither environment has anything to report, but the chart may still affect their pools.
func TestAnUnrenderedChartBesideSiblingEnvironments(t *testing.T) {
	edited := func(template string) sides {
		environments := file("prod/pool.yaml", tunedNodePool) + file("test/pool.yaml", tunedNodePool)
		return replacing(released(`{{ fail "it needs a cluster" }}`+"\n"+template, "values: {note: one}")+environments, "note: one", "note: two")
	}
	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"blocks with the ConfigMap of their pools": {change: edited(tuningWith("quiet")), blocked: notKnown},
		"passes with another ConfigMap":            {change: edited(banner)},
	})
}
