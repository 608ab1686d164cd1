/** What the hooks read of a Kubernetes object's inputs. */
export interface DeclaredObject {
  apiVersion: string;
  kind: string;
  metadata: { name: string; namespace?: string; annotations?: Record<string, string> };
  spec?: {
    selector?: { matchLabels?: Record<string, string> };
    template?: { spec?: { containers?: { name: string }[] } };
  };
}

/** As kubectl takes it, e.g. `deployment.apps/web`. */
export function referenceOf({ apiVersion, kind, metadata }: DeclaredObject): string {
  const group = apiVersion.split("/").slice(0, -1);
  return `${[kind.toLowerCase(), ...group].join(".")}/${metadata.name}`;
}
