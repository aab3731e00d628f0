# Runs each job in an OpenBSD virtual machine. Put your own server and guest image here.
apiVersion: steading.dev/v1alpha1
kind: RunnerPool
metadata: {name: openbsd, namespace: tenant-acme}
spec:
  forgejo:
    url: https://git.example.com
    scope: {organization: acme}
    tokenSecretRef: {name: forgejo-pat}
  labels: [openbsd]
  jobNamespace: acme-ci
  maxRunners: 2
  vm:
    template:
      spec:
        template:
          spec:
            domain:
              cpu: {cores: 2}
              memory: {guest: 4Gi}
              devices:
                disks:
                - {name: root, disk: {bus: virtio}}
                interfaces:
                - {name: default, masquerade: {}}
            networks:
            - {name: default, pod: {}}
            volumes:
            - {name: root, containerDisk: {image: registry.example.com/acme/openbsd-runner:7.8}}
