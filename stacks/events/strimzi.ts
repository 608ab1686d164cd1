import { EventBusEngine } from "../../components";
import { supportedKafkaVersions } from "../../components/events/strimzi/cluster";
import { charts } from "../../components/foundation/operators/charts";
import type { ConfigurationError } from "../configuration/configuration-error";
import { installs } from "../configuration/operator-needs";
import { type EventsSection, type PlatformSections, Scope } from "../schema";

/** What Strimzi would refuse or ignore. */
export function strimziErrors(sections: PlatformSections): ConfigurationError[] {
  const { events, scope } = sections;
  if (events?.engine !== EventBusEngine.Strimzi) return [];
  const errors = versionErrors(events, sections);
  if (events.brokers.requireThreeZones && scope === Scope.Services) {
    const reason = "needs the scope single or region: with the scope services, zones are only preferred";
    errors.push({ path: "events.brokers.requireThreeZones", reason });
  }
  return errors;
}

/** Only the list of the platform's own version of Strimzi is known. */
function versionErrors({ kafkaVersion }: EventsSection, sections: PlatformSections): ConfigurationError[] {
  const { version } = charts.strimzi;
  const chosen = sections.charts["strimzi-kafka-operator"]?.version ?? version;
  if (kafkaVersion === undefined || chosen !== version || !installs("strimzi", sections)) return [];
  if (supportedKafkaVersions.includes(kafkaVersion)) return [];
  const reason = `is ${kafkaVersion}, which Strimzi ${version} doesn't run: choose one of ${supportedKafkaVersions.join(", ")}`;
  return [{ path: "events.kafkaVersion", reason }];
}
