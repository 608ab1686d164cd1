/** Names of declared topics: Kafka's own rules, and room for the topics that are named after them. */

/** Kafka allows 249 characters. A dead-letter topic adds a service's name and 13 more. */
const longestName = 249 - 63 - 13;

/** Kafka and MirrorMaker begin their own topics with an underscore. */
const topicName = /^[A-Za-z0-9][\w.-]*$/;

/** Kafka refuses two topics with the same result, because their metrics would have one name. */
export const metricNameOf = (topic: string): string => topic.replaceAll(".", "_");

/** A regular expression for just this topic or group. */
export const literalPattern = (name: string): string => name.replaceAll(".", "\\.");

export function topicNameProblem(name: string): string | undefined {
  if (!topicName.test(name)) {
    return `"${name}" must begin with a letter or digit, and have only letters, digits, dots, dashes and underscores`;
  }
  if (name.length > longestName) return `has ${name.length} characters, and may have ${longestName}: shorten it`;
  if (/[._](retry-\d+|dead-letter)$/.test(name)) {
    return `"${name}" ends like a consumer's topic for retries or dead letters: choose another ending`;
  }
  if (/^schema-registry[._]/.test(name))
    return `"${name}" begins like the schema registry's own topics: choose another beginning`;
  return undefined;
}

/** A copy is called `<region>.<topic>`. MirrorMaker takes each word but the last for a region that the topic has come from. */
export function replicatedNameProblem(name: string, regions: readonly string[]): string | undefined {
  const origins = name.split(".").slice(0, -1);
  const region = origins.find((word) => regions.includes(word));
  if (region !== undefined) return `"${name}" would count as a copy from the region ${region}: leave that word out`;
  if (/\.(internal|replica)$/.test(name))
    return `"${name}" ends like a topic that replication skips: choose another ending`;
  return undefined;
}
