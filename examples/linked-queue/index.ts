import "omega-platform/policies/enforce";
import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { type LinkContext, type Links, platform } from "omega-platform/stack";

function links({ providers, awsRegion }: LinkContext): Links {
  const options = { provider: providers.aws };
  const failed = new aws.sqs.Queue("failed-mails", { sqsManagedSseEnabled: true }, options);
  const redrivePolicy = pulumi.jsonStringify({ deadLetterTargetArn: failed.arn, maxReceiveCount: 5 });
  const queue = new aws.sqs.Queue("mails", { sqsManagedSseEnabled: true, redrivePolicy }, options);
  const allowing = (...actions: string[]) => ({
    variables: { MAILS_URL: queue.url },
    awsStatements: [{ actions, resources: [queue.arn] }],
    hosts: [{ host: `sqs.${awsRegion}.amazonaws.com` }],
  });
  return {
    "send-mails": allowing("sqs:SendMessage"),
    "receive-mails": allowing("sqs:ReceiveMessage", "sqs:DeleteMessage"),
  };
}

export = () => platform(__dirname, { links });
