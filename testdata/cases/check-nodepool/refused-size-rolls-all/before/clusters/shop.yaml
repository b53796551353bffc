apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: shop
  namespace: clusters
spec:
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.19.5-multi
  # The Secret exists only in the management cluster.
  pullSecret:
    name: pull-secret
  dns:
    baseDomain: example.com
  platform:
    type: Agent
    agent:
      agentNamespace: agents
  services:
  - {service: APIServer, servicePublishingStrategy: {type: LoadBalancer}}
  - {service: OAuthServer, servicePublishingStrategy: {type: Route}}
  - {service: Konnectivity, servicePublishingStrategy: {type: Route}}
  - {service: Ignition, servicePublishingStrategy: {type: Route}}
