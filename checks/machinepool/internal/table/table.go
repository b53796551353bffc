// Package table embeds the facts about each Terraform provider. The first YAML document of a file
// describes resource types, and package provider reads it. The second, read here, describes what the
// cloud reports about a pool's members (instances), and the provider IDs of their Nodes.
package table

import (
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Files has one file for each provider, in the folder data.
//
//go:embed data/*.yaml
var Files embed.FS

// Cloud is the second document of a provider's file.
type Cloud struct {
	ID IDForm `yaml:"providerID"`
	// TagKeys says how the keys of captf_tags must be changed for this cloud. It is empty if they fit.
	TagKeys string `yaml:"tagKeys"`
	// SettingsAgainstRolls has the values of a group's arguments with which new user data does not roll its members.
	SettingsAgainstRolls map[string]string `yaml:"inPlace"`
	Platforms            []*Platform       `yaml:"platforms"`
}

// IDForm describes the provider IDs that the cloud controller manager assigns.
type IDForm struct {
	Prefix string `yaml:"prefix"`
	// WrongPrefix is a longer prefix that is wrong.
	WrongPrefix    string `yaml:"refused"`
	PrefixOptional bool   `yaml:"bare"`
	// Example shows the format in messages.
	Example string `yaml:"form"`
}

// MayStartWith reports whether an ID with this known beginning can be valid.
func (f IDForm) MayStartWith(beginning string) bool {
	if f.WrongPrefix != "" && strings.HasPrefix(beginning, f.WrongPrefix) {
		return false
	}
	if f.PrefixOptional && !strings.Contains(beginning, "://") {
		return true
	}
	return strings.HasPrefix(beginning, f.Prefix) || strings.HasPrefix(f.Prefix, beginning)
}

// Platform describes the members of one kind of group, or one type of single machine.
//
// Its texts may have the placeholders {n} (a number that identifies the member), {state}, {address},
// {current} (whether it has the latest launch configuration) and, in a group, {zone}. Any other is an
// argument of the resource.
type Platform struct {
	// Types are those of the group or machine.
	Types []string `yaml:"types"`
	// IDName is the part of a provider ID that identifies the member, and IDSuffix how the ID ends.
	IDName   string `yaml:"name"`
	IDSuffix string `yaml:"ending"`
	// Pattern matches a whole provider ID.
	Pattern  *regexp.Regexp `yaml:"pattern"`
	IDAdvice string         `yaml:"source"`

	States States `yaml:"states"`
	// StatesInAnyCase is true if the cloud does not document the letter case of the states.
	StatesInAnyCase bool `yaml:"anyCase"`

	// These are the attributes that the cloud fills in.
	GroupAttributes  map[string]string `yaml:"group"`
	MemberAttributes map[string]string `yaml:"member"`
	// Listings are the data sources that have the members in their attribute instances.
	Listings []Listing `yaml:"listings"`
}

// States has the cloud's name for each state. It is empty if a group does not list members in that
// state.
type States struct {
	Running    string `yaml:"running"`
	Starting   string `yaml:"starting"`
	Stopping   string `yaml:"stopping"`
	Stopped    string `yaml:"stopped"`
	Terminated string `yaml:"terminated"`
}

// Listing is a data source that lists members.
type Listing struct {
	Type string `yaml:"type"`
	// SoleAttribute is set if the list has plain values instead of objects, and names the member
	// attribute that it lists.
	SoleAttribute string `yaml:"only"`
}

// CloudOf finds the cloud of a resource type. It is nil if the table does not describe it.
func CloudOf(resourceType string) *Cloud {
	provider, _, _ := strings.Cut(resourceType, "_")
	return clouds()[provider]
}

// PlatformOf is nil for a type whose members the table does not describe.
func PlatformOf(resourceType string) *Platform {
	cloud := CloudOf(resourceType)
	if cloud == nil {
		return nil
	}
	for _, p := range cloud.Platforms {
		if slices.Contains(p.Types, resourceType) {
			return p
		}
	}
	return nil
}

var clouds = sync.OnceValue(func() map[string]*Cloud {
	byProvider, err := load(Files)
	if err != nil {
		panic(err) // the files are part of the program
	}
	return byProvider
})

func load(files fs.FS) (map[string]*Cloud, error) {
	entries, err := fs.ReadDir(files, "data")
	if err != nil {
		return nil, fmt.Errorf("read provider table: %w", err)
	}

	byProvider := map[string]*Cloud{}
	for _, entry := range entries {
		text, err := fs.ReadFile(files, "data/"+entry.Name())
		if err != nil {
			return nil, fmt.Errorf("read provider table: %w", err)
		}
		_, second, found := bytes.Cut(embedded.Text(text), []byte("\n---\n"))
		if !found {
			continue
		}

		cloud := &Cloud{}
		decoder := yaml.NewDecoder(bytes.NewReader(second))
		decoder.KnownFields(true)
		if err := decoder.Decode(cloud); err != nil {
			return nil, fmt.Errorf("read provider table %s: %w", entry.Name(), err)
		}
		byProvider[strings.TrimSuffix(entry.Name(), ".yaml")] = cloud
	}
	return byProvider, embedded.CheckNotEmpty("data/*.yaml", byProvider)
}
