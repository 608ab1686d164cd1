import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Browser, launch, type Page } from "puppeteer-core";
import { fail, UserError } from "../cli/shared/errors";
import { readFileIfExists } from "../cli/shared/files";
import { commandFile, packageRoot } from "../cli/shared/paths";
import { rehearsalPaths } from "../cli/rehearsal/shared/paths";
import { projectOfShop } from "../cli/rehearsal/shop-project";
import { findOnPath } from "../cli/rehearsal/toolchain/command";

// `make pictures`: screenshots of the report of `assess` and of the running shop, for the manual.

const folder = join(packageRoot, "docs/pictures");
const height = 900;
/** Wide enough for the cart to stand beside the products. */
const pageWidth = 820;

function startChromium(): Promise<Browser> {
  const executablePath = findOnPath("chromium");
  if (executablePath === undefined) throw new UserError("chromium is not on PATH. On Debian: apt-get install chromium");
  // Chromium's sandbox doesn't start as root.
  const asRoot = process.getuid?.() === 0 ? ["--no-sandbox"] : [];
  return launch({
    executablePath,
    args: ["--disable-background-networking", "--hide-scrollbars", ...asRoot],
  });
}

async function open(browser: Browser, url: string, width = pageWidth): Promise<Page> {
  const page = await browser.newPage();
  await page.setViewport({ width, height });
  await page.goto(url);
  return page;
}

async function until(page: Page, selector: string, text: string): Promise<void> {
  await page.waitForSelector(`${selector} ::-p-text(${JSON.stringify(text)})`, { timeout: 60_000 });
}

async function save(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: `${join(folder, name)}.png` });
  console.log(`docs/pictures/${name}.png`);
}

async function pictureOfReport(browser: Browser): Promise<void> {
  const out = mkdtempSync(join(tmpdir(), "omega-pictures-"));
  try {
    const load = join(out, "load.yaml");
    writeFileSync(load, "load: { requestsPerSecond: 100, databaseGigabytes: 5 }\n");
    const argv = ["assess", "--stack", "dev", "--load", load, "--out", out];
    execFileSync(process.execPath, [commandFile, ...argv], { cwd: packageRoot });
    await save(await open(browser, pathToFileURL(join(out, "dev.html")).href, 1100), "assess");
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

/** Orders a kettle, and shows the customer's page beside the page with the order's events and trace. */
async function pictureOfShop(browser: Browser, address: string): Promise<void> {
  const shop = await open(browser, address);
  await shop.locator('button[aria-label="Add Kettle to the cart"]').click();
  await shop.locator("#order").click();
  await until(shop, "#orders", "On its way to you");
  const left = await shop.screenshot({ encoding: "base64" });

  const platform = await open(browser, `${address}/platform/`);
  await until(platform, "#way", "dispatched");
  await until(platform, "#trace", "shipping");
  const right = await platform.screenshot({ encoding: "base64" });

  const both = await open(browser, "about:blank", 2 * pageWidth);
  const images = [left, right].map((png) => `<img src="data:image/png;base64,${png}" style="outline: 1px solid gray">`);
  await both.setContent(`<body style="margin: 0; display: flex">${images.join("")}</body>`);
  await save(both, "shop");
}

/** @param given the shop's address. Default: that of `make shop` in this clone */
async function takePictures(given: string | undefined): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const browser = await startChromium();
  try {
    await pictureOfReport(browser);
    const address = given ?? readFileIfExists(join(projectOfShop(rehearsalPaths()), "address"));
    if (address === undefined) throw new UserError("The shop's picture needs a running shop: make shop pictures");
    await pictureOfShop(browser, address);
  } finally {
    await browser.close();
  }
}

takePictures(process.argv[2]).catch(fail);
