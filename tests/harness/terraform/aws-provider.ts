import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { Properties } from "../../../cli/shared/properties";
import { provideTools } from "../tools";
import { filled, isSame, proposal, terraformType, toTerraform } from "./fields";
import { type Block, type Diagnostic, pack, type Plugin, startPlugin, unpack } from "./plugin";

const sentences = (diagnostics: Diagnostic[]): string[] =>
  diagnostics.map(({ summary, detail }) => (detail === undefined ? summary : `${summary}: ${detail}`));

function throwErrors(diagnostics: Diagnostic[]): void {
  const errors = sentences(diagnostics.filter(({ severity }) => severity === 1));
  if (errors.length > 0) throw new Error(errors.join("\n"));
}

/** Terraform's real provider for AWS, which takes Pulumi's types and inputs. It validates and plans, and creates nothing. */
export class AwsProvider {
  private constructor(
    private readonly plugin: Plugin,
    private readonly types: Record<string, { block: Block }>,
    private readonly aws: Server,
  ) {}

  static async start(region: string): Promise<AwsProvider> {
    const { "terraform-provider-aws": program } = await provideTools(["terraform-provider-aws"]);
    // Every request that it has for AWS ends here.
    const aws = createServer((_, response) => response.writeHead(400).end()).listen(0, "127.0.0.1");
    await once(aws, "listening");
    const endpoint = `http://127.0.0.1:${(aws.address() as AddressInfo).port}`;
    const plugin = await startPlugin(program, {
      ...{ AWS_ENDPOINT_URL: endpoint, HTTP_PROXY: endpoint, HTTPS_PROXY: endpoint },
      ...{ AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "test", AWS_EC2_METADATA_DISABLED: "true" },
      ...{ CHECKPOINT_DISABLE: "1", HOME: "/nonexistent" },
    });
    const { provider, resources } = await plugin.call("GetSchema", {});
    const skips = { skipCredentialsValidation: true, skipRequestingAccountId: true, skipMetadataApiCheck: true };
    const config = pack(toTerraform(provider.block, { region, maxRetries: 1, ...skips }));
    throwErrors((await plugin.call("Configure", { version: "1.11.0", config })).diagnostics);
    return new AwsProvider(plugin, resources, aws);
  }

  async stop(): Promise<void> {
    await this.plugin.stop();
    this.aws.close();
  }

  private schemaOf(token: string): { type: string; block: Block } {
    const type = terraformType(token, this.types);
    return { type, block: this.types[type]?.block as Block };
  }

  /** Errors and warnings about inputs. */
  async validate(token: string, inputs: Properties): Promise<string[]> {
    const { type, block } = this.schemaOf(token);
    const unmatched: string[] = [];
    const config = pack(toTerraform(block, inputs, unmatched));
    const { diagnostics } = await this.plugin.call("ValidateResourceTypeConfig", { type, config });
    return [...unmatched.map((input) => `there is no input ${input}`), ...sentences(diagnostics)];
  }

  private async plan(token: string, prior: unknown, inputs: Properties) {
    const { type, block } = this.schemaOf(token);
    const config = toTerraform(block, inputs);
    const request = { type, prior: pack(prior), config: pack(config), proposed: pack(proposal(block, prior, config)) };
    const { state, replaces, diagnostics } = await this.plugin.call("PlanResourceChange", request);
    throwErrors(diagnostics);
    return { state: state && unpack(state), replaces };
  }

  /** The state after a creation. @param outputs stand in for what only AWS knows */
  async stateOf(token: string, inputs: Properties, outputs: Properties): Promise<unknown> {
    return filled((await this.plan(token, null, inputs)).state, toTerraform(this.schemaOf(token).block, outputs));
  }

  /** Whether new inputs replace a resource with this state. Undefined: they change nothing. */
  async replaces(token: string, prior: unknown, inputs: Properties): Promise<boolean | undefined> {
    const { state, replaces } = await this.plan(token, prior, inputs);
    if (isSame(prior, filled(state, prior))) return undefined;
    // The list also has fields that would replace it if they differed.
    return replaces.some(({ steps }) => {
      const at = (of: unknown): unknown =>
        steps.reduce((value, { name, key, index = 0 }) => (value as Properties | null)?.[name ?? key ?? index], of);
      return !isSame(at(prior), filled(at(state), at(prior)));
    });
  }
}
