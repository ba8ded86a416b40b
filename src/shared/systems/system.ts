import type { Timing } from '../cluster/settings';
import { nearestTiming, type ElectionRules } from './elections';
import type { Guideline } from './guideline';
import { KeysInText, type ChosenValues, type KeySyntax, type NumberAt } from './keysInText';
import { originOf, unknownNames } from './origin';
import { hasOtherKeyOf, isOtherObject } from './otherKeys';
import { whyNotModelled } from './timingLimits';

/** Model of a third-party Raft system: its election timing options, and the election behaviour that they produce. */
export interface RaftSystem {
  readonly id: string;
  readonly name: string;
  /** Short description of how the system detects a failed leader. */
  readonly about: string;
  /** Sources of the system's options, defaults and rules, with file paths in their repositories. */
  readonly sources: readonly string[];
  /** The place where the user sets the system's options: "the command line", "tikv.toml". */
  readonly place: string;
  /** Instructions for applying new options to the servers without an outage. */
  readonly rollout: string;
  /** Caveats for the user, such as values that are not configurable. */
  readonly notes: readonly string[];
  /** The vendor's rules for timing and latency. Their origins are in `sources`. */
  readonly guidelines: readonly Guideline[];
  /** A configuration text that turns PreVote off. Undefined if the model has no such choice. */
  readonly preVoteOff?: string;
  /** Constraints on the options, as a phrase that completes "<system> needs …". Null if there are no options. */
  readonly needs: string | null;
  /** Short statement of whether the model was compared with the real system. */
  readonly validation: string;
  /** Short description of how a slow disk affects the system's leader. */
  readonly slowDisk: string;
  /** The largest factor by which one change may raise the election timeout. Undefined if there is no limit. */
  readonly maxGrowth?: number;
  /** Set if followers notice a crashed process at once, so that the timeout applies only to a leader that goes silent. */
  readonly noticesCrash?: true;
  readonly syntax: KeySyntax;
  /** The options that bear on election timing, in any distribution. */
  readonly timingKeys: readonly string[];
  readonly installed: SystemSetting;
  /** Returns the valid setting closest to the wanted timing. */
  nearest(wanted: WantedTiming): SystemSetting;
  /** Returns a setting with only the leader's lease changed. Null if the system has no such option, or refuses the value. */
  withLease(setting: SystemSetting, leaseMs: number): SystemSetting | null;
  /**
   * Parses a configuration text, or returns why it is invalid. Omitted options take the system's defaults.
   *
   * @param sections independent parts of the text that may each set the options (see `sectionsIn`); defaults to the
   * whole text
   * @param inherited set to read one of several servers in the text: the layers of sections that `sections` override
   */
  configuration(
    text: string,
    sections?: readonly string[],
    inherited?: readonly (readonly string[])[],
    chosen?: ChosenValues,
  ): Configuration | Problem;
  /** Parses a configuration text and returns only its setting, or why the text is invalid. */
  read(text: string): SystemSetting | Problem;
}

export interface Problem {
  readonly problem: string;
}

export interface Configuration {
  /** The system, specialised to the defaults, syntax and PreVote of the text's distribution and version. */
  readonly system: RaftSystem;
  readonly setting: SystemSetting;
  /** True if the text sets no timing option, so that the defaults are assumed. */
  readonly isAssumed: boolean;
  /** The value that the text gave to each option, or null if the option took its default. */
  readonly values: ReadonlyMap<string, number | null>;
  /** The variables that are assumed to be unset, so that options have their fallbacks. */
  readonly unsetVariables: readonly string[];
  /** Sentences that explain which values the text set, and which are defaults or inferred. */
  readonly origin: readonly string[];
}

