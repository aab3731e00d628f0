# Secret Helm values for the component db of environment dev. To use your own password:
# kubectl create secret generic dev-db -n tenant-acme --from-file=values.yaml
apiVersion: v1
kind: Secret
metadata:
  name: dev-db
  namespace: tenant-acme
stringData:
  values.yaml: |
    password: change-me-please
