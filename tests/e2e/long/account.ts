import { readFileSync } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { projectRoot } from "../../../cli/shared/paths";

export interface Statement {
  Effect: "Allow" | "Deny";
  Action: string | string[];
  Resource?: string | string[];
  NotResource?: string | string[];
  Condition?: { StringEquals: Record<string, string | string[]> };
}

interface Call {
  action: string;
  resource: string;
  /** Keys of IAM's conditions. */
  context: Record<string, string>;
}

const oneOrMore = (value: string | string[] = []): string[] => (typeof value === "string" ? [value] : value);
const matches = (patterns: string | string[] | undefined, text: string): boolean =>
  oneOrMore(patterns).some((pattern) => {
    const expression = pattern.replace(/[.+^${}()|[\]\\]/g, "\\$&").replaceAll("*", ".*");
    return new RegExp(`^${expression}$`, "i").test(text);
  });

export function isAllowed(role: readonly Statement[], { action, resource, context }: Call): boolean {
  const applying = role.filter(
    ({ Action, Resource, NotResource, Condition }) =>
      matches(Action, action) &&
      (NotResource === undefined ? matches(Resource, resource) : !matches(NotResource, resource)) &&
      Object.entries(Condition?.StringEquals ?? {}).every(([key, values]) =>
        oneOrMore(values).includes(context[key] ?? ""),
      ),
  );
  return applying.length > 0 && applying.every(({ Effect }) => Effect === "Allow");
}

/** The statements of a role in the manual, for the account and bucket that they name. */
export function documentedRole(name: string): Statement[] {
  const text = readFileSync(join(projectRoot, `docs/roles/${name}.json`), "utf8");
  return (JSON.parse(text) as { Statement: Statement[] }).Statement;
}

/** Of AWS' ReadOnlyAccess, what concerns these two services. */
export const readOnlyAccess: Statement[] = [
  { Effect: "Allow", Action: ["s3:Get*", "s3:List*", "kms:Describe*", "kms:Get*", "kms:List*"], Resource: "*" },
];

export const administrator: Statement[] = [{ Effect: "Allow", Action: "*", Resource: "*" }];

const xml = (text: string): string => `<?xml version="1.0" encoding="UTF-8"?>\n${text}`;
const escaped = (text: string): string => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

/** S3 and KMS of one account, as far as Pulumi's state needs them. They refuse what the present role may not do. */
export class Account {
  role: readonly Statement[] = administrator;
  /** What was refused. */
  readonly refused: string[] = [];
  private readonly objects = new Map<string, Buffer>();
  private readonly server = createServer((request, response) => {
    const parts: Buffer[] = [];
    request.on("data", (part: Buffer) => parts.push(part));
    request.on("end", () => {
      const { status, body, type = "application/xml" } = this.answer(request, Buffer.concat(parts));
      response.writeHead(status, { "content-type": type, "content-length": body.length, etag: '"0"' });
      response.end(request.method === "HEAD" ? undefined : body);
    });
  });

  async start(): Promise<Record<string, string>> {
    await new Promise<void>((resolve) => this.server.listen(0, "127.0.0.1", resolve));
    return {
      AWS_ENDPOINT_URL: `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`,
      ...{ AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "test", AWS_REGION: "us-east-1" },
      AWS_EC2_METADATA_DISABLED: "true",
    };
  }

