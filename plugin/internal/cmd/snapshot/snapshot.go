// Package snapshot is the `snapshot` command.
package snapshot

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/desired"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/checkflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// clientSideApplyLimit is the default size of a ConfigMap's data. Client-side apply copies the object
// into an annotation of at most 256 KiB.
const clientSideApplyLimit = 250_000

// maxConfigMapBytes stays below the API server's limit of 1 MiB.
const maxConfigMapBytes = 900_000

// snapshotOptions are the flags of `snapshot`.
type snapshotOptions struct {
	*cli.InputOptions
	flags *checkflags.Flags

	output             string
	name               string
	configMapNamespace string
	revision           string
	maxSize            int

	annotations map[string]string
}

// NewCommand builds `snapshot`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &snapshotOptions{}
	cmd := &cobra.Command{
		Use:   "snapshot -f MANIFESTS [-o configmap|json]",
		Short: "Pack rendered manifests into ConfigMaps, so that a Job in the cluster can check them",
		Long: `Render manifests and pack them into ConfigMaps, so that a Job in the cluster can compare them with
the live objects before they are applied. Such a Job can be an Argo CD PreSync hook, for example.

Deploy the ConfigMaps with your application, mount all of them into one folder of the Job's pod, and
run "check -f FOLDER" in the Job. The snapshot leaves out Secrets, and replaces scripts, file
contents and credentials with short checksums.

You must write a new snapshot for every commit, and a matching checksum does not prove that a script
is unchanged. If you use Flux or Argo CD, prefer the preflight command, which has neither of these
drawbacks.`,
		Example: `  kubectl rollout-pin snapshot -f rendered/ --configmap-namespace clusters > desired.yaml`,
		Args:    cli.NoArgs("filename"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := errors.Join(o.InputOptions.Complete(), o.ReadVariables(), o.Validate()); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	o.flags = checkflags.New(sh, fs)
	o.InputOptions = &o.flags.Input
	o.flags.Expose("filename", "kustomize", "recursive", "ignore", "now", "set", "set-from")
	o.flags.Expose(checkflags.RemoteSourceFlags...)
	cli.AddOutputFlag(fs, &o.output, "configmap", "configmap", "json", "yaml")
	fs.StringVar(&o.name, "name", "rollout-pin-desired", "name of the ConfigMap\n"+
		"Further ConfigMaps get the suffixes -2, -3 and so on.")
	fs.StringToStringVar(&o.annotations, "annotation", nil, "annotation to add to the ConfigMaps, as KEY=VALUE, for example argocd.argoproj.io/hook=PreSync")
	fs.StringVar(&o.configMapNamespace, "configmap-namespace", "", "namespace of the ConfigMaps (default: the ConfigMaps have no namespace field)")
	fs.StringVar(&o.revision, "revision", "HEAD", "git revision to record in the snapshot, or \"\" for none\n"+
		"In a git repository, HEAD stands for the current commit.")
	fs.IntVar(&o.maxSize, "max-size", clientSideApplyLimit, "maximum bytes of manifests in one ConfigMap\n"+
		"ConfigMaps larger than the default need server-side apply.")
	return cmd
}

// Validate checks the flags.
func (o *snapshotOptions) Validate() error {
	switch {
	case !o.FromFiles():
		return errors.New("name the manifests with --filename or --kustomize")
	case o.maxSize < 1000 || o.maxSize > maxConfigMapBytes:
		return fmt.Errorf("--max-size %d: use 1000 to %d", o.maxSize, maxConfigMapBytes)
	}
	return o.ChooseOutput(&o.output, "configmap", "json")
}

// Run renders the input, and prints it as ConfigMaps or JSON.
func (o *snapshotOptions) Run(ctx context.Context) error {
	s, err := o.render(ctx)
	if err != nil {
		return err
	}
	for _, obj := range s.All() {
		if len(obj.Duplicates) > 0 {
			d := obj.Duplicates[0]
			return fmt.Errorf("%s:%d:%d: key %s is defined twice, first on line %d: keep one of them", d.Second.File, d.Second.Line, d.Second.Column, d.Path, d.First.Line)
		}
	}
	if len(desired.Objects(s)) == 0 {
		return errors.New("the input has no Cluster API or HyperShift objects")
	}
	if o.revision == "HEAD" {
		o.revision = git.Repository{}.Commit(ctx, "HEAD")
	}
	if o.output == "json" {
		return o.writeJSON(s)
	}
	return o.writeConfigMaps(s)
}

func (o *snapshotOptions) writeJSON(s *model.Snapshot) error {
	list := struct {
		APIVersion string            `json:"apiVersion"`
		Kind       string            `json:"kind"`
		Metadata   map[string]any    `json:"metadata"`
		Items      []json.RawMessage `json:"items"`
	}{"v1", "List", map[string]any{"annotations": map[string]string{format.RevisionAnnotation: o.revision}}, nil}
	for _, obj := range desired.Objects(s) {
		text, err := nodeJSON(snapshotManifest(obj, ""))
		if err != nil {
			return fmt.Errorf("%s: %w", obj.Name, err)
		}
		list.Items = append(list.Items, text)
	}
	return o.JSON(list)
}

func nodeJSON(n *yaml.Node) (json.RawMessage, error) {
	v, err := decode(n)
	if err != nil {
		return nil, errors.New("cannot be written as JSON")
	}
	return json.Marshal(v)
}

// decode converts maps and lists itself, because the YAML library is quadratic in the number of keys.
func decode(n *yaml.Node) (v any, err error) {
	switch n.Kind {
	case yaml.MappingNode:
		fields := map[string]any{}
		for field := range slices.Chunk(n.Content, 2) {
			if fields[field[0].Value], err = decode(field[1]); err != nil {
				return nil, err
			}
		}
		return fields, nil
	case yaml.SequenceNode:
		items := make([]any, len(n.Content))
		for i, item := range n.Content {
			if items[i], err = decode(item); err != nil {
				return nil, err
			}
		}
		return items, nil
	}
	err = n.Decode(&v)
	return v, err
}

func (o *snapshotOptions) writeConfigMaps(s *model.Snapshot) error {
	parts, err := o.split(s)
	if err != nil {
		return err
	}
	var buf bytes.Buffer
	for i, part := range parts {
		name := o.name
		if i > 0 {
			name = fmt.Sprintf("%s-%d", o.name, i+1)
		}
		enc := yaml.NewEncoder(&buf)
		enc.SetIndent(2)
		buf.WriteString("---\n")
		if err := enc.Encode(o.configMap(name, fmt.Sprintf("desired-%d.yaml", i+1), part)); err != nil {
			return fmt.Errorf("encode ConfigMap %s: %w", name, err)
		}
	}
	if len(parts) > 1 {
		fmt.Fprintf(o.ErrOut, "%d ConfigMaps hold the desired state: mount all of them into the Job's pod with a projected volume\n", len(parts))
	}
	_, err = o.Out.Write(buf.Bytes())
	return err
}

type configMap struct {
	APIVersion string            `yaml:"apiVersion"`
	Kind       string            `yaml:"kind"`
	Metadata   configMapMeta     `yaml:"metadata"`
	Data       map[string]string `yaml:"data"`
}

type configMapMeta struct {
	Name        string            `yaml:"name"`
	Namespace   string            `yaml:"namespace,omitempty"`
	Labels      map[string]string `yaml:"labels"`
	Annotations map[string]string `yaml:"annotations,omitempty"`
}

func (o *snapshotOptions) configMap(name, key, data string) configMap {
	m := configMap{APIVersion: "v1", Kind: "ConfigMap", Data: map[string]string{key: data}}
	m.Metadata = configMapMeta{Name: name, Labels: map[string]string{source.DesiredLabel: "true"}}
	m.Metadata.Namespace = o.configMapNamespace
	m.Metadata.Annotations = maps.Clone(o.annotations)
	if o.revision != "" {
		if m.Metadata.Annotations == nil {
			m.Metadata.Annotations = map[string]string{}
		}
		m.Metadata.Annotations[format.RevisionAnnotation] = o.revision
	}
	return m
}

// snapshotManifest reduces an object to the fields that a hook reads, and annotates it with the
// format's version. part says which of several ConfigMaps holds it, and is "" if there is only one.
func snapshotManifest(obj *model.Object, part string) *yaml.Node {
	n := desired.Reduce(obj)
	format.Annotate(n, format.VersionAnnotation, format.Version)
	if part != "" {
		format.Annotate(n, format.PartAnnotation, part)
	}
	return n
}

func snapshotText(part string, objects ...*model.Object) (string, error) {
	var out strings.Builder
	for _, obj := range objects {
		text, err := yaml.Marshal(snapshotManifest(obj, part))
		if err != nil {
			return "", fmt.Errorf("%s %s: %w", obj.Kind, obj.Name, err)
		}
		out.WriteString("---\n" + string(text))
	}
	return out.String(), nil
}

// split returns the data of each ConfigMap.
func (o *snapshotOptions) split(s *model.Snapshot) ([]string, error) {
	groups, err := o.pack(desired.Objects(s))
	if err != nil {
		return nil, err
	}
	texts := make([]string, len(groups))
	for i, objects := range groups {
		part := ""
		if len(groups) > 1 {
			part = format.Part(i+1, len(groups), o.name)
		}
		if texts[i], err = snapshotText(part, objects...); err != nil {
			return nil, err
		}
	}
	return texts, nil
}

// pack groups objects by their size as a JSON string, which is what apply sends.
func (o *snapshotOptions) pack(objects []*model.Object) ([][]*model.Object, error) {
	var groups [][]*model.Object
	bytesLeft := 0
	longestPart := format.Part(len(objects), len(objects), o.name)
	for _, obj := range objects {
		text, err := snapshotText(longestPart, obj)
		if err != nil {
			return nil, err
		}
		exceedsExplicitLimit := len(text) > o.maxSize && o.maxSize != clientSideApplyLimit
		if len(text) > maxConfigMapBytes || exceedsExplicitLimit {
			return nil, fmt.Errorf("%s %s/%s alone is larger than --max-size %d", obj.Kind, obj.Namespace, obj.Name, o.maxSize)
		}
		quoted, _ := json.Marshal(text) // A string always encodes.
		if len(quoted) > clientSideApplyLimit {
			fmt.Fprintf(o.ErrOut, "warning: %s %s/%s is too large for client-side apply: use server-side apply\n", obj.Kind, obj.Namespace, obj.Name)
		}
		if len(quoted) > bytesLeft {
			groups = append(groups, nil)
			bytesLeft = o.maxSize
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], obj)
		bytesLeft -= len(quoted)
	}
	return groups, nil
}
