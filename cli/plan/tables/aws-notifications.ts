import { accountOf, arn, digest, missing, ownerId, regional, regionOf, tagsAll } from "./aws-facts";
import { between, jsonObject, matches, oneOf } from "./checks";
import { replaces, type ResourceType, updates } from "./table";

const topic = "aws:sns/topic:Topic";
const rule = "aws:cloudwatch/eventRule:EventRule";

/** What tells people, and what is told by rules. */
export const notificationTypes: Record<string, ResourceType> = {
  [topic]: {
    inputs: {
      ...replaces("fifoTopic name namePrefix region"),
      ...updates("deliveryPolicy displayName kmsMasterKeyId policy signatureVersion tags tracingConfig"),
    },
    defaults: (settings) => ({ fifoTopic: false, ...regional(settings) }),
    autonamed: { property: "name" },
    // https://docs.aws.amazon.com/sns/latest/api/API_CreateTopic.html
    checks: { name: matches(/^[\w-]{1,256}(\.fifo)?$/, "1 to 256 letters, digits, _ and -") },
    id: (facts) => arn("sns", facts, String(facts.inputs.name)),
    taken: (id) => `InvalidParameter: Topic already exists with different attributes: ${id}`,
    outputs: { arn: ({ id }) => id, owner: ownerId, tagsAll },
  },
  "aws:sns/topicPolicy:TopicPolicy": {
    inputs: { ...replaces("arn region"), ...updates("policy") },
    required: ["arn", "policy"],
    defaults: regional,
    checks: { policy: jsonObject },
    id: ({ inputs }) => String(inputs.arn),
    refuses: ({ inputs }, existing) => missing(existing, topic, inputs.arn, "NotFound"),
    outputs: { owner: ownerId },
  },
  "aws:sns/topicSubscription:TopicSubscription": {
    inputs: {
      ...replaces("endpoint protocol region topic"),
      ...updates("deliveryPolicy filterPolicy filterPolicyScope rawMessageDelivery redrivePolicy"),
    },
    required: ["endpoint", "protocol", "topic"],
    defaults: regional,
    // https://docs.aws.amazon.com/sns/latest/api/API_Subscribe.html
    checks: {
      protocol: oneOf(...["http", "https", "email", "email-json", "sms", "sqs", "application", "lambda", "firehose"]),
    },
    id: ({ inputs }) => `${String(inputs.topic)}:${digest(inputs.endpoint, 32)}`,
    refuses: ({ inputs }, existing) => missing(existing, topic, inputs.topic, "NotFound"),
    outputs: {
      arn: ({ id }) => id,
      ownerId,
      // Somebody has to follow a link first.
      pendingConfirmation: ({ inputs }) => String(inputs.protocol).startsWith("email"),
    },
  },
  // No stack has one, but users' links do, and so the roles of their pods.
  "aws:sqs/queue:Queue": {
    inputs: {
      ...replaces("fifoQueue name region"),
      ...updates("contentBasedDeduplication delaySeconds kmsMasterKeyId messageRetentionSeconds policy tags"),
      ...updates("receiveWaitTimeSeconds redrivePolicy sqsManagedSseEnabled visibilityTimeoutSeconds"),
    },
    defaults: (settings) => ({ fifoQueue: false, ...regional(settings) }),
    autonamed: { property: "name" },
    checks: {
      name: matches(/^[\w-]{1,80}(\.fifo)?$/, "1 to 80 letters, digits, _ and -"),
      messageRetentionSeconds: between(60, 1_209_600),
      visibilityTimeoutSeconds: between(0, 43_200),
      redrivePolicy: jsonObject,
    },
    id: (facts) =>
      `https://sqs.${regionOf(facts)}.amazonaws.com/${accountOf(facts.settings)}/${String(facts.inputs.name)}`,
    outputs: { arn: (facts) => arn("sqs", facts, String(facts.inputs.name)), url: ({ id }) => id, tagsAll },
  },
  [rule]: {
    inputs: {
      ...replaces("eventBusName name namePrefix region"),
      ...updates("description eventPattern forceDestroy roleArn scheduleExpression state tags"),
    },
    defaults: (settings) => ({ eventBusName: "default", forceDestroy: false, ...regional(settings) }),
    autonamed: { property: "name" },
    // https://docs.aws.amazon.com/eventbridge/latest/APIReference/API_PutRule.html
    checks: {
      name: matches(/^[\w.-]{1,64}$/, "1 to 64 letters, digits and _.-"),
      eventPattern: jsonObject,
      state: oneOf("DISABLED", "ENABLED", "ENABLED_WITH_ALL_CLOUDTRAIL_MANAGEMENT_EVENTS"),
    },
    id: ({ inputs }) => String(inputs.name),
    outputs: { arn: (facts) => arn("events", facts, `rule/${facts.id}`), tagsAll },
  },
  "aws:cloudwatch/eventTarget:EventTarget": {
    inputs: {
      ...replaces("eventBusName region rule targetId"),
      ...updates("arn deadLetterConfig input inputPath inputTransformer retryPolicy roleArn"),
    },
    required: ["arn", "rule"],
    defaults: (settings) => ({ eventBusName: "default", ...regional(settings) }),
    checks: { arn: matches(/^arn:/, "an ARN") },
    id: ({ inputs }) => `${String(inputs.rule)}-${digest(inputs.arn, 26)}`,
    refuses: ({ inputs }, existing) => missing(existing, rule, inputs.rule, "ResourceNotFoundException"),
    outputs: { targetId: ({ inputs }) => digest(inputs.arn, 26) },
  },
};
