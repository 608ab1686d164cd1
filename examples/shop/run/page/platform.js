const find = (id) => document.getElementById(id);

function element(name, text, properties = {}) {
  return Object.assign(document.createElement(name), { textContent: text, ...properties });
}

/** Kept from one look to the next, so that a button keeps the focus. */
const services = new Map();

function serviceItem(name) {
  const item = element("li", "");
  const pods = element("ul", "");
  const kill = element("button", "Kill a pod", { type: "button" });
  kill.setAttribute("aria-label", `Kill a pod of ${name}`);
  kill.addEventListener("click", () => fetch(`/platform/services/${name}/kill`, { method: "POST" }));
  item.append(element("strong", name), pods, kill);
  find("services").append(item);
  return { item, pods };
}

function showService({ name, pods: now }) {
  if (!services.has(name)) services.set(name, serviceItem(name));
  const { item, pods } = services.get(name);
  pods.replaceChildren(
    ...now.map(({ name: pod, status, restarts }) => {
      // Without the names of its service and its ReplicaSet.
      const text = `${pod.split("-").at(-1)}: ${status}${restarts === 0 ? "" : `, restarted ${restarts}×`}`;
      return element("li", text, { className: status, title: pod });
    }),
  );
  item.className = now.every(({ status }) => status === "ready") ? "ready" : "";
}

function showOrder({ id, correlationId, events, spans }) {
  find("order").textContent = `Order ${id}. Its events and its trace have the correlation id ${correlationId}.`;
  find("details").hidden = false;
  find("way").replaceChildren(
    ...events.map(({ at, type, source, topic, error }) => {
      const item = element("li", "", { className: error === undefined ? "" : "failed" });
      const seconds = ((at - events[0].at) / 1000).toFixed(1);
      const from = error === undefined ? `by ${source}` : `failed, now in ${topic}`;
      item.append(element("strong", type), element("span", `${from}, ${seconds} s`));
      return item;
    }),
  );
  const start = Math.min(...spans.map((span) => span.start));
  const length = Math.max(1, Math.max(...spans.map((span) => span.end)) - start);
  find("trace").replaceChildren(
    ...spans.map((span) => {
      const item = element("li", "");
      const bar = element("div", "", { className: span.hasFailed ? "bar failed" : "bar" });
      bar.style.marginLeft = `${(99 * (span.start - start)) / length}%`;
      bar.style.width = `${(100 * (span.end - span.start)) / length}%`;
      const track = element("div", "", { className: "track" });
      track.append(bar);
      const time = element("span", `${(span.end - span.start).toFixed(1)} ms`, { className: "time" });
      const [service] = span.service.split(".");
      const name = element("span", `${service}: ${span.name.replace(` ${service}`, "")}`, { className: "name" });
      item.append(name, track, time);
      return item;
    }),
  );
}

function showEvents(events) {
  find("events").replaceChildren(
    ...events.reverse().map(({ at, type, source, topic, key, error }) => {
      const row = element("tr", "", { className: error === undefined ? "" : "failed" });
      const time = new Date(at).toISOString().slice(11, 23);
      const about = error === undefined ? key : `${key}: ${error}`;
      row.append(...[time, type, source, topic, about].map((text) => element("td", text)));
      return row;
    }),
  );
}

async function look() {
  try {
    const { services: all, events, order } = await (await fetch("/platform/state")).json();
    all.forEach(showService);
    if (order !== undefined) showOrder(order);
    showEvents(events);
  } catch {
    find("order").textContent = "The shop has ended: make shop starts it again.";
  }
  setTimeout(look, 1000);
}

void look();
