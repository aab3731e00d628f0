openapi: 3.1.0
info:
  title: Steading's daily report
  version: "1"
  description: What a platform posts to the address in spec.report.url. Later versions may add members, which a receiver should ignore.
paths:
  /:
    post:
      operationId: receiveReport
      summary: Receive one platform's report
      parameters:
      - name: X-Steading-Signature
        in: header
        required: true
        description: The Ed25519 signature of the exact body, in base64.
        schema: {type: string, pattern: "^ed25519=[A-Za-z0-9+/]{86}==$"}
      - name: X-Steading-Key-Id
        in: header
        required: true
        description: The first 16 hex digits of the SHA-256 of the public key's 32 bytes.
        schema: {type: string, pattern: "^[0-9a-f]{16}$"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Report"}
      responses:
        2XX:
          description: Accepted. The next report comes in 24 hours. The answer's body is not read.
        default:
          description: Not accepted. A redirect is not followed. A new report comes after a minute, doubling up to an hour.
components:
  schemas:
    Report:
      type: object
      required: [version, sequence, sentAt, cluster, tenants, publicKey]
      properties:
        version: {const: 1}
        sequence:
          type: integer
          minimum: 1
          description: Rises with each request. It begins again when the ClusterProviderConfig is created anew.
        sentAt: {type: string, format: date-time}
        cluster:
          type: object
          required: [id]
          properties:
            id: {type: string, description: The UID of the namespace kube-system on the platform's cluster.}
        tenants:
          type: array
          description: Sorted by uid.
          items: {$ref: "#/components/schemas/Tenant"}
        publicKey:
          type: string
          pattern: "^[A-Za-z0-9+/]{43}=$"
          description: The Ed25519 public key, in base64.
    Tenant:
      type: object
      required: [uid, users, environments, apps]
      properties:
        uid: {type: string, description: The UID of the Tenant. A later tenant of the same name has another.}
        users:
          type: [integer, "null"]
          minimum: 0
          description: The owners that are users. It is null if a group is among the owners.
        environments: {type: integer, minimum: 0, description: "The environments that were admitted, stopped ones included."}
        apps:
          type: array
          description: The builds of the runtime chart and of the operator's components, sorted by digest.
          items: {$ref: "#/components/schemas/App"}
    App:
      type: object
      required: [coordinate, digest, environments]
      properties:
        coordinate: {type: string, description: The last two parts of the chart's repository., examples: [components/postgres]}
        digest: {type: string, pattern: "^sha256:"}
        environments: {type: integer, minimum: 1, description: The environments that have this build.}
