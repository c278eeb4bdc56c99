// One HTTP request and its response.
import { ExchangeError } from "./errors.ts";
import type { Response } from "./request.ts";
import { following } from "./signals.ts";

const NEVER_CONNECTED = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$|CERT/;

/** Returns the response's JSON or text. The timeout limits each silence, so a steady download may take any time. */
export async function transmit(url: string, path: string, init: RequestInit, timeoutMs: number): Promise<Response> {
  const attempt = following(init.signal ?? undefined);
  const silence = setTimeout(() => attempt.abort(new Error(`nothing came for ${timeoutMs} ms`)), timeoutMs);
  let response: globalThis.Response;
  let content: Response;
  try {
    // A redirect would take the signed request elsewhere.
    response = await fetch(url + path, { ...init, signal: attempt.signal, redirect: "manual" });
    silence.refresh();
    const chunks: Uint8Array[] = [];
    for await (const chunk of (response.body ?? []) as AsyncIterable<Uint8Array>) {
      chunks.push(chunk);
      silence.refresh();
    }
    const text = new TextDecoder().decode(Buffer.concat(chunks));
    content = response.headers.get("Content-Type")?.includes("json") ? JSON.parse(text) : text;
  } catch (failure) {
    const { code = "", message } = Object((failure as Error)?.cause ?? failure) as NodeJS.ErrnoException;
    throw new ExchangeError("UNREACHABLE", `no response from ${url}: ${message || code || failure}`, NEVER_CONNECTED.test(code) ? 0 : 504);
  } finally {
    clearTimeout(silence);
    attempt.abort();
  }
  if (response.ok || (path === "/health" && content.status)) return content;
  // A retry would only repeat this outcome. Request.result throws it, unless a new cancel ends the rest.
  if (content.error?.spared_orders) return content.error;
  const error = new ExchangeError(
    content.error?.code ?? `HTTP_${response.status}`,
    content.error?.message ?? `${url} did not answer as an exchange does`,
    response.status,
    response.headers.get("X-Request-Id") ?? undefined,
  );
  error.retryAfterMs = Number(response.headers.get("Retry-After")) * 1000 || 0;
  throw error;
}
