import { cloudNativePgAlerts } from "../../components/database/cloudnative-pg/alerts";
import { vitessAlerts } from "../../components/database/vitess/alerts";
import { cluster, healthy, scenarios, sources } from "../components/database/alert-scenarios";
import * as postgres from "../components/database/cloudnative-pg/alert-scenarios";
import { testAlerts } from "./alert-rules";

jest.setTimeout(600_000);

describe("Vitess", () => testAlerts({ groups: vitessAlerts("database", cluster), healthy, scenarios, sources }));
describe("CloudNativePG", () => testAlerts({ ...postgres, groups: cloudNativePgAlerts(postgres.cluster) }));
