# The sidecar of argocd-repo-server. Its image needs kustomize, kubectl-rollout_pin and
# a shell; the entrypoint comes from Argo CD's own volume. Set the image, then install it from this folder:
#
#   kubectl create configmap rollout-pin-plugin -n argocd --from-file plugin.yaml
#   kubectl patch deployment argocd-repo-server -n argocd --patch-file repo-server-patch.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: argocd-repo-server
  namespace: argocd
spec:
  template:
    spec:
      containers:
      - name: rollout-pin
        image: registry.example.com/rollout-pin-cmp:v0.1.0
        command: [/var/run/argocd/argocd-cmp-server]
        securityContext:
          runAsNonRoot: true
          # The user of Argo CD's image. On OpenShift, remove runAsUser.
          runAsUser: 999
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        volumeMounts:
        - {name: var-files, mountPath: /var/run/argocd}
        - {name: plugins, mountPath: /home/argocd/cmp-server/plugins}
        - {name: rollout-pin-plugin, mountPath: /home/argocd/cmp-server/config/plugin.yaml, subPath: plugin.yaml}
        - {name: rollout-pin-tmp, mountPath: /tmp}
      volumes:
      - name: rollout-pin-plugin
        configMap: {name: rollout-pin-plugin}
      - name: rollout-pin-tmp
        emptyDir: {}
