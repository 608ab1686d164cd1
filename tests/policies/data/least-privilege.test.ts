import { testReworded } from "../reworded";

testReworded("least-privilege", {
  type: "aws:rds/instance:Instance",
  props: { publiclyAccessible: true },
  words: "only its firewall rules",
  fingerprint: "83e24a5b4e1a85cb",
});
