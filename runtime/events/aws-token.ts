/**
 * Tokens with which a service signs in to Amazon MSK with its IAM role. A token is a URL that is signed for the cluster's action
 * Connect, and is valid for 15 minutes. Credentials are found as in AWS' SDKs; in a pod on EKS they come from Pod Identity.
 *
 * @param region of the brokers, e.g. `us-east-1`
 */
export function awsTokenProvider(region: string): TokenProvider {
  return async () => {
    // Loaded only here, because other services don't need AWS' packages.
    const { generateAuthToken } = await import("aws-msk-iam-sasl-signer-js");
    const { token } = await generateAuthToken({ region });
    return { value: token };
  };
}

/** For OAUTHBEARER. */
export interface Token {
  value: string;
}

/** Returns a token whenever the client needs a new one, e.g. one signed for AWS IAM. */
export type TokenProvider = () => Promise<Token>;
