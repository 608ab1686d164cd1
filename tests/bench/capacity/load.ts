import { spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import { host, type Site } from "../../e2e/capacity/site";
import { tlsPort } from "../../e2e/data-plane/gateway-fixture";
import { provideTools } from "../../harness/tools";

export interface Load {
  perSecond: number;
  seconds: number;
  /** That the service takes for each answer. */
  milliseconds: number;
  /** Default: `/`. */
  path?: string;
}

export interface Result {
  status: number;
  /** Milliseconds since 1970. */
  sentAt: number;
  milliseconds: number;
}

/** Vegeta sends requests at a fixed rate, whether or not earlier ones are answered. Each gateway gets an equal part. */
export async function send({ gateways }: Site, load: Load): Promise<Result[]> {
  const { vegeta } = await provideTools(["vegeta"]);
  const part = { ...load, perSecond: load.perSecond / gateways.length };
  const results = await Promise.all(gateways.map(({ address }) => sendTo(vegeta, address, part)));
  return results.flat();
}

async function sendTo(
  vegeta: string,
  address: string,
  { perSecond, seconds, milliseconds, path = "/" }: Load,
): Promise<Result[]> {
  const flags = [
    `-rate=${perSecond}`,
    `-duration=${seconds}s`,
    `-header=x-milliseconds: ${milliseconds}`,
    `-connect-to=${host}:443:${address}:${tlsPort}`,
    // Without its own cache it doesn't look the host up.
    "-dns-ttl=-1",
    "-insecure",
  ];
  // The empty environment names no HTTP proxy.
  const sender = spawn(vegeta, ["attack", ...flags], { env: {}, stdio: ["pipe", "pipe", "inherit"] });
  const encoder = spawn(vegeta, ["encode"], { stdio: [sender.stdout, "pipe", "inherit"] });
  sender.stdin.end(`GET https://${host}${path}\n`);
  const lines = (await text(encoder.stdout)).trim().split("\n");
  return lines.map((line) => {
    const { code, timestamp, latency } = JSON.parse(line) as { code: number; timestamp: string; latency: number };
    return { status: code, sentAt: Date.parse(timestamp), milliseconds: latency / 1e6 };
  });
}
