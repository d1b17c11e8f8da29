# Many repositories name a plugin that does only this.
apiVersion: argoproj.io/v1alpha1
kind: ConfigManagementPlugin
metadata: {name: kustomize-build-with-helm}
spec:
  generate: {command: [kustomize, build, --enable-helm]}
