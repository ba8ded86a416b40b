import type { LabAction } from './action';
import { faultActions } from './faultActions';
import { logActions } from './logActions';
import { measurementActions } from './measurementActions';
import { openActions } from './openActions';
import { scenarioActions } from './scenarioActions';
import { timeActions } from './timeActions';
import { undoActions } from './undoActions';
import { viewActions } from './viewActions';

export type ActionId =
  | keyof ReturnType<typeof faultActions>
  | keyof ReturnType<typeof measurementActions>
  | keyof ReturnType<typeof undoActions>
  | keyof ReturnType<typeof timeActions>
  | keyof ReturnType<typeof scenarioActions>
  | keyof ReturnType<typeof logActions>
  | keyof ReturnType<typeof viewActions>
  | keyof ReturnType<typeof openActions>;

export function useActions(): Readonly<Record<ActionId, LabAction>> {
  return {
    ...faultActions(),
    ...scenarioActions(),
    ...measurementActions(),
    ...undoActions(),
    ...logActions(),
    ...timeActions(),
    ...viewActions(),
    ...openActions(),
  };
}
