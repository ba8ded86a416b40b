import { z } from 'zod';
import { FILE_LIMITS } from '../basics/limits';

/** A scenario that can be chosen. */
export interface ScenarioInfo {
  /** The name of its file, without its ending. */
  readonly id: string;
  readonly name: string;
  readonly about: string;
  readonly steps: number;
  /** Its place in the course, from 1; null for other scenarios. */
  readonly lesson: number | null;
  /** Is it in the folder for people's own files? */
  readonly own: boolean;
  /** A line for each thing wrong in the file, with its line and column; null for one that can run. */
  readonly problem: string | null;
}

export interface ScenarioList {
  /** Where people put their own. */
  readonly ownFolder: string;
  readonly scenarios: readonly ScenarioInfo[];
}

export const scenarioIdSchema = z.string().min(1).max(200);
export const stepCountSchema = z.int().min(0);

/** One of the list, perhaps with its first steps completed, or the text of any file. */
export const scenarioChoiceSchema = z.union([
  z.strictObject({ id: scenarioIdSchema, completed: z.optional(stepCountSchema) }),
  z.strictObject({ fileName: z.string().min(1).max(200), text: z.string().max(FILE_LIMITS.scenario.bytes) }),
]);
export type ScenarioChoice = Readonly<z.infer<typeof scenarioChoiceSchema>>;
