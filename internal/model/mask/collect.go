package mask

import (
	"encoding/base64"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Collect adds the secret values of documents, which are usually Kubernetes objects:
//
//   - texts whose key, or the name beside them, is that of a credential;
//   - the credentials of a command that is written as a list;
//   - topology variables that a ClusterClass patches into a script or a credential;
//   - in scripts and files, words that their context marks as credentials, or that look generated.
func (s *Secrets) Collect(documents []model.Value) {
	c := collector{secrets: s, variableUses: map[string]variableUse{}, seenScripts: map[string]bool{}}
	for _, root := range documents {
		if root.Find("kind").Text() == "ClusterClass" {
			c.readPatches(root.Find("spec", "patches"))
		}
	}
	for _, root := range documents {
		c.collectDocument(root)
	}
}

type collector struct {
	secrets *Secrets
	// variableUses says where patches put each variable, by its dotted path.
	variableUses map[string]variableUse
	seenScripts  map[string]bool
}

type variableUse struct {
	// inSecretField is true if a patch puts the variable into a script or a credential.
	inSecretField, inOrdinaryField bool
}

func (u variableUse) union(other variableUse) variableUse {
	return variableUse{
		inSecretField:   u.inSecretField || other.inSecretField,
		inOrdinaryField: u.inOrdinaryField || other.inOrdinaryField,
	}
}

func (c *collector) collectDocument(root model.Value) {
	kind := root.Find("kind").Text()
	c.secrets.addObjectNames(root.Find("metadata", "name").Text(), root.Find("metadata", "namespace").Text())
	for key, field := range root.Fields() {
		switch {
		case key == "status":
			// Controllers write it, and their messages are masked separately.
		case key == "metadata":
			c.walk(field.Find("annotations"), fieldRole{})
		case key == "data" && kind == "Secret":
			c.collectSecretData(field)
		default:
			c.walk(field, fieldRole{schemaless: kind == ""}.child(key))
		}
	}

	switch kind {
	case "Cluster":
		c.collectTopology(root.Find("spec", "topology"))
	case "ClusterClass":
		for _, variable := range root.Find("spec", "variables").Items() {
			c.collectDefaults(variable.Find("name").Text(), variable.Find("schema", "openAPIV3Schema"))
		}
	}
}

// collectSecretData takes only credential keys, since Secrets also hold regions, versions and images.
func (c *collector) collectSecretData(data model.Value) {
	for key, v := range data.Fields() {
		if !roleOf(key).holdsCredential() || len(v.Text()) > 2*maxSecretLength {
			continue
		}
		if plain, err := base64.StdEncoding.DecodeString(v.Text()); err == nil {
			c.secrets.Add(string(plain))
		}
	}
}

// walk adds the secrets in a value. r is what the enclosing field names imply, such as a password or a
// script.
func (c *collector) walk(v model.Value, r fieldRole) {
	switch {
	case v.IsMap():
		c.collectBesideCredentialName(v, r)
		if command := v.Find("command"); command.Exists() {
			c.collectArguments(slices.Concat(itemsOrSelf(command), v.Find("args").Items()))
		}
		for key, field := range v.Fields() {
			if isPairValue(key) {
				c.collectPairValue(v, field, r)
			} else {
				c.walk(field, r.child(key))
			}
		}
	case v.IsList():
		items := v.Items()
		c.collectArguments(items)
		for _, item := range items {
			c.walk(item, r)
		}
	case r.class == passwordName:
		c.secrets.addKnownCredential(v.Text())
	case r.holdsCredential(), r.holdsLogin(v.Text()):
		c.secrets.Add(v.Text())
	case r.inScript && !r.isReference:
		c.collectScript(v.Text())
	}
}

func itemsOrSelf(v model.Value) []model.Value {
	if v.IsList() {
		return v.Items()
	}
	return []model.Value{v}
}

func (c *collector) collectArguments(items []model.Value) {
	for _, found := range secretsInCommand(lists.Map(items, model.Value.Text)) {
		c.secrets.addKnownCredential(found.value)
		c.secrets.Add(found.argument)
	}
}

// collectPairValue handles the value of a pair such as {name: DB_PASSWORD, value: x}.
func (c *collector) collectPairValue(pair, value model.Value, r fieldRole) {
	valueRole := r.asValue()
	for _, key := range pairNames {
		valueRole = valueRole.withName(pair.Find(key).Text())
	}
	// The field name "value" does not show that {key: startup-script, value: x} is a script, so hide
	// all of it.
	if valueRole.inScript && !valueRole.isReference && !r.inScript {
		c.secrets.Add(value.Text())
	}
	c.walk(value, valueRole)
}

func (c *collector) collectScript(text string) {
	if c.seenScripts[text] {
		return
	}
	c.seenScripts[text] = true
	for _, value := range spansMarkedAsCredential(text) {
		c.secrets.addKnownCredential(text[value.start:value.end])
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

// readPatch records whether a JSON patch puts its variables into a secret field or an ordinary one.
func (c *collector) readPatch(op model.Value) {
	isSecret := patchesSecretField(op)
	use := variableUse{inSecretField: isSecret, inOrdinaryField: !isSecret}
	for _, variable := range variablesOfPatch(op) {
		withoutIndex, _, _ := strings.Cut(variable, "[")
		c.variableUses[withoutIndex] = c.variableUses[withoutIndex].union(use)
	}
}

// patchesSecretField reports whether a JSON patch sets a script or a credential, going by its path and
// by the field names in its template.
func patchesSecretField(op model.Value) bool {
	target := fieldRole{}.withName(op.Find("path").Text())
	if target.inScript || target.holdsCredential() {
		return true
	}

	literalText := templateAction.ReplaceAllString(op.Find("valueFrom", "template").Text(), " ")
	return slices.ContainsFunc(templateName.FindAllString(literalText, -1), func(name string) bool {
		return roleOf(name).inScript || roleOf(name).holdsCredential()
	})
}

// variablesOfPatch returns the paths of the variables that a JSON patch reads, directly or in its template.
func variablesOfPatch(op model.Value) []string {
	template := op.Find("valueFrom", "template").Text()
	variables := []string{op.Find("valueFrom", "variable").Text()}
	for _, action := range templateAction.FindAllString(template, -1) {
		for _, match := range templateVariable.FindAllStringSubmatch(action, -1) {
			variables = append(variables, match[1]+match[2]) // .name, or index . "name"
		}
	}
	return variables
}

func (c *collector) collectTopology(topology model.Value) {
	c.collectVariables(topology.Find("variables"))
	c.collectVariables(topology.Find("controlPlane", "variables", "overrides"))
	for _, pools := range topology.Find("workers").Fields() {
		for _, pool := range pools.Items() {
			c.collectVariables(pool.Find("variables", "overrides"))
		}
	}
}

func (c *collector) collectVariables(list model.Value) {
	for _, variable := range list.Items() {
		c.collectVariable(variable.Find("name").Text(), variable.Find("value"), variableUse{})
	}
}

// collectDefaults handles the default values in the schema of a variable.
func (c *collector) collectDefaults(path string, schema model.Value) {
	c.walk(schema.Find("default"), fieldRole{}.withName(strings.ReplaceAll(path, ".", "/")))
	top, _, _ := strings.Cut(path, ".")
	c.collectVariable(path, schema.Find("default"), c.variableUses[top])
	for name, property := range schema.Find("properties").Fields() {
		c.collectDefaults(path+"."+name, property)
	}
}

// collectVariable adds the parts of a variable that a patch puts into a script or credential. One that
// also sets an ordinary field, as an instance type may, stays visible unless it looks generated.
func (c *collector) collectVariable(path string, v model.Value, use variableUse) {
	use = use.union(c.variableUses[path]) // a patch that uses an object uses all its fields
	for key, field := range v.Fields() {
		c.collectVariable(path+"."+key, field, use)
	}
	for _, item := range v.Items() {
		c.collectVariable(path, item, use)
	}
	if use.inSecretField && (!use.inOrdinaryField || looksGenerated(v.Text())) {
		c.secrets.Add(v.Text())
	}
}
