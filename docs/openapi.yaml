openapi: 3.0.3
info:
  title: Exchange
  version: "1"
  description: >-
    Every operation, parameter and field of the REST API. /docs/rest-api explains how to use them.
    Amounts are decimal strings in responses, strings or numbers in requests; ids are strings.
    A request without a signature may state its time in X-Client-Time, in milliseconds since 1970, and then expires 10 s later.
servers:
  - url: http://localhost:8000

# Signed requests: three headers. In development mode a request without them acts for a test account.
security:
  - apiKey: []
    timestamp: []
    signature: []
  - testAccount: []

# Extensions of an operation, for the SDKs' generators. They retry reads, and changes that take an Idempotency-Key.
#   x-read-only      it changes nothing, although it is not a GET
#   x-repeatable     repeating it does no harm, although it takes no Idempotency-Key
#   x-places-orders  new orders get a client_order_id if they have none
#   x-not-null       query parameters that may be left out, but not passed as null: that would widen the request
#   x-session-only   on a field: only browser sessions send it, so the SDKs leave it out
#   x-variants       further methods with fewer parameters, none of which may be null
paths:
  /health:
    get:
      summary: Check the health of the exchange
      operationId: getHealth
      tags: [System]
      security: []
      responses:
        "200": {description: This gateway can execute orders, content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}}
        "503": {description: This gateway cannot execute orders; reason says why, content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}}

  /api/v1/time:
    get:
      summary: Get the server time, which X-Timestamp is checked against
      operationId: getTime
      tags: [System]
      security: []
      responses:
        "200":
          description: The server time, in ISO 8601 and in milliseconds since 1970
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Time"}

  /api/v1/ping:
    get:
      summary: Check that the gateway responds
      operationId: ping
      tags: [System]
      security: []
      responses:
        "200": {description: The gateway responds, content: {application/json: {schema: {type: object}}}}

  /api/v1/status:
    get:
      summary: Get uptime, latency of orders and incidents of the last 90 days
      description: >-
        The data of the page at `/status`; it may be cached for 10 seconds. `services` is what this gateway sees now.
        `history` is the same at all gateways. Each checks every second, and a second in which none saw a service work
        counts as down, also if none was running.
      operationId: getStatus
      tags: [System]
      security: []
      responses:
        "200":
          description: The status, also while the exchange is down
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ExchangeStatus"}

  /api/v1/candles:
    get:
      summary: List a symbol's candles, oldest first and without gaps
      operationId: getCandles
      tags: [Market]
      security: []
      parameters:
        - {name: symbol, in: query, required: true, schema: {type: string}, example: DEC-USD, description: "The market as BASE/QUOTE, such as DEC/USD"}
        - {name: interval, in: query, schema: {$ref: "#/components/schemas/Interval"}}
        - {$ref: "#/components/parameters/from"}
        - {$ref: "#/components/parameters/to"}
        - {$ref: "#/components/parameters/through"}
        - {$ref: "#/components/parameters/zone"}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 500}, description: "Maximum number of candles"}
      responses:
        "200":
          description: The first candles since `from`, or the latest ones without it
          content:
            application/json:
              schema:
                type: object
                required: [symbol, interval, candles]
                properties:
                  symbol: {type: string}
                  interval: {$ref: "#/components/schemas/Interval"}
                  candles: {type: array, items: {$ref: "#/components/schemas/Candle"}}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/orders:
    get:
      summary: List orders, newest first
      operationId: listOrders
      tags: [Orders]
      parameters:
        - {name: status, in: query, schema: {type: string, default: all}, description: "open, closed, all, or one status"}
        - {name: symbol, in: query, schema: {type: string}, description: "Only in this market, such as DEC/USD"}
        - {name: client_order_id, in: query, schema: {type: string}, description: "Only orders to which you gave this id"}
        - {$ref: "#/components/parameters/from"}
        - {$ref: "#/components/parameters/to"}
        - {$ref: "#/components/parameters/through"}
        - {$ref: "#/components/parameters/zone"}
        - {$ref: "#/components/parameters/before"}
        - {$ref: "#/components/parameters/after"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/minSequence"}
        - {$ref: "#/components/parameters/subAccount"}
      responses:
        "200":
          description: A page of orders
          content:
            application/json:
              schema:
                type: object
                required: [orders, sequence]
                properties:
                  orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
                  next_before: {$ref: "#/components/schemas/NextBefore"}
                  next_after: {$ref: "#/components/schemas/NextAfter"}
                  archived: {$ref: "#/components/schemas/Archived"}
                  warning: {$ref: "#/components/schemas/Warning"}
                  sequence: {type: integer, format: int64}
        default: {$ref: "#/components/responses/Error"}
    post:
      summary: Place an order
      operationId: placeOrder
      x-places-orders: true
      tags: [Orders]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/connection"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewOrder"}}}}
      responses:
        "201": {$ref: "#/components/responses/Order"}
        default: {$ref: "#/components/responses/Error"}
    put:
      summary: Amend the order with the given order_id or client_order_id
      operationId: amendNamedOrder
      tags: [Orders]
      parameters:
        - {name: order_id, in: query, schema: {type: string}, description: "The exchange's id of the order"}
        - {name: client_order_id, in: query, schema: {type: string}, description: "Your own id of the order, instead of order_id"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Amendment"}}}}
      responses:
        "200": {$ref: "#/components/responses/Order"}
        default: {$ref: "#/components/responses/Error"}
    delete:
      summary: Cancel one order by order_id or client_order_id, or all orders that match the other parameters
      operationId: cancelOrders
      x-not-null: [order_id, client_order_id]
      x-variants:
        - operationId: cancelOrderByClientId
          summary: Cancel the one order with this client_order_id
          required: [client_order_id]
          without: [order_id, side, all, firm]
          result: Order
        - operationId: cancelAllOrders
          summary: Cancel all orders of a market, of a side or of the account, stop-losses included
          required: []
          without: [order_id, client_order_id]
          result: CancelledMany
      tags: [Orders]
      parameters:
        - {name: order_id, in: query, schema: {type: string}, description: "Cancel only the order with this id"}
        - {name: client_order_id, in: query, schema: {type: string}, description: "Cancel only the order to which you gave this id"}
        - {name: symbol, in: query, schema: {type: string}, description: "Only in this market, such as DEC/USD"}
        - {name: side, in: query, schema: {$ref: "#/components/schemas/Side"}, description: "Only buy orders, or only sell orders"}
        - {name: all, in: query, schema: {type: boolean}, description: "Set it to true to cancel without symbol or side. If you give either, it still applies"}
        - {$ref: "#/components/parameters/idempotencyKey"}
        - {$ref: "#/components/parameters/subAccount"}
        - {$ref: "#/components/parameters/firm"}
      responses:
        "200": {$ref: "#/components/responses/Cancelled"}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/orders/{id}:
    parameters: [{$ref: "#/components/parameters/id"}]
    get:
      summary: Get an order
      operationId: getOrder
      tags: [Orders]
      parameters: [{$ref: "#/components/parameters/minSequence"}, {$ref: "#/components/parameters/subAccount"}]
      responses:
        "200": {$ref: "#/components/responses/Order"}
        default: {$ref: "#/components/responses/Error"}
    put:
      summary: Amend an order
      operationId: amendOrder
      tags: [Orders]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Amendment"}}}}
      responses:
        "200": {$ref: "#/components/responses/Order"}
        default: {$ref: "#/components/responses/Error"}
    delete:
      summary: Cancel an order
      operationId: cancelOrder
      tags: [Orders]
      parameters:
        - {name: symbol, in: query, schema: {type: string}, description: "If given, the order must be in this symbol"}
        - {$ref: "#/components/parameters/idempotencyKey"}
        - {$ref: "#/components/parameters/subAccount"}
      responses:
        "200": {$ref: "#/components/responses/Order"}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/orders/test:
    post:
      summary: Test an order without placing it
      operationId: testOrder
      x-read-only: true
      tags: [Orders]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewOrder"}}}}
      responses:
        "200": {description: What would happen to the order now, content: {application/json: {schema: {$ref: "#/components/schemas/Trial"}}}}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/orders/oco:
    post:
      summary: Place an OCO pair, a limit order and a stop order of which one cancels the other
      operationId: placeOco
      x-places-orders: true
      tags: [Orders]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/connection"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [symbol, side, quantity, price, stop_price]
              properties:
                symbol: {type: string, description: "The market as BASE/QUOTE, such as DEC/USD"}
                side: {$ref: "#/components/schemas/Side"}
                quantity: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "How much to buy or sell, in the base asset (DEC in DEC/USD); a multiple of lot_size"}
                price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Limit price, in the quote asset for one unit of the base asset; a multiple of tick_size"}
                stop_price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "The order triggers when the last trade price reaches this price, in the quote asset"}
                stop_limit_price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Limit price of an OCO's stop order, in the quote asset; without it, the stop becomes a market order"}
                time_in_force: {type: string, enum: [GTC, GTD, DAY], description: "GTC: until cancelled (default). GTD: until expire_time. DAY: until midnight UTC"}
                expire_time: {type: string, format: date-time, description: "When a GTD order expires: ISO 8601 with a time zone"}
                self_trade_prevention: {$ref: "#/components/schemas/SelfTradePrevention"}
                post_only: {type: boolean, description: "Reject the order if it would trade at once"}
                reduce_only: {type: boolean, description: "The order may only reduce your position in this market"}
                client_order_id: {type: string, maxLength: 36, description: "Your own id for the limit order: printable ASCII, unique among your open orders"}
                stop_client_order_id: {type: string, maxLength: 36, description: "Your own id for an OCO's stop order"}
                reject_if_triggered: {type: boolean, description: "WOULD_TRIGGER instead of triggering at once if the last price has reached stop_price"}
                persistent: {type: boolean, description: "The stop stays open if you cancel its take profit. Only for stops"}
                keep_on_disconnect: {type: boolean, description: "Cancel-on-disconnect leaves the order open"}
      responses:
        "201": {$ref: "#/components/responses/OrderPair"}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/orders/batch:
    post:
      summary: Place, amend and cancel up to 64 orders in one request
      operationId: sendBatch
      x-places-orders: true
      tags: [Orders]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/connection"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [orders]
              properties:
                orders:
                  type: array
                  maxItems: 64
                  description: The entries, which are executed in order; each succeeds or fails by itself
                  items:
                    $ref: "#/components/schemas/BatchEntry"
      responses:
        "200": {$ref: "#/components/responses/BatchResults"}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/quotes/{symbol}:
    parameters: [{$ref: "#/components/parameters/symbol"}]
    get:
      summary: List the open orders of the last mass quote
      operationId: getQuotes
      tags: [Orders]
      parameters: [{$ref: "#/components/parameters/minSequence"}, {$ref: "#/components/parameters/subAccount"}]
      responses: {"200": {$ref: "#/components/responses/Quotes"}, default: {$ref: "#/components/responses/Error"}}
    put:
      summary: Replace all your quotes in a symbol
      operationId: replaceQuotes
      tags: [Orders]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/connection"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [bids, asks]
              properties:
                bids: {allOf: [{$ref: "#/components/schemas/Levels"}], description: "Your buy orders as [price in the quote asset, quantity in the base asset]; an empty list quotes none"}
                asks: {allOf: [{$ref: "#/components/schemas/Levels"}], description: "Your sell orders as [price in the quote asset, quantity in the base asset]; an empty list quotes none"}
                post_only: {type: boolean, description: "The quotes must not trade at once"}
                self_trade_prevention: {$ref: "#/components/schemas/SelfTradePrevention"}
                report_levels: {type: boolean, description: "Report the result and order id of each level"}
                skip_crossing: {type: boolean, description: "Skip levels that would trade, and withdraw the old quotes even if the new ones are refused. Implies post_only and report_levels"}
      responses: {"200": {$ref: "#/components/responses/Quotes"}, default: {$ref: "#/components/responses/Error"}}
    delete:
      summary: Cancel all your quotes in a symbol
      operationId: withdrawQuotes
      tags: [Orders]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/subAccount"}]
      responses: {"200": {$ref: "#/components/responses/Quotes"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/account/cancel-all-after:
    post:
      summary: Set or stop the dead-man timer
      operationId: cancelAllAfter
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/subAccount"}, {$ref: "#/components/parameters/firm"}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [timeout_ms], properties: {timeout_ms: {type: integer, format: int64, minimum: 0, maximum: 86400000, description: "Cancel all orders unless the timer is set again within this many milliseconds, at least 1000; 0 stops the timer"}}}
      responses: {"200": {$ref: "#/components/responses/DeadManTimer"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/account/kill-switch:
    post:
      summary: Block the account and cancel all its orders; only an operator can undo the block
      operationId: killSwitch
      x-not-null: [sub_account]
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/subAccount"}]
      requestBody:
        content: {application/json: {schema: {type: object, properties: {reason: {type: string, maxLength: 64, description: "A note for the operator"}}}}}
      responses: {"200": {$ref: "#/components/responses/Blocked"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/account/webhooks:
    post:
      summary: Register a server that is told of fills, deposits, withdrawals and transfers
      description: Needs an API key that may read and trade; deliveries stop when that key does. See /docs/webhooks.
      operationId: createWebhook
      tags: [Webhooks]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url]
              properties:
                url: {type: string, maxLength: 1000, example: "https://hooks.example.com/exchange", description: "The HTTPS address that receives the events"}
                events: {type: array, items: {type: string, enum: [fill, deposit, withdrawal, transfer]}, description: All but transfer by default}
                from_sequence: {type: integer, format: int64, minimum: 0, description: Begin with this event; by default with the next}
      responses: {"201": {$ref: "#/components/responses/Webhook"}, default: {$ref: "#/components/responses/Error"}}
    get:
      summary: List the account's webhooks with their delivery state
      operationId: listWebhooks
      tags: [Webhooks]
      responses:
        "200":
          description: All webhooks, oldest first
          content:
            application/json:
              schema:
                type: object
                required: [account, webhooks]
                properties:
                  account: {type: string}
                  webhooks: {type: array, items: {$ref: "#/components/schemas/Webhook"}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/webhooks/{id}:
    delete:
      summary: Delete a webhook
      operationId: deleteWebhook
      x-repeatable: true
      tags: [Webhooks]
      parameters: [{$ref: "#/components/parameters/id"}]
      responses: {"200": {$ref: "#/components/responses/Webhook"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/webhooks/{id}/pause:
    post:
      summary: Pause a webhook; its events wait
      operationId: pauseWebhook
      x-repeatable: true
      tags: [Webhooks]
      parameters: [{$ref: "#/components/parameters/id"}]
      responses: {"200": {$ref: "#/components/responses/Webhook"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/webhooks/{id}/resume:
    post:
      summary: Resume a paused or disabled webhook where it stopped
      operationId: resumeWebhook
      x-repeatable: true
      tags: [Webhooks]
      parameters: [{$ref: "#/components/parameters/id"}]
      responses: {"200": {$ref: "#/components/responses/Webhook"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/webhooks/{id}/test:
    post:
      summary: Send a test message to a webhook
      operationId: testWebhook
      tags: [Webhooks]
      parameters: [{$ref: "#/components/parameters/id"}]
      responses: {"200": {$ref: "#/components/responses/Webhook"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/webhooks/{id}/replay:
    post:
      summary: Send a webhook's events again from a sequence on
      operationId: replayWebhook
      tags: [Webhooks]
      parameters: [{$ref: "#/components/parameters/id"}]
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, required: [from_sequence], properties: {from_sequence: {type: integer, format: int64, minimum: 0, description: "The sequence of the first event to send again"}}}}}
      responses: {"200": {$ref: "#/components/responses/Webhook"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/account/balance:
    get:
      summary: Get the account's balances
      operationId: getBalance
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/minSequence"}, {$ref: "#/components/parameters/subAccount"}]
      responses:
        "200":
          description: One balance per asset
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Balances"
        default: {$ref: "#/components/responses/Error"}

  /api/v1/account/positions:
    get:
      summary: Get the account's positions
      operationId: getPositions
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/minSequence"}, {$ref: "#/components/parameters/subAccount"}]
      responses: {"200": {$ref: "#/components/responses/Positions"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/info:
    get:
      summary: Get the account's status, fees and limits, and the API key's permissions
      operationId: getAccount
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/minSequence"}, {$ref: "#/components/parameters/subAccount"}]
      responses: {"200": {$ref: "#/components/responses/Account"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/risk:
    get:
      summary: Get holds, open quantities, limits, the dead-man timer and connections
      operationId: getRisk
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/minSequence"}, {$ref: "#/components/parameters/subAccount"}]
      responses: {"200": {$ref: "#/components/responses/Risk"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/account/limits:
    get:
      summary: Get the order rate limits and what is left of them
      operationId: getLimits
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/minSequence"}, {$ref: "#/components/parameters/subAccount"}]
      responses:
        "200":
          description: Every rate limit that applies to the account
          content:
            application/json:
              schema:
                type: object
                required: [account, orders_per_second, sequence]
                properties:
                  account: {type: string}
                  orders_per_second:
                    type: array
                    items:
                      type: object
                      required: [scope, limit, remaining]
                      properties:
                        scope: {type: string, enum: [gateway, account_at_gateway, account]}
                        limit: {type: integer, format: int64}
                        remaining: {type: integer, format: int64, nullable: true, description: Null if this gateway does not know it}
                  sequence: {type: integer, format: int64}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/spending-limits:
    get:
      summary: Get what an API key may spend, and what is left of it
      description: >-
        A key with any limit can spend no asset that it has no limit for. Fills and withdrawals count as spent, with
        their fees; open orders reserve what they hold. An order or withdrawal above `remaining` is `SPENDING_LIMIT`.
      operationId: getSpendingLimits
      tags: [Account]
      parameters:
        - {name: api_key, in: query, description: Another key of the account; by default the one that signs, schema: {type: string}}
        - {$ref: "#/components/parameters/minSequence"}
        - {$ref: "#/components/parameters/subAccount"}
      responses:
        "200":
          description: The key's limits
          content:
            application/json:
              schema:
                type: object
                required: [account, api_key, limited, limits, sequence]
                properties:
                  account: {type: string}
                  api_key: {type: string, nullable: true, description: Null for a test account's request without a key}
                  limited: {type: boolean, description: False if the key may spend all that the account has}
                  limits: {type: array, items: {$ref: "#/components/schemas/Spending"}}
                  sequence: {type: integer, format: int64}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/fills:
    get:
      summary: List the account's fills, newest first
      operationId: listFills
      tags: [Account]
      parameters:
        - {name: symbol, in: query, schema: {type: string}, description: "Only in this market, such as DEC/USD"}
        - {name: order_id, in: query, schema: {type: string}, description: "Only the fills of this order"}
        - {$ref: "#/components/parameters/from"}
        - {$ref: "#/components/parameters/to"}
        - {$ref: "#/components/parameters/through"}
        - {$ref: "#/components/parameters/zone"}
        - {$ref: "#/components/parameters/before"}
        - {$ref: "#/components/parameters/after"}
        - {$ref: "#/components/parameters/manyRows"}
        - {$ref: "#/components/parameters/minSequence"}
        - {$ref: "#/components/parameters/subAccount"}
        - {$ref: "#/components/parameters/firm"}
      responses:
        "200":
          description: A page of fills
          content:
            application/json:
              schema:
                type: object
                required: [account, fills, sequence]
                properties:
                  account: {type: string}
                  fills: {type: array, items: {$ref: "#/components/schemas/OwnFill"}}
                  next_before: {$ref: "#/components/schemas/NextBefore"}
                  next_after: {$ref: "#/components/schemas/NextAfter"}
                  archived: {$ref: "#/components/schemas/Archived"}
                  warning: {$ref: "#/components/schemas/Warning"}
                  sequence: {type: integer, format: int64}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/ledger:
    get:
      summary: List every change of the account's balances with its cause, newest first
      operationId: listLedger
      tags: [Account]
      parameters:
        - {name: asset, in: query, schema: {type: string}, description: "Only this asset, such as USD"}
        - {$ref: "#/components/parameters/from"}
        - {$ref: "#/components/parameters/to"}
        - {$ref: "#/components/parameters/through"}
        - {$ref: "#/components/parameters/zone"}
        - {$ref: "#/components/parameters/before"}
        - {$ref: "#/components/parameters/after"}
        - {$ref: "#/components/parameters/manyRows"}
        - {$ref: "#/components/parameters/minSequence"}
        - {$ref: "#/components/parameters/subAccount"}
        - {$ref: "#/components/parameters/firm"}
        - {$ref: "#/components/parameters/balances"}
      responses:
        "200":
          description: A page of entries; the entries of one event are always on the same page
          content:
            application/json:
              schema:
                type: object
                required: [account, entries, sequence]
                properties:
                  account: {type: string}
                  entries: {type: array, items: {$ref: "#/components/schemas/LedgerEntry"}}
                  next_before: {$ref: "#/components/schemas/NextBefore"}
                  next_after: {$ref: "#/components/schemas/NextAfter"}
                  archived: {$ref: "#/components/schemas/Archived"}
                  warning: {$ref: "#/components/schemas/Warning"}
                  sequence: {type: integer, format: int64}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/account/fees:
    get:
      summary: Get your fee rates in every market, your 30-day volume, and what is missing to the next tier
      operationId: getFees
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/minSequence"}]
      responses:
        "200": {description: Rates of new orders, content: {application/json: {schema: {$ref: "#/components/schemas/Fees"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/maker-protection:
    get:
      summary: List the market-maker protections that are on
      operationId: listMakerProtections
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/minSequence"}, {$ref: "#/components/parameters/subAccount"}]
      responses:
        "200": {description: One per symbol, content: {application/json: {schema: {$ref: "#/components/schemas/MakerProtections"}}}}
        default: {$ref: "#/components/responses/Error"}
    put:
      summary: Set market-maker protection in a symbol, which also ends a freeze
      operationId: setMakerProtection
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/subAccount"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewMakerProtection"}}}}
      responses:
        "200": {description: The protection, content: {application/json: {schema: {$ref: "#/components/schemas/MakerProtection"}}}}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/account/sub-accounts:
    get:
      summary: List your sub-accounts with their balances and limits
      operationId: listSubAccounts
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/minSequence"}]
      responses:
        "200": {description: Oldest first, content: {application/json: {schema: {$ref: "#/components/schemas/SubAccounts"}}}}
        default: {$ref: "#/components/responses/Error"}
    post:
      summary: Create a sub-account
      operationId: createSubAccount
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/SubAccountName"}}}}
      responses:
        "201": {description: The sub-account, content: {application/json: {schema: {$ref: "#/components/schemas/SubAccount"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/sub-accounts/{id}:
    put:
      summary: Rename a sub-account
      operationId: renameSubAccount
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/id"}, {$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/SubAccountName"}}}}
      responses:
        "200": {description: The sub-account, content: {application/json: {schema: {$ref: "#/components/schemas/SubAccount"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/sub-accounts/{id}/limits:
    put:
      summary: Change a sub-account's risk limits
      operationId: setSubAccountLimits
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/id"}, {$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewLimits"}}}}
      responses:
        "200": {description: The sub-account, content: {application/json: {schema: {$ref: "#/components/schemas/SubAccount"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/transfers:
    get:
      summary: List the transfers within your firm, newest first
      operationId: listTransfers
      tags: [Funds]
      parameters: [{$ref: "#/components/parameters/from"}, {$ref: "#/components/parameters/to"}, {$ref: "#/components/parameters/through"}, {$ref: "#/components/parameters/zone"}, {$ref: "#/components/parameters/before"}, {$ref: "#/components/parameters/after"}, {$ref: "#/components/parameters/manyRows"}, {$ref: "#/components/parameters/minSequence"}]
      responses:
        "200": {description: A page of transfers, content: {application/json: {schema: {$ref: "#/components/schemas/Transfers"}}}}
        default: {$ref: "#/components/responses/Error"}
    post:
      summary: Move funds between two accounts of your firm
      operationId: transfer
      tags: [Funds]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/NewTransfer"}}}}
      responses:
        "201": {description: The funds have moved, content: {application/json: {schema: {$ref: "#/components/schemas/Transfer"}}}}
        default: {$ref: "#/components/responses/Error"}

  /api/v1/account/statement:
    get:
      summary: Get the account's opening and closing balances for a period
      operationId: getStatement
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/from"}, {$ref: "#/components/parameters/to"}, {$ref: "#/components/parameters/through"}, {$ref: "#/components/parameters/zone"}, {$ref: "#/components/parameters/subAccount"}, {$ref: "#/components/parameters/firm"}, {$ref: "#/components/parameters/minSequence"}, {name: asset, in: query, schema: {type: string}, description: Only this asset}]
      responses:
        "200": {description: The balances, content: {application/json: {schema: {$ref: "#/components/schemas/AccountStatement"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/balances.csv:
    get:
      summary: Download the account's opening and closing balances for a period as CSV
      operationId: downloadBalances
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/from"}, {$ref: "#/components/parameters/to"}, {$ref: "#/components/parameters/through"}, {$ref: "#/components/parameters/zone"}, {$ref: "#/components/parameters/subAccount"}, {$ref: "#/components/parameters/firm"}, {$ref: "#/components/parameters/minSequence"}, {name: asset, in: query, schema: {type: string}, description: Only this asset}]
      responses: {"200": {$ref: "#/components/responses/Csv"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/statement.csv:
    get:
      summary: Download every change of the account's balances as CSV
      operationId: downloadStatement
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/from"}, {$ref: "#/components/parameters/to"}, {$ref: "#/components/parameters/through"}, {$ref: "#/components/parameters/zone"}, {$ref: "#/components/parameters/subAccount"}, {$ref: "#/components/parameters/firm"}, {name: asset, in: query, schema: {type: string}, description: Only entries in this asset}, {name: kind, in: query, schema: {type: string, enum: [trade, fee, deposit, adjustment, withdrawal, transfer]}, description: Only entries of this kind}, {$ref: "#/components/parameters/balances"}]
      responses: {"200": {$ref: "#/components/responses/Csv"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/fills.csv:
    get:
      summary: Download the account's fills as CSV
      operationId: downloadFills
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/from"}, {$ref: "#/components/parameters/to"}, {$ref: "#/components/parameters/through"}, {$ref: "#/components/parameters/zone"}, {$ref: "#/components/parameters/subAccount"}, {$ref: "#/components/parameters/firm"}, {name: symbol, in: query, schema: {type: string}, description: Only fills in this market}, {name: side, in: query, schema: {$ref: "#/components/schemas/Side"}, description: Only purchases or only sales}]
      responses: {"200": {$ref: "#/components/responses/Csv"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/deposits.csv:
    get:
      summary: Download deposits as CSV
      operationId: downloadDeposits
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/from"}, {$ref: "#/components/parameters/to"}, {$ref: "#/components/parameters/through"}, {$ref: "#/components/parameters/zone"}, {$ref: "#/components/parameters/subAccount"}, {$ref: "#/components/parameters/firm"}]
      responses: {"200": {$ref: "#/components/responses/Csv"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/withdrawals.csv:
    get:
      summary: Download withdrawals as CSV
      operationId: downloadWithdrawals
      tags: [Account]
      parameters: [{$ref: "#/components/parameters/from"}, {$ref: "#/components/parameters/to"}, {$ref: "#/components/parameters/through"}, {$ref: "#/components/parameters/zone"}, {$ref: "#/components/parameters/firm"}]
      responses: {"200": {$ref: "#/components/responses/Csv"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/account/withdrawals:
    get:
      summary: List withdrawals, newest first
      operationId: listWithdrawals
      tags: [Funds]
      parameters:
        - {name: asset, in: query, schema: {type: string}, description: "Only this asset, such as DEC"}
        - {name: status, in: query, schema: {type: string, enum: [pending, sent, completed, failed]}, description: "Only withdrawals with this status"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/before"}
        - {$ref: "#/components/parameters/minSequence"}
      responses: {"200": {$ref: "#/components/responses/Withdrawals"}, default: {$ref: "#/components/responses/Error"}}
    post:
      summary: Request a withdrawal
      operationId: withdraw
      tags: [Funds]
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [asset, amount, address]
              properties:
                asset: {type: string, description: "The asset, such as DEC"}
                amount: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "How much of the asset arrives at the address; the fee is charged on top"}
                address: {type: string, description: "The recipient's address on the network, or a bank account such as an IBAN; a payment cannot be reversed"}
                beneficiary: {type: string, description: "The holder of the bank account, in up to 280 bytes of UTF-8. Without an IBAN it ends with the bank's code, as in 'Ann Lee, sort code 20-00-00'; the other labels are routing number, BIC and bank code"}
                network: {type: string, description: "Needed only for an asset that has several; GET /api/v1/market/assets names them"}
                max_fee: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Reject the withdrawal if its fee, in the same asset, is above this"}
                code: {type: string, x-session-only: true, description: "For a browser session with a second factor: a code of the authenticator app, or a recovery code"}
                passkey: {allOf: [{$ref: "#/components/schemas/Credential"}], x-session-only: true, description: "For a browser session: a passkey's signature in place of a code"}
      responses: {"201": {$ref: "#/components/responses/Withdrawal"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/withdrawals/{id}:
    get:
      summary: Get a withdrawal
      operationId: getWithdrawal
      tags: [Funds]
      parameters: [{$ref: "#/components/parameters/id"}, {$ref: "#/components/parameters/minSequence"}]
      responses: {"200": {$ref: "#/components/responses/Withdrawal"}, default: {$ref: "#/components/responses/Error"}}
    delete:
      summary: Cancel a withdrawal
      description: >-
        Asks the withdrawal's payer to refund it. It needs the permission `withdraw`, works while the account is blocked,
        and is safe to repeat. The withdrawal is cancelled only once its `status` is `failed`. One that is still `pending`
        can yet complete, if a bank or custodian has already paid it. One that is signed, sent or completed is
        `WITHDRAWAL_NOT_CANCELLABLE`.
      operationId: cancelWithdrawal
      tags: [Funds]
      x-repeatable: true
      parameters: [{$ref: "#/components/parameters/id"}]
      responses:
        "200": {description: "The withdrawal has failed, and its amount and fee are available again", content: {application/json: {schema: {$ref: "#/components/schemas/Withdrawal"}}}}
        "202": {description: "The cancel is recorded, and the withdrawal is pending until its payer decides", content: {application/json: {schema: {$ref: "#/components/schemas/Withdrawal"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/withdrawal-limit:
    get:
      summary: Get what remains of today's withdrawal limit for an asset
      operationId: getWithdrawalLimit
      tags: [Funds]
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string}, description: "The asset, such as USD"}
        - {$ref: "#/components/parameters/minSequence"}
      responses:
        "200": {description: "The limit and its use", content: {application/json: {schema: {$ref: "#/components/schemas/WithdrawalLimit"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/account/deposits:
    get:
      summary: List deposits, newest first
      operationId: listDeposits
      tags: [Funds]
      parameters:
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/before"}
        - {$ref: "#/components/parameters/minSequence"}
      responses: {"200": {$ref: "#/components/responses/Deposits"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/deposit-address:
    get:
      summary: Get the account's deposit address for an asset
      operationId: getDepositAddress
      tags: [Funds]
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string}, description: "The asset, such as DEC"}
        - {name: network, in: query, schema: {type: string}, description: "Needed only for an asset that has several; GET /api/v1/market/assets names them"}
        - {name: qr, in: query, schema: {type: boolean, default: false}, description: "Adds a QR code of the address"}
        - {$ref: "#/components/parameters/minSequence"}
      responses: {"200": {$ref: "#/components/responses/DepositAddress"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/deposit-instructions:
    get:
      summary: Get the bank details and the account's reference for depositing an asset by bank transfer
      operationId: getDepositInstructions
      tags: [Funds]
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string}, description: "The asset, such as USD"}
        - {$ref: "#/components/parameters/minSequence"}
      responses: {"200": {$ref: "#/components/responses/DepositInstructions"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/account/proof:
    get:
      summary: Get the proof that the account's balances are counted in the newest statement
      operationId: getBalanceProof
      tags: [Funds]
      parameters: [{$ref: "#/components/parameters/subAccount"}, {$ref: "#/components/parameters/firm"}]
      responses:
        "200": {description: "/docs/proof-of-reserves explains how to check it", content: {application/json: {schema: {$ref: "#/components/schemas/BalanceProof"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/proof:
    get:
      summary: Get the signed statement of what the exchange owes, and its reserves
      operationId: getProofOfReserves
      tags: [Funds]
      security: []
      parameters: [{name: number, in: query, schema: {type: integer, format: int64, minimum: 1}, description: "Of an older statement; default: the newest"}]
      responses:
        "200": {description: "Only the newest statement has reserves", content: {application/json: {schema: {$ref: "#/components/schemas/ProofOfReserves"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/settlement/trades/{trade_id}:
    get:
      summary: Get the proof that a trade was settled on the DeCoin chain
      operationId: getSettlement
      tags: [Funds]
      parameters: [{name: trade_id, in: path, required: true, schema: {type: string}, description: "The trade_id of one of your fills"}, {$ref: "#/components/parameters/subAccount"}]
      responses: {"200": {$ref: "#/components/responses/Settlement"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/market/assets:
    get:
      summary: List assets and their withdrawal rules
      operationId: listAssets
      tags: [Market]
      security: []
      parameters: [{$ref: "#/components/parameters/minSequence"}]
      responses: {"200": {$ref: "#/components/responses/Assets"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/market/fees:
    get:
      summary: Get the fee schedule
      operationId: getFeeSchedule
      tags: [Market]
      security: []
      parameters: [{$ref: "#/components/parameters/minSequence"}]
      responses:
        "200": {description: Tier 0 and the tiers that volume earns, content: {application/json: {schema: {$ref: "#/components/schemas/FeeSchedule"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/market/symbols:
    get:
      summary: List symbols and their trading rules
      operationId: listSymbols
      tags: [Market]
      security: []
      parameters:
        - {name: delisted, in: query, schema: {type: boolean, default: false}, description: "Includes the delisted markets"}
      responses: {"200": {$ref: "#/components/responses/Symbols"}, default: {$ref: "#/components/responses/Error"}}
  /api/v1/market/{symbol}/orderbook:
    get:
      summary: Get the order book, best price first
      operationId: getOrderBook
      tags: [Market]
      security: []
      parameters:
        - {$ref: "#/components/parameters/symbol"}
        - {name: depth, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 20}, description: "Number of price levels on each side"}
      responses:
        "200":
          description: Both sides as [price, quantity]
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderBook"
        default: {$ref: "#/components/responses/Error"}
  /api/v1/market/{symbol}/trades:
    get:
      summary: List a symbol's trades, newest first
      operationId: listTrades
      tags: [Market]
      security: []
      parameters:
        - {$ref: "#/components/parameters/symbol"}
        - {$ref: "#/components/parameters/from"}
        - {$ref: "#/components/parameters/to"}
        - {$ref: "#/components/parameters/through"}
        - {$ref: "#/components/parameters/zone"}
        - {$ref: "#/components/parameters/before"}
        - {$ref: "#/components/parameters/after"}
        - {$ref: "#/components/parameters/manyRows"}
      responses:
        "200":
          description: A page of trades
          content:
            application/json:
              schema:
                type: object
                required: [symbol, trades]
                properties:
                  symbol: {type: string}
                  trades: {type: array, items: {$ref: "#/components/schemas/Trade"}}
                  next_before: {$ref: "#/components/schemas/NextBefore"}
                  next_after: {$ref: "#/components/schemas/NextAfter"}
                  archived: {$ref: "#/components/schemas/Archived"}
                  warning: {$ref: "#/components/schemas/Warning"}
                  stale: {$ref: "#/components/schemas/Stale"}
                  sequence: {type: integer, format: int64, description: Market data sequence; only with the latest trades}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/market/{symbol}/ticker:
    get:
      summary: Get a symbol's best prices, last trade and 24-hour statistics
      operationId: getTicker
      tags: [Market]
      security: []
      parameters: [{$ref: "#/components/parameters/symbol"}]
      responses:
        "200": {description: The ticker, content: {application/json: {schema: {$ref: "#/components/schemas/Ticker"}}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/market/tickers:
    get:
      summary: List the tickers of all symbols
      operationId: listTickers
      tags: [Market]
      security: []
      responses:
        "200":
          description: One ticker per symbol
          content:
            application/json:
              schema:
                type: object
                required: [tickers]
                properties: {tickers: {type: array, items: {$ref: "#/components/schemas/Ticker"}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/market/best-prices:
    get:
      summary: List the best bid and ask of all symbols, or of one
      operationId: listBestPrices
      tags: [Market]
      security: []
      parameters: [{name: symbol, in: query, schema: {type: string}, description: "Only in this market, such as DEC/USD"}]
      responses:
        "200":
          description: One entry per symbol
          content:
            application/json:
              schema:
                type: object
                required: [best_prices]
                properties: {best_prices: {type: array, items: {$ref: "#/components/schemas/BestPrices"}}}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/market/{symbol}/average-price:
    get:
      summary: Get the volume-weighted average price of the last minutes
      operationId: getAveragePrice
      tags: [Market]
      security: []
      parameters: [{$ref: "#/components/parameters/symbol"}]
      responses:
        "200":
          description: The average; the last price if nothing traded in those minutes, null if nothing ever has
          content:
            application/json:
              schema:
                type: object
                required: [symbol, minutes, price]
                properties:
                  symbol: {type: string}
                  minutes: {type: integer}
                  price: {type: string, nullable: true}
        default: {$ref: "#/components/responses/Error"}
  /api/v1/market/{symbol}/auction:
    get:
      summary: Get the result that the current call auction would have if it ended now
      operationId: getAuction
      tags: [Market]
      security: []
      parameters: [{$ref: "#/components/parameters/symbol"}]
      responses: {"200": {$ref: "#/components/responses/Auction"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people:
    get:
      tags: [People]
      summary: Check whether people can log in and sign up
      operationId: getPeopleServed
      security: []
      responses: {"200": {$ref: "#/components/responses/PeopleServed"}, default: {$ref: "#/components/responses/Error"}}
    post:
      tags: [People]
      summary: E-mail a link for choosing a password, for a new account or a forgotten password
      operationId: inviteByEmail
      security: []
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                email: {type: string}
                reset: {type: boolean, description: "Send the link only if the address already has an account"}
      responses: {"200": {$ref: "#/components/responses/Invitation"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/password:
    put:
      tags: [People]
      summary: Choose a password with the token from the link; this opens a new account or ends all sessions and API keys, and logs in
      operationId: choosePassword
      security: []
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                token: {type: string}
                password: {type: string}
      responses: {"200": {$ref: "#/components/responses/LoggedIn"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/session:
    get:
      tags: [People]
      summary: Get the current session
      operationId: getSession
      security: []
      responses: {"200": {$ref: "#/components/responses/LoggedIn"}, default: {$ref: "#/components/responses/Error"}}
    post:
      tags: [People]
      summary: Log in; the response sets the session cookie
      operationId: logIn
      security: []
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                email: {type: string, description: Omit it to log in with a passkey alone}
                password: {type: string}
                code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/LoggedIn"}, default: {$ref: "#/components/responses/Error"}}
    put:
      tags: [People]
      summary: Move the session to another of the person's accounts; the response replaces the session cookie
      operationId: switchAccount
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                account: {type: string, description: A sub-account; omit it for the master account}
      responses: {"200": {$ref: "#/components/responses/LoggedIn"}, default: {$ref: "#/components/responses/Error"}}
    delete:
      tags: [People]
      summary: Log out and end this session everywhere
      operationId: logOut
      security: [{session: [], sessionAccount: []}]
      responses: {"200": {$ref: "#/components/responses/Empty"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/session/signature:
    post:
      tags: [People]
      summary: Sign the auth message of the page's WebSocket
      operationId: signWebSocket
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                connection_id: {type: string}
      responses: {"200": {$ref: "#/components/responses/SocketSignature"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/profile:
    get:
      tags: [People]
      summary: Get the person's sessions, API keys and second factors
      operationId: getProfile
      security: [{session: [], sessionAccount: []}]
      responses: {"200": {$ref: "#/components/responses/Profile"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/keys:
    post:
      tags: [People]
      summary: Create an API key; only this response contains its secret
      operationId: makeApiKey
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                account: {type: string, description: "A sub-account, whose keys cannot withdraw; omit it for the master account"}
                label: {type: string}
                trade: {type: boolean}
                withdraw: {type: boolean}
                addresses: {type: string}
                days: {oneOf: [{type: integer}, {type: string}]}
                spending_limits:
                  type: array
                  maxItems: 16
                  description: With any limit, the key can spend no asset that is not named here
                  items: {$ref: "#/components/schemas/SpendingLimit"}
                code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/MadeKey"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/keys/{id}:
    delete:
      tags: [People]
      summary: End a session or revoke an API key
      operationId: endApiKey
      security: [{session: [], sessionAccount: []}]
      parameters: [{$ref: "#/components/parameters/id"}]
      responses: {"200": {$ref: "#/components/responses/Empty"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/second-factor:
    post:
      tags: [People]
      summary: Start setting up an authenticator app
      operationId: beginSecondFactor
      security: [{session: [], sessionAccount: []}]
      responses: {"200": {$ref: "#/components/responses/AuthenticatorSecret"}, default: {$ref: "#/components/responses/Error"}}
    put:
      tags: [People]
      summary: Turn the authenticator app on or replace it with its first code, or turn it off without a code
      operationId: changeSecondFactor
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                code: {type: string}
                present_code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/RecoveryCodes"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/recovery-codes:
    post:
      tags: [People]
      summary: Replace all recovery codes
      operationId: renewRecoveryCodes
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                code: {type: string, description: "A code of the authenticator app, or a recovery code"}
                passkey: {allOf: [{$ref: "#/components/schemas/Credential"}], description: "A passkey's signature in place of a code"}
      responses: {"200": {$ref: "#/components/responses/RecoveryCodes"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/email:
    post:
      tags: [People]
      summary: Replace the e-mail address after the waiting period, by a link that is sent to the new one
      operationId: changeEmail
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                email: {type: string}
                code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/Told"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/close:
    get:
      tags: [People]
      summary: List what the account and its sub-accounts still hold
      operationId: previewClosing
      security: [{session: [], sessionAccount: []}]
      responses:
        "200":
          description: Totals by asset
          content:
            application/json:
              schema:
                type: object
                required: [funds, dust]
                properties:
                  funds: {type: array, items: {$ref: "#/components/schemas/AssetAmount"}, description: What must be withdrawn or converted first}
                  dust: {type: array, items: {$ref: "#/components/schemas/AssetAmount"}, description: What is too little for that and can be given up}
        default: {$ref: "#/components/responses/Error"}
    post:
      tags: [People]
      summary: Close the account after the waiting period, if it has no money by then, and erase its owner's data
      operationId: closeAccount
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                dust: {type: array, items: {$ref: "#/components/schemas/AssetAmount"}, description: The dust that you agree to give up}
                code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/Told"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/passkeys/request:
    post:
      tags: [People]
      summary: Get the options for navigator.credentials.get, to log in or confirm a change with a passkey
      operationId: requestPasskey
      security: []
      responses: {"200": {$ref: "#/components/responses/PasskeyOptions"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/passkeys/creation:
    post:
      tags: [People]
      summary: Get the options for navigator.credentials.create, to create a passkey
      operationId: createPasskey
      security: [{session: [], sessionAccount: []}]
      responses: {"200": {$ref: "#/components/responses/PasskeyOptions"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/passkeys:
    post:
      tags: [People]
      summary: Add a new passkey; from then on, logging in with a password also needs a passkey or a code
      operationId: addPasskey
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                label: {type: string}
                credential: {$ref: "#/components/schemas/Credential"}
                code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/RecoveryCodes"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/passkeys/end:
    post:
      tags: [People]
      summary: Remove a passkey
      operationId: endPasskey
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                id: {type: string}
                code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/Empty"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/addresses:
    get:
      tags: [People]
      summary: Get the address book for withdrawals
      operationId: getAddressBook
      security: [{session: [], sessionAccount: []}]
      responses: {"200": {$ref: "#/components/responses/AddressBook"}, default: {$ref: "#/components/responses/Error"}}
    post:
      tags: [People]
      summary: Add an address, which becomes valid after the waiting period
      operationId: addAddress
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                label: {type: string}
                asset: {type: string}
                address: {type: string}
                beneficiary: {type: string, description: "The holder of a bank account and, without an IBAN, the bank's code, as in a withdrawal"}
                code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/Told"}, default: {$ref: "#/components/responses/Error"}}
    put:
      tags: [People]
      summary: Turn the address book on at once, or off after the waiting period
      operationId: switchAddressBook
      security: [{session: [], sessionAccount: []}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                "on": {type: boolean}
                code: {type: string}
                passkey: {$ref: "#/components/schemas/Credential"}
      responses: {"200": {$ref: "#/components/responses/Told"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/addresses/{id}:
    delete:
      tags: [People]
      summary: Remove an address
      operationId: removeAddress
      security: [{session: [], sessionAccount: []}]
      parameters: [{$ref: "#/components/parameters/id"}]
      responses: {"200": {$ref: "#/components/responses/Empty"}, default: {$ref: "#/components/responses/Error"}}

  /api/v1/people/stop:
    post:
      tags: [People]
      summary: Undo a change with the token from its e-mail; this also removes the password, ends all sessions and API keys, and cancels open withdrawals
      operationId: stopByEmail
      security: []
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                token: {type: string}
      responses: {"200": {$ref: "#/components/responses/Empty"}, default: {$ref: "#/components/responses/Error"}}

components:
  securitySchemes:
    apiKey: {type: apiKey, in: header, name: X-API-Key, description: The API key's id}
    timestamp: {type: apiKey, in: header, name: X-Timestamp, description: Milliseconds since 1970}
    signature: {type: apiKey, in: header, name: X-Signature, description: "HMAC-SHA256; /docs/rest-api explains what to sign"}
    testAccount: {type: apiKey, in: header, name: X-Test-Account, description: "Development mode only: a test account from 1001 to 1100"}
    session: {type: apiKey, in: cookie, name: exchange-session, description: Session cookie that logging in sets}
    sessionAccount: {type: apiKey, in: header, name: X-Session-Account, description: "The session's account"}

  parameters:
    id: {name: id, in: path, required: true, schema: {type: string}, description: "The id that the exchange gave it, such as an order's order_id"}
    symbol: {name: symbol, in: path, required: true, schema: {type: string}, example: DEC-USD, description: "The market as BASE-QUOTE, such as DEC-USD"}
    limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 500}, description: Maximum number of rows in a page}
    before: {name: before, in: query, schema: {type: string}, description: Only ids below this one; pass next_before of the previous page}
    after: {name: after, in: query, schema: {type: string}, description: "Only ids above this one, oldest first; start with 0, then pass next_after of the previous page"}
    zone: {name: zone, in: query, schema: {type: string, default: UTC}, example: Europe/Berlin, description: Time zone of the dates that select a period and of local times in files}
    manyRows: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000}, description: Maximum number of rows in a page}
    from: {name: from, in: query, schema: {type: string}, description: "Start time, inclusive: ISO 8601, a date, or milliseconds since 1970"}
    to: {name: to, in: query, schema: {type: string}, description: "End time, exclusive; same formats as from"}
    through: {name: through, in: query, schema: {type: string}, example: "2026-12-31", description: "The last day, inclusive, in place of to"}
    balances: {name: balances, in: query, schema: {type: boolean}, description: "Add the balance after each entry"}
    minSequence: {name: min_sequence, in: query, schema: {type: integer, format: int64}, description: Wait until the gateway has processed this event}
    subAccount: {name: sub_account, in: query, schema: {type: string}, description: "For a master account: do this for the sub-account with this id"}
    firm: {name: firm, in: query, schema: {type: boolean}, description: "For a master account: include all sub-accounts. Lists then name each entry's account"}
    idempotencyKey: {name: Idempotency-Key, in: header, schema: {type: string, maxLength: 64}, description: "A withdrawal or transfer is executed only once under its key, whenever it is repeated. Any other request is executed only once if its repetition reaches the exchange within 25 s. Send it within 14 s to allow for delays"}
    connection: {name: X-Connection-Id, in: header, schema: {type: string}, description: Cancel the order when this logical connection is lost}

  responses:
    Order: {description: The order's current state, content: {application/json: {schema: {$ref: "#/components/schemas/Order"}}}}
    Cancelled: {description: "The cancelled order, or the number of cancelled orders", content: {application/json: {schema: {$ref: "#/components/schemas/Cancelled"}}}}
    OrderPair: {description: "The limit order and the stop order", content: {application/json: {schema: {$ref: "#/components/schemas/OrderPair"}}}}
    BatchResults: {description: "One result per entry, in the same order", content: {application/json: {schema: {$ref: "#/components/schemas/BatchResults"}}}}
    Quotes: {description: "The open orders of the last mass quote", content: {application/json: {schema: {$ref: "#/components/schemas/Quotes"}}}}
    DeadManTimer: {description: "The timer and when it fires", content: {application/json: {schema: {$ref: "#/components/schemas/DeadManTimer"}}}}
    Blocked: {description: "The account is blocked", content: {application/json: {schema: {$ref: "#/components/schemas/Blocked"}}}}
    Positions: {description: "Holdings by asset, and net traded quantities by symbol", content: {application/json: {schema: {$ref: "#/components/schemas/Positions"}}}}
    Account: {description: "The account", content: {application/json: {schema: {$ref: "#/components/schemas/Account"}}}}
    Risk: {description: "Current exposure and its limits", content: {application/json: {schema: {$ref: "#/components/schemas/Risk"}}}}
    Withdrawals: {description: "A page of withdrawals", content: {application/json: {schema: {$ref: "#/components/schemas/Withdrawals"}}}}
    Withdrawal: {description: "The withdrawal", content: {application/json: {schema: {$ref: "#/components/schemas/Withdrawal"}}}}
    Webhook: {description: "The webhook", content: {application/json: {schema: {$ref: "#/components/schemas/Webhook"}}}}
    Deposits: {description: "A page of deposits", content: {application/json: {schema: {$ref: "#/components/schemas/Deposits"}}}}
    DepositInstructions: {description: "The instructions", content: {application/json: {schema: {$ref: "#/components/schemas/DepositInstructions"}}}}
    DepositAddress: {description: "The address", content: {application/json: {schema: {$ref: "#/components/schemas/DepositAddress"}}}}
    Settlement: {description: "The trade's settlement state and proof", content: {application/json: {schema: {$ref: "#/components/schemas/Settlement"}}}}
    Assets: {description: "All assets", content: {application/json: {schema: {$ref: "#/components/schemas/Assets"}}}}
    Symbols: {description: "All symbols", content: {application/json: {schema: {$ref: "#/components/schemas/Symbols"}}}}
    Auction: {description: "Prices and volume are null outside an auction", content: {application/json: {schema: {$ref: "#/components/schemas/Auction"}}}}
    Csv: {description: "A header line, then one line per entry, oldest first", content: {text/csv: {schema: {type: string}}}}
    PeopleServed: {description: "Whether log-in and sign-up are available", content: {application/json: {schema: {$ref: "#/components/schemas/PeopleServed"}}}}
    Invitation: {description: "The response is the same whether or not the address has an account", content: {application/json: {schema: {$ref: "#/components/schemas/Invitation"}}}}
    LoggedIn: {description: "The current session", content: {application/json: {schema: {$ref: "#/components/schemas/LoggedIn"}}}}
    Empty: {description: "Done", content: {application/json: {schema: {type: object}}}}
    SocketSignature: {description: "The fields of the WebSocket's auth message", content: {application/json: {schema: {$ref: "#/components/schemas/SocketSignature"}}}}
    Profile: {description: "The person's profile, with all sessions and API keys", content: {application/json: {schema: {$ref: "#/components/schemas/Profile"}}}}
    MadeKey: {description: "The new key; its secret cannot be retrieved later", content: {application/json: {schema: {$ref: "#/components/schemas/MadeKey"}}}}
    AuthenticatorSecret: {description: "The secret to add to the authenticator app", content: {application/json: {schema: {$ref: "#/components/schemas/AuthenticatorSecret"}}}}
    RecoveryCodes: {description: "New recovery codes, if any; each works once in place of a lost device. For 10 minutes, the same request from the same session gets the same codes", content: {application/json: {schema: {$ref: "#/components/schemas/RecoveryCodes"}}}}
    PasskeyOptions: {description: "Options in the JSON format that PublicKeyCredential parses", content: {application/json: {schema: {$ref: "#/components/schemas/PasskeyOptions"}}}}
    AddressBook: {description: "The address book", content: {application/json: {schema: {$ref: "#/components/schemas/AddressBook"}}}}
    Told: {description: "Done; the account's owner gets an e-mail", content: {application/json: {schema: {$ref: "#/components/schemas/Invitation"}}}}
    Error: {description: "Programs should go by the code. A request may have taken effect after IN_DOUBT (502 or 504), INTERNAL (500) or PEOPLE_UNAVAILABLE (503)", content: {application/json: {schema: {$ref: "#/components/schemas/Error"}}}}

  schemas:
    SpendingPeriod: {type: string, enum: [hour, day, week, total], description: "In UTC; a week begins on Monday, and total never resets"}
    SpendingLimit:
      type: object
      required: [asset, amount]
      properties:
        asset: {type: string, example: USD}
        amount: {type: string, example: "100"}
        period: {$ref: "#/components/schemas/SpendingPeriod"}
    Spending:
      type: object
      required: [asset, amount, period, spent, reserved, remaining, resets_at]
      properties:
        asset: {type: string}
        amount: {type: string, description: The limit}
        period: {$ref: "#/components/schemas/SpendingPeriod"}
        spent: {type: string, description: In the present period}
        reserved: {type: string, description: What the key's open orders hold}
        remaining: {type: string}
        resets_at: {type: string, format: date-time, nullable: true}
    PeopleServed:
      type: object
      required: [log_in, sign_up]
      properties:
        log_in: {type: boolean}
        sign_up: {type: boolean}
    Invitation:
      type: object
      properties:
        message: {type: string, description: "Development mode only: the e-mail that would be sent"}
    LoggedIn:
      type: object
      required: [logged_in]
      properties:
        logged_in: {type: boolean, description: "False after choosing a password if logging in still needs a second factor"}
        account: {type: string}
    SocketSignature:
      type: object
      required: [api_key, timestamp, signature]
      properties:
        api_key: {type: string}
        timestamp: {type: integer, format: int64}
        signature: {type: string}
    Profile:
      type: object
      required: [email, account, second_factor, authenticator_app, passkeys, keys]
      properties:
        email: {type: string}
        account: {type: string}
        second_factor: {type: boolean, description: Whether there is an authenticator app or a passkey}
        authenticator_app: {type: boolean}
        pending_emails:
          type: array
          description: Changes of the e-mail address that have not yet taken effect
          items:
            type: object
            required: [email, link_at]
            properties:
              email: {type: string}
              link_at: {type: string, format: date-time, nullable: true, description: When this address gets its link; null once the link has been sent}
        passkeys:
          type: array
          items:
            type: object
            required: [id, label, created_at]
            properties:
              id: {type: string}
              label: {type: string}
              created_at: {type: string, format: date-time}
        keys: {type: array, items: {$ref: "#/components/schemas/OwnKey"}}
    OwnKey:
      type: object
      required: [api_key, account, session, current, label, trade, withdraw, addresses, created_at, expires_at]
      properties:
        api_key: {type: string}
        account: {type: string, description: The master account or a sub-account}
        session: {type: boolean, description: True for a browser session; false for an API key}
        current: {type: boolean, description: True for the session that sent this request}
        label: {type: string}
        trade: {type: boolean}
        withdraw: {type: boolean}
        addresses: {type: string, description: "IP addresses and networks that may use the key; empty if any may"}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time, nullable: true}
    MadeKey:
      type: object
      required: [api_key, secret]
      properties:
        api_key: {type: string}
        secret: {type: string, description: 64 hex digits}
        message: {type: string, description: "Development mode only: the e-mail that would be sent"}
    AuthenticatorSecret:
      type: object
      required: [secret, uri, qr_path, qr_size]
      properties:
        secret: {type: string, description: Base32}
        uri: {type: string, description: "The secret as an otpauth:// URI"}
        qr_path: {type: string, description: QR code of the URI as an SVG path}
        qr_size: {type: integer, description: Width and height of the SVG's view box}
    Credential: {type: object, description: A PublicKeyCredential as JSON}
    PasskeyOptions:
      type: object
      required: [challenge]
      properties:
        challenge: {type: string}
        rpId: {type: string}
        userVerification: {type: string}
        rp: {type: object}
        user: {type: object}
        pubKeyCredParams: {type: array, items: {type: object}}
        excludeCredentials: {type: array, items: {type: object}}
        authenticatorSelection: {type: object}
    AddressBook:
      type: object
      required: ["on", ends_at, addresses]
      properties:
        "on": {type: boolean, description: Whether withdrawals can go only to these addresses}
        ends_at: {type: string, format: date-time, nullable: true, description: When the address book turns off}
        addresses:
          type: array
          items:
            type: object
            required: [id, label, asset, address, good_from]
            properties:
              id: {type: string}
              label: {type: string}
              asset: {type: string}
              address: {type: string}
              beneficiary: {type: string}
              good_from: {type: string, format: date-time}
              problem:
                type: object
                description: "Why the entry cannot be paid, such as a missing bank code. Remove it and add it again"
                required: [code, message]
                properties: {code: {type: string}, message: {type: string}}
    RecoveryCodes:
      type: object
      properties:
        recovery_codes: {type: array, items: {type: string}}
        message: {type: string, description: "Development mode only: the e-mail that would be sent"}
    Amount: {oneOf: [{type: string}, {type: number}], description: At most 8 decimals}
    Levels: {type: array, maxItems: 64, items: {type: array, items: {$ref: "#/components/schemas/Amount"}}, description: "[price, quantity]"}
    Side: {type: string, enum: [buy, sell], description: Whether the base asset (DEC in DEC/USD) is bought or sold}
    SelfTradePrevention: {type: string, enum: [cancel_newest, cancel_oldest, cancel_both, decrement_and_cancel], description: Which order is cancelled or reduced if two of your firm would trade with each other}
    NewOrder:
      type: object
      required: [symbol, side, type]
      properties:
        symbol: {type: string, example: DEC/USD, description: "The market as BASE/QUOTE, such as DEC/USD"}
        side: {$ref: "#/components/schemas/Side"}
        type: {type: string, enum: [limit, market, stop, stop_limit, take_profit, take_profit_limit, trailing_stop], description: "limit needs price; stop and take_profit need stop_price, and their _limit forms both; trailing_stop needs trailing_offset or trailing_bps"}
        order_type: {type: string, description: Alias of type}
        quantity: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "How much to buy or sell, in the base asset (DEC in DEC/USD); a multiple of lot_size"}
        quote_amount: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "For a market buy, instead of quantity: the maximum to spend in the quote asset (USD in DEC/USD), fees included"}
        price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Limit price, in the quote asset for one unit of the base asset; a multiple of tick_size"}
        stop_price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "The order triggers when the last trade price reaches this price, in the quote asset"}
        trailing_offset: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "A trailing stop's distance as a price difference, in the quote asset"}
        trailing_bps: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "A trailing stop's distance in basis points, from 0.01 to 9999.99; 100 is 1 %"}
        time_in_force: {type: string, enum: [GTC, IOC, FOK, GTD, DAY], description: "GTC: until cancelled (default). IOC: cancel what does not fill at once (default of market orders). FOK: fill in full at once, or not at all. GTD: until expire_time. DAY: until midnight UTC"}
        expire_time: {type: string, format: date-time, description: "When a GTD order expires: ISO 8601 with a time zone"}
        post_only: {type: boolean, description: "Reject the order if it would trade at once"}
        reduce_only: {type: boolean, description: "The order may only reduce your position in this market"}
        display_quantity: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Makes an iceberg: the part of quantity that the order book shows, in the base asset"}
        self_trade_prevention: {$ref: "#/components/schemas/SelfTradePrevention"}
        client_order_id: {type: string, maxLength: 36, description: "Your own id for the order: printable ASCII, unique among your open orders"}
        reject_if_triggered: {type: boolean, description: "WOULD_TRIGGER instead of triggering at once if the last price has reached stop_price"}
        persistent: {type: boolean, description: "The stop stays open if you cancel its take profit. Only for stops"}
        keep_on_disconnect: {type: boolean, description: "Cancel-on-disconnect leaves the order open"}
        take_profit: {$ref: "#/components/schemas/Exit"}
        stop_loss: {$ref: "#/components/schemas/Exit"}
    Exit:
      type: object
      description: >-
        An order of the other side that is activated as the entry fills, for as much as has filled. A stop_loss needs
        stop_price; a take_profit with price alone is a limit order. With stop_price and no price it becomes a market
        order. Not in a batch. The entry's reject_if_triggered and keep_on_disconnect apply to it too. Its
        self_trade_prevention defaults to the one given for the entry, else to cancel_oldest for a stop_loss.
      properties:
        price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "The exit's limit price, in the quote asset"}
        stop_price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "The exit triggers when the last trade price reaches this price, in the quote asset"}
        client_order_id: {type: string, maxLength: 36, description: "Your own id for the exit"}
        self_trade_prevention: {$ref: "#/components/schemas/SelfTradePrevention"}
        persistent: {type: boolean, description: "The stop stays open if you cancel its take profit. Only for stops"}
        keep_on_disconnect: {type: boolean, description: "Cancel-on-disconnect leaves the order open. The default is true for a stop_loss"}
    Amendment:
      type: object
      properties:
        price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "The new limit price, in the quote asset"}
        quantity: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "The new total quantity in the base asset, including what has filled; not the remainder or a difference"}
        stop_price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "The new trigger price, in the quote asset"}
    Order:
      type: object
      description: Optional fields are present only where they apply to the order
      required: [order_id, client_order_id, account, symbol, side, type, time_in_force, price, quantity, status, filled_quantity, remaining_quantity, average_price, fee, fills, sequence, created_at, updated_at]
      properties:
        order_id: {type: string}
        client_order_id: {type: string, nullable: true}
        account: {type: string}
        symbol: {type: string, nullable: true, description: "Null, like the next three fields, until the gateway has read the order's terms"}
        side: {type: string, enum: [buy, sell], nullable: true}
        type: {type: string, enum: [limit, market, stop, stop_limit, take_profit, take_profit_limit, trailing_stop], nullable: true}
        time_in_force: {type: string, enum: [GTC, IOC, FOK, GTD, DAY], nullable: true}
        price: {type: string, nullable: true}
        protection_price: {type: string, description: "Worst price at which an order that is or becomes a market order can trade"}
        quantity: {type: string}
        post_only: {type: boolean}
        reduce_only: {type: boolean}
        self_trade_prevention: {$ref: "#/components/schemas/SelfTradePrevention"}
        stop_price: {type: string, description: "The trigger price. A trailing stop has its current one, or its last one once it is triggered or closed. A move of the trigger changes neither sequence nor updated_at"}
        display_quantity: {type: string}
        quote_amount: {type: string}
        trailing_offset: {type: string, description: "A trailing stop's distance as a price difference, if it was placed with one"}
        trailing_bps: {type: string, description: "A trailing stop's distance in basis points, if it was placed with one"}
        expire_time: {type: string, format: date-time}
        linked_order_id: {type: string, description: The other leg of an OCO}
        list_id: {type: string, description: The id of the first order of the list that it was placed in}
        list_type: {type: string, enum: [bracket, oto, oco]}
        entry_order_id: {type: string, description: Of an exit}
        waiting_for_entry: {type: boolean, description: "True while an exit's entry has not woken it up"}
        persistent: {type: boolean, description: "True for a stop that outlasts its take profit"}
        keep_on_disconnect: {type: boolean, description: "Cancel-on-disconnect leaves the order open"}
        exits: {type: array, items: {$ref: "#/components/schemas/Order"}, description: Only in the response to a new order with exits}
        mass_quote: {type: boolean}
        waiting_for_trigger: {type: boolean}
        triggered_at: {type: string, format: date-time}
        status: {type: string, enum: [new, partially_filled, filled, cancelled, rejected, expired]}
        filled_quantity: {type: string}
        remaining_quantity: {type: string}
        average_price: {type: string, nullable: true}
        fee: {type: string}
        cancel_reason: {$ref: "#/components/schemas/CancelReason"}
        fills: {type: array, items: {$ref: "#/components/schemas/Fill"}}
        fills_pending: {type: boolean, description: True if fills are missing from the list; the totals are correct}
        sequence: {type: integer, format: int64}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    Trial:
      type: object
      required: [symbol, status, waiting_for_trigger, filled_quantity, average_price, fee, hold, sequence]
      properties:
        symbol: {type: string}
        status: {type: string, enum: [new, partially_filled, filled, cancelled]}
        waiting_for_trigger: {type: boolean}
        filled_quantity: {type: string, description: "Quantity that would trade at once, without the hidden quantity of icebergs"}
        average_price: {type: string, nullable: true}
        fee: {type: string, description: Fee on the quantity that would trade at once}
        hold:
          type: object
          required: [asset, amount]
          properties: {asset: {type: string}, amount: {type: string}}
        exit_hold:
          type: object
          description: What the exits of a sale would hold in addition, to buy it back
          required: [asset, amount]
          properties: {asset: {type: string}, amount: {type: string}}
        sequence: {type: integer, format: int64}
    NextBefore: {type: string, description: Pass it as before to get the next page; absent on the last page}
    NextAfter: {type: string, description: Pass it as after to get the next page; absent on the last page}
    Archived:
      type: object
      description: Rows of this period that belong on the page may be missing, because the operator has archived them
      required: [from, to]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
    Warning: {type: string, description: What may be missing or outdated and why; absent if nothing is}
    Stale: {type: boolean, description: True if market data has stopped arriving; the response shows the last known state}
    Trade:
      type: object
      required: [trade_id, price, quantity, side, sequence, time]
      properties:
        trade_id: {type: string}
        price: {type: string}
        quantity: {type: string}
        side: {$ref: "#/components/schemas/Side"}
        sequence: {type: integer, format: int64}
        time: {type: string, format: date-time}
    OwnFill:
      type: object
      required: [trade_id, order_id, symbol, side, role, price, quantity, quote_quantity, fee, time]
      properties:
        account: {type: string, description: Only with firm=true}
        trade_id: {type: string}
        order_id: {type: string}
        symbol: {type: string}
        side: {$ref: "#/components/schemas/Side"}
        role: {type: string, enum: [maker, taker]}
        price: {type: string}
        quantity: {type: string}
        quote_quantity: {type: string}
        fee: {type: string, description: In the quote asset; negative for a rebate}
        auction: {type: boolean, description: True if it traded in a call auction; absent otherwise}
        time: {type: string, format: date-time}
    LedgerEntry:
      type: object
      required: [sequence, entry, asset, amount, kind, time]
      properties:
        sequence: {type: integer, format: int64}
        entry: {type: integer, description: Position within the event}
        asset: {type: string}
        amount: {type: string, description: Negative if it left the account}
        kind: {type: string, enum: [trade, fee, deposit, adjustment, withdrawal, transfer], description: A fee above 0 is a rebate}
        account: {type: string, description: Only with firm=true}
        counter_account: {type: string, description: The other account of a transfer}
        counter_account_name: {type: string, description: "The name of that account, if it is one of your sub-accounts"}
        address: {type: string, description: "Where a withdrawal went; also on the entry of its fee"}
        beneficiary: {type: string, description: "The holder of the bank account that a withdrawal went to"}
        network: {type: string, description: "The network of a deposit or a withdrawal"}
        transaction_id: {type: string, description: "The transaction of a deposit on that network"}
        transfer_id: {type: string}
        trade_id: {type: string}
        deposit_id: {type: string}
        withdrawal_id: {type: string}
        symbol: {type: string}
        reason: {type: string}
        reference: {type: string, description: The readable reference of a payment}
        label: {type: string, description: "The label of an import, or the purpose of a transfer by the exchange"}
        balance: {type: string, description: "The asset's total, available and held, after this entry. Only with balances=true"}
        time: {type: string, format: date-time}
    AccountStatement:
      type: object
      required: [account, from, to, balances, sequence]
      properties:
        account: {type: string}
        from: {type: string, format: date-time, nullable: true}
        to: {type: string, format: date-time, nullable: true, description: The exclusive end; null for now}
        balances: {type: array, items: {$ref: "#/components/schemas/StatementBalance"}}
        warning: {$ref: "#/components/schemas/Warning"}
        sequence: {type: integer, format: int64}
    AssetAmount:
      type: object
      required: [asset, amount]
      properties:
        asset: {type: string}
        amount: {type: string}
    StatementBalance:
      type: object
      description: Totals of available and held funds. An asset is left out if both are zero
      required: [asset, opening, closing]
      properties:
        asset: {type: string}
        opening: {type: string}
        closing: {type: string}
        account: {type: string, description: Only with firm=true}
    BestPrices:
      type: object
      required: [symbol, bid, bid_quantity, ask, ask_quantity, sequence, time]
      properties:
        symbol: {type: string}
        bid: {type: string, nullable: true}
        bid_quantity: {type: string, nullable: true}
        ask: {type: string, nullable: true}
        ask_quantity: {type: string, nullable: true}
        sequence: {type: integer, format: int64}
        time: {type: string, format: date-time, nullable: true}
        stale: {$ref: "#/components/schemas/Stale"}
    Ticker:
      type: object
      required: [symbol, bid, bid_quantity, ask, ask_quantity, last_price, last_quantity, open_24h, high_24h, low_24h, change_24h, volume_24h, quote_volume_24h, trades_24h, status, sequence, time]
      properties:
        symbol: {type: string}
        bid: {type: string, nullable: true}
        bid_quantity: {type: string, nullable: true}
        ask: {type: string, nullable: true}
        ask_quantity: {type: string, nullable: true}
        last_price: {type: string, nullable: true}
        last_quantity: {type: string, nullable: true}
        open_24h: {type: string, nullable: true, description: "The last price before the 24 hours, or else the first price in them. Null until the market's first trade"}
        high_24h: {type: string, nullable: true, description: Includes open_24h}
        low_24h: {type: string, nullable: true, description: Includes open_24h}
        change_24h: {type: string, nullable: true, description: last_price minus open_24h}
        volume_24h: {type: string}
        quote_volume_24h: {type: string}
        trades_24h: {type: integer, format: int64}
        status: {$ref: "#/components/schemas/MarketStatus"}
        sequence: {type: integer, format: int64}
        time: {type: string, format: date-time, nullable: true}
        stale: {$ref: "#/components/schemas/Stale"}
    Interval: {type: string, enum: [1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 6h, 8h, 12h, 1d, 3d, 1w, 1M], default: 1m, description: "The length of a candle; 1m is a minute, 1M a month"}
    Candle:
      type: object
      required: [start, open, high, low, close, volume, quote_volume, taker_buy_volume, taker_buy_quote_volume, trades, closed]
      properties:
        start: {type: string, format: date-time}
        open: {type: string}
        high: {type: string}
        low: {type: string}
        close: {type: string}
        volume: {type: string, description: Traded volume in the base asset}
        quote_volume: {type: string, description: Traded volume in the quote asset}
        taker_buy_volume: {type: string, nullable: true, description: Volume bought by takers in the base asset}
        taker_buy_quote_volume: {type: string, nullable: true, description: Volume bought by takers in the quote asset}
        trades: {type: integer, format: int64}
        closed: {type: boolean, description: False for the current candle}
    Time:
      type: object
      required: [time, timestamp]
      properties:
        time: {type: string, format: date-time}
        timestamp: {type: integer, format: int64, description: Milliseconds since 1970}
    ExchangeStatus:
      type: object
      required: [time, services, history]
      properties:
        time: {type: string, format: date-time}
        services:
          type: object
          description: "`trading` (orders are accepted), `funds` (deposits and withdrawals), `market_data` with a publisher, and `log_in` with user accounts"
          additionalProperties: {type: string, enum: [up, down]}
        history:
          type: object
          nullable: true
          description: While PostgreSQL is away, the last one that this gateway has read, or null
          required: [since, until, uptime_percent, days, incidents, announcements]
          properties:
            since: {type: string, format: date-time, nullable: true, description: Null until a whole minute is measured}
            until: {type: string, format: date-time, nullable: true}
            market_data_since: {type: string, format: date-time, nullable: true, description: "When the history of market_data begins; null if it has none"}
            log_in_since: {type: string, format: date-time, nullable: true, description: "When the history of log_in begins; null if it has none"}
            uptime_percent: {type: object, nullable: true, additionalProperties: {type: number}, description: "By service, rounded down"}
            days:
              type: array
              description: UTC days, oldest first
              items:
                type: object
                required: [day, measured_seconds, down_seconds, median_ms, p99_ms]
                properties:
                  day: {type: string, format: date}
                  measured_seconds: {type: integer}
                  down_seconds: {type: object, additionalProperties: {type: integer}, description: By service}
                  median_ms: {type: number, nullable: true, description: "Half of the orders and cancels went from a gateway to the cluster and back within this time; at most 10000, null without any"}
                  p99_ms: {type: number, nullable: true, description: The same for 99 %}
            incidents:
              type: array
              description: The latest 200 times that a service was down for 10 seconds or more in consecutive minutes, newest first
              items:
                type: object
                required: [id, began, ended, down_seconds, notes]
                properties:
                  id: {type: string}
                  began: {type: string, format: date-time}
                  ended: {type: string, format: date-time, nullable: true, description: Null while it lasts}
                  down_seconds: {type: object, additionalProperties: {type: integer}, description: By service}
                  notes: {type: array, items: {$ref: "#/components/schemas/StatusNote"}}
            leader_changes:
              type: array
              description: The latest 200 elections, newest first, also those that were too short for an incident
              items:
                type: object
                required: [time, term, leader]
                properties:
                  time: {type: string, format: date-time, description: When the first gateway learnt of the new leader}
                  term: {type: integer, format: int64}
                  leader: {type: integer, description: "Its member id, which may be that of the previous leader"}
            announcements: {type: array, items: {$ref: "#/components/schemas/StatusNote"}, description: Of the last 14 days}
    StatusNote:
      type: object
      description: What an operator has written
      required: [id, time, text]
      properties:
        id: {type: string}
        time: {type: string, format: date-time}
        text: {type: string}
    CancelReason: {type: string, enum: [user, ioc_remainder, no_liquidity, protection_price, self_trade, operator, expired, disconnect, fill_or_kill, post_only, reduce_only, price_collar, oco, kill_switch, dead_man, mass_quote, mass_cancel, oto, maker_protection, delisted, market_changed, recovery]}
    Fill:
      type: object
      required: [trade_id, price, quantity, fee, role, time]
      properties:
        trade_id: {type: string}
        price: {type: string}
        quantity: {type: string}
        fee: {type: string}
        role: {type: string, enum: [maker, taker]}
        auction: {type: boolean, description: True if it traded in a call auction; absent otherwise}
        time: {type: string, format: date-time}
    BatchEntry:
      type: object
      description: The fields of the single request that `op` stands for
      properties:
        op: {type: string, enum: [new, oco, cancel, amend], default: new, description: "What the entry does"}
        order_id: {type: string, description: The order to cancel or amend}
        client_order_id: {type: string, maxLength: 36, description: "Your own id for a new order, or that of the order to cancel or amend"}
        symbol: {type: string, description: "The market as BASE/QUOTE, such as DEC/USD"}
        side: {$ref: "#/components/schemas/Side"}
        type: {type: string, enum: [limit, market, stop, stop_limit, take_profit, take_profit_limit, trailing_stop], description: "limit needs price; stop and take_profit need stop_price, and their _limit forms both; trailing_stop needs trailing_offset or trailing_bps"}
        quantity: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "In the base asset (DEC in DEC/USD); for amend, the new total, including what has filled"}
        quote_amount: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "For a market buy, instead of quantity: the maximum to spend in the quote asset (USD in DEC/USD), fees included"}
        price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Limit price, in the quote asset for one unit of the base asset; a multiple of tick_size"}
        stop_price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "The order triggers when the last trade price reaches this price, in the quote asset"}
        stop_limit_price: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Limit price of an OCO's stop order, in the quote asset; without it, the stop becomes a market order"}
        trailing_offset: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "A trailing stop's distance as a price difference, in the quote asset"}
        trailing_bps: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "A trailing stop's distance in basis points, from 0.01 to 9999.99; 100 is 1 %"}
        time_in_force: {type: string, enum: [GTC, IOC, FOK, GTD, DAY], description: "GTC: until cancelled (default). IOC: cancel what does not fill at once (default of market orders). FOK: fill in full at once, or not at all. GTD: until expire_time. DAY: until midnight UTC"}
        expire_time: {type: string, format: date-time, description: "When a GTD order expires: ISO 8601 with a time zone"}
        post_only: {type: boolean, description: "Reject the order if it would trade at once"}
        reduce_only: {type: boolean, description: "The order may only reduce your position in this market"}
        display_quantity: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Makes an iceberg: the part of quantity that the order book shows, in the base asset"}
        self_trade_prevention: {$ref: "#/components/schemas/SelfTradePrevention"}
        stop_client_order_id: {type: string, maxLength: 36, description: "Your own id for an OCO's stop order"}
        reject_if_triggered: {type: boolean, description: "WOULD_TRIGGER instead of triggering at once if the last price has reached stop_price"}
        persistent: {type: boolean, description: "The stop stays open if you cancel its take profit. Only for stops"}
        keep_on_disconnect: {type: boolean, description: "Cancel-on-disconnect leaves the order open"}
    OrderPair:
      type: object
      required: [orders, sequence]
      properties:
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
        sequence: {type: integer, format: int64}
    BatchResults:
      type: object
      required: [results, sequence]
      properties:
        results: {type: array, items: {$ref: "#/components/schemas/BatchResult"}}
        sequence: {type: integer, format: int64}
    BatchResult:
      type: object
      description: An order, the two orders of an OCO, or an error
      required: [status]
      properties:
        status: {type: integer, description: HTTP status that the entry would have had as a single request}
        replayed: {type: boolean, description: True if an earlier request had executed it; absent otherwise}
        order: {$ref: "#/components/schemas/Order"}
        orders: {type: array, items: {$ref: "#/components/schemas/Order"}}
        error:
          type: object
          required: [code, message]
          properties:
            code: {type: string}
            message: {type: string}
            client_order_id: {type: string, description: The SDKs add it to an entry that is in doubt}
    Cancelled:
      oneOf: [{$ref: "#/components/schemas/Order"}, {$ref: "#/components/schemas/CancelledMany"}]
    CancelledMany:
      type: object
      required: [account, cancelled_orders, sequence]
      properties:
        account: {type: string}
        cancelled_orders: {type: integer, format: int64}
        sequence: {type: integer, format: int64}
    Quotes:
      type: object
      required: [account, symbol, bids, asks, sequence]
      properties:
        account: {type: string}
        symbol: {type: string}
        bids: {type: array, items: {$ref: "#/components/schemas/Order"}}
        asks: {type: array, items: {$ref: "#/components/schemas/Order"}}
        orders_pending: {type: boolean, description: True if the orders are not listed yet; absent otherwise}
        sequence: {type: integer, format: int64}
        bid_results: {type: array, items: {$ref: "#/components/schemas/QuoteResult"}, description: "With report_levels or skip_crossing: one for each bid, in the request's order"}
        ask_results: {type: array, items: {$ref: "#/components/schemas/QuoteResult"}, description: "With report_levels or skip_crossing: one for each ask, in the request's order"}
        refusal: {$ref: "#/components/schemas/QuoteRefusal"}
    QuoteResult:
      type: object
      required: [price, result, order_id]
      properties:
        price: {type: string}
        result: {type: string, enum: [placed, kept, skipped, refused]}
        order_id: {type: string, nullable: true, description: "Null if the level has no order, or if a kept order has closed and the gateway no longer has it"}
    QuoteRefusal:
      type: object
      description: Why levels were refused; absent if none was
      required: [code, message]
      properties:
        code: {type: string}
        message: {type: string}
    DeadManTimer:
      type: object
      required: [account, timeout_ms, deadline, sequence]
      properties:
        account: {type: string}
        timeout_ms: {type: integer, format: int64, description: 0 if the timer is off}
        deadline: {type: string, format: date-time, nullable: true}
        sequence: {type: integer, format: int64}
    Blocked:
      type: object
      required: [account, status, sequence]
      properties:
        account: {type: string}
        status: {type: string, enum: [blocked]}
        open_orders: {type: integer, description: Number of orders still open; absent if the gateway does not know yet}
        sequence: {type: integer, format: int64}
    Balances:
      type: object
      required: [account, balances, sequence]
      properties:
        account: {type: string}
        balances: {type: array, items: {$ref: "#/components/schemas/Balance"}}
        warning: {$ref: "#/components/schemas/Warning"}
        sequence: {type: integer, format: int64}
    Balance:
      type: object
      required: [asset, available, held, total]
      properties:
        asset: {type: string}
        available: {type: string}
        held: {type: string}
        total: {type: string}
    Positions:
      type: object
      required: [account, positions, by_symbol, sequence]
      properties:
        account: {type: string}
        positions: {type: array, items: {$ref: "#/components/schemas/AssetPosition"}}
        by_symbol: {type: array, items: {$ref: "#/components/schemas/SymbolPosition"}}
        warning: {$ref: "#/components/schemas/Warning"}
        sequence: {type: integer, format: int64}
    AssetPosition:
      type: object
      required: [asset, quantity, available, held, symbol, last_price, value]
      properties:
        asset: {type: string}
        quantity: {type: string}
        available: {type: string}
        held: {type: string}
        symbol: {type: string, nullable: true, description: The symbol whose last price values the asset}
        last_price: {type: string, nullable: true}
        value: {type: string, nullable: true}
        traded_quantity: {type: string, description: "Absent, like the fields that follow, if the account has never traded in that symbol"}
        average_entry_price: {type: string, nullable: true}
        cost: {type: string}
        realised_pnl: {type: string}
        unrealised_pnl: {type: string, nullable: true}
    SymbolPosition:
      type: object
      required: [symbol, quote_asset, quantity, average_entry_price, cost, realised_pnl, unrealised_pnl, last_price]
      properties:
        symbol: {type: string}
        quote_asset: {type: string}
        quantity: {type: string, description: Negative if more was sold than bought}
        average_entry_price: {type: string, nullable: true}
        cost: {type: string}
        realised_pnl: {type: string}
        unrealised_pnl: {type: string, nullable: true}
        last_price: {type: string, nullable: true}
    Account:
      type: object
      required: [account, status, fee_tier, maker_rate, taker_rate, limits, api_key, sequence]
      properties:
        account: {type: string}
        status: {type: string, enum: [active, blocked, closed]}
        fee_tier: {type: integer}
        maker_rate: {type: string, nullable: true, description: 0.001 means 0.1 %; getFees has the markets with other rates}
        taker_rate: {type: string, nullable: true}
        sub_account_name: {type: string, nullable: true, description: Null unless it is a sub-account}
        limits: {$ref: "#/components/schemas/Limits"}
        api_key:
          type: object
          nullable: true
          required: [id, permissions]
          properties:
            id: {type: string}
            permissions: {type: array, items: {type: string, enum: [read, trade, withdraw]}}
        test_account: {type: boolean, description: True in development mode without an API key; absent otherwise}
        warning: {$ref: "#/components/schemas/Warning"}
        sequence: {type: integer, format: int64}
    MarketRates:
      type: object
      required: [symbol, maker_rate, taker_rate]
      properties:
        symbol: {type: string}
        maker_rate: {type: string, description: "0.001 means 0.1 %; negative for a rebate"}
        taker_rate: {type: string}
    Fees:
      type: object
      required: [account, fee_tier, earned_tier, maker_rate, taker_rate, by_symbol, volume, sequence]
      properties:
        account: {type: string}
        fee_tier: {type: integer, description: "Given by the operator"}
        earned_tier: {type: integer, nullable: true, description: "Earned by volume; you pay the lower rates of the two tiers"}
        maker_rate: {type: string, description: "0.001 means 0.1 %; negative for a rebate"}
        taker_rate: {type: string}
        by_symbol: {type: array, items: {$ref: "#/components/schemas/MarketRates"}, description: "Every symbol"}
        volume:
          type: object
          nullable: true
          description: The firm's; null for a sub-account, or if the exchange has no tiers by volume
          required: [asset, amount, tier_tomorrow, next_tier, missing]
          properties:
            asset: {type: string}
            amount: {type: string, description: Of today and the 29 UTC days before}
            tier_tomorrow: {type: integer, nullable: true, description: The tier that this amount earns}
            next_tier: {type: integer, nullable: true}
            missing: {type: string, nullable: true, description: The volume that is missing to next_tier}
        warning: {$ref: "#/components/schemas/Warning"}
        sequence: {type: integer, format: int64}
    FeeSchedule:
      type: object
      required: [volume_asset, tiers]
      properties:
        volume_asset: {type: string, nullable: true, description: "The asset in which volumes are counted"}
        tiers: {type: array, items: {$ref: "#/components/schemas/FeeTier"}}
    FeeTier:
      type: object
      required: [tier, min_volume, maker_rate, taker_rate, by_symbol]
      properties:
        tier: {type: integer}
        min_volume: {type: string, nullable: true, description: "The 30-day volume that earns it"}
        maker_rate: {type: string, description: "0.001 means 0.1 %; negative for a rebate"}
        taker_rate: {type: string}
        by_symbol: {type: array, items: {$ref: "#/components/schemas/MarketRates"}, description: "Symbols with other rates"}
    NewMakerProtection:
      type: object
      required: [symbol, quantity]
      properties:
        symbol: {type: string, description: "The market as BASE/QUOTE, such as DEC/USD"}
        quantity: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Cancel your quotes once this much of the base asset has filled within window_ms; 0 switches the protection off"}
        window_ms: {type: integer, format: int64, minimum: 1, maximum: 3600000, description: "Required unless quantity is 0, which switches the protection off"}
        freeze_ms: {type: integer, format: int64, minimum: 0, maximum: 3600000, description: "How long new quotes are rejected; 0 or absent: until it is set again"}
    MakerProtection:
      type: object
      required: [symbol, quantity, window_ms, freeze_ms, frozen, frozen_until]
      properties:
        symbol: {type: string}
        quantity: {type: string, description: "Your quotes are cancelled once they fill for this much within window_ms; 0: off"}
        window_ms: {type: integer, format: int64}
        freeze_ms: {type: integer, format: int64}
        frozen: {type: boolean, description: "It has fired, and new quotes are rejected"}
        frozen_until: {type: string, format: date-time, nullable: true, description: Null unless a freeze will end by itself}
        sequence: {type: integer, format: int64}
    MakerProtections:
      type: object
      required: [account, protections, sequence]
      properties:
        account: {type: string}
        protections: {type: array, items: {$ref: "#/components/schemas/MakerProtection"}}
        warning: {$ref: "#/components/schemas/Warning"}
        sequence: {type: integer, format: int64}
    SubAccountName:
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 64, description: At most 64 bytes in UTF-8; unique in your firm}
    NewLimits:
      type: object
      description: A limit that is left out keeps its value, and 0 lifts it. A symbol whose limits are all lifted has those of the account
      properties:
        symbol: {type: string, description: "By default, all symbols without limits of their own"}
        max_order_quantity: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Maximum quantity of one order, in the base asset"}
        max_order_notional: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Maximum price times quantity of one order, in the quote asset"}
        max_position: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "Maximum position, long or short and with open orders, in the base asset"}
    SubAccount:
      type: object
      description: The response to a change has only account and sequence if the gateway is behind
      required: [account]
      properties:
        account: {type: string}
        name: {type: string}
        status: {type: string, enum: [active, blocked, closed]}
        open_orders: {type: integer}
        balances: {type: array, items: {$ref: "#/components/schemas/Balance"}}
        limits: {$ref: "#/components/schemas/Limits"}
        sequence: {type: integer, format: int64}
    SubAccounts:
      type: object
      required: [account, sub_accounts, sequence]
      properties:
        account: {type: string}
        sub_accounts: {type: array, items: {$ref: "#/components/schemas/SubAccount"}}
        sequence: {type: integer, format: int64}
    NewTransfer:
      type: object
      required: [from_account, to_account, asset, amount]
      properties:
        from_account: {type: string, description: "Id of the account that pays: the master or a sub-account"}
        to_account: {type: string, description: "Id of the account that receives: the master or a sub-account"}
        asset: {type: string, description: "The asset, such as DEC"}
        amount: {allOf: [{$ref: "#/components/schemas/Amount"}], description: "How much of the asset to move"}
    Transfer:
      type: object
      required: [transfer_id, from_account, to_account, asset, amount, time]
      properties:
        transfer_id: {type: string}
        from_account: {type: string}
        to_account: {type: string}
        asset: {type: string}
        amount: {type: string}
        time: {type: string, format: date-time}
        sequence: {type: integer, format: int64}
    Transfers:
      type: object
      required: [account, transfers, sequence]
      properties:
        account: {type: string}
        transfers: {type: array, items: {$ref: "#/components/schemas/Transfer"}}
        next_before: {$ref: "#/components/schemas/NextBefore"}
        next_after: {$ref: "#/components/schemas/NextAfter"}
        warning: {$ref: "#/components/schemas/Warning"}
        sequence: {type: integer, format: int64}
    Limits:
      type: object
      description: Null means no limit
      required: [max_open_orders, max_orders_per_second, max_order_quantity, max_order_notional, max_position, by_symbol, gateway_orders_per_second, gateway_orders_per_second_per_account]
      properties:
        max_open_orders: {type: integer, format: int64, nullable: true}
        max_orders_per_second: {type: integer, format: int64, nullable: true}
        max_order_quantity: {type: string, nullable: true}
        max_order_notional: {type: string, nullable: true}
        max_position: {type: string, nullable: true}
        by_symbol:
          type: array
          items:
            type: object
            required: [symbol, max_order_quantity, max_order_notional, max_position]
            properties:
              symbol: {type: string}
              max_order_quantity: {type: string, nullable: true}
              max_order_notional: {type: string, nullable: true}
              max_position: {type: string, nullable: true}
        gateway_orders_per_second: {type: integer}
        gateway_orders_per_second_per_account: {type: integer, nullable: true}
    Risk:
      type: object
      required: [account, open_orders, holds, open_quantity, waiting_orders, dead_man_timer, connections, limits, sequence]
      properties:
        account: {type: string}
        open_orders: {type: integer}
        waiting_orders: {type: integer, format: int64}
        holds:
          type: array
          items: {type: object, required: [asset, held], properties: {asset: {type: string}, held: {type: string}}}
        open_quantity:
          type: array
          items:
            type: object
            required: [symbol, buy, sell, position]
            properties: {symbol: {type: string}, buy: {type: string}, sell: {type: string}, position: {type: string}}
        dead_man_timer:
          type: object
          required: [timeout_ms, deadline]
          properties:
            firm: {type: boolean, description: True if it covers sub-accounts too; absent otherwise}
            timeout_ms: {type: integer, format: int64}
            deadline: {type: string, format: date-time, nullable: true}
        connections:
          type: array
          items:
            type: object
            required: [connection_id, state, grace_ms, deadline]
            properties:
              connection_id: {type: string}
              state: {type: string, enum: [open, lost, closed]}
              grace_ms: {type: integer, format: int64}
              deadline: {type: string, format: date-time, nullable: true}
        limits: {$ref: "#/components/schemas/Limits"}
        warning: {$ref: "#/components/schemas/Warning"}
        sequence: {type: integer, format: int64}
    Webhook:
      type: object
      required: [webhook_id, url, events, status, next_sequence, failures, created_at]
      properties:
        webhook_id: {type: string}
        url: {type: string}
        events: {type: array, items: {type: string}}
        status: {type: string, enum: [active, paused, disabled, deleted]}
        secret: {type: string, x-only-in: createWebhook, description: Key of the signatures; only in the response to the registration}
        api_key_id: {type: string, nullable: true, description: The key on which it depends}
        next_sequence: {type: integer, format: int64, description: Delivery goes on with this event}
        failures: {type: integer, description: Failed attempts in a row}
        last_error: {type: string, nullable: true}
        last_error_at: {type: string, format: date-time, nullable: true}
        last_delivered_at: {type: string, format: date-time, nullable: true}
        next_attempt_at: {type: string, format: date-time, nullable: true, description: After a failure}
        created_at: {type: string, format: date-time}
    Withdrawals:
      type: object
      required: [account, withdrawals, sequence]
      properties:
        account: {type: string}
        withdrawals: {type: array, items: {$ref: "#/components/schemas/Withdrawal"}}
        next_before: {$ref: "#/components/schemas/NextBefore"}
        sequence: {type: integer, format: int64}
    Withdrawal:
      type: object
      required: [withdrawal_id, asset, amount, address, status, requested_at, sequence]
      properties:
        withdrawal_id: {type: string}
        account: {type: string, description: Absent in a list}
        asset: {type: string}
        amount: {type: string, description: Amount that arrives at the address}
        fee: {type: string, description: Charged on top of the amount; absent if the gateway does not know yet}
        address: {type: string}
        beneficiary: {type: string, description: "The holder of the bank account, if the request named one"}
        reference: {type: string, description: "The payment's reference, if an operator has paid it"}
        status: {type: string, enum: [pending, sent, completed, failed]}
        cancel_requested: {type: boolean, description: "True while a cancel waits for the payer's decision; otherwise absent"}
        signed: {type: boolean, description: "True if the payment of a pending withdrawal is signed, so that it cannot be cancelled; otherwise absent"}
        network: {type: string, nullable: true, description: "On which it is paid; its chain if the gateway does not know the name; null if it has none, or that cannot be told"}
        transaction_id: {type: string, nullable: true}
        transaction_url: {type: string, description: "Where its network's explorer shows it, if the operator has named one"}
        reason: {type: string, nullable: true}
        requested_at: {type: string, format: date-time}
        ended_at: {type: string, format: date-time, nullable: true}
        sequence: {type: integer, format: int64}
    Deposits:
      type: object
      required: [account, deposits]
      properties:
        account: {type: string}
        deposits: {type: array, items: {$ref: "#/components/schemas/Deposit"}}
        next_before: {$ref: "#/components/schemas/NextBefore"}
    Deposit:
      type: object
      required: [transaction_id, asset, amount, address, status, confirmations, required_confirmations, seen_at, credited_at, sequence]
      properties:
        deposit_id: {type: string, description: "What before takes, and what events and statements name"}
        transaction_id: {type: string, description: "On its network; the deposit_id if an operator has booked it"}
        transaction_url: {type: string, description: "Where its network's explorer shows it, if the operator has named one"}
        network: {type: string}
        asset: {type: string}
        amount: {type: string}
        address: {type: string, description: "Empty if an operator has booked it"}
        reference: {type: string, description: "The payment's reference, if an operator has booked it"}
        label: {type: string, description: "What kind of payment it is, if it was imported"}
        status: {type: string, enum: [pending, credited, unclaimed]}
        confirmations: {type: integer, format: int64, description: "0 while it is in no block: it may then disappear again"}
        required_confirmations: {type: integer, nullable: true, description: "null: once the network calls the block final"}
        seen_at: {type: string, format: date-time}
        credited_at: {type: string, format: date-time, nullable: true}
        sequence: {type: integer, format: int64, description: "Event that credited the deposit; 0 until then"}
        reason: {type: string, description: Why it cannot be credited}
    WithdrawalLimit:
      type: object
      required: [account, asset, daily_limit, used, remaining, resets_at]
      properties:
        account: {type: string}
        asset: {type: string}
        daily_limit: {type: string, nullable: true, description: "Per UTC day; null means no limit"}
        used: {type: string, description: "The sum of today's withdrawals, without fees and without those that failed"}
        remaining: {type: string, nullable: true, description: "Null if there is no limit"}
        resets_at: {type: string, format: date-time, description: "The next midnight in UTC"}
    DepositInstructions:
      type: object
      required: [account, asset, instructions, reference]
      properties:
        account: {type: string}
        asset: {type: string}
        instructions: {type: string, nullable: true, description: "The operator's bank details as plain text; null if the exchange takes no such deposits"}
        reference: {type: string, description: "Give it with the payment (ISO 11649). It never changes, and is the same for all assets"}
    DepositAddress:
      type: object
      required: [account, asset, address]
      properties:
        account: {type: string}
        asset: {type: string}
        address: {type: string}
        network: {type: string}
        minimum: {$ref: "#/components/schemas/SmallestDeposit"}
        confirmations: {$ref: "#/components/schemas/DepositConfirmations"}
        contract: {type: string, nullable: true, description: "Of a token; null for the network's own coin"}
        explorer: {type: string, nullable: true, description: "Link to a transaction, with {id} in its place"}
        chain: {type: string, description: "Such as eip155:1 or bitcoin:main; absent for DeCoin, like the next three"}
        decimals: {type: integer, description: "Of a listed unit of the asset on this network"}
        deposits: {type: boolean, description: "false if the operator has stopped them"}
        withdrawals: {type: boolean, description: "Whether the exchange itself pays them there now"}
        qr:
          type: object
          description: "The address as an SVG path in a square of size units, with qr=true"
          required: [path, size]
          properties: {path: {type: string}, size: {type: integer}}
    SmallestDeposit: {type: string, description: "What is less waits, and is credited together with the next ones"}
    DepositConfirmations: {type: integer, nullable: true, description: "Blocks after which the smallest deposit is credited; null: once the network calls its block final"}
    ProofOfReserves:
      type: object
      required: [number, statement, signature]
      properties:
        number: {type: integer, format: int64}
        statement: {type: string, description: "The signed text: key, time, sequence, and each asset's total and root"}
        signature: {type: string, description: "Ed25519, in hex"}
        reserves_message: {type: string, description: "What the addresses have signed"}
        reserves: {type: array, items: {$ref: "#/components/schemas/Reserve"}}
        unreachable_networks: {type: array, items: {type: string}, description: "Their reserves could not be read, and are missing"}
    Reserve:
      type: object
      required: [asset, network, address, amount, height, signature]
      properties:
        asset: {type: string}
        network: {type: string}
        address: {type: string, description: "Empty in the entry that sums an asset's smallest addresses, beyond a network's 5,000 listed ones"}
        addresses: {type: integer, format: int64, description: "Only in that entry: the number of addresses in the sum"}
        amount: {type: string}
        height: {type: integer, format: int64, description: "Of the block after which the address had at least the amount"}
        signature: {type: string, nullable: true, description: "Null if the key is not online, or beyond a network's 200 largest addresses"}
        public_key: {type: string, description: "On DeCoin"}
        transaction_id: {type: string, description: "In place of an address: the transaction in that block which has paid withdrawals that are still owed"}
    BalanceProof:
      type: object
      required: [number, statement, signature, account, assets]
      properties:
        number: {type: integer, format: int64}
        statement: {type: string}
        signature: {type: string}
        account: {type: string}
        assets: {type: array, items: {$ref: "#/components/schemas/AssetProof"}}
        sub_accounts: {type: array, items: {$ref: "#/components/schemas/SubAccountProof"}, description: Only with firm=true}
    SubAccountProof:
      type: object
      required: [account, assets]
      properties:
        account: {type: string}
        assets: {type: array, items: {$ref: "#/components/schemas/AssetProof"}}
    AssetProof:
      type: object
      required: [asset, leaves]
      properties:
        asset: {type: string}
        leaves: {type: array, items: {$ref: "#/components/schemas/ProofLeaf"}, description: "Their amounts add up to the balance"}
    ProofLeaf:
      type: object
      required: [amount, salt, path]
      properties:
        amount: {type: string}
        salt: {type: string}
        path: {type: array, items: {$ref: "#/components/schemas/ProofStep"}, description: "The siblings, from the leaf up to the root"}
    ProofStep:
      type: object
      required: [side, sum, hash]
      properties:
        side: {type: string, enum: [left, right]}
        sum: {type: string}
        hash: {type: string}
    Settlement:
      type: object
      description: "While the trade is unsettled, batch_id and the fields after it are absent. /docs/settlement explains how to check the proof"
      required: [trade_id, role, maker_account, taker_account, state]
      properties:
        trade_id: {type: string}
        role: {type: string, enum: [maker, taker]}
        maker_account: {type: string}
        taker_account: {type: string}
        state: {type: string, enum: [unsettled, netted, prepared, pending, confirmed, failed]}
        batch_id: {type: string}
        merkle_root: {type: string}
        leaf: {type: string}
        leaf_index: {type: integer, format: int64}
        leaf_count: {type: integer, format: int64}
        path: {type: array, items: {type: string}}
        transfers:
          type: array
          items:
            type: object
            required: [transaction_id, sender, recipient, amount, state]
            properties:
              transaction_id: {type: string}
              sender: {type: string}
              recipient: {type: string}
              amount: {type: string}
              state: {type: string, enum: [prepared, pending, stuck, confirmed, failed]}
              block_height: {type: integer, format: int64}
    Assets:
      type: object
      required: [assets]
      properties: {assets: {type: array, items: {$ref: "#/components/schemas/Asset"}}}
    Asset:
      type: object
      required: [asset, name, decimals, scale, deposit_addresses, withdrawals]
      properties:
        asset: {type: string}
        name: {type: string, description: "The name for people, such as Bitcoin"}
        decimals: {type: integer, description: "Of deposits and withdrawals, 0 to 8"}
        scale: {type: integer, description: "Coins in one unit of the asset: 1, 1000 or 1000000"}
        deposit_addresses: {type: boolean, description: Whether accounts have deposit addresses for the asset}
        networks:
          type: array
          description: Where the asset comes and goes
          items:
            type: object
            required: [network]
            properties:
              network: {type: string}
              minimum: {$ref: "#/components/schemas/SmallestDeposit"}
              confirmations: {$ref: "#/components/schemas/DepositConfirmations"}
              contract: {type: string, nullable: true}
              explorer: {type: string, nullable: true}
              chain: {type: string, description: "Such as eip155:1 or bitcoin:main; absent for DeCoin, like the next three"}
              decimals: {type: integer, description: "Of a listed unit of the asset on this network"}
              deposits: {type: boolean, description: "false if the operator has stopped them"}
              withdrawals: {type: boolean, description: "Whether the exchange itself pays them there now"}
        withdrawals:
          type: object
          required: [enabled]
          properties:
            enabled: {type: boolean}
            beneficiary: {type: boolean, description: "Whether the asset may go to a bank account, whose holder a request then names"}
            fee: {type: string}
            minimum: {type: string}
            daily_limit: {type: string, nullable: true, description: "Per account and UTC day; null means no limit"}
    Symbols:
      type: object
      required: [symbols]
      properties: {symbols: {type: array, items: {$ref: "#/components/schemas/Symbol"}}}
    Symbol:
      type: object
      required: [symbol, base, quote, status, status_until, listing, opens_at, opening_auction_ms, tick_size, lot_size, min_quantity, max_quantity, min_notional, protection_band, collar, halt_duration_ms, auction_duration_ms, instrument_id]
      properties:
        symbol: {type: string}
        base: {type: string}
        quote: {type: string}
        status: {$ref: "#/components/schemas/MarketStatus"}
        status_until: {type: string, format: date-time, nullable: true}
        listing: {type: string, enum: [announced, listed, delisted], description: "Announced and delisted markets are halted"}
        opens_at: {type: string, format: date-time, nullable: true, description: "When an announced market opens, if that is set"}
        opening_auction_ms: {type: integer, format: int64, description: "Length of the auction with which it opens; 0 for none"}
        tick_size: {type: string}
        lot_size: {type: string}
        min_quantity: {type: string}
        max_quantity: {type: string}
        min_notional: {type: string}
        protection_band: {type: string}
        collar: {type: string, nullable: true}
        halt_duration_ms: {type: integer, format: int64}
        auction_duration_ms: {type: integer, format: int64}
        instrument_id: {type: string}
    MarketStatus: {type: string, enum: [open, halted, post_only, cancel_only, auction]}
    OrderBook:
      type: object
      required: [symbol, bids, asks, status, time, sequence]
      properties:
        symbol: {type: string}
        bids: {type: array, items: {type: array, items: {type: string}}}
        asks: {type: array, items: {type: array, items: {type: string}}}
        status: {$ref: "#/components/schemas/MarketStatus"}
        time: {type: string, format: date-time, nullable: true}
        stale: {$ref: "#/components/schemas/Stale"}
        sequence: {type: integer, format: int64}
    Auction:
      type: object
      required: [symbol, status, until, indicative_price, indicative_volume, surplus, time, sequence]
      properties:
        symbol: {type: string}
        status: {$ref: "#/components/schemas/MarketStatus"}
        until: {type: string, format: date-time, nullable: true}
        indicative_price: {type: string, nullable: true}
        indicative_volume: {type: string, nullable: true}
        surplus: {type: string, nullable: true, description: Negative if sellers offer more than buyers want}
        time: {type: string, format: date-time, nullable: true}
        stale: {$ref: "#/components/schemas/Stale"}
        sequence: {type: integer, format: int64}
    Health:
      type: object
      required: [status, accepting_orders, stopping, development_mode, components, version, time]
      properties:
        status: {type: string, enum: [healthy, degraded, unhealthy]}
        accepting_orders: {type: boolean}
        stopping: {type: boolean, description: True while this gateway answers its last requests before it stops}
        code:
          type: string
          description: What keeps this gateway from accepting orders, if anything does
          enum: [STOPPING, HISTORY_LOST, NO_LEADER, AWAITS_UPGRADE, NO_INSTRUMENTS, STARTING, KEY_WITHOUT_ROLE, DISKS_FULL, NO_MARKET_LISTED, MARKETS_HALTED]
        reason: {type: string, description: The same in words}
        development_mode: {type: boolean}
        warning: {type: string}
        components:
          type: object
          required: [cluster, gateway, market_data, ledger, postgres, redis, decoin]
          properties:
            cluster: {$ref: "#/components/schemas/Component"}
            gateway: {$ref: "#/components/schemas/Component"}
            market_data: {$ref: "#/components/schemas/Component"}
            ledger: {$ref: "#/components/schemas/Component"}
            postgres: {$ref: "#/components/schemas/Component"}
            redis: {$ref: "#/components/schemas/Component"}
            decoin: {$ref: "#/components/schemas/Component"}
        version: {type: string}
        time: {type: string, format: date-time}
    Component:
      type: object
      description: Each component adds figures of its own, for people and dashboards
      required: [status]
      properties:
        status: {type: string, enum: [UP, DEGRADED, DOWN, UNKNOWN, NOT_CONFIGURED]}
        problem: {type: string}
      additionalProperties: true
    Error:
      type: object
      required: [error]
      properties:
        error:
          type: object
          required: [code, message, request_id, documentation]
          properties:
            code: {type: string}
            message: {type: string}
            request_id: {type: string}
            client_order_id: {type: string, description: Use it to look the order up if the outcome is in doubt}
            cancelled_orders: {type: integer, format: int64, description: "With spared_orders: the older orders that the mass cancel has ended"}
            spared_orders: {type: integer, format: int64, description: "With STALE_TIMESTAMP: the orders that a mass cancel has left open, because they were accepted more than 40 s after its time. It counts up to 100 of them for each account"}
            sequence: {type: integer, format: int64, description: "With spared_orders: the mass cancel's sequence"}
            documentation: {type: string, description: Path of the page that explains the codes}
