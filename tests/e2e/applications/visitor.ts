import { createHash, createPublicKey } from "node:crypto";
import type { Browser, Cookie, HTTPResponse, Page } from "puppeteer-core";
import type { Certificate } from "../../../cli/rehearsal/shared/certificates";
import { startChromium } from "../../harness/chromium";
import { hosts, type Ports, serviceNames } from "./programs";

/** A browser that finds the three hosts at these ports, and no other host. */
export function startBrowser(ports: Ports, { key }: Certificate): Promise<Browser> {
  const rules = serviceNames.map((name) => `MAP ${hosts[name]} 127.0.0.1:${ports[name]}`);
  const publicKey = createPublicKey(key).export({ type: "spki", format: "der" });
  return startChromium([
    "--no-proxy-server",
    `--host-resolver-rules=${rules.join(",")},MAP * ~NOTFOUND`,
    // Chromium would cache nothing if it only ignored the certificate's errors.
    `--ignore-certificate-errors-spki-list=${createHash("sha256").update(publicKey).digest("base64")}`,
  ]);
}

/** What a visitor saw in one step. */
export interface Observation {
  url: string;
  text: string;
  /** Such as `200 GET https://…`, sorted. */
  statuses: string[];
  cookies: object[];
  consoleErrors: string[];
}

/** Values of a form's inputs by name. */
export type Fields = Record<string, string | { fileName: string; content: string }>;

/** One person, with cookies, storage and a browser cache of their own. */
export class Visitor {
  /** Whether the edge's cache had the last page. */
  gotCachedPage = false;
  private readonly statuses = new Set<string>();
  private readonly consoleErrors = new Set<string>();
  private previousCookies: Cookie[] = [];

  private constructor(readonly page: Page) {
    page.setDefaultTimeout(60_000);
    page.on("response", (response) => this.record(response));
    page.on("pageerror", (error) => {
      // Chromium sometimes gives up Miniflux's animation between two pages, also without the platform.
      if (!/Transition was (skipped|aborted)/.test(String(error))) this.consoleErrors.add(String(error));
    });
    page.on("console", (message) => {
      // HTTP/2 has no reason phrases.
      if (message.type() === "error") this.consoleErrors.add(message.text().replace(/(status of \d+) \(.*\)/, "$1"));
    });
  }

  static async of(browser: Browser): Promise<Visitor> {
    const context = await browser.createBrowserContext();
    return new Visitor(await context.newPage());
  }

  /** @returns the page's text */
  async open(url: string): Promise<string> {
    await this.page.goto(url);
    await this.settle();
    return this.text();
  }

  /** Submits a form that leads to another page. */
  async submit(form: string, fields: Fields = {}): Promise<void> {
    await Promise.all([this.page.waitForNavigation(), this.page.$eval(form, fillAndSubmit, fields)]);
    await this.settle();
  }

  /** Submits a form that a script handles. */
  async submitInPage(form: string, fields: Fields = {}): Promise<void> {
    await this.page.$eval(form, fillAndSubmit, fields);
    await this.page.waitForSelector("[aria-busy=false]");
    await this.settle();
  }

  /** What has happened since the last call. */
  async observe(): Promise<Observation> {
    return {
      url: this.page.url(),
      text: await this.text(),
      statuses: drain(this.statuses),
      cookies: await this.cookies(),
      consoleErrors: drain(this.consoleErrors),
    };
  }

  private record(response: HTTPResponse): void {
    const request = response.request();
    const [url] = request.url().split("#");
    this.statuses.add(`${response.status()} ${request.method()} ${url}`);
    if (!request.isNavigationRequest()) return;
    this.gotCachedPage = /memory|centre/.test(response.headers()["server-timing"] ?? "");
  }

  private settle(): Promise<void> {
    return this.page.waitForNetworkIdle({ idleTime: 300 });
  }

  private text(): Promise<string> {
    return this.page.$eval("body", (body) => (body.textContent ?? "").replaceAll(/\s+/g, " ").trim());
  }

  /** Values are random, so only their changes count. */
  private async cookies(): Promise<object[]> {
    const cookies = await this.page.browserContext().cookies();
    const knownValues = this.previousCookies.map(({ value }) => value);
    this.previousCookies = cookies;
    cookies.sort((one, other) => one.name.localeCompare(other.name));
    return cookies.map(({ name, value, domain, path, secure, httpOnly, sameSite, session }) => {
      const hasNewValue = !knownValues.includes(value);
      return { name, hasNewValue, domain, path, secure, httpOnly, sameSite, session };
    });
  }
}

function drain(lines: Set<string>): string[] {
  const sorted = [...lines].sort();
  lines.clear();
  return sorted;
}

/** Runs in the page. */
function fillAndSubmit(element: Element, fields: Fields): void {
  const form = element as HTMLFormElement;
  form.reset();
  for (const [name, value] of Object.entries(fields)) {
    const input = form.elements.namedItem(name) as HTMLInputElement;
    if (typeof value === "string") {
      input.value = value;
    } else {
      const chosen = new DataTransfer();
      chosen.items.add(new File([value.content], value.fileName));
      input.files = chosen.files;
    }
  }
  form.requestSubmit();
}
