# The tenant is synced before its stages. Each stage has its own Application, so that no stage waits for another.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- project.yaml
- parts.yaml
components:
- ../../policy
