package machinepool

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ec2UserDataLimit is in bytes, before base64.
const ec2UserDataLimit = 16384

func poolUserDataSize() Rule {
	// The example repeats its text, to stay short.
	const manyLines = "%{ for a in [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] }%{ for b in [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] }%{ for c in [0, 1, 2] ~}\n" +
		"- {path: /etc/registries/${a}${b}${c}.conf, content: mirror.example.com}\n%{ endfor }%{ endfor }%{ endfor ~}\n--part--"
	return Rule{
		Meta: model.Meta{
			ID: "pool/user-data-size", Severity: model.Warning,
			Title: "The user data is larger than EC2 allows",
			Why: "EC2 rejects user data that is larger than 16 KiB before base64 encoding, so no instance can start with it. This rule counts only " +
				"the text that the module itself writes. The bootstrap data and any values that lint cannot evaluate add to the actual size.",
			Fix: "Compress the user data with base64gzip(), or move large files into the machine image or into a bucket from which the instances " +
				"fetch them.",
			Source: "Amazon EC2 User Guide, Run commands when you launch an EC2 instance with user data input",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("--part--", manyLines)},
		},
		Check: checkUserDataSize,
	}
}

func checkUserDataSize(in *Input, out *model.Sink) {
	const advice = "compress the user data with base64gzip, or move large files into the machine image or a bucket"

	for _, site := range in.ec2UserData() {
		size, complete := in.cloudInitModule(in.scenarios().userDataScenarios()...).Size(site, ec2UserDataLimit)
		switch {
		case !complete, in.scenarios().evaluator.Exhausted():
			out.Skip(model.NotEvaluated{
				ID: "unknown-value", Because: "the user data is too complex for lint to compute its size",
				How: "check in a Terraform plan that the user data stays within EC2's limit of 16 KiB",
			})
		case size.Least > ec2UserDataLimit:
			f := newFinding(site.At, site.Address, "%s of %s has at least %d bytes even without the bootstrap data, but EC2 rejects user data of more than %d bytes",
				site.Name, site.Address, size.Least, ec2UserDataLimit)
			out.Report(withAdvice(f, advice))
		case size.Most > ec2UserDataLimit:
			because := fmt.Sprintf("depending on a condition that lint cannot evaluate, %s of %s may have %d bytes, but EC2 rejects user data of more than %d bytes",
				site.Name, site.Address, size.Most, ec2UserDataLimit)
			out.Skip(model.NotEvaluated{ID: "unknown-value", Because: because, How: advice})
		}
	}
}

func (in *Input) ec2UserData() []*trial.Site {
	type argument struct{ address, name string }

	wanted := map[argument]bool{}
	for _, n := range in.managedResources() {
		if !isKnownType(n) || terraformProviderOf(n) != "aws" {
			continue
		}
		for _, p := range typeFacts(n).Payloads {
			wanted[argument{n.Address(), p.Argument}] = true
		}
	}
	if len(wanted) == 0 {
		return nil
	}
	return lists.Filter(in.scenarios().userDataExpressions(), func(site *trial.Site) bool { return wanted[argument{site.Address, site.Name}] })
}
