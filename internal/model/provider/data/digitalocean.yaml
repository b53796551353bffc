name: DigitalOcean
sources:
- repository: kubernetes-sigs/cluster-api-provider-digitalocean
  revision: "d5a8016b"
  files: [api/v1beta1, api/webhooks]
since: v1beta1
fixedImages:
  DOMachineTemplate: [image]
kinds:
- kind: DOMachineTemplate
  group: infrastructure
  role: template
  defaults: &defaults {publicNetworking: true}
  immutable: {always: ["*"], pointers: {v1beta1: [providerID]}}

- {kind: DOClusterTemplate, group: infrastructure, role: template, immutable: {always: ["*"], pointers: {v1beta1: [controlPlaneDNS]}}}

- kind: DOMachine
  group: infrastructure
  role: other
  defaults: *defaults
  immutable:
    always: ["*"]
    except: [providerID, additionalTags]
    pointers: {v1beta1: []}

- kind: DOCluster
  group: infrastructure
  role: cluster
  immutable:
    always: [region]
