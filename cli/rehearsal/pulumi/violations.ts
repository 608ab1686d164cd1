/** Lists the violations by policy. Each message has the policy's description and name, which stand here once. */
export function listedViolations(violations: readonly { policy: string; message: string }[]): string[] {
  const findingsByHeading = new Map<string, string[]>();
  for (const { policy, message } of violations) {
    const [description, ...lines] = message.split("\n");
    const findings = lines.map((line) => line.replace(`${policy}: `, ""));
    const heading = `${policy}: ${description}`;
    findingsByHeading.set(heading, [...(findingsByHeading.get(heading) ?? []), ...findings]);
  }
  return [...findingsByHeading].flatMap(([heading, findings]) => [
    `  ${heading}`,
    ...findings.map((finding) => `    ${finding}`),
  ]);
}
