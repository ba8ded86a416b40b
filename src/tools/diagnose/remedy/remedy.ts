import { asClause, plural } from '../../../shared/basics/format';
import { LabError, messageOf } from '../../../shared/basics/errors';
import { MAX_NODES } from '../../../shared/basics/ids';
import { thin } from '../../../shared/basics/histogram';
import type {
  DiagnoseSettings,
  RatedSetting,
  Remedy,
  Replay,
  SettingChange,
} from '../../../shared/diagnosis/diagnosis';
import type { Findings, OtherFile } from '../../../shared/diagnosis/findings';
import { incidentsOf } from '../../../shared/diagnosis/words';
import { LONGEST_DELAY_MS } from '../../../shared/delays/distribution';
import type { JudgedSetting } from '../../../shared/predict/systemAdvice';
import { SYSTEMS } from '../../../shared/systems';
import { isOnlyIfStallsRecur } from '../../advisor/recurrence';
import { TRAITS } from '../systemTraits';
import { actionsFor } from './actions';
import { askAdvisor, type Answer, type Situation } from './askAdvisor';
import { currentConfiguration, unusedFile } from './currentConfiguration';
import { measuredFiles } from './measuredFiles';
import { nextStep, stepForOne } from './nextStep';
import { adviceNotes, stallNotes } from './remedyWords';
import { ofKind, pauseToSurviveMs, stallElections, stallsBeyond } from './stallElections';

const MIN_NODES = 3;
const MOST_REPLAYED_STALLS = 20;
const NO_ADVICE = { current: null, change: null, actions: [], advice: null, notes: [], replay: null };

/**
 * Recommends actions and settings for the findings. If the advisor fails, the remedy reports that and has no settings.
 *
 * @throws LabError `bad-argument` if `given.present` cannot be parsed
 */
export function remedyFor(
  findings: Findings,
  otherFiles: readonly OtherFile[],
  given: DiagnoseSettings = {},
): Remedy {
  try {
    const measured = measuredFiles(findings.system, otherFiles);
    const configuration = currentConfiguration(findings, measured.rest, given.present);
    const stated = given.nodes ?? findings.clusterSize ?? configuration.voters;
    const named = findings.members.filter(({ isRemoved }) => isRemoved !== true).length;
    const size = stated ?? Math.max(named, findings.impliedSize ?? 0);
    if (stated === 1 && findings.members.length <= 1)
      return {
        ...NO_ADVICE,
        headline: stepForOne(findings),
        otherFiles: [...configuration.uses, ...measured.uses],
      };
    const nodes = Math.min(MAX_NODES, Math.max(MIN_NODES, size));
    const stalls = stallElections(findings, configuration);
    const situation = { findings, nodes, configuration, measured, stalls };
    return remedyOf(situation, askAdvisor(situation), nodes === stated);
  } catch (error) {
    if (error instanceof LabError && error.code === 'bad-argument' && given.present !== undefined)
      throw error;
    return {
      ...NO_ADVICE,
      headline: 'There is no advice on timeouts, because the advisor failed.',
      actions: actionsFor(findings, null),
      otherFiles: otherFiles.map(({ name }) => unusedFile(name, 'The advisor failed.')),
      notes: [`The advisor failed: ${asClause(messageOf(error))}.`],
    };
  }
}

function remedyOf(situation: Situation, answer: Answer, isSizeKnown: boolean): Remedy {
  const { findings, nodes, configuration, measured, stalls } = situation;
  const { name, needs } = SYSTEMS[findings.system];
  const current = { ...rated(answer.advice.present), source: configuration.source };
  const change = changeOf(situation, answer);
  const actions = actionsFor(findings, configuration.setting);
  // With measurements, the notes already include the advisor's own warning about assumed timeouts.
  const namesDefaults = change === null ? stalls.all.length > 0 : !answer.hasMeasurements;
  const assumesDefaults = namesDefaults && current.source === 'assumed' && needs !== null;
  const defaults = `The logs do not show the timeouts, so the defaults of ${name} are assumed. If yours differ, add your configuration.`;
  return {
    headline: nextStep(situation, current, change, actions),
    current,
    change,
    actions,
    advice: change !== null || answer.hasMeasurements ? answer.advice : answer.overruled,
    otherFiles: [...configuration.uses, ...measured.uses],
    notes: [
      ...configuration.notes,
      configuration.assumption ?? (assumesDefaults && defaults),
      change !== null && !isSizeKnown && `The advice assumes ${plural(nodes, 'voting member')}.`,
      ...stallNotes(situation, change?.prevented ?? []),
      ...adviceNotes(answer, change !== null, change !== null && stallsBeyond(findings, change).length === 0),
    ].filter((note) => note !== false),
    replay: change && replayOf(situation),
  };
}

function rated({ setting, point: { outlook } }: JudgedSetting): RatedSetting {
  return {
    setting,
    survivesPauseMs: outlook.survivesPauseMs,
    crashDowntimeMs: { p50: outlook.p50DowntimeMs, p99: outlook.p99DowntimeMs },
  };
}

/** Returns the recommended setting change, or null if there is none or it rests only on the advisor's assumptions. */
function changeOf({ stalls }: Situation, { advice, hasMeasurements }: Answer): SettingChange | null {
  const advised = rated(advice.advised);
  const prevented = ofKind(stalls, 'timeout', 'earlier', 'too-long')
    .filter(({ pauseMs }) => pauseMs !== null && pauseMs <= advised.survivesPauseMs)
    .map(({ place }) => place);
  const { goal } = advice.request;
  const isUnstable = hasMeasurements && advice.present.point.outlook.spurious.perDay > goal.spuriousPerDay;
  if (advice.change.length === 0 || !(isUnstable || pauseToSurviveMs(stalls) > 0)) return null;
  const { place, rollout } = advice.description;
  const steps = advice.change.map(({ setting }) => setting.text);
  return { ...advised, prevented, isFallback: isOnlyIfStallsRecur(advice), place, rollout, steps };
}

function replayOf({ findings, nodes }: Situation): Replay | null {
  const lengthsMs = incidentsOf(findings)
    .flatMap(({ cause, stall }) => (cause === 'leader-stall' && stall !== null ? Math.ceil(stall.ms) : []))
    .filter((ms) => ms <= LONGEST_DELAY_MS)
    .sort((a, b) => a - b);
  if (lengthsMs.length === 0) return null;
  return {
    engines: TRAITS[findings.system].runsEtcd ? ['simulation', 'etcd'] : ['simulation'],
    nodes,
    stallsMs: thin(lengthsMs, MOST_REPLAYED_STALLS),
  };
}
