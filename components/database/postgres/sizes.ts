import { Size } from "../../service/size";

export interface PostgresSize {
  cpu: string;
  memory: string;
  /** `max_connections` in the cluster. RDS derives its own from the memory: about 80, 400 and 1,700. */
  maxConnections: number;
  /** Connections of all services together. The rest is for jobs, people, and the server's own. */
  connectionBudget: number;
  /** Default of a service's `replicas.max`. */
  replicas: number;
  /** Class of RDS with the same memory. */
  instanceClass: string;
}

const sizes: Record<Size, PostgresSize> = {
  [Size.Small]: {
    cpu: "250m",
    memory: "1Gi",
    maxConnections: 100,
    connectionBudget: 70,
    replicas: 5,
    instanceClass: "db.t4g.micro",
  },
  [Size.Medium]: {
    cpu: "1",
    memory: "4Gi",
    maxConnections: 400,
    connectionBudget: 350,
    replicas: 20,
    instanceClass: "db.t4g.medium",
  },
  [Size.Large]: {
    cpu: "4",
    memory: "16Gi",
    maxConnections: 1000,
    connectionBudget: 900,
    replicas: 50,
    instanceClass: "db.m7g.xlarge",
  },
};

export const postgresSize = (size: Size): PostgresSize => sizes[size];
