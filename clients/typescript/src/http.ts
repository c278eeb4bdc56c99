// One HTTP request and its response. Node.js's global agents keep the connections, and never send a request again.
import { type ClientRequest, type IncomingMessage, request as requestHttp, type RequestOptions } from "node:http";
import { request as requestHttps } from "node:https";
import type { TLSSocket } from "node:tls";
import { urlToHttpOptions } from "node:url";
import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { ExchangeError } from "./errors.ts";
import type { Response } from "./request.ts";

const NEVER_CONNECTED = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN)$/;
const NOT_IN_URLS = /[^!-~]+/g;

const decompress = promisify(gunzip);
const decoder = new TextDecoder();

export interface Message {
  method: string;
  path: string;
  /** The names are in lower case. */
  headers: Record<string, string>;
  body?: string;
}

/** An exchange's address, which is parsed only once. */
export interface Address extends Pick<RequestOptions, "hostname" | "port"> {
  url: string;
  /** The path that comes before each request's own. */
  prefix: string;
}

export function addressOf(url: string): Address {
  const parsed = new URL(url);
  const { hostname, port } = urlToHttpOptions(parsed);
  return { url, hostname, port, prefix: parsed.pathname.replace(/\/$/, "") };
}

/** Returns the response's JSON or text. The timeout limits each silence, so a steady download may take any time. */
export async function transmit(address: Address, message: Message, signal: AbortSignal, timeoutMs: number): Promise<Response> {
  const { url } = address;
  const [{ statusCode: status = 0, headers }, bytes] = await roundTrip(address, message, signal, timeoutMs);
  let content: Response;
  try {
    const text = decoder.decode(headers["content-encoding"] === "gzip" ? await decompress(bytes) : bytes);
    content = headers["content-type"]?.includes("json") ? JSON.parse(text) : text;
  } catch (failure) {
    throw unreachable(url, failure, true);
  }
  if (status < 300 || (message.path === "/health" && content.status)) return content;
  // A retry would only repeat this outcome. Request.result throws it, unless a new cancel ends the rest.
  if (content.error?.spared_orders) return content.error;
  const error = new ExchangeError(
    content.error?.code ?? `HTTP_${status}`,
    content.error?.message ?? `${url} did not answer as an exchange does`,
    status,
    headers["x-request-id"]?.toString(),
  );
  error.retryAfterMs = Number(headers["retry-after"]) * 1000 || 0;
  throw error;
}

/** Follows no redirect, which would take the signed request elsewhere. */
function roundTrip(address: Address, message: Message, signal: AbortSignal, timeoutMs: number): Promise<[IncomingMessage, Buffer]> {
  const { url, hostname, port, prefix } = address;
  const { method, headers, body } = message;
  const path = prefix + message.path.replace(NOT_IN_URLS, encodeURI);
  return new Promise((resolve, reject) => {
    if (signal.aborted) throw unreachable(url, signal.reason, false);
    const send = url.startsWith("https:") ? requestHttps : requestHttp;
    const request = send({ hostname, port, method, path, headers });
    request.setHeader("accept-encoding", "gzip");
    // Some firewalls refuse a request without a user agent.
    if (!headers["user-agent"]) request.setHeader("user-agent", "node");
    // Without it, the body of a DELETE would be sent with no length.
    if (body) request.setHeader("content-length", Buffer.byteLength(body));

    const release = () => {
      clearTimeout(silence);
      signal.removeEventListener("abort", abort);
    };
    const fail = (failure: unknown, mayHaveArrived: boolean) => {
      release();
      reject(unreachable(url, failure, mayHaveArrived));
      request.destroy();
    };
    const giveUp = (reason: unknown) => fail(reason, !request.socket?.connecting);
    const abort = () => giveUp(signal.reason);
    const silence = setTimeout(() => giveUp(new Error(`nothing came for ${timeoutMs} ms`)), timeoutMs);
    signal.addEventListener("abort", abort);

    request.on("error", (error: NodeJS.ErrnoException) => fail(error, !neverConnected(request, error)));
    request.on("response", (response) => {
      const chunks: Buffer[] = [];
      silence.refresh();
      response.on("data", (chunk: Buffer) => {
        chunks.push(chunk);
        silence.refresh();
      });
      response.on("error", (error) => fail(error, true));
      response.on("end", () => {
        release();
        resolve([response, Buffer.concat(chunks)]);
      });
    });
    request.end(body);
  });
}

function neverConnected(request: ClientRequest, { code = "" }: NodeJS.ErrnoException): boolean {
  // Node.js names a refused certificate by one of dozens of codes, and keeps that code on the socket.
  const refusal: unknown = (request.socket as TLSSocket | null)?.authorizationError;
  return NEVER_CONNECTED.test(code) || code === refusal;
}

function unreachable(url: string, failure: unknown, mayHaveArrived: boolean): ExchangeError {
  const { code, message } = Object(failure) as NodeJS.ErrnoException;
  return new ExchangeError("UNREACHABLE", `no response from ${url}: ${message || code || failure}`, mayHaveArrived ? 504 : 0);
}
