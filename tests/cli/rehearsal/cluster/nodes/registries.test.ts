import { fullName } from "../../../../../cli/rehearsal/cluster/nodes/registries";

const digest = `sha256:${"a".repeat(64)}`;

test.each([
  ["nginx", "docker.io/library/nginx:latest"],
  ["nginx:1", "docker.io/library/nginx:1"],
  ["docker.io/nginx:1", "docker.io/library/nginx:1"],
  ["index.docker.io/acme/web:1", "docker.io/acme/web:1"],
  [`acme/web:1@${digest}`, `docker.io/acme/web@${digest}`],
  ["localhost/web:1", "localhost/web:1"],
  ["localhost:5000/web", "localhost:5000/web:latest"],
  [`localhost:5000/web:1@${digest}`, `localhost:5000/web@${digest}`],
  [`ghcr.io/acme/web@${digest}`, `ghcr.io/acme/web@${digest}`],
])("containerd knows %s as %s", (written, full) => {
  expect(fullName(written)).toBe(full);
  expect(fullName(full)).toBe(full);
});
