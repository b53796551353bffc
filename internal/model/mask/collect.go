package mask

import (
	"encoding/base64"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Collect finds the secret values of documents, which are usually Kubernetes objects:
//
//   - texts whose key, or the name beside them, is that of a credential;
//   - the credentials of a command that is written as a list;
//   - topology variables that a ClusterClass patches into a script or a credential;
//   - in scripts and files, what its place marks as a credential, or looks generated.
func (s *Secrets) Collect(documents []model.Value) {
	c := collector{secrets: s, uses: map[string]variableUse{}, scripts: map[string]bool{}}
	for _, root := range documents {
		if root.Find("kind").Text() == "ClusterClass" {
			c.readPatches(root.Find("spec", "patches"))
		}
	}
	for _, root := range documents {
		c.document(root)
	}
}

type collector struct {
	secrets *Secrets
	// uses says what patches do with a variable, by its dotted path.
	uses map[string]variableUse
	// scripts were searched already.
	scripts map[string]bool
}

type variableUse struct {
	// private is true if the variable ends in a script or a credential, open if in another field.
	private, open bool
}

func (c *collector) document(root model.Value) {
	kind := root.Find("kind").Text()
	c.secrets.addPublic(root.Find("metadata", "name").Text(), root.Find("metadata", "namespace").Text())
	for key, field := range root.Fields() {
		switch {
		case key == "status":
		case key == "metadata":
			c.walk(field.Find("annotations"), role{})
		case key == "data" && kind == "Secret":
			c.secretData(field)
		default:
			c.walk(field, role{freeForm: kind == ""}.below(key))
		}
	}
	switch kind {
	case "Cluster":
		c.topology(root.Find("spec", "topology"))
	case "ClusterClass":
		for _, variable := range root.Find("spec", "variables").Items() {
			c.defaults(variable.Find("name").Text(), variable.Find("schema", "openAPIV3Schema"))
		}
	}
}

// secretData goes by the keys too, since Secrets also hold regions, versions and images.
func (c *collector) secretData(data model.Value) {
	for key, v := range data.Fields() {
		if !roleOf(key).holdsCredential() || len(v.Text()) > 2*maxSecret {
			continue
		}
		if plain, err := base64.StdEncoding.DecodeString(v.Text()); err == nil {
			c.secrets.Add(string(plain))
		}
	}
}

func (c *collector) walk(v model.Value, r role) {
	switch {
	case v.IsMap():
		c.besideCredentialName(v, r)
		if command := v.Find("command"); command.Exists() {
			c.arguments(slices.Concat(itemsOrSelf(command), v.Find("args").Items()))
		}
		for key, field := range v.Fields() {
			if isPairValue(key) {
				c.pairValue(v, field, r)
			} else {
				c.walk(field, r.below(key))
			}
		}
	case v.IsList():
		items := v.Items()
		c.arguments(items)
		for _, item := range items {
			c.walk(item, r)
		}
	case r.class == passwordName:
		c.secrets.addCertain(v.Text())
	case r.holdsCredential(), r.holdsLogin(v.Text()):
		c.secrets.Add(v.Text())
	case r.script && !r.reference:
		c.script(v.Text())
	}
}

func itemsOrSelf(v model.Value) []model.Value {
	if v.IsList() {
		return v.Items()
	}
	return []model.Value{v}
}

func (c *collector) arguments(items []model.Value) {
	for _, found := range secretsInCommand(lists.Map(items, model.Value.Text)) {
		c.secrets.addCertain(found.value)
		c.secrets.Add(found.argument)
	}
}

func (c *collector) pairValue(pair, value model.Value, r role) {
	named := r.asValue()
	for _, key := range pairNames {
		named = named.named(pair.Find(key).Text())
	}
	// No rule sees that {key: startup-script, value: x} is a script, so all of it is hidden here.
	if named.script && !named.reference && !r.script {
		c.secrets.Add(value.Text())
	}
	c.walk(value, named)
}

func (c *collector) script(text string) {
	if c.scripts[text] {
		return
	}
	c.scripts[text] = true
	for _, value := range markedSpans(text) {
		c.secrets.addCertain(text[value.start:value.end])
	}
	c.secrets.AddGenerated(text)
}

var (
	templateAction   = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	templateVariable = regexp.MustCompile(`(?:^|[^\w)])\$?\.([A-Za-z_][\w.]*)|index \$?\. "([^"]+)"`)
	templateName     = regexp.MustCompile(`[A-Za-z][\w-]*`)
)

// readPatches notes where the patches of a ClusterClass put its variables.
func (c *collector) readPatches(patches model.Value) {
	for _, patch := range patches.Items() {
		for _, definition := range patch.Find("definitions").Items() {
			for _, op := range definition.Find("jsonPatches").Items() {
				c.readPatch(op)
			}
		}
	}
}

func (c *collector) readPatch(op model.Value) {
	template := op.Find("valueFrom", "template").Text()
	target := role{}.named(op.Find("path").Text())
	private := target.script || target.holdsCredential()
	for _, name := range templateName.FindAllString(templateAction.ReplaceAllString(template, " "), -1) {
		private = private || roleOf(name).script || roleOf(name).holdsCredential()
	}
	variables := []string{op.Find("valueFrom", "variable").Text()}
	for _, action := range templateAction.FindAllString(template, -1) {
		for _, match := range templateVariable.FindAllStringSubmatch(action, -1) {
			variables = append(variables, match[1]+match[2])
		}
	}
	for _, variable := range variables {
		variable, _, _ = strings.Cut(variable, "[")
		use := c.uses[variable]
		c.uses[variable] = variableUse{private: use.private || private, open: use.open || !private}
	}
}

func (c *collector) topology(topology model.Value) {
	c.variables(topology.Find("variables"))
	c.variables(topology.Find("controlPlane", "variables", "overrides"))
	for _, pools := range topology.Find("workers").Fields() {
		for _, pool := range pools.Items() {
			c.variables(pool.Find("variables", "overrides"))
		}
	}
}

func (c *collector) variables(list model.Value) {
	for _, variable := range list.Items() {
		c.variable(variable.Find("name").Text(), variable.Find("value"), variableUse{})
	}
}

// defaults takes the default values in the schema of a variable.
func (c *collector) defaults(path string, schema model.Value) {
	c.walk(schema.Find("default"), role{}.named(strings.ReplaceAll(path, ".", "/")))
	top, _, _ := strings.Cut(path, ".")
	c.variable(path, schema.Find("default"), c.uses[top])
	for name, property := range schema.Find("properties").Fields() {
		c.defaults(path+"."+name, property)
	}
}

// variable takes the parts of a variable that end in a script. One that also sets another
// field, as an instance type may, stays visible unless it looks generated.
func (c *collector) variable(path string, v model.Value, use variableUse) {
	own := c.uses[path]
	use = variableUse{private: use.private || own.private, open: use.open || own.open}
	for key, field := range v.Fields() {
		c.variable(path+"."+key, field, use)
	}
	for _, item := range v.Items() {
		c.variable(path, item, use)
	}
	if use.private && (!use.open || looksGenerated(v.Text())) {
		c.secrets.Add(v.Text())
	}
}
