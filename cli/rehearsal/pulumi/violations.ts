/** Lists the violations by policy. Pulumi begins each message with the policy's description, which stands here once. */
export function listedViolations(violations: readonly { policy: string; message: string }[]): string[] {
  const findingsByHeading = new Map<string, string[]>();
  for (const { policy, message } of violations) {
    const [description, ...findings] = message.split("\n");
    const heading = `${policy}: ${description}`;
    findingsByHeading.set(heading, [...(findingsByHeading.get(heading) ?? []), ...findings]);
  }
  return [...findingsByHeading].flatMap(([heading, findings]) => [
    `  ${heading}`,
    ...findings.map((finding) => `    ${finding}`),
  ]);
}
