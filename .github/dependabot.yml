version: 2
updates:
# After an update, run hack/align.sh to give the modules below test and hack the same versions.
- package-ecosystem: gomod
  directory: /
  schedule: {interval: weekly}
  ignore:
  # These decide verdicts, so raise them by hand, together with the controller that go.mod names.
  - dependency-name: dario.cat/mergo
  - dependency-name: "github.com/Masterminds/*"
  - dependency-name: "github.com/bmatcuk/doublestar/*"
  - dependency-name: "github.com/evanphx/json-patch/*"
  - dependency-name: "github.com/fluxcd/pkg/*"
  - dependency-name: github.com/gobwas/glob
  - dependency-name: github.com/gosimple/slug
  - dependency-name: github.com/itchyny/gojq
  - dependency-name: "github.com/santhosh-tekuri/jsonschema/*"
  - dependency-name: github.com/valyala/fasttemplate
  - dependency-name: "go.yaml.in/yaml/*"
  - dependency-name: "helm.sh/helm/*"
  - dependency-name: "sigs.k8s.io/kustomize/*"
  - dependency-name: sigs.k8s.io/yaml
  groups:
    # These modules compile only with matching versions of each other.
    kubernetes:
      patterns: ["k8s.io/*", "sigs.k8s.io/*"]
# The tests compare the plugin with these components.
- package-ecosystem: gomod
  directories: [/test, /hack/tools/argocd, /hack/tools/flux, /hack/tools/flux-latest, /hack/tools/helm-controller, /hack/tools/kube]
  schedule: {interval: monthly}
  allow:
  - {dependency-name: github.com/openshift/hypershift/api, dependency-type: all}
  - {dependency-name: "github.com/argoproj/argo-cd/*", dependency-type: all}
  - {dependency-name: "github.com/fluxcd/*-controller", dependency-type: all}
  - {dependency-name: k8s.io/kubernetes, dependency-type: all}
- package-ecosystem: github-actions
  # The group updates both in one pull request. `init` takes its pin from gitops/ci/rollouts.yml.
  directories: [/, /gitops/ci]
  schedule: {interval: weekly}
  ignore:
  - dependency-name: "OWNER/*" # the placeholder in rollouts.yml
  groups:
    actions:
      patterns: ["*"]
