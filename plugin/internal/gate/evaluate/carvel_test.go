package evaluate_test

import (
	"encoding/base64"
	"strconv"
	"testing"
)

const (
	dataValues = "#@data/values\n---\n"
	loadData   = "#@ load(\"@ytt:data\", \"data\")\n"
	dataValue  = "this file changes the ytt data value"
)

func yttOverlay(kind, expression string) string {
	return loadData + `#@overlay/match by=overlay.subset({"kind": "` + kind + `"})` + "\n---\nspec:\n  version: #@ " + expression
}

// editedBeside changes the word "first" in the last file.
func editedBeside(files, name, text string) sides {
	return sides{files + file(name, text), files + file(name, with(text, "first", "second"))}
}

func TestTheDataValuesOfYtt(t *testing.T) {
	pools := file("clusters/pool.yaml", web) + file("clusters/overlays/release.yaml", yttOverlay("MachineDeployment", "data.values.release.kubernetes + data.values.region"))
	addOn := file("addons/dns/dns.yaml", loadData+service+"region: #@ data.values.region\nttl: #@ data.values.ttl")
	edited := func(name, text string) sides { return editedBeside(pools+addOn, name, text) }
	const release = "release: {kubernetes: first}"
	secret := func(text string) string {
		return object("v1", "Secret", "values", "data: {values.yaml: "+base64.StdEncoding.EncodeToString([]byte(text))+"}")
	}
	testScenarios(t, revisions, map[string]scenario{
		"a value that an overlay reads": {change: edited("clusters/a.yaml", dataValues+release), blocked: dataValue + ` "release.kubernetes", from which clusters/overlays/release.yaml`},
		"in a schema":                   {change: edited("clusters/a.yaml", "#@data/values-schema\n---\n"+release), blocked: dataValue},
		"in its annotation":             {change: edited("clusters/a.yaml", "#@data/values-schema\n---\n#@schema/default 'first'\nregion: ''"), blocked: dataValue},
		"in a plain file":               {change: edited("envs/prod/a.yaml", release+"\na: 1\nb: 1"), blocked: dataValue},
		"in a ConfigMap":                {change: edited("envs/a.yaml", object("v1", "ConfigMap", "values", "data: {values.yaml: '"+release+"'}")), blocked: dataValue},
		"in a Secret": {
			change:  replacing(pools+file("envs/a.yaml", secret(release)), secret(release), secret("release: {kubernetes: second}")),
			blocked: dataValue,
		},
		"in a removed file":              {change: removing(pools, file("clusters/a.yaml", dataValues+release)), blocked: dataValue},
		"in a fragment":                  {change: edited("clusters/a.yaml", "#@ def f():\nv: first\n#@ end\n"+dataValues+"region: #@ f()"), blocked: dataValue},
		"like a comment, in a string":    {change: edited("clusters/a.yaml", dataValues+"region: |\n  #! first\n  a"), blocked: dataValue},
		"beside an add-on that reads it": {change: edited("addons/dns/a.yaml", dataValues+"region: first\nttl: 1"), blocked: dataValue},
		"a common key in a plain file":   {change: edited("backup/plan/a.yaml", "region: first\nbucket: a\nschedule: b"), blocked: dataValue},
		"in JSON":                        {change: edited("envs/a.json", `{"region": "first"}`), blocked: dataValue},
		"in a hidden folder":             {change: edited(".envs/a.yaml", dataValues+release), blocked: dataValue},
		"plain, in a hidden folder":      {change: edited(".envs/a.yaml", release), blocked: dataValue},
		"beside a key named kind":        {change: edited("a.yaml", dataValues+"apiVersion: v1\nkind: Settings\n"+release), blocked: dataValue},
		"plain, beside a key named kind": {change: edited("a.yaml", "kind: prod\n"+release), blocked: dataValue},
		"through an anchor":              {change: edited("a.yaml", dataValues+"other: &a first\nregion: *a"), blocked: dataValue},
		"in a second document":           {change: edited("a.yaml", dataValues+"ttl: 1\n"+dataValues+release), blocked: dataValue},
		"dropped with its parent":        {change: adding(pools, file("a.yaml", dataValues+"#@overlay/replace\nrelease: {notes: a}")), blocked: dataValue},
		"that a generator reads": {
			change: editedBeside(pools+file("envs/kustomization.yaml", "secretGenerator: [{name: values, files: [a.yaml]}]"), "envs/a.yaml", release), blocked: dataValue,
		},
		"shared with an add-on": {change: edited("addons/dns/a.yaml", dataValues+"region: first\nrelease: {kubernetes: a}"), blocked: dataValue},

		"a comment passes":                  {change: edited("clusters/a.yaml", dataValues+"#! first\nregion: a #! first")},
		"so does a value beside one":        {change: edited("clusters/a.yaml", dataValues+"release: {kubernetes: a, notes: first}")},
		"and one that only an add-on reads": {change: edited("values.yaml", dataValues+"region: a\nttl: first")},
		"the template of an add-on":         {change: editedBeside(pools, "clusters/dns.yaml", yttOverlay("Deployment", "'first'"))},
		"ytt for add-ons alone":             {change: editedBeside(file("pool.yaml", web)+addOn, "values.yaml", dataValues+"region: first")},
	})
}

