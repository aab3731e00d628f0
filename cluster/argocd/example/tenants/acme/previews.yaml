# Creates an environment for each open pull request of acme/shop. To enable previews, add this file to kustomization.yaml.
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: acme-previews
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "20"}
spec:
  goTemplate: true
  goTemplateOptions: [missingkey=error]
  generators:
  - pullRequest:
      gitea:
        api: https://git.example.com
        owner: acme
        repo: shop
        tokenRef: {secretName: acme-shop-reader, key: password}
      requeueAfterSeconds: 60
  # Use only .number and .head_sha here. The author of a pull request chooses its title and its branch's name.
  template:
    metadata:
      name: acme-shop-pr-{{ .number }}
      finalizers: [resources-finalizer.argocd.argoproj.io]
    spec:
      project: acme
      source:
        # Never use the pull request's own files as the source, because a claim in them could take over another environment.
        repoURL: https://git.example.com/platform.git
        targetRevision: main
        path: tenants/acme/preview
        kustomize:
          nameSuffix: -pr-{{ .number }}
          # The annotation marks the environment as a preview, which gets no backups by default.
          commonAnnotations:
            steading.dev/pull-request: https://git.example.com/acme/shop/pulls/{{ .number }}
          patches:
          - target: {kind: Environment}
            patch: '[{"op": "add", "path": "/spec/repository/ref", "value": "{{ .head_sha }}"}]'
      destination:
        server: https://kubernetes.default.svc
        namespace: tenant-acme
      syncPolicy:
        automated: {prune: true, selfHeal: true}
        retry:
          limit: 5
          backoff: {duration: 5s, factor: 2, maxDuration: 1m}