/** One set of values for a system's timing options, with the resulting election rules. */
export interface SystemSetting {
  /** One-line summary: "election-timeout 1000 ms, heartbeat-interval 100 ms". */
  readonly inShort: string;
  /** The options in `text` that follow from those in `inShort`, in the same form. Undefined if there are none. */
  readonly derived?: string;
  /** The setting in the system's own configuration syntax, ready to paste. */
  readonly text: string;
  readonly elections: ElectionRules;
  /** The closest equivalent timing for the built-in nodes. It can be too long for them: see `whyNotRunnable`. */
  readonly timing: Timing;
}

/** Target timing for a system's options, ms. If a system cannot set every field, earlier fields take priority. */
export interface WantedTiming {
  /** The minimum election timeout. */
  readonly timeoutMs: number;
  readonly heartbeatMs: number;
  /** The maximum election timeout minus the minimum. */
  readonly widthMs: number;
  /** Upper limit on the leader's read lease. */
  readonly readLeaseMs?: number | undefined;
}

/** Returns " (default)" for a key that the user's text omits, " (assumed)" for a fallback, otherwise an empty string. */
export type Mark = (key: string) => string;

export interface SystemDefinition<Keys>
  extends
    KeySyntax,
    Omit<
      RaftSystem,
      | 'syntax'
      | 'timingKeys'
      | 'installed'
      | 'nearest'
      | 'withLease'
      | 'configuration'
      | 'read'
      | 'guidelines'
    > {
  readonly guidelines?: readonly Guideline[];
  readonly defaultKeys: Keys;
  elections(keys: Keys): ElectionRules;
  /** Returns the valid option values closest to `wanted`, with a timeout at least as long if possible. */
  nearest(wanted: WantedTiming): Keys;
  text(keys: Keys): string;
  /** Reads the option values. Returns null if the system would reject them. */
  parse(numberAt: NumberAt): Keys | null;
  /**
   * Returns a sentence if these values work only with a non-default value of another option that the text does not
   * show, otherwise null.
   */
  reliesOn?(keys: Keys): string | null;
  inShort(keys: Keys, mark: Mark): string;
  derived?(keys: Keys): string;
  /** Returns the values with another time for which a leader waits for a majority, or null if that is not accepted. */
  withLease?(rules: ElectionRules, leaseMs: number): Keys | null;
  /** Returns why the model does not apply to a configuration (given without comments), or null if it does. */
  whyNot?(text: string): string | null;
  variant?(given: KeysInText): Variant<Keys>;
}

/** Overrides of a system definition for the distribution and version detected in a configuration text. */
export interface Variant<Keys> extends Partial<SystemDefinition<Keys>> {
  /** True if the text is known to belong to the system, even if it sets no timing option. */
  readonly isRecognised?: boolean;
  /** Sentences that explain which values were inferred or assumed. */
  readonly origin: readonly string[];
}

/** Names the failure of a leader whose downtime the system's timeout sets. */
export function timedFailureOf({ noticesCrash }: Pick<RaftSystem, 'noticesCrash'>): string {
  return noticesCrash ? 'hang or partition' : 'crash';
}

/** Returns a sentence on the failures that a system's downtime figures cover, if they do not cover a crash. */
export function crashCaveat(system: RaftSystem): string[] {
  return system.noticesCrash
    ? [
        `The timeout sets the downtime only after a ${timedFailureOf(system)}: ${system.name} notices a crashed process at once.`,
      ]
    : [];
}

/** Lists a new setting's timing values, with those that follow from them if they change too. */
export function valuesInWords({ inShort, derived }: SystemSetting, present: SystemSetting): string {
  return derived === undefined || derived === present.derived ? inShort : `${inShort}, ${derived}`;
}

export function addsPreVote(setting: SystemSetting, present: SystemSetting): boolean {
  return setting.elections.preVote && !present.elections.preVote;
}

/** Lists a new setting's values, followed by `aim`, and then PreVote if the setting turns that on. */
export function optionsInWords(setting: SystemSetting, present: SystemSetting, aim = ''): string {
  return `${valuesInWords(setting, present)}${aim}${addsPreVote(setting, present) ? ', and turn on PreVote' : ''}`;
}