func TestDataValuesThatAreFarFromTheirTemplate(t *testing.T) {
	reading := func(path string) string {
		return file("base/pool.yaml", web) + file("base/release.yaml", yttOverlay("MachineDeployment", "data.values."+path))
	}
	edited := func(files, text string) sides { return editedBeside(files, "envs/prod/a.yaml", text) }
	addOn := file("envs/prod/dns.yaml", loadData+service+"cluster: #@ data.values.cluster.name")
	alias := with(reading("version"), "#@ data.values.version", "#@ v.version", "#@overlay", "#@ v = data.values\n#@overlay")
	template := func(text string) string { return file("base/pool.yaml", web) + file("other/a.yaml", loadData+text) }
	const others = "\nowner: a\ncost: b"
	testScenarios(t, revisions, map[string]scenario{
		"data values":                   {change: edited(reading("version"), dataValues+"version: first"+others), blocked: dataValue},
		"a plain file":                  {change: edited(reading("NTP_SERVERS"), "NTP_SERVERS: first"+others), blocked: dataValue},
		"a new file with one key":       {change: adding(reading("clusterName"), file("addons/dns/a.yaml", "clusterName: a"+others)), blocked: dataValue},
		"through an alias":              {change: edited(alias, "version: first"), blocked: dataValue},
		"a computed key":                {change: edited(with(reading("version"), "values.version", "values[key]"), "prod: first"), blocked: dataValue},
		"a computed kind":               {change: edited(template("apiVersion: #@ api\nkind: #@ kind\nspec: #@ data.values.size"), "size: first"), blocked: dataValue},
		"a pool in a library":           {change: edited(file("_ytt_lib/p/pool.yaml", web)+file("a.yaml", loadData+`--- #@ resize(library.get("p").eval(), data.values.size)`), "size: first"), blocked: dataValue},
		"a folder that is read":         {change: edited(reading(`a + data.read("/envs/" + name)`), "b: first"), blocked: "is an input of the ytt template"},
		"a list":                        {change: edited(reading("pools"), "pools: [{version: first}]"+others), blocked: dataValue},
		"beside the value of an add-on": {change: edited(reading("cluster.version")+addOn, dataValues+"cluster: {name: a, version: first}"), blocked: dataValue},
		"a string with an anchor":       {change: edited(reading("script"), dataValues+"script: &a |\n  #!/bin/first\n  a"), blocked: dataValue},

		"the value of that add-on passes":  {change: edited(reading("cluster.version")+addOn, dataValues+"cluster: {name: first, version: a}")},
		"so does one that an alias leaves": {change: edited(alias, dataValues+"version: a\nttl: first")},
		"and the file of another tool":     {change: editedBeside(reading("version"), ".github/dependabot.yml", "version: first\nupdates: []")},
		"and a kustomization":              {change: editedBeside(reading("namespace")+file("dns/a.yaml", service), "dns/kustomization.yaml", "namespace: first\nresources: [a.yaml]")},
	})
}

