import { groups, healthy, scenarios } from "../components/tenancy/alert-scenarios";
import { testAlerts } from "./alert-rules";

jest.setTimeout(600_000);

testAlerts({ groups, healthy, scenarios });
