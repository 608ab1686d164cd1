import { AssignerProtocol, type GroupMember, type GroupMemberAssignment, type GroupState } from "kafkajs";
import { addTo } from "./lists";

/** Kafka's standard name, and that of kafkajs, which releases up to 0.3.0 offer. A group takes one that all its members have. */
const names = ["roundrobin", "RoundRobinAssigner"];
const plain = { version: 0, userData: Buffer.alloc(0) };

export const protocolsFor = (topics: string[]): GroupState[] =>
  names.map((name) => ({ name, metadata: AssignerProtocol.MemberMetadata.encode({ ...plain, topics }) }));

export const topicsOf = ({ memberMetadata }: GroupMember): string[] =>
  AssignerProtocol.MemberMetadata.decode(memberMetadata)?.topics ?? [];

/** Deals each topic's partitions to the members that subscribe to it, in turn. */
export function assign(
  members: readonly GroupMember[],
  partitionsOf: (topic: string) => number,
): GroupMemberAssignment[] {
  const shares = members
    .map((member) => ({ memberId: member.memberId, topics: topicsOf(member), partitions: new Map<string, number[]>() }))
    .sort((one, other) => one.memberId.localeCompare(other.memberId));
  let turn = 0;
  for (const topic of new Set(shares.flatMap(({ topics }) => topics))) {
    const subscribers = shares.filter(({ topics }) => topics.includes(topic));
    for (let partition = 0; partition < partitionsOf(topic); partition += 1) {
      const share = subscribers[turn % subscribers.length];
      if (share !== undefined) addTo(share.partitions, topic, partition);
      turn += 1;
    }
  }
  return shares.map(({ memberId, partitions }) => ({
    memberId,
    memberAssignment: AssignerProtocol.MemberAssignment.encode({
      ...plain,
      assignment: Object.fromEntries(partitions),
    }),
  }));
}
