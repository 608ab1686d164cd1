import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../../cli/shared/paths";
import { django, miniflux, site } from "./journeys";
import { ada, issuer } from "./programs";
import type { Visitor } from "./visitor";

export interface Difference {
  situation: string;
  directly: string;
  throughPlatform: string;
}

/** The rows of the manual's table. */
export function documentedDifferences(): Difference[] {
  const page = readFileSync(join(projectRoot, "docs/reference/requests.md"), "utf8");
  const section = page.split("\n## ").find((text) => text.startsWith("What a visitor can notice")) ?? "";
  const [_head, _rule, ...rows] = section.split("\n").filter((line) => line.startsWith("|"));
  return rows.map((row) => {
    const [, situation = "", directly = "", throughPlatform = ""] = row.split("|").map((cell) => cell.trim());
    return { situation, directly, throughPlatform };
  });
}

/** The status that a script on the same host gets. */
async function statusOf(visitor: Visitor, url: string, options: RequestInit = {}): Promise<string> {
  await visitor.open(new URL(url).origin);
  return visitor.page.evaluate(async (target, init) => String((await fetch(target, init)).status), url, options);
}

/** For each row of that table: brings its situation about, and returns the result in the table's words. */
export const probes: Record<string, (visitor: Visitor) => Promise<string>> = {
  // The route has a low limit, because workerd may close the connection while Chromium still sends a large body.
  "a body is over `maxBodyBytes`, if that is set": (visitor) => {
    const body = JSON.stringify({ ...ada, padding: "x".repeat(4096) });
    return statusOf(visitor, `${django}/token/`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body,
    });
  },

  "a path has `%2F`": (visitor) => statusOf(visitor, `${site}/authors/AC%2FDC`),

  "a token without `sub` is sent to a protected route": (visitor) => {
    const authorization = `Bearer ${issuer.sign({ aud: "books", sub: undefined })}`;
    return statusOf(visitor, `${django}/api/count/`, { headers: { authorization } });
  },

  "an expired token is sent to a public route": (visitor) => {
    const authorization = `Bearer ${issuer.sign({ aud: "books", exp: 1 })}`;
    return statusOf(visitor, `${django}/count/`, { headers: { authorization } });
  },

  "Basic credentials are sent to a stack with `forwardsToken`": (visitor) => {
    const authorization = `Basic ${btoa(`${ada.username}:${ada.password}`)}`;
    return statusOf(visitor, `${miniflux}/v1/me`, { headers: { authorization } });
  },

  "another host shows a page in a frame": async (visitor) => {
    await visitor.open(`${django}/about/`);
    await visitor.page.setContent(`<iframe src="${site}/"></iframe>`);
    const [frame] = visitor.page.mainFrame().childFrames();
    return (await frame?.title()) === "Bookshelf" ? "shown" : "blocked";
  },

  "a script has the wrong content type": async (visitor) => {
    await visitor.open(site);
    await visitor.page.setContent(`<title>blocked</title><script src="/script.txt"></script>`);
    return visitor.page.title();
  },

  "a page on a cached route reads a header without `Vary`": async (visitor) => {
    const text = await visitor.open(`${django}/browser/`);
    return text.includes("Chrome") ? "gets it" : "doesn't get it";
  },
};
