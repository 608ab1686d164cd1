// A program for amazon-rds.slow.test.ts. Its instance stays at the version of the first argument, as after a failed precheck.
import { RdsPostgres } from "../../../components/database/postgres/rds/rds-postgres";
import { planProgram } from "../../../cli/plan/plan";

const placement = {
  region: "us-east-1",
  cidrBlock: "10.0.0.0/16",
  vpcId: "vpc-1",
  subnetIds: ["subnet-1", "subnet-2"],
};

async function program(): Promise<void> {
  new RdsPostgres(
    "database",
    { identifier: "shop", placement, version: 18 },
    {
      transformations: [
        ({ type, props, opts }) =>
          type === "aws:rds/instance:Instance"
            ? { props: { ...props, engineVersion: process.argv[2] }, opts }
            : undefined,
      ],
    },
  );
}

planProgram(program, "test", { config: {}, secrets: [] }, false).catch((error: Error) => {
  console.error(error.message);
  process.exit(1);
});
