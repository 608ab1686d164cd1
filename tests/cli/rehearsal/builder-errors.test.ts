import { Builder } from "../../../cli/rehearsal/builder/builder";

test("a build for another processor names the emulator", async () => {
  const command = ["sh", "-c", "echo 'exec /bin/sh: exec format error'; exit 1"];
  const builder = new Builder({ kind: "docker", command, environment: {}, options: { build: [], push: [] } });
  const build = { name: "web", reference: "web", context: ".", dockerfile: "Dockerfile", args: {}, target: undefined };
  await expect(builder.build({ ...build, platform: "linux/arm64" }, "web:1")).rejects.toThrow("qemu-user-static");
});
