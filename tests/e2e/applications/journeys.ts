import { ada, hosts, issuer } from "./programs";
import type { Fields, Visitor } from "./visitor";

export interface Step {
  title: string;
  act: (visitor: Visitor) => Promise<unknown>;
  /** Text on the page afterwards. Without it, two equal failures would pass. */
  shows: string;
  /** A request that the step must make. */
  requests?: RegExp;
  /** The status that the application refuses the step with. No other step may cause a console error. */
  refusal?: number;
}

export const site = `https://${hosts.site}`;
export const django = `https://${hosts.django}`;
export const miniflux = `https://${hosts.miniflux}`;

const bookOf = (title: string, bytes: number): Fields => ({
  title,
  manuscript: { fileName: `${title}.txt`, content: "x".repeat(bytes) },
});

/** A stranger opens the page first, so that the edge has a copy if it may keep one. */
async function openCached(visitor: Visitor, url: string): Promise<void> {
  const context = await visitor.page.browser().createBrowserContext();
  const stranger = await context.newPage();
  await stranger.goto(url);
  await context.close();
  await visitor.open(url);
}

async function submitAt(visitor: Visitor, url: string, form: string, fields: Fields): Promise<void> {
  await visitor.open(url);
  await visitor.submit(form, fields);
}

/** Replaces the site's token by one with the same claims that expired an hour ago. */
async function expireToken({ page }: Visitor): Promise<void> {
  const token = await page.evaluate(() => localStorage.getItem("access") ?? "");
  const [, payload = ""] = token.split(".");
  const claims = JSON.parse(Buffer.from(payload, "base64url").toString()) as { iat: number };
  const expired = issuer.sign({ ...claims, iat: claims.iat - 7200, exp: claims.iat - 3600 });
  await page.evaluate((value) => localStorage.setItem("access", value), expired);
}

const throughDjango: Step[] = [
  {
    title: "load with all files",
    act: (visitor) => visitor.open(`${django}/admin/`),
    shows: "Username:",
    requests: /^200 GET .*\/static\/admin\/css\/login\.css/,
  },
  { title: "reload the form", act: (visitor) => visitor.open(visitor.page.url()), shows: "Username:" },
  { title: "sign in", act: (visitor) => visitor.submit("#login-form", ada), shows: "Welcome, ada" },
  {
    title: "open a cached page",
    act: (visitor) => openCached(visitor, `${django}/about/`),
    shows: "About the library",
  },
  {
    title: "open a cacheable page that reads the session",
    act: (visitor) => openCached(visitor, `${django}/`),
    shows: "Hello, ada",
  },
  {
    title: "open a cacheable page that starts sessions",
    act: (visitor) => openCached(visitor, `${django}/basket/`),
    shows: "Visit 1 of ada",
  },
  {
    title: "submit a form",
    act: (visitor) => submitAt(visitor, `${django}/admin/books/book/add/`, "#book_form", { title: "Émile & Co" }),
    shows: "“Émile & Co” was added successfully",
  },
  {
    title: "upload",
    act: (visitor) => submitAt(visitor, `${django}/admin/books/book/add/`, "#book_form", bookOf("Emma", 500_000)),
    shows: "“Emma, 500000 bytes” was added successfully",
  },
  {
    title: "follow a redirect",
    act: (visitor) => visitor.open(`${django}/admin/auth/user?q=grace&is_staff__exact=1`),
    shows: "1 result",
    requests: /^301 GET /,
  },
  {
    title: "open a missing page",
    act: (visitor) => visitor.open(`${django}/assets/missing`),
    shows: "The requested resource was not found",
    refusal: 404,
  },
  {
    title: "sign out",
    act: (visitor) => submitAt(visitor, `${django}/admin/`, "#logout-form", {}),
    shows: "Logged out",
  },
  { title: "stay signed out", act: (visitor) => visitor.open(`${django}/`), shows: "Hello, AnonymousUser" },
];

