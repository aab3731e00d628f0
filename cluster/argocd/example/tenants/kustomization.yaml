# Each tenant has a directory. To add a tenant, copy a directory and list it here. Tenants have no sync waves, so that no tenant waits for
# another.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- acme/application.yaml
- globex/application.yaml
components:
- ../policy
