asyncapi: 3.0.0
info:
  title: Exchange streams
  version: "1"
  description: >-
    Every message of the WebSocket API. /docs/websocket-api explains how to use them. Ignore message types and fields
    that you do not know: more may be added. Schemas are in OpenAPI's dialect, since they share those of openapi.yaml.
defaultContentType: application/json

servers:
  gateway: {host: "localhost:8000", pathname: /api/v1/websocket, protocol: ws, description: "wss where there is a certificate. Also on port 8765, at any path"}

channels:
  socket:
    address: null
    description: One connection carries all messages, each a JSON object in a text frame, except market data that was asked for in SBE
    messages:
      Subscription: {$ref: "#/components/messages/Subscription"}
      Ping: {$ref: "#/components/messages/Ping"}
      Auth: {$ref: "#/components/messages/Auth"}
      Logout: {$ref: "#/components/messages/Logout"}
      Place: {$ref: "#/components/messages/Place"}
      PlaceOco: {$ref: "#/components/messages/PlaceOco"}
      Amend: {$ref: "#/components/messages/Amend"}
      Cancel: {$ref: "#/components/messages/Cancel"}
      CancelAll: {$ref: "#/components/messages/CancelAll"}
      SetMakerProtection: {$ref: "#/components/messages/SetMakerProtection"}
      Quote: {$ref: "#/components/messages/Quote"}
      Batch: {$ref: "#/components/messages/Batch"}
      Welcome: {$ref: "#/components/messages/Welcome"}
      Heartbeat: {$ref: "#/components/messages/Heartbeat"}
      Symbols: {$ref: "#/components/messages/Symbols"}
      Subscribed: {$ref: "#/components/messages/Subscribed"}
      Authenticated: {$ref: "#/components/messages/Authenticated"}
      LoggedOut: {$ref: "#/components/messages/LoggedOut"}
      Orderbook: {$ref: "#/components/messages/Orderbook"}
      Level3: {$ref: "#/components/messages/Level3"}
      Level3Complete: {$ref: "#/components/messages/Level3Complete"}
      Trades: {$ref: "#/components/messages/Trades"}
      Ticker: {$ref: "#/components/messages/Ticker"}
      Candles: {$ref: "#/components/messages/Candles"}
      Account: {$ref: "#/components/messages/Account"}
      Warning: {$ref: "#/components/messages/Warning"}
      Response: {$ref: "#/components/messages/Response"}
      Error: {$ref: "#/components/messages/Error"}

# As the gateway sees them: it receives what you send.
operations:
  receiveRequests:
    action: receive
    channel: {$ref: "#/channels/socket"}
    messages:
      - {$ref: "#/channels/socket/messages/Subscription"}
      - {$ref: "#/channels/socket/messages/Ping"}
      - {$ref: "#/channels/socket/messages/Auth"}
      - {$ref: "#/channels/socket/messages/Logout"}
      - {$ref: "#/channels/socket/messages/Place"}
      - {$ref: "#/channels/socket/messages/PlaceOco"}
      - {$ref: "#/channels/socket/messages/Amend"}
      - {$ref: "#/channels/socket/messages/Cancel"}
      - {$ref: "#/channels/socket/messages/CancelAll"}
      - {$ref: "#/channels/socket/messages/SetMakerProtection"}
      - {$ref: "#/channels/socket/messages/Quote"}
      - {$ref: "#/channels/socket/messages/Batch"}
  sendUpdates:
    action: send
    channel: {$ref: "#/channels/socket"}
    messages:
      - {$ref: "#/channels/socket/messages/Welcome"}
      - {$ref: "#/channels/socket/messages/Heartbeat"}
      - {$ref: "#/channels/socket/messages/Symbols"}
      - {$ref: "#/channels/socket/messages/Subscribed"}
      - {$ref: "#/channels/socket/messages/Authenticated"}
      - {$ref: "#/channels/socket/messages/LoggedOut"}
      - {$ref: "#/channels/socket/messages/Orderbook"}
      - {$ref: "#/channels/socket/messages/Level3"}
      - {$ref: "#/channels/socket/messages/Level3Complete"}
      - {$ref: "#/channels/socket/messages/Trades"}
      - {$ref: "#/channels/socket/messages/Ticker"}
      - {$ref: "#/channels/socket/messages/Candles"}
      - {$ref: "#/channels/socket/messages/Account"}
      - {$ref: "#/channels/socket/messages/Warning"}
      - {$ref: "#/channels/socket/messages/Response"}
      - {$ref: "#/channels/socket/messages/Error"}

