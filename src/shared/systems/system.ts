import { MAX_TIMEOUT_MS, timingSchema, type Timing } from '../cluster/settings';
import { nearestTiming, type ElectionRules } from './elections';
import { KeysInText, type KeySyntax, type NumberAt } from './keysInText';
import { originOf } from './origin';
import { hasOtherKeyOf, isOtherObject } from './otherKeys';

/** What the lab knows of a system that runs Raft: its own keys for election timing, and how it elects with them. */
export interface RaftSystem {
  readonly id: string;
  readonly name: string;
  /** How it decides that its leader is gone, in one sentence. */
  readonly about: string;
  /** Where its keys, defaults and rules were looked up, with the files' paths in their repositories. */
  readonly sources: readonly string[];
  /** Where its keys belong: "the command line", "tikv.toml". */
  readonly place: string;
  /** How its servers get new keys, without an outage. */
  readonly rollout: string;
  /** What cannot be set, and what else there is to know. */
  readonly notes: readonly string[];
  /** What its keys must be like, after "needs"; null where it has none. */
  readonly needs: string | null;
  /** Whether its model was compared with the real system, in a sentence or two. */
  readonly validation: string;
  /** What a slow disk does to its leader, in a sentence. */
  readonly slowDisk: string;
  /** The largest factor by which one change may raise its timeout; absent: any. */
  readonly maxGrowth?: number;
  readonly installed: SystemSetting;
  /** The nearest that it takes. */
  nearest(wanted: WantedTiming): SystemSetting;
  /**
   * What a text with its keys comes to, or why it cannot be taken. What the text leaves out is as installed.
   *
   * @param sections the text's parts, each of which may have the keys (see `sectionsIn`); the text itself where absent
   */
  configuration(text: string, sections?: readonly string[]): Configuration | Problem;
  /** The setting of that configuration. */
  read(text: string): SystemSetting | Problem;
}

export interface Problem {
  readonly problem: string;
}

export interface Configuration {
  /** The system as this text runs it: with the defaults, syntax and PreVote of its distribution and version. */
  readonly system: RaftSystem;
  readonly setting: SystemSetting;
  /** The text sets none of the timing. */
  readonly isAssumed: boolean;
  /** Sentences on which values the text set, and which are defaults or inferred. */
  readonly origin: readonly string[];
}

/** One setting of a system. */
export interface SystemSetting {
  /** "election-timeout 1000 ms, heartbeat-interval 100 ms" */
  readonly inShort: string;
  /** In its own keys, ready to paste. */
  readonly text: string;
  readonly elections: ElectionRules;
  /** The nearest that the lab's own nodes can do. */
  readonly timing: Timing;
}

/** The timing that a setting should give, ms. A system without keys for all of it follows the first that it has. */
export interface WantedTiming {
  /** The shortest wait for a silent leader. */
  readonly timeoutMs: number;
  readonly heartbeatMs: number;
  /** How much longer the longest wait is. */
  readonly widthMs: number;
  /** The longest that a leader may answer reads alone. */
  readonly readLeaseMs?: number | undefined;
}

/** " (default)" for a key that the user's text leaves out, else nothing. */
export type Mark = (key: string) => string;

export interface SystemDefinition<Keys>
  extends KeySyntax, Omit<RaftSystem, 'installed' | 'nearest' | 'configuration' | 'read'> {
  readonly defaultKeys: Keys;
  /** How servers with these keys elect. */
  elections(keys: Keys): ElectionRules;
  /** The nearest keys that the system takes, at least as patient as wanted where they can be. */
  nearest(wanted: WantedTiming): Keys;
  text(keys: Keys): string;
  /** @returns null where the system would refuse it */
  parse(numberAt: NumberAt): Keys | null;
  /** What these keys require of an option that the text does not show, in a sentence; null where its default will do. */
  reliesOn?(keys: Keys): string | null;
  inShort(keys: Keys, mark: Mark): string;
  /** Why servers with this text (without its comments) elect otherwise, in a sentence; null where they do not. */
  whyNot?(text: string): string | null;
  variant?(given: KeysInText): Variant<Keys>;
}