func TestAnOverlayMustShowThatItLeavesPoolsAlone(t *testing.T) {
	const (
		job     = `overlay.subset({"metadata": {"name": "a,b"}, "kind": "Job"})`
		head    = "#@ job = " + job + "\n#@ loop = loop\n#@ def named(n):\nkind: Job\nmetadata:\n  name: #@ n\n#@ end\n#@ def labelled():\nmetadata: {labels: {a: b}}\n#@ end\n"
		blocked = "this ytt overlay edits pools"
	)
	addOn := file("prod/a.yaml", service)
	files := file("base/pool.yaml", web) + addOn
	overlay := func(matcher string) string {
		return head + "#@overlay/match by=" + matcher + ", expects='0+'\n---\n#@overlay/match missing_ok=True\nspec: {version: first}\n"
	}

	scenarios := map[string]scenario{
		"after one for an add-on": {change: editedBeside(files, "prod/b.yaml", yttOverlay("Job", "1\n")+overlay("overlay.all")), blocked: blocked},
		"on the document's line":  {change: editedBeside(files, "prod/b.yaml", "--- #@overlay/match by=overlay.all\nspec: first"), blocked: blocked},
	}
	for _, matcher := range []string{
		"overlay.all", "overlay.index(0)", "loop", "elsewhere", "overlay.subset(labelled())",
		`overlay.subset({"metadata": {"name": "dns"}})`,
		`overlay.subset({"spec": {"ref": {"kind": "Job"}}})`,
		`overlay.subset({"kind": kind})`,
		"overlay.not_op(job)", "overlay.or_op(job, overlay.all)", job + " if a else overlay.index(0)",
		`lambda i, left, right: left["kind"] != "Job"`,
		`lambda i, left, right: left["kind"] == "Job" or i > 0`,
	} {
		scenarios[matcher] = scenario{change: editedBeside(files, "prod/b.yaml", overlay(matcher)), blocked: blocked}
	}
	for _, matcher := range []string{
		job, "job", `overlay.subset(named("a"))`, "overlay.and_op(overlay.all, job)", "overlay.or_op(job, job)",
		`lambda i, left, right: left["kind"] == "Job"`,
	} {
		scenarios["passes: "+matcher] = scenario{change: editedBeside(files, "prod/b.yaml", overlay(matcher))}
	}
	testScenarios(t, revisions, scenarios)
}

func TestTheTemplatesOfYtt(t *testing.T) {
	pool := file("config/pool.yaml", web)
	values := func(files string) sides { return editedBeside(files, "config/values.yaml", dataValues+"size: first") }
	using := func(call string) string {
		return pool + file("config/overlays/a.yaml", "#@ "+call+"\n"+yttOverlay("MachineDeployment", "version()"))
	}
	filled := loadData + with(web, "v1.32.1", "v1.32.1 #@ data.values.size")
	database := file("db/db.yaml", object("postgresql.cnpg.io/v1", "Cluster", "db", "spec: {instances: 1}"))
	const used, template = "this file is an input of the ytt template config/overlays/a.yaml", "this ytt template generates pools"
	testScenarios(t, revisions, map[string]scenario{
		"a value in a pool's own file": {change: values(file("config/pool.yaml", filled)), blocked: dataValue},
		"its code":                     {change: replacing(file("pool.yaml", filled), "values.size", "values.other"), blocked: template},
		"its plain fields are judged":  {change: replacing(file("pool.yaml", filled), "replicas: 3", "replicas: 4")},
		"unless code may repeat them":  {change: replacing(file("pool.yaml", "#@ for i in range(2):\n"+filled+"#@ end"), "replicas: 3", "replicas: 4"), blocked: template},
		"a Starlark module":            {change: editedBeside(using(`load("/lib/v.star", "version")`), "config/lib/v.star", "v = 'first'"), blocked: used},
		"one that it loads": {
			change: editedBeside(using(`load("v.star", "version")`)+file("config/overlays/v.star", `load("w.lib.yml", "w")`), "elsewhere/w.lib.yml", "#@ def w():\na: first\n#@ end"), blocked: used,
		},
		"one that nothing loads passes":   {change: editedBeside(using(`load("v.star", "version")`), "config/w.star", "v = 'first'")},
		"a file that it reads":            {change: editedBeside(using(`ca = data.read("ca.pem")`), "config/overlays/ca.pem", "first"), blocked: used},
		"a library":                       {change: editedBeside(using(`l = library.get("sizes")`), "config/_ytt_lib/sizes/a.yaml", "a: first"), blocked: used},
		"values that a module hands over": {change: values(using(`load("v.star", "values")`) + file("config/v.star", "values = data.values")), blocked: dataValue},
		"a kind in a fragment": {
			change:  values(pool + file("config/a.yaml", "#@ def m():\nkind: KubeadmControlPlane\n#@ end\n#@overlay/match by=overlay.subset(m())\n---\nspec: #@ data.values.size")),
			blocked: dataValue,
		},
		"an overlay for everything":     {change: values(pool + file("config/a.yaml", "#@overlay/match by=overlay.all\n---\nspec: #@ data.values.size")), blocked: dataValue},
		"also beside an add-on":         {change: values(pool + file("dns/a.yaml", service) + file("dns/b.yaml", "#@overlay/match by=overlay.all\n---\nspec: #@ data.values.size")), blocked: dataValue},
		"the Cluster of another API":    {change: editedBeside(pool+database, "db/a.yaml", yttOverlay("Cluster", "'first'"))},
		"an overlay in a ConfigMap":     {change: editedBeside(pool, "a.yaml", object("v1", "ConfigMap", "a", "data: {a: "+strconv.Quote(yttOverlay("NodePool", "'first'"))+"}")), blocked: "this ytt overlay edits pools"},
		"a comment in an overlay":       {change: editedBeside(pool, "a.yaml", "#! first\n"+yttOverlay("NodePool", "1"))},
		"an example in a document":      {change: editedBeside(pool, "a.md", yttOverlay("NodePool", "'first'"))},
		"one that stops selecting them": {change: replacing(pool+file("a.yaml", yttOverlay("NodePool", "1")), "NodePool", "Job"), blocked: "this ytt overlay edits pools"},
	})
}

