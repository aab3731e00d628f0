# Names that no tenant may have, besides those of refuse-platform-tenant-names: key "names", one a line.
# It is shipped empty, so that applying this file again leaves the operator's list alone:
#
#   kubectl -n steading-system patch configmap steading-reserved-names --type=merge -p '{"data":{"names":"admin\nwww"}}'
apiVersion: v1
kind: ConfigMap
metadata:
  name: steading-reserved-names
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
