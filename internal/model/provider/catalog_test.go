package provider

import (
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider/data"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

func TestDescriptionsAreValid(t *testing.T) {
	for _, p := range append([]Provider{builtinCatalog().contract}, builtinCatalog().providers...) {
		require.NotEmpty(t, p.Sources, p.Name)
		for _, s := range p.Sources {
			assert.Regexp(t, `^([0-9a-f]{7,}|v\d.*)$`, s.Revision, p.Name)
			assert.NotEmpty(t, s.Files, p.Name)
		}
		for _, k := range p.Kinds {
			t.Run(k.Name, func(t *testing.T) { validate(t, k) })
		}
	}
}

func validate(t *testing.T, k *Kind) {
	compiles := func(c *Condition, words string) {
		if c != nil {
			_, err := c.program()
			assert.NoError(t, err)
			assert.NotEmpty(t, words, "a condition needs a note or a message")
		}
	}
	for _, r := range k.Effects {
		assert.Contains(t, effectTitles, r.Effect)
		assert.NotEmpty(t, r.Fields)
		compiles(r.When, r.Note)
		if r.IgnoredUntil != "" {
			assert.Contains(t, []Occasion{NextRollout, NewPool}, r.IgnoredUntil)
			assert.Equal(t, None, r.Effect)
			assert.NotEmpty(t, r.Note, "an ignored edit needs a reason")
		}
	}
	for _, c := range slices.Concat(k.RefusalChecks, k.DoubtChecks, k.Immutable.ExceptWhen, k.ManualReplacementChecks, k.DataLossChecks) {
		assert.NotEmpty(t, c.Field)
		compiles(c.When, c.Message)
	}
	for _, c := range k.Immutable.Computed {
		require.NotNil(t, c.Value, c.Field)
		assert.NotContains(t, c.Field, "*")
		compiles(c.Value, c.Field)
		compiles(c.When, c.Field)
	}
	for _, field := range k.Immutable.FilledIn {
		assert.NotContains(t, field, "*")
	}
	for _, name := range k.Formats {
		assert.Contains(t, normalizers, name)
	}
}

func TestLoadRefusesMistakes(t *testing.T) {
	for kinds, message := range map[string]string{
		"{kind: A, role: other, imutable: {}}":           `unknown field "imutable"`,
		"{kind: A, role: pool}":                          `unknown role "pool"`,
		"{kind: A, role: other}, {kind: A, role: other}": "described twice",
	} {
		_, err := loadCatalog(fstest.MapFS{"contract.yaml": {Data: []byte("kinds: [{role: other}]")}, "data/a.yaml": {Data: []byte("kinds: [" + kinds + "]")}})
		assert.ErrorContains(t, err, message)
		assert.ErrorContains(t, err, "data/a.yaml")
	}
}

func TestPageIsFresh(t *testing.T) {
	for name, want := range Pages() {
		page, err := os.ReadFile("../../../docs/" + name)
		require.NoError(t, err)
		assert.Equal(t, string(want), string(page), "run: make generate")
	}
	page, err := os.ReadFile("../../../docs/controller-upgrades.md")
	require.NoError(t, err)
	assert.Equal(t, string(ControllersMarkdown()), string(page), "run: make generate")
}

func TestAdvisoriesAreValid(t *testing.T) {
	for _, c := range Controllers() {
		assert.NotEmpty(t, c.Manages, c.Name)
		assert.NotEmpty(t, c.Aliases, c.Name)
		assert.Equal(t, c.Reviewed == "", c.Repository == "", "%s needs both reviewed and repository, or neither", c.Name)
		for _, bundled := range c.Bundles {
			assert.NotEmpty(t, ControllerLabelled(bundled.Controller).Advisories, bundled.Controller)
		}
		for _, a := range c.Advisories {
			assert.NotEmpty(t, c.Reviewed, c.Name)
			assert.NotEmpty(t, a.Summary, a.ID)
			assert.Regexp(t, `^https://github.com/`, a.Source, a.ID)
			assert.Contains(t, []Effect{Replace, Unknown}, a.Effect, a.ID)
			assert.Equal(t, len(a.To) == 0, a.From.Constraints == nil, "%s needs both from and to, or neither", a.ID)
			assert.NotEqual(t, len(a.Fixed) == 0, a.Workaround == "", "%s needs fixed or a workaround", a.ID)
			for _, fixed := range a.Fixed {
				assert.False(t, a.Affects(version.ParseOrZero(fixed)), "%s affects %s", a.ID, fixed)
			}
			if a.When != nil {
				_, err := a.When.program()
				assert.NoError(t, err, a.ID)
				assert.NotEmpty(t, a.Note, a.ID)
			}
		}
	}
}

func TestMaskingKnowsEverySensitiveField(t *testing.T) {
	var checked []string
	for key, k := range builtinCatalog().kinds {
		key.kind = strings.TrimSuffix(key.kind, "Template")
		for _, name := range k.Sensitive {
			assert.True(t, data.Sensitive(key.group, key.kind, "spec."+name), "%s of %s", name, key.kind)
			assert.True(t, data.Sensitive(key.group, key.kind+"Template", "spec.template.spec."+name), "%s of the template of %s", name, key.kind)
			checked = append(checked, name)
		}
		assert.False(t, data.Sensitive(key.group, key.kind, "spec.version"), key.kind)
	}
	assert.Subset(t, checked, []string{"strategicPatches", "rootPass"})
}

func TestFileWithoutEntriesIsAnError(t *testing.T) {
	empty := &fstest.MapFile{Data: []byte("# Only a comment.\n")}
	files := fstest.MapFS{"contract.yaml": {Data: []byte("kinds: [{role: other}]")}, "data/a.yaml": empty, "controllers/a.yaml": empty}

	_, err := loadCatalog(files)
	require.ErrorContains(t, err, "data/a.yaml has no entries")
	_, err = loadControllers(files)
	require.ErrorContains(t, err, "controllers/a.yaml has no entries")
}