/** What differs in the distribution and version that a text runs. */
export interface Variant<Keys> extends Partial<SystemDefinition<Keys>> {
  /** The text belongs to the system even if it sets no timing. */
  readonly isRecognised?: boolean;
  /** What was inferred or assumed, in sentences. */
  readonly origin: readonly string[];
}

export function notValidated(name: string): string {
  return `Neither the failover model nor the stability model was compared with real ${name}. Both follow its source code.`;
}

/** A system whose keys are its own affair. */
export function defineSystem<Keys>(definition: SystemDefinition<Keys>): RaftSystem {
  const { id, name, about, sources, place, rollout, notes, needs, validation, slowDisk, maxGrowth } =
    definition;
  const configuration: RaftSystem['configuration'] = (text, sections = [text]) =>
    configurationOf(definition, new KeysInText(text, sections, definition));
  return {
    id,
    name,
    about,
    sources,
    place,
    rollout,
    notes,
    needs,
    validation,
    slowDisk,
    ...(maxGrowth !== undefined && { maxGrowth }),
    installed: settingOf(definition, definition.defaultKeys),
    nearest: (wanted) => settingOf(definition, definition.nearest(withoutRoundingErrors(wanted))),
    configuration,
    read(text) {
      const read = configuration(text);
      return 'problem' in read ? read : read.setting;
    },
  };
}

/** 1.1 × 900 must not be rounded up to another tick. */
function withoutRoundingErrors(wanted: WantedTiming): WantedTiming {
  const exact = (ms: number): number => Number(ms.toPrecision(12));
  return { ...wanted, timeoutMs: exact(wanted.timeoutMs), heartbeatMs: exact(wanted.heartbeatMs) };
}

function settingOf<Keys>(
  definition: SystemDefinition<Keys>,
  keys: Keys,
  mark: Mark = () => '',
): SystemSetting {
  const elections = definition.elections(keys);
  return {
    inShort: definition.inShort(keys, mark),
    text: definition.text(keys),
    elections,
    timing: nearestTiming(elections),
  };
}

function configurationOf<Keys>(base: SystemDefinition<Keys>, given: KeysInText): Configuration | Problem {
  const { text, defaulted } = given;
  const variant = base.variant?.(given) ?? { origin: [] };
  const definition = { ...base, ...variant, id: base.id };
  const system = defineSystem(definition);
  const { id, name, needs, installed } = system;
  const whyNot = definition.whyNot?.(given.active) ?? null;
  if (whyNot !== null) return { problem: whyNot };

  const requested = new Set<string>();
  const keys = definition.parse((key, otherwise) => {
    requested.add(key);
    return given.numberAt(key, otherwise);
  });
  const isAssumed = [...requested].every((key) => defaulted.has(key));
  const origin = [
    ...(name === base.name ? [] : [`Recognised as ${name}.`]),
    ...originOf(given, name),
    ...variant.origin,
  ];
  if (text.trim() === '') return { system, setting: installed, isAssumed, origin };
  if (given.isLog && defaulted.size > 0) {
    return {
      problem: `This text has log or metrics lines, and does not show ${[...defaulted].join(', ')}. Provide only the configuration of ${name}, or a startup log that has these values.`,
    };
  }
  if (given.read.size === 0 && (isOtherObject(text) || (!variant.isRecognised && !hasOtherKeyOf(id, text)))) {
    return {
      problem: `This text sets none of ${name}’s election timing options. Defaults: ${installed.inShort}.`,
    };
  }
  if (given.problem !== null) return { problem: given.problem };
  if (keys === null) {
    const hasBare = definition.bareMs !== undefined && /[:=]\s*\d+\s*(?:[,;}\n]|$)/.test(text);
    const note = hasBare ? ' Numbers without a unit are read as nanoseconds.' : '';
    return { problem: `${name} needs ${needs ?? 'nothing'}.${note}` };
  }
  const setting = settingOf(definition, keys, (key) => (defaulted.has(key) ? ' (default)' : ''));
  const reliance = definition.reliesOn?.(keys) ?? null;
  if (reliance !== null) origin.push(reliance);
  if (timingSchema.safeParse(setting.timing).success) return { system, setting, isAssumed, origin };
  return {
    problem: `${setting.inShort} is out of range: the lab supports timeouts from 1 to ${MAX_TIMEOUT_MS} ms.`,
  };
}
