import { MAX_TIMEOUT_MS, timingSchema, type Timing } from '../cluster/settings';
import { nearestTiming, type ElectionRules } from './elections';
import { KeysInText, type NumberAt } from './keysInText';
import { hasOtherKeyOf } from './otherKeys';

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
  readonly installed: SystemSetting;
  /** The nearest that it takes. */
  nearest(wanted: WantedTiming): SystemSetting;
  /**
   * What a text with its keys comes to, or why it cannot be taken. What the text leaves out is as installed.
   *
   * @param sections the text's parts, each of which may have the keys (see `sectionsIn`); the text itself where absent
   */
  read(text: string, sections?: readonly string[]): SystemSetting | { readonly problem: string };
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

interface SystemDefinition<Keys> extends Pick<
  RaftSystem,
  'id' | 'name' | 'about' | 'sources' | 'place' | 'rollout' | 'notes' | 'needs'
> {
  readonly defaultKeys: Keys;
  /** How servers with these keys elect. */
  elections(keys: Keys): ElectionRules;
  /** The nearest keys that the system takes, at least as patient as wanted where they can be. */
  nearest(wanted: WantedTiming): Keys;
  text(keys: Keys): string;
  /** @returns null where the system would refuse it */
  parse(numberAt: NumberAt): Keys | null;
  inShort(keys: Keys): string;
  /** Why servers with this text elect otherwise, in a sentence; null where they do not. */
  whyNot?(text: string): string | null;
  /** What a number without a unit counts in its keys, ms: 1 where this is left out. */
  readonly bareMs?: number;
}

/** A system whose keys are its own affair. */
export function defineSystem<Keys>(definition: SystemDefinition<Keys>): RaftSystem {
  const { id, name, about, sources, place, rollout, notes, needs } = definition;
  const settingOf = (keys: Keys): SystemSetting => {
    const elections = definition.elections(keys);
    return {
      inShort: definition.inShort(keys),
      text: definition.text(keys),
      elections,
      timing: nearestTiming(elections),
    };
  };
  const installed = settingOf(definition.defaultKeys);
  return {
    id,
    name,
    about,
    sources,
    place,
    rollout,
    notes,
    needs,
    validation: 'Not compared with the real system.',
    slowDisk: 'The effect of a slow disk is not known.',
    installed,
    nearest: (wanted) => settingOf(definition.nearest(wanted)),
    read(text, sections = [text]) {
      const whyNot = definition.whyNot?.(text) ?? null;
      if (whyNot !== null) return { problem: whyNot };
      const given = new KeysInText(sections, definition.bareMs);
      const keys = definition.parse(given.numberAt);
      if (!given.anyFound && text.trim() !== '' && !hasOtherKeyOf(id, text)) {
        return {
          problem: `This text sets none of ${name}’s keys for election timing. As installed: ${installed.inShort}.`,
        };
      }
      if (given.problem !== null) return { problem: given.problem };
      if (keys === null) {
        const hasBare = definition.bareMs !== undefined && /[:=]\s*\d+\s*(?:[,;}\n]|$)/.test(text);
        const note = hasBare ? ' Numbers without a unit are nanoseconds there.' : '';
        return { problem: `${name} needs ${needs ?? 'nothing'}.${note}` };
      }
      const setting = settingOf(keys);
      if (timingSchema.safeParse(setting.timing).success) return setting;
      return {
        problem: `${setting.inShort}: the lab knows timeouts from 1 to ${MAX_TIMEOUT_MS} ms, this is beyond.`,
      };
    },
  };
}