func TestAnAppOfKappController(t *testing.T) {
	app := func(name, fetch, ytt string) string {
		return object("kappctrl.k14s.io/v1alpha1", "App", name, "spec:\n  syncPeriod: 1m\n  fetch: ["+fetch+"]\n  template: [{ytt: {"+ytt+"}}]")
	}
	git := func(folder string) string {
		return "{git: {url: 'https://git.example.com/fleet', ref: first, subPath: " + folder + "}}"
	}
	folders := file("pools/all.yaml", web) + file("dns/all.yaml", service)
	edited := func(text string) sides { return editedBeside(folders, "apps/a.yaml", text) }
	withValues := func(folder, text string) sides {
		return editedBeside(folders+file("apps/a.yaml", app("a", git(folder), "valuesFrom: [{secretRef: {name: values}}]")),
			"apps/values.yaml", object("v1", "Secret", "values", "stringData: {values.yaml: "+strconv.Quote(text)+"}"))
	}
	pools := file("apps/a.yaml", app("a", git("pools"), ""))
	nameless := func(folder string) string {
		return with(app("a", git(folder), ""), "name: a", "name: #@ data.values.name")
	}
	const unknown = "does not run kapp-controller to see how"
	testScenarios(t, revisions, map[string]scenario{
		"another revision of pools": {change: edited(app("a", git("pools"), "")), blocked: unknown},
		"another folder":            {change: replacing(folders+pools, "subPath: pools", "subPath: dns"), blocked: unknown},
		"its removal":               {change: removing(folders, pools), blocked: unknown},
		"through another App":       {change: editedBeside(folders+pools, "root.yaml", app("root", git("apps"), "")), blocked: unknown},
		"a path of ytt":             {change: edited(app("a", git("."), "paths: [pools]")), blocked: unknown},
		"an inline pool":            {change: edited(app("a", "{inline: {paths: {a.yaml: "+strconv.Quote(web+"# first")+"}}}", "")), blocked: unknown},
		"values in a Secret":        {change: withValues("pools", "size: first"), blocked: unknown},
		"their code":                {change: withValues("pools", "size: #@ 'first'"), blocked: unknown},
		"a file of values": {
			change: editedBeside(folders+file("apps/a.yaml", app("a", git("pools"), "valuesFrom: [{path: prod.yaml}]")), "pools/prod.yaml", "size: first"), blocked: unknown,
		},
		"one whose name is computed": {change: edited(nameless("pools")), blocked: "this ytt template generates pools"},

		"a comment in its values passes": {change: withValues("pools", "size: a # first")},
		"so does its interval":           {change: replacing(folders+pools, "1m", "2m")},
		"and a new App":                  {change: adding(folders, pools)},
		"its pools are judged":           {change: replacing(folders+pools, "replicas: 3", "replicas: 4")},
		"an add-on":                      {change: edited(app("a", git("dns"), "")), omits: "assumption"},
		"its values":                     {change: withValues("dns", "size: first")},
		"its computed name":              {change: edited(nameless("dns"))},
		"an image may have pools":        {change: edited(app("a", "{imgpkgBundle: {image: first}}", "")), blocked: "unknown whether the App deploys pools"},
	})
}
