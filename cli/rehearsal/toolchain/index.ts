export type { ToolName } from "./catalog";
export { examineTools, type Examination, type ExaminedTool, obstacleOfTools } from "./examine";
export { provideTools } from "./provide";
