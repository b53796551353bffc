apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: s, namespace: argocd}
spec: {generators: [{clusters: {selector: {matchLabels: {m: a}}}}], template: {metadata: {name: "a-{{name}}"}, spec: {destination: {name: in-cluster}, syncPolicy: {automated: {prune: true}}, source: {repoURL: "https://git.example.com/f", path: ch, helm: {values: "v: {{metadata.annotations.v}}"}}}}}