  stop(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  private may(action: string, resource: string, context: Record<string, string> = {}): boolean {
    const isRight = isAllowed(this.role, { action, resource, context });
    if (!isRight) this.refused.push(`${action} ${resource}`);
    return isRight;
  }

  private answer(request: IncomingMessage, body: Buffer): { status: number; body: Buffer; type?: string } {
    const target = request.headers["x-amz-target"];
    return typeof target === "string"
      ? this.kms(target.split(".")[1] ?? "", JSON.parse(body.toString()) as KeyRequest)
      : this.s3(request, body);
  }

  private kms(action: string, { EncryptionContext = {}, Plaintext, CiphertextBlob = "" }: KeyRequest) {
    const context = Object.fromEntries(
      Object.entries(EncryptionContext).map(([key, value]) => [`kms:EncryptionContext:${key}`, value]),
    );
    const key = "arn:aws:kms:us-east-1:000000000000:key/state";
    const json = (status: number, value: object) => ({
      ...{ status, body: Buffer.from(JSON.stringify(value)), type: "application/x-amz-json-1.1" },
    });
    if (!this.may(`kms:${action}`, key, context))
      return json(400, { __type: "AccessDeniedException", message: action });
    return action === "Encrypt"
      ? json(200, { KeyId: key, CiphertextBlob: Buffer.from(Plaintext ?? "").toString("base64") })
      : json(200, { KeyId: key, Plaintext: Buffer.from(CiphertextBlob, "base64").toString() });
  }

  private s3({ method, url = "", headers }: IncomingMessage, body: Buffer) {
    const { pathname, searchParams } = new URL(url, "http://account");
    const [bucket = "", ...rest] = decodeURIComponent(pathname).slice(1).split("/");
    const name = rest.join("/");
    const arn = `arn:aws:s3:::${bucket}`;
    const answered = (status: number, text: Buffer | string = "") => ({ status, body: Buffer.from(text) });
    const denied = answered(403, xml("<Error><Code>AccessDenied</Code><Message>denied</Message></Error>"));
    if (name === "") {
      if (!this.may("s3:ListBucket", arn)) return denied;
      return answered(200, this.listing(searchParams.get("prefix") ?? "", searchParams.get("delimiter") ?? ""));
    }
    const object = `${arn}/${name}`;
    switch (method) {
      case "PUT": {
        if (!this.may("s3:PutObject", object)) return denied;
        const source = headers["x-amz-copy-source"];
        const from = typeof source === "string" ? decodeURIComponent(source).replace(/^\/?[^/]+\//, "") : undefined;
        if (from !== undefined && !this.may("s3:GetObject", `${arn}/${from}`)) return denied;
        this.objects.set(name, from === undefined ? unchunked(headers, body) : (this.objects.get(from) ?? body));
        return answered(200, xml('<CopyObjectResult><ETag>"0"</ETag></CopyObjectResult>'));
      }
      case "DELETE":
        if (!this.may("s3:DeleteObject", object)) return denied;
        this.objects.delete(name);
        return answered(204);
      default: {
        if (!this.may("s3:GetObject", object)) return denied;
        const found = this.objects.get(name);
        return found === undefined
          ? answered(404, xml("<Error><Code>NoSuchKey</Code><Message>no such key</Message></Error>"))
          : answered(200, found);
      }
    }
  }

  private listing(prefix: string, delimiter: string): string {
    const names = [...this.objects.keys()].filter((name) => name.startsWith(prefix)).sort();
    const folderOf = (name: string): string | undefined => {
      const end = delimiter === "" ? -1 : name.indexOf(delimiter, prefix.length);
      return end < 0 ? undefined : name.slice(0, end + 1);
    };
    const folders = [...new Set(names.flatMap((name) => folderOf(name) ?? []))];
    const files = names.filter((name) => folderOf(name) === undefined);
    const date = "2026-01-01T00:00:00.000Z";
    return xml(
      `<ListBucketResult><IsTruncated>false</IsTruncated>${files
        .map(
          (name) =>
            `<Contents><Key>${escaped(name)}</Key><LastModified>${date}</LastModified><ETag>"0"</ETag>` +
            `<Size>${this.objects.get(name)?.length ?? 0}</Size></Contents>`,
        )
        .join("")}${folders
        .map((folder) => `<CommonPrefixes><Prefix>${escaped(folder)}</Prefix></CommonPrefixes>`)
        .join("")}</ListBucketResult>`,
    );
  }
}

interface KeyRequest {
  EncryptionContext?: Record<string, string>;
  Plaintext?: string;
  CiphertextBlob?: string;
}

/** AWS' client sends a body in signed chunks: their length in hexadecimal digits, and the data, each in lines. */
function unchunked(headers: IncomingMessage["headers"], body: Buffer): Buffer {
  if (!String(headers["content-encoding"]).includes("aws-chunked")) return body;
  const parts: Buffer[] = [];
  for (let place = 0; ;) {
    const end = body.indexOf("\r\n", place);
    const length = Number.parseInt(body.toString("latin1", place, end), 16);
    if (!(length > 0)) return Buffer.concat(parts);
    parts.push(body.subarray(end + 2, end + 2 + length));
    place = end + 2 + length + 2;
  }
}
