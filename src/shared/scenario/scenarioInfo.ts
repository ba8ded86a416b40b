import { z } from 'zod';
import { FILE_LIMITS } from '../basics/limits';

export interface ScenarioInfo {
  /** The scenario's file name without its extension. */
  readonly id: string;
  readonly name: string;
  readonly about: string;
  readonly steps: number;
  /** The scenario's 1-based lesson number in the course, or null if it is not a lesson. */
  readonly lesson: number | null;
  /** Whether the scenario is in the user's own folder, as opposed to bundled with Raft Lab. */
  readonly own: boolean;
  /** The file's validation errors, one per line with their positions. Null if the scenario can run. */
  readonly problem: string | null;
}

export interface ScenarioList {
  readonly ownFolder: string;
  readonly scenarios: readonly ScenarioInfo[];
}

export const scenarioIdSchema = z.string().min(1).max(200);
export const stepCountSchema = z.int().min(0);

/** A scenario to open: a listed one by id, optionally with its first steps completed, or the text of any file. */
export const scenarioChoiceSchema = z.union([
  z.strictObject({ id: scenarioIdSchema, completed: z.optional(stepCountSchema) }),
  z.strictObject({ fileName: z.string().min(1).max(200), text: z.string().max(FILE_LIMITS.scenario.bytes) }),
]);
export type ScenarioChoice = Readonly<z.infer<typeof scenarioChoiceSchema>>;
