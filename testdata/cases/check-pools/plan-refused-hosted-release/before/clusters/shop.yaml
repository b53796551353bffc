apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: lab, namespace: clusters}
spec:
  release: {image: "example.com/ocp-release:4.19.30-x86_64"}
  pullSecret: {name: pull}
  platform: {type: KubeVirt}
  services:
  - {service: APIServer, servicePublishingStrategy: {type: LoadBalancer}}
  - {service: OAuthServer, servicePublishingStrategy: {type: Route}}
  - {service: Konnectivity, servicePublishingStrategy: {type: Route}}
  - {service: Ignition, servicePublishingStrategy: {type: Route}}
