import { testReworded } from "../reworded";

testReworded("private-clusters", {
  type: "aws:eks/cluster:Cluster",
  props: { name: "app" },
  words: "has a public address",
  fingerprint: "f3f470b6b2b99e8d-384495cbbf2f58d1",
});
