import { type Check, parseAnswer } from "./json";
import type { System } from "./system";
import { variable } from "./variables";
import { Obstacle, retry } from "./wait";

/** The API server has understood a request, and said no. */
export class Rejection {
  constructor(
    readonly status: number,
    readonly message: string,
  ) {}
}

interface ApiObject {
  metadata?: { name?: string };
}

export interface PatchOperation {
  op: "replace" | "remove" | "test";
  path: string;
  value?: unknown;
}

const requestSeconds = 15;
/** A new pod's first requests may come before its NetworkPolicy or its Role applies. */
const noAnswer = new Obstacle("the Kubernetes API doesn't answer", 180);

const hasName = ({ metadata }: ApiObject): boolean => metadata?.name !== undefined;

/** @throws if it is a rejection */
export function accepted<Answer>(answer: Answer | Rejection): Answer {
  if (answer instanceof Rejection) throw new Error(`the Kubernetes API answers ${answer.status}: ${answer.message}`);
  return answer;
}

/** The pod's own API server, with the token in `TOKEN_FILE`. A request is repeated until it has a clear answer. */
export class KubernetesApi {
  constructor(private readonly system: System) {}

  /** @returns undefined if it doesn't exist */
  async find<Found extends ApiObject>(path: string): Promise<Found | undefined> {
    const answer = await this.request<Found>("GET", path, hasName);
    return answer instanceof Rejection && answer.status === 404 ? undefined : accepted(answer);
  }

  async get<Found extends ApiObject>(path: string): Promise<Found> {
    return accepted(await this.request<Found>("GET", path, hasName));
  }

  async list<Item>(path: string): Promise<Item[]> {
    const answer = await this.request<{ items: Item[] }>("GET", path, ({ items }) => Array.isArray(items));
    return accepted(answer).items;
  }

  async create<Made extends ApiObject>(path: string, object: object): Promise<Made> {
    return accepted(await this.request<Made>("POST", path, hasName, object));
  }

  patch(path: string, operations: PatchOperation[]): Promise<ApiObject | Rejection> {
    return this.request<ApiObject>("PATCH", path, hasName, operations);
  }

  private request<Answer>(
    method: string,
    path: string,
    isComplete: Check<Answer>,
    content?: object,
  ): Promise<Answer | Rejection> {
    const { system } = this;
    const url = `https://kubernetes.default.svc${path}`;
    const body = content === undefined ? undefined : JSON.stringify(content);
    return retry(system, noAnswer, async () => {
      const headers = {
        // The kubelet renews the token.
        authorization: `Bearer ${system.readFile(variable(system, "TOKEN_FILE"))}`,
        "content-type": method === "PATCH" ? "application/json-patch+json" : "application/json",
      };
      const { status, text } = await system.send({ method, url, headers, body }, requestSeconds);
      if (status < 300) return parseAnswer(text, isComplete);
      // The answer for a kind that isn't installed is plain text.
      const message: string = text.startsWith("{") ? JSON.parse(text).message : text;
      const mayPass = status >= 500 || status === 429 || status === 401 || (status === 403 && method === "GET");
      if (mayPass || !message) throw new Error(`status ${status} ${message}`);
      return new Rejection(status, message);
    });
  }
}
