const origin = "https://app.books.example";

async function read(response) {
  const text = await response.text();
  if (!response.ok) throw new Error(`Refused with ${response.status}`);
  return JSON.parse(text);
}

function postJson(path, value) {
  const headers = { "content-type": "application/json" };
  return fetch(origin + path, { method: "POST", headers, body: JSON.stringify(value) }).then(read);
}

function fetchWithToken(path, options) {
  const headers = localStorage.access ? { authorization: `Bearer ${localStorage.access}` } : {};
  return fetch(origin + path, { ...options, headers });
}

/** Renews the token after a 401. A script sees that status only if the answer has the headers of CORS. */
async function call(path, options) {
  const response = await fetchWithToken(path, options);
  if (response.status !== 401 || !localStorage.refresh) return read(response);
  await response.text();
  const { access } = await postJson("/token/refresh/", { refresh: localStorage.refresh });
  localStorage.access = access;
  return read(await fetchWithToken(path, options));
}

export async function signIn(form) {
  Object.assign(localStorage, await postJson("/token/", Object.fromEntries(form)));
  return "Signed in";
}

export async function addBook(form) {
  const book = await call("/api/books/", { method: "POST", body: form });
  return `Added ${book.summary} at ${book.manuscript}`;
}

/** Django redirects to the path with a slash. */
export async function listBooks() {
  const books = await call("/api/books");
  return `The last book is ${books.at(-1).title}`;
}

export async function countBooks() {
  const { books } = await read(await fetch(`${origin}/count/`));
  return `Number of books: ${books}`;
}

export async function signOut() {
  await postJson("/token/revoke/", { refresh: localStorage.refresh });
  localStorage.clear();
  return "Signed out";
}
