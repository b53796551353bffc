package model

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func TestWalk(t *testing.T) {
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte("{pools: [{name: a}, {name: b}], version: v1}"), &document))
	root := NewValue(document.Content[0])

	var visited []string
	for key, v := range root.Walk() {
		visited = append(visited, key+"@"+v.Path())
		if v.Text() == "b" {
			break
		}
	}
	assert.Equal(t, []string{"@", "pools@pools", "@pools[0]", "name@pools[0].name", "@pools[1]", "name@pools[1].name"}, visited)

	assert.True(t, root.Any(func(key string, v Value) bool { return key == "name" && v.Text() == "b" }))
	assert.False(t, root.Any(func(key string, v Value) bool { return key == "name" && v.Text() == "v1" }))
	assert.Equal(t, []Value{root.Get("pools"), root.Get("version")}, root.Children())
	assert.Equal(t, "pools[1]", root.Get("pools").ItemWith("name", "b").Path())
	assert.False(t, root.Get("pools").ItemWith("name", "c").Present())
}