const subscriptions = {
  fileName: "feeds.opml",
  content: `<opml version="2.0"><body><outline text="New books" xmlUrl="${django}/feed/"/></body></opml>`,
};

const throughMiniflux: Step[] = [
  {
    title: "load with all files",
    act: (visitor) => visitor.open(`${miniflux}/unread`),
    shows: "Username",
    requests: /^200 GET .*\.js$/,
  },
  {
    title: "sign in",
    act: (visitor) => visitor.submit("[action='/login']", ada),
    shows: "There are no unread entries",
  },
  { title: "open a cached page", act: openStylesheet, shows: "font-family" },
  {
    title: "follow a redirect from the page that starts sessions",
    act: (visitor) => openCached(visitor, `${miniflux}/`),
    shows: "There are no unread entries",
    requests: /^30\d GET /,
  },
  {
    title: "submit a form",
    act: (visitor) => submitAt(visitor, `${miniflux}/category/create`, "[action='/category/save']", { title: "Café" }),
    shows: "Café",
  },
  {
    title: "upload",
    act: (visitor) => submitAt(visitor, `${miniflux}/import`, "[action='/upload']", { file: subscriptions }),
    shows: "New books",
  },
  { title: "sign out", act: (visitor) => visitor.submit("[action='/logout']"), shows: "Username" },
  { title: "stay signed out", act: (visitor) => visitor.open(`${miniflux}/feeds`), shows: "Username" },
];

/** Miniflux lets caches keep only its static files. The query gets the request past the browser's own copy. */
async function openStylesheet(visitor: Visitor): Promise<void> {
  const url = await visitor.page.$eval("link[rel=stylesheet]", (link) => link.href);
  await openCached(visitor, `${url}?again=1`);
}

const throughSite: Step[] = [
  {
    title: "load with all files",
    act: (visitor) => visitor.open(`${site}/`),
    shows: "Ready at /",
    requests: /^200 GET .*\/assets\/logo-.*\.svg/,
  },
  {
    title: "read from another host that answers CORS itself",
    act: (visitor) => visitor.submitInPage("#countBooks"),
    shows: "Number of books:",
  },
  {
    title: "mistype the password",
    act: (visitor) => visitor.submitInPage("#signIn", { ...ada, password: "mistyped" }),
    shows: "Refused with 401",
    refusal: 401,
  },
  { title: "sign in", act: (visitor) => visitor.submitInPage("#signIn", ada), shows: "Signed in" },
  { title: "open a cached page", act: (visitor) => openCached(visitor, `${site}/about/`), shows: "Ready at /about/" },
  {
    title: "submit a form",
    act: (visitor) => visitor.submitInPage("#addBook", { title: "Ulysses" }),
    shows: "Added Ulysses",
  },
  {
    title: "upload",
    act: (visitor) => visitor.submitInPage("#addBook", bookOf("Walden", 500_000)),
    shows: `Added Walden, 500000 bytes at ${django}/media/Walden.txt`,
  },
  {
    title: "follow a redirect",
    act: (visitor) => visitor.submitInPage("#listBooks"),
    shows: "The last book is Walden",
    requests: /^301 GET /,
  },
  {
    title: "renew an expired token",
    act: async (visitor) => {
      await expireToken(visitor);
      await visitor.submitInPage("#addBook", { title: "Dracula" });
    },
    shows: "Added Dracula",
    requests: /^200 POST .*\/token\/refresh\//,
    refusal: 401,
  },
  { title: "sign out", act: (visitor) => visitor.submitInPage("#signOut"), shows: "Signed out" },
  {
    title: "call without a token",
    act: (visitor) => visitor.submitInPage("#addBook", { title: "Ivanhoe" }),
    shows: "Refused with 401",
    refusal: 401,
  },
];

/** Each step goes on from the one before it. */
export const journeys: Record<string, Step[]> = {
  "Django's admin": throughDjango,
  Miniflux: throughMiniflux,
  "a site built by Vite": throughSite,
};
