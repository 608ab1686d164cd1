/**
 * The final snapshot outlives its database. Its name contains the key's id, so that a later database of the same name has another
 * one. At most 63 characters.
 */
export const finalSnapshotName = (identifier: string, keyId: string): string =>
  `${identifier.slice(0, 48).replace(/-$/, "")}-final-${keyId.slice(0, 8)}`;
