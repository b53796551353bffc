package renderversion

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	renderreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/renderversion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// renderDiffOptions are the flags of `render-version diff`. It fails if rendered output changed without
// a bump of its version. A RenderPin is a file that names such output and stores its digests.
type renderDiffOptions struct {
	cli.OutputOptions
	paths                    renderPathOptions
	base, head               string
	baseVersion, headVersion renderVersionFlag
	versionKey, versionFrom  string
	hasVersionFlags          bool
	parsedVersionKey         render.VersionKey
}

// renderVersionFlag is a flag that takes an integer or a semantic version.
type renderVersionFlag struct{ version render.Version }

func (f *renderVersionFlag) String() string { return f.version.Text() }
func (f *renderVersionFlag) Type() string   { return "version" }

func (f *renderVersionFlag) Set(text string) (err error) {
	if number, err := strconv.ParseInt(text, 0, 64); err == nil {
		f.version = render.Version{Number: number}
		return nil
	}
	f.version, err = render.ParseVersion(text)
	return err
}

func newRenderDiffCommand(sh *cli.Shared) *cobra.Command {
	o := &renderDiffOptions{OutputOptions: cli.OutputOptions{Shared: sh, Command: "render-version diff"}}
	cmd := &cobra.Command{
		Use:   "diff OLD NEW [--base-version N --head-version M]",
		Short: "Compare two sets of rendered output, and check that a change comes with a version bump",
		Long: `Compare two sets of rendered output, and check that the version was raised if the output changed.
OLD and NEW can each be a file, a folder or a pin file (a RenderPin). You can also give them with
--base and --head.

Use --base-version and --head-version to give the versions of the old and the new output. Without
these flags, the command reads the versions from the manifests: either from an annotation or field
of each object (--version-key), or from one ConfigMap (--version-from).`,
		Example: `  # compare the output of version 7 with the output of version 8
  kubectl rollout-pin render-version diff old/ new/ --base-version 7 --head-version 8

  # compare manifests that have their version in an annotation
  kubectl rollout-pin render-version diff old.yaml new.yaml`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.takeArgs(args); err != nil {
				return err
			}
			o.hasVersionFlags = cmd.Flags().Changed("base-version") || cmd.Flags().Changed("head-version")
			if o.hasVersionFlags && !(cmd.Flags().Changed("base-version") && cmd.Flags().Changed("head-version")) {
				return errors.New("give both --base-version and --head-version, or neither")
			}
			if err := o.Validate(); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	fs.StringVar(&o.base, "base", "", "the old output: a file, a folder or a pin file")
	fs.StringVar(&o.head, "head", "", "the new output: a file, a folder or a pin file")
	fs.Var(&o.baseVersion, "base-version", "version of the old output: an integer or a semantic version")
	fs.Var(&o.headVersion, "head-version", "version of the new output: an integer or a semantic version")
	fs.StringVar(&o.versionKey, "version-key", render.DefaultVersionKey, "read each object's version from this annotation, or from a JSONPath such as {.spec.renderVersion}")
	fs.StringVar(&o.versionFrom, "version-from", "", "read one version for all objects from this key of a ConfigMap, given as configmap/NAMESPACE/NAME:KEY")
	o.paths.addFlags(cmd)
	o.OutputOptions.AddFlags(fs)
	return cmd
}

func (o *renderDiffOptions) takeArgs(args []string) error {
	switch {
	case len(args) == 0:
		return nil
	case o.base != "" || o.head != "":
		return errors.New("name the two renders as arguments or with --base and --head, not both")
	case len(args) != 2:
		return fmt.Errorf("expected two renders, got %d: give OLD and NEW", len(args))
	}
	o.base, o.head = args[0], args[1]
	return nil
}

// Validate checks the flags.
func (o *renderDiffOptions) Validate() error {
	if o.base == "" || o.head == "" {
		return errors.New("expected two renders: give OLD and NEW")
	}
	if o.base == "-" && o.head == "-" {
		return errors.New("only one render can come from standard input: write the other to a file")
	}
	if o.hasVersionFlags && o.versionFrom != "" {
		return errors.New("--version-from and --base-version/--head-version cannot be used together")
	}
	var err error
	if o.parsedVersionKey, err = render.ParseVersionKey(o.versionKey); err != nil {
		return fmt.Errorf("--version-key: %w", err)
	}
	if o.versionFrom != "" {
		if _, err := render.ParseConfigMapKey(o.versionFrom); err != nil {
			return fmt.Errorf("--version-from: %w", err)
		}
	}
	return errors.Join(o.paths.validate(), o.OutputOptions.Validate())
}

// Run compares the old output, base, with the new one, head.
func (o *renderDiffOptions) Run(ctx context.Context) error {
	// Report a mistyped path before any chart is rendered.
	for _, name := range lists.Filter([]string{o.base, o.head}, workdir.IsMissing) {
		if _, err := o.readOperand(ctx, name); err != nil {
			return err
		}
	}
	if err := cmp.Or(o.Suppressions().CheckFiles(), o.CheckReportFolders()); err != nil {
		return err
	}

	base, err := o.readOperand(ctx, o.base)
	if err != nil {
		return err
	}
	head, err := o.readOperand(ctx, o.head)
	if err != nil {
		return err
	}
	bothArePinFiles := base.isPinFile() && head.isPinFile()
	if bothArePinFiles {
		// If the new pin file adds a case, such as another values file, render the old chart with it too.
		base.versioned = rendercheck.WithNewCases(ctx, base.versioned, head.pinFile, head.pin, base.pinFile, base.pin)
		base.outputs = base.versioned.Outputs
	}

	var doc *renderreport.Render
	var notCompared []model.NotEvaluated
	// The source of the versions decides whether the output is compared as a whole, or by object.
	switch {
	case o.hasVersionFlags:
		doc = o.compareAsWhole(render.NewSide(o.baseVersion.version, nil, base.outputs), render.NewSide(o.headVersion.version, nil, head.outputs))
	case bothArePinFiles:
		doc = o.compareAsWhole(base.versioned, head.versioned)
	case o.versionFrom != "":
		doc = o.compareByConfigMapVersion(base.outputs, head.outputs)
	default:
		doc, notCompared = o.compareByObject(base.outputs, head.outputs)
	}
	recordCoverage(doc, notCompared...)
	return o.SuppressAndWrite(doc, suppression.RunInputs{Clock: time.Now().UTC()})
}

// operand is the argument OLD or NEW: rendered files, or a pin file that says how to get them.
type operand struct {
	// outputs has one element for rendered files, and one for each case of a pin file.
	outputs []render.Output

	// These are set only for a pin file. versioned has the outputs together with their version.
	pinFile   rendercheck.PinFile
	pin       *render.Pin
	versioned *render.Side
}

func (op operand) isPinFile() bool { return op.pin != nil }

func (o *renderDiffOptions) readOperand(ctx context.Context, name string) (operand, error) {
	reader := o.paths.reader(workTree)
	reader.Stdin = o.In
	docs, err := reader.Render(ctx, name)
	if err != nil {
		return operand{}, err
	}
	if len(docs) == 1 && render.IsPin(docs[0].Root) {
		return o.readPinOperand(ctx, reader, docs[0].File)
	}

	opts := reader.Options(render.Options{})
	if !o.hasVersionFlags {
		opts = o.parsedVersionKey.Options(opts) // Ignore the version itself, and the server's fields.
	}
	// Treat the files like the only case of a pin file.
	var singleCase render.Case
	if err := reader.AddRender(ctx, &singleCase, name, docs); err != nil {
		return operand{}, err
	}
	return operand{outputs: []render.Output{singleCase.Merge(opts)}}, nil
}

func (o *renderDiffOptions) readPinOperand(ctx context.Context, reader rendercheck.Reader, file string) (operand, error) {
	pin, err := reader.Pin(ctx, file)
	if err != nil {
		return operand{}, err
	}
	versioned, err := reader.PinnedSide(ctx, file, pin)
	if err != nil {
		return operand{}, err
	}
	return operand{outputs: versioned.Outputs, pinFile: o.paths.pinFile(file, workTree), pin: pin, versioned: versioned}, nil
}

func (o *renderDiffOptions) compareAsWhole(base, head *render.Side) *renderreport.Render {
	c := &render.Comparison{Base: base, Head: head, Where: model.Position{File: o.head}}
	return renderDocument(o.Command, c)
}

// compareByConfigMapVersion reads one version for all objects from a ConfigMap among them. It takes that
// key out of the output, so that a bump alone does not count as a change.
func (o *renderDiffOptions) compareByConfigMapVersion(base, head []render.Output) *renderreport.Render {
	key, _ := render.ParseConfigMapKey(o.versionFrom) // Validate has checked it.
	side := func(outputs []render.Output, file string) *render.Side {
		version, withoutVersion, err := key.Take(outputs)
		if err != nil {
			err = fmt.Errorf("%s: %w", file, err)
		}
		return render.NewSide(version, err, withoutVersion)
	}
	return o.compareAsWhole(side(base, o.base), side(head, o.head))
}

// compareByObject is for objects that each carry their own version, at --version-key. The worst verdict
// of an object becomes that of the report. The notes are about the objects that could not be compared.
func (o *renderDiffOptions) compareByObject(base, head []render.Output) (*renderreport.Render, []model.NotEvaluated) {
	wholeOutput := &render.Comparison{
		Head: render.NewSide(render.Version{}, nil, head), Base: render.NewSide(render.Version{}, nil, base),
		Where: model.Position{File: strings.TrimSuffix(o.head, "/")},
	}
	doc := &renderreport.Render{
		Verdict: render.OK, Changes: render.Diff(base, head),
		BaseFingerprint: wholeOutput.Base.Digests.Fingerprint, HeadFingerprint: wholeOutput.Head.Digests.Fingerprint,
	}
	doc.Name = o.Command

	pairs, notCompared := rendercheck.Pairs(base[0], head[0], o.parsedVersionKey)
	for _, c := range pairs {
		v := c.Verdict()
		doc.Verdict = render.Worst(doc.Verdict, v)
		doc.Result.Merge(model.Run(render.Rules(), c))
		doc.Objects = append(doc.Objects, renderreport.RenderObject{
			Object: c.Object, Verdict: v, Version: renderreport.VersionPair{Base: integerVersion(c.Base), Head: integerVersion(c.Head)},
			SemanticVersion: semanticVersions(c.Base, c.Head),
		})
		doc.Summary.Objects++
	}
	doc.Result.Merge(model.Run(render.SideRules(), wholeOutput)) // These rules run once, not for each object.
	return doc, notCompared.NotEvaluated
}
