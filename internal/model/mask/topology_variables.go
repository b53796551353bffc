package mask

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// findVariableUses says where the patches of all ClusterClasses put each variable, by its dotted path.
//
// A topology variable can have a harmless name and still be secret. If a patch writes it into
// preKubeadmCommands or into a password field, its values in the Clusters must be hidden as well.
func findVariableUses(documents []model.Value) map[string]variableUse {
	uses := map[string]variableUse{}
	for _, root := range documents {
		if root.Find("kind").Text() != "ClusterClass" {
			continue
		}
		for _, op := range jsonPatchesOf(root) {
			isSecret := patchesSecretField(op)
			use := variableUse{inSecretField: isSecret, inOrdinaryField: !isSecret}
			for _, variable := range variablesOfPatch(op) {
				withoutIndex, _, _ := strings.Cut(variable, "[")
				uses[withoutIndex] = uses[withoutIndex].union(use)
			}
		}
	}
	return uses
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

func jsonPatchesOf(class model.Value) []model.Value {
	var ops []model.Value
	for _, patch := range class.Find("spec", "patches").Items() {
		for _, definition := range patch.Find("definitions").Items() {
			ops = append(ops, definition.Find("jsonPatches").Items()...)
		}
	}
	return ops
}

var (
	templateAction   = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	templateVariable = regexp.MustCompile(`(?:^|[^\w)])\$?\.([A-Za-z_][\w.]*)|index \$?\. "([^"]+)"`)
	templateName     = regexp.MustCompile(`[A-Za-z][\w-]*`)
)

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

// collectTopology adds the secret variables of a Cluster, including the overrides of its pools.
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

// collectDefaults adds the secret defaults in the schema of a variable: first those that are secret by
// their names, and then those that a patch puts into a secret field.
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
	if use.inSecretField && (!use.inOrdinaryField || hasRandomAlphanumerics(v.Text())) {
		c.secrets.Add(v.Text())
	}
}
