openapi: 3.0.3
info:
  title: The exchange's interface for a firm's back end
  version: "1"
  description: >-
    Opens accounts under your own ids, issues and revokes their API keys, and blocks them. Every request is safe to
    repeat. The ledger adapter serves this interface while it has the file `secrets/back-end.secret`.
externalDocs: {url: /docs/back-end}
servers:
  - {url: "http://localhost:9061", description: The status port of the active ledger adapter}
security:
  - {timestamp: [], signature: []}
paths:
  /back-end/accounts:
    get:
      operationId: listAccounts
      summary: Lists up to 100 of your accounts, in the ASCII order of their ids
      parameters: [{$ref: "#/components/parameters/after"}]
      responses:
        "200":
          description: A page, which is empty after the last account
          content:
            application/json:
              schema:
                type: object
                required: [accounts]
                properties:
                  accounts: {type: array, items: {$ref: "#/components/schemas/Account"}}
        default: {$ref: "#/components/responses/Error"}
  /back-end/accounts/{id}:
    parameters: [{$ref: "#/components/parameters/id"}]
    put:
      operationId: openAccount
      summary: Opens an account in fee tier 0, or returns the one that has this id
      responses:
        "200": {$ref: "#/components/responses/Account"}
        default: {$ref: "#/components/responses/Error"}
    get:
      operationId: getAccount
      summary: Returns an account
      responses:
        "200": {$ref: "#/components/responses/Account"}
        default: {$ref: "#/components/responses/Error"}
  /back-end/accounts/{id}/keys:
    parameters: [{$ref: "#/components/parameters/id"}]
    get:
      operationId: listKeys
      summary: Lists up to 100 of the keys that you have issued, in the ASCII order of their ids, without secrets
      parameters: [{$ref: "#/components/parameters/after"}]
      responses:
        "200":
          description: A page, which is empty after the last key
          content:
            application/json:
              schema:
                type: object
                required: [keys]
                properties:
                  keys: {type: array, items: {$ref: "#/components/schemas/Key"}}
        default: {$ref: "#/components/responses/Error"}
  /back-end/accounts/{id}/keys/{key_id}:
    parameters:
      - {$ref: "#/components/parameters/id"}
      - name: key_id
        in: path
        required: true
        description: Your id of the key, within the account
        schema: {$ref: "#/components/schemas/Id"}
    put:
      operationId: issueKey
      summary: Issues an API key, or returns the one that has this id, with its secret
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [permissions]
              additionalProperties: false
              properties:
                permissions: {$ref: "#/components/schemas/Permissions"}
      responses:
        "200": {$ref: "#/components/responses/Key"}
        default: {$ref: "#/components/responses/Error"}
    delete:
      operationId: revokeKey
      summary: Revokes a key for good
      responses:
        "200": {$ref: "#/components/responses/Key"}
        default: {$ref: "#/components/responses/Error"}
  /back-end/accounts/{id}/blocks:
    parameters: [{$ref: "#/components/parameters/id"}]
    post:
      operationId: block
      summary: Blocks an account and cancels its orders, unless a block of yours is in force
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [reason]
              additionalProperties: false
              properties:
                reason: {type: string, pattern: "^[ -~]{1,64}$", description: For the audit log}
      responses:
        "200": {$ref: "#/components/responses/Account"}
        default: {$ref: "#/components/responses/Error"}
  /back-end/accounts/{id}/blocks/{block_id}:
    parameters:
      - {$ref: "#/components/parameters/id"}
      - {name: block_id, in: path, required: true, schema: {$ref: "#/components/schemas/Number"}}
    delete:
      operationId: unblock
      summary: Lifts your block. The account stays blocked if an operator or the customer has blocked it too
      responses:
        "200": {$ref: "#/components/responses/Account"}
        default: {$ref: "#/components/responses/Error"}
components:
  securitySchemes:
    timestamp:
      type: apiKey
      in: header
      name: X-Timestamp
      description: The time in ms since 1970, within 30 s of the adapter's
    signature:
      type: apiKey
      in: header
      name: X-Signature
      description: HMAC-SHA256, in lower-case hex, of timestamp, method, path with query, and body, joined by line feeds
  parameters:
    id:
      name: id
      in: path
      required: true
      description: Your id of the account. It can never be erased, so it should hold no personal data
      schema: {$ref: "#/components/schemas/Id"}
    after:
      name: after
      in: query
      description: The last id of the previous page
      schema: {$ref: "#/components/schemas/Id"}
  responses:
    Account:
      description: The account
      content: {application/json: {schema: {$ref: "#/components/schemas/Account"}}}
    Key:
      description: The key
      content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}
    Error:
      description: |
        | status | code | meaning |
        |---|---|---|
        | 400 | `INVALID_FIELD` | the message names the fault |
        | 401 | `NOT_AUTHENTICATED` | the signature is missing, wrong or too old |
        | 404 | `UNKNOWN_ACCOUNT`, `UNKNOWN_API_KEY`, `NOT_FOUND` | you have made nothing under this id, or there is no such route |
        | 409 | `API_KEY_REVOKED` | the key under this id is revoked |
        | 409 | `OTHER_KEY` | the key under this id has other permissions, or an operator has replaced its secret |
        | 409 | `OTHER_BLOCK` | another block of yours is in force |
        | 422 | `ACCOUNT_CAPACITY`, `API_KEY_CAPACITY` | the exchange is full |
        | 422 | `ACCOUNT_BLOCKED` | a closed account gets no key |
        | 422 | `UNSUPPORTED` | encoding version 14 is not enabled |
        | 503 | any, or no body | the outcome is unknown: repeat the request, also at the other adapter |
      content:
        application/json:
          schema:
            type: object
            required: [error]
            properties:
              error:
                type: object
                required: [code, message]
                properties:
                  code: {type: string}
                  message: {type: string}
  schemas:
    Id: {type: string, pattern: "^[A-Za-z0-9][A-Za-z0-9._~-]{0,63}$"}
    Number: {type: string, pattern: "^[1-9][0-9]*$"}
    Permissions:
      type: array
      description: Must include `read`
      items: {type: string, enum: [read, trade, withdraw]}
    Account:
      type: object
      required: [id, account, status, opened_at]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        account: {type: string, description: "The exchange's number, as in deposits and trades"}
        status: {type: string, enum: [active, blocked, closed]}
        block_id: {type: string, description: Present while your own block is in force}
        opened_at: {type: string, format: date-time}
    Key:
      type: object
      required: [id, api_key, permissions, revoked, issued_at]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        api_key: {type: string, description: The value of `X-API-Key` in the public API}
        secret: {type: string, pattern: "^[0-9a-f]{64}$", description: Only in the response to `issueKey`}
        permissions: {$ref: "#/components/schemas/Permissions"}
        revoked: {type: boolean}
        issued_at: {type: string, format: date-time}
