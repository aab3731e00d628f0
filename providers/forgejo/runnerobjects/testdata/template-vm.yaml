# A machine that says all that a pool may say, and what this KubeVirt does not know.
metadata:
  labels: {team: web}
spec:
  runStrategy: Once
  dataVolumeTemplates:
  - metadata: {name: root}
    spec: {pvc: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}, source: {pvc: {namespace: acme-ci, name: freebsd}}}
  template:
    metadata:
      labels: {os: freebsd}
    spec:
      terminationGracePeriodSeconds: 60
      aFieldOfTomorrow: 1
      domain:
        memory: {guest: 4Gi}
        devices:
          disks:
          - {name: root, disk: {bus: virtio}}
          - {name: forgejo-runner, cdrom: {bus: scsi}}
      volumes:
      - {name: root, dataVolume: {name: root}}
      - {name: again, persistentVolumeClaim: {claimName: root}}
      - {name: other, persistentVolumeClaim: {claimName: shared}}