export function notValidated(name: string): string {
  return `Neither the failover model nor the stability model was compared with real ${name}. Both follow its source code.`;
}

/** Builds a `RaftSystem` from a definition, hiding the system-specific `Keys` type. */
export function defineSystem<Keys>(definition: SystemDefinition<Keys>): RaftSystem {
  const configuration: RaftSystem['configuration'] = (text, sections = [text], inherited, chosen) =>
    configurationOf(
      definition,
      new KeysInText(text, sections, definition, inherited, chosen),
      inherited !== undefined,
    );
  return {
    ...definition,
    guidelines: definition.guidelines ?? [],
    syntax: definition,
    timingKeys: timingKeysOf(definition),
    installed: settingOf(definition, definition.defaultKeys),
    nearest: (wanted) => settingOf(definition, definition.nearest(withoutRoundingErrors(wanted))),
    withLease({ elections }, leaseMs) {
      const keys = definition.withLease?.(elections, leaseMs) ?? null;
      return keys === null ? null : settingOf(definition, keys);
    },
    configuration,
    read(text) {
      const read = configuration(text);
      return 'problem' in read ? read : read.setting;
    },
  };
}

function timingKeysOf<Keys>(definition: SystemDefinition<Keys>): string[] {
  const keys: string[] = [];
  definition.parse((key, otherwise) => {
    keys.push(key);
    return otherwise;
  });
  return [...new Set([...keys, ...Object.keys(definition.names ?? {})])];
}

/** Removes floating-point error, so that a value such as 1.1 × 900 is not rounded up by a whole tick. */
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
    ...(definition.derived && { derived: definition.derived(keys) }),
    text: definition.text(keys),
    elections,
    timing: nearestTiming(elections),
  };
}

function configurationOf<Keys>(
  base: SystemDefinition<Keys>,
  given: KeysInText,
  isOneOfSeveral: boolean,
): Configuration | Problem {
  const { text, defaulted, fallbacks, values } = given;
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
  const isAssumed = requested.isSubsetOf(defaulted);
  const origin = [
    ...(name === base.name ? [] : [`Recognised as ${name}.`]),
    ...originOf(given, name),
    ...variant.origin,
  ];
  const read = { system, isAssumed, values, unsetVariables: [...new Set(fallbacks.values())], origin };
  if (text.trim() === '') return { ...read, setting: installed };
  if (given.isLog && defaulted.size > 0) {
    return {
      problem: `This text has log or metrics lines, and does not show ${[...defaulted].join(', ')}. Provide only the configuration of ${name}, or a startup log that has these values.`,
    };
  }
  if (
    given.read.size === 0 &&
    !isOneOfSeveral &&
    (isOtherObject(text) || (!variant.isRecognised && !hasOtherKeyOf(id, text)))
  ) {
    return {
      problem:
        unknownNames(given, name) ??
        `This text sets none of ${name}’s election timing options. Defaults: ${installed.inShort}.`,
    };
  }
  if (given.problem !== null) return { problem: given.problem };
  if (keys === null) {
    const hasBare = definition.bareMs !== undefined && /[:=]\s*\d+\s*(?:[,;}\n]|$)/.test(text);
    const note = hasBare ? ' Numbers without a unit are read as nanoseconds.' : '';
    return { problem: `${name} needs ${needs ?? 'nothing'}.${note}` };
  }
  const setting = settingOf(definition, keys, (key) =>
    defaulted.has(key) ? ' (default)' : fallbacks.has(key) ? ' (assumed)' : '',
  );
  const reliance = definition.reliesOn?.(keys) ?? null;
  if (reliance !== null) origin.push(reliance);
  const limit = whyNotModelled(setting.elections);
  return limit === null ? { ...read, setting } : { problem: `${setting.inShort} is out of range: ${limit}.` };
}
