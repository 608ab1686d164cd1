import { join } from "node:path";
import { type Browser, launch } from "puppeteer-core";
import { provideTools } from "./tools";

/** Headless, with a temporary profile that is removed when the browser closes. */
export async function startChromium(flags: readonly string[] = []): Promise<Browser> {
  const { chromium } = await provideTools(["chromium"]);
  return launch({
    executablePath: join(chromium, "chromium"),
    env: { ...process.env, LD_LIBRARY_PATH: join(chromium, "lib") },
    headless: "shell",
    args: ["--no-sandbox", "--no-zygote", "--disable-gpu", "--disable-dev-shm-usage", ...flags],
  });
}
