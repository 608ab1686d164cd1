import { compileStandIns } from "../rehearsal/providers/install";

compileStandIns();
