# Reserved tenant names, in addition to those of refuse-platform-tenant-names. List them under the key "names", one per line. The ConfigMap
# is shipped empty, so that applying this file again does not change the operator's list. To set the list, run:
#
#   kubectl -n steading-system patch configmap steading-reserved-names --type=merge -p '{"data":{"names":"admin\nwww"}}'
apiVersion: v1
kind: ConfigMap
metadata:
  name: steading-reserved-names
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
