import { advisedOnLive } from './advisedOnLive';
import { cancellable, type CancelFlag } from './cancellation';
import { whatHelps } from './choice/improvements';
import { predictCurve } from './choice/predictCurve';
import { settingsPreferring } from './choice/preferLeaders';
import { rangeTradeOff } from './choice/rangeTradeOff';
import { recommendRange } from './choice/recommendRange';
import { stabilityOf } from './choice/stability';
import { computePrediction, computePredictionInTurns } from './computePrediction';
import { cellPrediction, forecastFor, risksFor, runCaveatsIn } from './forecast';
import { summariseTrials } from './summariseTrials';

/** What a worker thread calculates for the lab. */
const CALCULATIONS = {
  computePrediction,
  computePredictionInTurns,
  recommendRange,
  advisedOnLive,
  whatHelps,
  settingsPreferring,
  forecastFor,
  risksFor,
  runCaveatsIn,
  predictCurve,
  rangeTradeOff,
  stabilityOf,
  cellPrediction,
  summariseTrials,
};

export type Calculation = keyof typeof CALCULATIONS;
export type Inputs = { [Name in Calculation]: Parameters<(typeof CALCULATIONS)[Name]> };
export type Answers = { [Name in Calculation]: ReturnType<(typeof CALCULATIONS)[Name]> };

export function calculateHere<Name extends Calculation>(
  name: Name,
  inputs: Inputs[Name],
  flag?: CancelFlag,
): Answers[Name] {
  const calculations: { [Each in Calculation]: (...inputs: Inputs[Each]) => Answers[Each] } = CALCULATIONS;
  return cancellable(flag, () => calculations[name](...inputs));
}
