import { answerAsset, answerFile, assetRefusal, withMissingPage } from "./assets";
import type { EdgeRoute, EdgeSettings } from "./bindings";
import type { CachedBucket } from "./cached-bucket";
import { problem } from "./problems";
import type { EdgeRequest } from "./requests";

/** Decides between the bucket and the services for one request. The bucket takes only the paths of files that it has. */
export class BucketPaths {
  constructor(
    private readonly bucket: CachedBucket,
    private readonly settings: Pick<EdgeSettings, "files" | "assetsPath">,
    private readonly request: Request,
    private readonly read: EdgeRequest,
    private readonly route: EdgeRoute | undefined,
  ) {}

  /** @returns undefined if a service should get the request */
  async file(): Promise<Response | undefined> {
    const { bucket, request, read, route } = this;
    const { files, assetsPath } = this.settings;
    if (files !== undefined && (route?.path.length ?? 0) <= files.path.length) {
      const file = await answerFile(bucket, request, read, files);
      if (bucket.hasFailed && (file === undefined || file.status === 404)) return unavailable();
      if (file !== undefined) return file;
    }
    const asset = read.path.startsWith(assetsPath) ? await answerAsset(bucket, request, read.path.slice(1)) : undefined;
    return asset?.status === 404 ? undefined : asset;
  }

  /** Replaces a region's answer if nothing is there either. The region is asked first, because it may have routes that the edge doesn't know. */
  async orMissing(answer: Response): Promise<Response> {
    const { bucket, request, read, route } = this;
    const { files, assetsPath } = this.settings;
    if (bucket.hasFailed && answer.status >= 400) return replaced(answer, unavailable());
    if (route !== undefined || !isUnrouted(answer)) return answer;
    const refusal = read.path.startsWith(assetsPath) ? replaced(answer, assetRefusal(request)) : answer;
    return withMissingPage(bucket, request, read.path, files, refusal);
  }
}

/** A gateway refuses a path without a route, in plain text or without a body. A service's own page or JSON stays. */
const isUnrouted = ({ status, headers }: Response): boolean =>
  (status === 403 || status === 404) && (headers.get("content-type") ?? "text/plain") === "text/plain";

const unavailable = (): Response =>
  problem(503, "files-unavailable", "The edge can't read its files now.", { "Retry-After": "5" });

function replaced(answer: Response, other: Response): Response {
  answer.body?.cancel().catch(() => undefined);
  return other;
}
