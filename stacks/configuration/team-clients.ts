import type { Places } from "../../components/shared/arguments";
import { noPort } from "../../components/service/ports";
import { lenient } from "./lenient";
import type { ClientSection, PlatformSections } from "../schema";
import { serviceSchema } from "../schema/service";

const bare = lenient(serviceSchema).parse({});

type Sections = Pick<PlatformSections, "services" | "teams">;

/** Services of teams that use the region's stores: to these they are services like the region's own. */
export const clientsOf = ({ teams }: Pick<Sections, "teams">): ClientSection[] =>
  teams.flatMap(({ name: ofTeam, clients }) =>
    clients.map(({ service: name, replicas, ...uses }) => ({
      ...bare,
      ...uses,
      name,
      ofTeam,
      port: noPort,
      replicas: { min: Math.min(2, replicas), max: replicas },
    })),
  );

/** For what only stores are concerned with. */
export const withClients = <Given extends Sections>(sections: Given): Given => {
  const clients = clientsOf(sections);
  return clients.length === 0 ? sections : { ...sections, services: [...sections.services, ...clients] };
};

/** Places in the stack file of the clients that `withClients` adds to the services. */
export const clientPlaces = ({ services, teams }: Sections): Places => {
  const places = teams.flatMap(({ clients }, team) => clients.map((_, index) => `teams[${team}].clients[${index}]`));
  return Object.fromEntries(
    places.flatMap((place, index) => [
      [`services[${services.length + index}]`, place],
      [`services[${services.length + index}].name`, `${place}.service`],
    ]),
  );
};
