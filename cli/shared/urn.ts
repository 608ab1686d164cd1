/** `kubernetes:apps/v1:Deployment` → `Deployment`. */
export function kindOf(type: string): string {
  return type.split(":").at(-1) ?? type;
}

export function nameOf(urn: string): string {
  return urn.split("::").at(-1) ?? urn;
}

/** Type of the resource itself, without those of the components above it. */
export function typeOf(urn: string): string {
  return urn.split("::")[2]?.split("$").at(-1) ?? urn;
}

/** URN of a provider from its reference in a state: `<urn>::<id>`. */
export function providerUrn(reference: string): string {
  return reference.split("::").slice(0, -1).join("::");
}