components:
  messages:
    Subscription:
      summary: Subscribe to channels, or unsubscribe. Subscribing again replaces the subscription
      payload:
        schemaFormat: &openapi application/vnd.oai.openapi;version=3.0.0
        schema:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [subscribe, unsubscribe]}
            id: &id {oneOf: [{type: string}, {type: integer}], description: "Yours: each response and error to the message has the same"}
            channel: {type: string}
            channels: {type: array, items: {type: string}}
            symbol: {type: string}
            symbols: {type: array, maxItems: 1000, items: {type: string}}
            depth: {type: integer, minimum: 1, maximum: 1000, default: 20}
            encoding: {type: string, enum: [json, sbe], default: json, description: "sbe: orderbook, level3, level3_complete, trades and ticker come as binary messages of public-data.xml"}
            interval: {$ref: "./openapi.yaml#/components/schemas/Interval"}
            account: {type: string, description: "Development mode only: a test account"}
            from_sequence: {type: integer, format: int64, description: "Resume the account channel with the messages of this event"}
    Ping:
      summary: Ask for a pong, or for a heartbeat
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [ping, heartbeat]}
            id: *id
            time: {type: string}
    Auth:
      summary: Authenticate, and optionally open a logical connection
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [auth]}
            id: *id
            api_key: {type: string}
            timestamp: {type: integer, format: int64, description: "Milliseconds since 1970"}
            signature: {type: string, description: "HMAC-SHA256 of timestamp, AUTH and the welcome's connection_id, each followed by a line feed"}
            account: {type: string, description: "Development mode only: a test account"}
            cancel_on_disconnect: {type: boolean}
            connection_id: {type: string, description: "Your number for the logical connection"}
            grace_ms: {type: integer, minimum: 0, maximum: 300000, default: 5000}
    Logout:
      summary: End the logical connection and cancel its orders
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [logout]}
            id: *id
    Place:
      summary: Place an order
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, order]
          properties:
            type: {type: string, enum: [place]}
            id: *id
            account: {type: string, description: "Development mode only: a test account"}
            idempotency_key: &idempotencyKey {type: string, maxLength: 64, description: "A repeated message with the same key is executed only once if it is sent within 14 s"}
            timestamp: &timestamp {type: integer, format: int64, description: "When the message was sent, in milliseconds since 1970. An order expires 10 s later. A cancel spares the orders of other connections that were accepted more than 40 s later. Send it only if welcome has timestamp_window_ms"}
            order: {$ref: "./openapi.yaml#/components/schemas/NewOrder"}
    PlaceOco:
      summary: Place two orders of which one cancels the other
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, order]
          properties:
            type: {type: string, enum: [place_oco]}
            id: *id
            account: {type: string, description: "Development mode only: a test account"}
            idempotency_key: *idempotencyKey
            timestamp: *timestamp
            order: {$ref: "./openapi.yaml#/paths/~1api~1v1~1orders~1oco/post/requestBody/content/application~1json/schema"}
    Amend:
      summary: Amend the order with this order_id or client_order_id
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [amend]}
            id: *id
            account: {type: string, description: "Development mode only: a test account"}
            idempotency_key: *idempotencyKey
            timestamp: *timestamp
            order_id: {type: string}
            client_order_id: {type: string}
            price: {$ref: "./openapi.yaml#/components/schemas/Amount"}
            quantity: {$ref: "./openapi.yaml#/components/schemas/Amount"}
            stop_price: {$ref: "./openapi.yaml#/components/schemas/Amount"}
    Cancel:
      summary: Cancel the order with this order_id or client_order_id
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [cancel]}
            id: *id
            account: {type: string, description: "Development mode only: a test account"}
            idempotency_key: *idempotencyKey
            timestamp: *timestamp
            order_id: {type: string}
            client_order_id: {type: string}
            symbol: {type: string}
    CancelAll:
      summary: Cancel all orders that match
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [cancel_all]}
            id: *id
            account: {type: string, description: "Development mode only: a test account"}
            idempotency_key: *idempotencyKey
            timestamp: *timestamp
            symbol: {type: string}
            side: {$ref: "./openapi.yaml#/components/schemas/Side"}
            firm: {type: boolean, description: "For a master account: include all sub-accounts"}
    SetMakerProtection:
      summary: Set market-maker protection in a symbol, which also ends a freeze
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, symbol, quantity]
          properties:
            type: {type: string, enum: [set_maker_protection]}
            id: *id
            account: {type: string, description: "Development mode only: a test account"}
            idempotency_key: *idempotencyKey
            timestamp: *timestamp
            symbol: {type: string}
            quantity: {$ref: "./openapi.yaml#/components/schemas/Amount"}
            window_ms: {$ref: "./openapi.yaml#/components/schemas/NewMakerProtection/properties/window_ms"}
            freeze_ms: {$ref: "./openapi.yaml#/components/schemas/NewMakerProtection/properties/freeze_ms"}
    Quote:
      summary: Replace all your quotes in a symbol
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, symbol, bids, asks]
          properties:
            type: {type: string, enum: [quote]}
            id: *id
            account: {type: string, description: "Development mode only: a test account"}
            idempotency_key: *idempotencyKey
            timestamp: *timestamp
            symbol: {type: string}
            bids: {$ref: "./openapi.yaml#/components/schemas/Levels"}
            asks: {$ref: "./openapi.yaml#/components/schemas/Levels"}
            post_only: {type: boolean}
            self_trade_prevention: {$ref: "./openapi.yaml#/components/schemas/SelfTradePrevention"}
            report_levels: {type: boolean, description: "Report the result and order id of each level"}
            skip_crossing: {type: boolean, description: "Skip levels that would trade, and withdraw the old quotes even if the new ones are refused"}
    Batch:
      summary: Place, amend and cancel up to 64 orders
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, orders]
          properties:
            type: {type: string, enum: [batch]}
            id: *id
            account: {type: string, description: "Development mode only: a test account"}
            idempotency_key: *idempotencyKey
            timestamp: *timestamp
            orders: {type: array, items: {$ref: "./openapi.yaml#/components/schemas/BatchEntry"}}
    Welcome:
      summary: The first message of each connection
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, symbols, channels, connection_id, heartbeat_seconds, development_mode, version, time]
          properties:
            type: {type: string, enum: [welcome]}
            symbols: {type: array, items: {type: string}}
            channels: {type: array, items: {type: string}}
            connection_id: {type: string, description: "What the signature of auth covers"}
            heartbeat_seconds: {type: number}
            timestamp_window_ms: {type: integer, description: "How long an order is valid after its timestamp"}
            development_mode: {type: boolean}
            simulated_traders: {type: boolean, description: Present only on a development exchange with simulated traders}
            version: {type: string}
            time: {type: string, format: date-time}
    Heartbeat:
      summary: Every 15 s, and in response to a ping
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, time]
          properties:
            type: {type: string, enum: [heartbeat, pong]}
            id: *id
            warning: {type: string, description: "In the periodic heartbeat, while the gateway is behind the cluster or has lost it"}
            time: {type: string, format: date-time}
            stale: {$ref: "./openapi.yaml#/components/schemas/Stale"}
    Symbols:
      summary: A market is new, or its listing, terms or rules have changed
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, symbols, changed]
          properties:
            type: {type: string, enum: [symbols]}
            symbols: {type: array, items: {type: string}, description: All markets that are not delisted}
            changed: {type: array, items: {$ref: "./openapi.yaml#/components/schemas/Symbol"}}
    Subscribed:
      summary: One for each channel and symbol
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, channel]
          properties:
            type: {type: string, enum: [subscribed, unsubscribed]}
            id: *id
            channel: {type: string}
            symbol: {type: string}
            depth: {type: integer}
            interval: {$ref: "./openapi.yaml#/components/schemas/Interval"}
            account: {type: string}
            resumed: {type: boolean}
    Authenticated:
      summary: The response to auth
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, account]
          properties:
            type: {type: string, enum: [authenticated]}
            id: *id
            account: {type: string}
            cancel_on_disconnect: {type: boolean}
            connection_id: {type: string}
            grace_ms: {type: integer}
            resumed: {type: boolean}
    LoggedOut:
      summary: The response to logout
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [logged_out]}
            id: *id
            connection_id: {type: string}
    Orderbook:
      summary: All levels in a snapshot; in an update those that changed, where quantity 0 removes the price
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          allOf: [{$ref: "./openapi.yaml#/components/schemas/OrderBook"}]
          required: [type, channel, snapshot, checksum]
          properties:
            type: {type: string, enum: [orderbook]}
            channel: {type: string, enum: [orderbook]}
            snapshot: {type: boolean}
            previous_sequence: {type: integer, format: int64, description: "In updates. If it is not your sequence, subscribe again"}
            checksum: {type: integer, format: int64, description: "CRC-32 of the best 100 levels of each side"}
    Level3:
      summary: The best 1,000 orders of each side as [price, quantity, public id]; in an update those that changed, where quantity 0 removes the order
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          allOf: [{$ref: "./openapi.yaml#/components/schemas/OrderBook"}]
          required: [type, channel, snapshot, checksum]
          properties:
            type: {type: string, enum: [level3]}
            channel: {type: string, enum: [level3]}
            snapshot: {type: boolean}
            previous_sequence: {type: integer, format: int64, description: "In updates. If it is not your sequence, subscribe again"}
            checksum: {type: integer, format: int64, description: "Sum of the CRC-32 of all orders, as /docs/market-data defines it"}
    Level3Complete:
      summary: Every event of every order in the book; a snapshot adds all orders, in pages
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, channel, snapshot, partial, sequence, checksum, symbol, events, status]
          properties:
            type: {type: string, enum: [level3_complete]}
            channel: {type: string, enum: [level3_complete]}
            snapshot: {type: boolean, description: Empty your book before you apply the events}
            partial: {type: boolean, description: The snapshot continues in the next message}
            previous_sequence: {type: integer, format: int64, description: "Unless snapshot is true. If it is not your sequence, subscribe again"}
            sequence: {type: integer, format: int64}
            checksum: {type: integer, format: int64, description: "Sum of the CRC-32 of all orders, as /docs/market-data defines it"}
            symbol: {type: string}
            events:
              type: array
              items:
                type: object
                required: [event, id, side, price, quantity, sequence, time]
                properties:
                  event: {type: string, enum: [add, change, trade, remove]}
                  id: {type: string, description: The public id of the resting order}
                  side: {type: string, enum: [buy, sell]}
                  price: {type: string}
                  quantity: {type: string, description: "Displayed after the event; 0 removes the order"}
                  trade_id: {type: string}
                  trade_price: {type: string}
                  trade_quantity: {type: string}
                  sequence: {type: integer, format: int64}
                  time: {type: string}
            status: {type: string}
            time: {type: string, nullable: true}
    Trades:
      summary: Trades, oldest first; a snapshot has the latest 50
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, channel, snapshot, symbol, sequence, trades]
          properties:
            type: {type: string, enum: [trades]}
            channel: {type: string, enum: [trades]}
            snapshot: {type: boolean}
            symbol: {type: string}
            sequence: {type: integer, format: int64}
            trades: {type: array, items: {$ref: "./openapi.yaml#/components/schemas/Trade"}}
            missing_after: {type: integer, format: int64, description: "Trades after this sequence may be missing here"}
    Ticker:
      summary: The whole ticker
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          allOf: [{$ref: "./openapi.yaml#/components/schemas/Ticker"}]
          required: [type, channel, snapshot]
          properties:
            type: {type: string, enum: [ticker]}
            channel: {type: string, enum: [ticker]}
            snapshot: {type: boolean}
    Candles:
      summary: The candles that changed; a snapshot has the last 100
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, channel, snapshot, symbol, interval, candles]
          properties:
            type: {type: string, enum: [candles]}
            channel: {type: string, enum: [candles]}
            snapshot: {type: boolean}
            symbol: {type: string}
            interval: {$ref: "./openapi.yaml#/components/schemas/Interval"}
            candles: {type: array, items: {$ref: "./openapi.yaml#/components/schemas/Candle"}}
    Account:
      summary: A snapshot of your account, or one event with the field that it names
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, channel, snapshot, account, sequence]
          oneOf:
            - required: [time, balances, orders, withdrawals]
            - required: [event, order]
            - required: [event, fill]
            - required: [event, balance]
            - required: [event, deposit]
            - required: [event, withdrawal]
            - required: [event, status, limits]
            - required: [event, dead_man_timer]
            - required: [event, connection]
            - required: [event, transfer]
            - required: [event, maker_protection]
          properties:
            type: {type: string, enum: [account]}
            channel: {type: string, enum: [account]}
            snapshot: {type: boolean}
            account: {type: string}
            sequence: {type: integer, format: int64}
            time: {type: string, format: date-time, nullable: true}
            balances: {type: array, items: {$ref: "./openapi.yaml#/components/schemas/Balance"}}
            orders: {type: array, items: {$ref: "./openapi.yaml#/components/schemas/Order"}}
            more_orders: {type: integer, description: "So many open orders follow the snapshot as events"}
            withdrawals: {type: array, items: {$ref: "./openapi.yaml#/components/schemas/Withdrawal"}}
            warning: {$ref: "./openapi.yaml#/components/schemas/Warning"}
            event: {type: string, enum: [order, fill, balance, deposit, withdrawal, account_status, dead_man_timer, connection, transfer, maker_protection]}
            order: {$ref: "./openapi.yaml#/components/schemas/Order"}
            fill:
              type: object
              allOf: [{$ref: "./openapi.yaml#/components/schemas/Fill"}]
              required: [order_id, symbol, side]
              properties: {order_id: {type: string}, symbol: {type: string}, side: {$ref: "./openapi.yaml#/components/schemas/Side"}}
            balance: {$ref: "./openapi.yaml#/components/schemas/Balance"}
            deposit:
              type: object
              required: [deposit_id, transaction_id, asset, amount, status, credited_at]
              properties:
                deposit_id: {type: string}
                transaction_id: {type: string, description: "The same as deposit_id"}
                reference: {type: string, description: "The payment's reference, if an operator has booked it"}
                label: {type: string, description: "What kind of payment it is, if it was imported"}
                asset: {type: string}
                amount: {type: string}
                status: {type: string, enum: [credited]}
                credited_at: {type: string, format: date-time}
            withdrawal: {$ref: "./openapi.yaml#/components/schemas/Withdrawal"}
            transfer:
              type: object
              required: [transfer_id, asset, amount]
              properties:
                transfer_id: {type: string}
                asset: {type: string}
                amount: {type: string, description: Negative if it left the account}
            maker_protection: {$ref: "./openapi.yaml#/components/schemas/MakerProtection"}
            maker_protections: {type: array, items: {$ref: "./openapi.yaml#/components/schemas/MakerProtection"}}
            status: {type: string, enum: [active, blocked, closed]}
            limits: {$ref: "./openapi.yaml#/components/schemas/Limits"}
            dead_man_timer: {$ref: "./openapi.yaml#/components/schemas/Risk/properties/dead_man_timer"}
            connection: {$ref: "./openapi.yaml#/components/schemas/Risk/properties/connections/items"}
    Warning:
      summary: Messages of the account are late; null when they no longer are
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, channel, account, warning]
          properties:
            type: {type: string, enum: [warning]}
            channel: {type: string, enum: [account]}
            account: {type: string}
            warning: {type: string, nullable: true}
    Response:
      summary: The outcome of a message about orders, as REST has it
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, status, result]
          properties:
            type: {type: string, enum: [response]}
            id: *id
            status: {type: integer, description: "HTTP status"}
            replayed: {type: boolean}
            result:
              anyOf:
                - {$ref: "./openapi.yaml#/components/schemas/Order"}
                - {$ref: "./openapi.yaml#/components/schemas/OrderPair"}
                - {$ref: "./openapi.yaml#/components/schemas/CancelledMany"}
                - {$ref: "./openapi.yaml#/components/schemas/BatchResults"}
                - {$ref: "./openapi.yaml#/components/schemas/MakerProtection"}
                - {$ref: "./openapi.yaml#/components/schemas/Quotes"}
    Error:
      summary: Programs should go by the code
      payload:
        schemaFormat: *openapi
        schema:
          type: object
          required: [type, code, message]
          properties:
            type: {type: string, enum: [error]}
            id: *id
            code: {type: string}
            message: {type: string}
            retry_after: {type: integer, description: "Seconds"}
            client_order_id: {type: string}
            cancelled_orders: {type: integer, format: int64, description: "With spared_orders: the older orders that cancel_all has ended"}
            spared_orders: {type: integer, format: int64, description: "With STALE_TIMESTAMP: the orders that a late cancel_all has left open"}
            sequence: {type: integer, format: int64, description: "With spared_orders: the sequence of cancel_all"}
