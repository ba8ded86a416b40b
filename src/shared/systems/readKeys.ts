import { SYSTEMS, type SystemId } from '.';
import { sectionsIn } from './sections';
import type { RaftSystem, SystemSetting } from './system';

/** Longer texts are refused, in characters. Whole configuration files have a tenth of it. */
const LONGEST_TEXT = 1_000_000;

/**
 * What the keys come to that people paste: flags, environments, code, or whole files in YAML, TOML, JSON, HCL or as
 * properties. Loads the parsers of these formats.
 */
export function readKeys(system: SystemId, pasted: string): SystemSetting | { readonly problem: string } {
  if (pasted.length > LONGEST_TEXT) {
    return {
      problem: `This text has more than ${LONGEST_TEXT} characters: give the part with the timeouts.`,
    };
  }
  const text = asTyped(pasted);
  return SYSTEMS[system].read(text, sectionsIn(text));
}

export interface Configuration {
  /** The system as this text runs it: with the defaults, syntax and PreVote of its distribution and version. */
  readonly system: RaftSystem;
  readonly setting: SystemSetting;
  /** Sentences on which values the text set, and which are defaults or inferred. */
  readonly origin: readonly string[];
}

/** An empty text gives the defaults. */
export function readConfiguration(
  id: SystemId,
  pasted: string,
): Configuration | { readonly problem: string } {
  const setting = readKeys(id, pasted);
  return 'problem' in setting ? setting : { system: SYSTEMS[id], setting, origin: [] };
}

/** `{{ .Values.timeout | default 5000 }}` of Helm, `{{ timeout | default(5000) }}` of Ansible. */
const TEMPLATE = /\{\{(?:[^{}]*?\bdefault[ (]*["']?(\d\w*))?[^{}]*\}\}/g;

/** Without what word processors and chats make of quotes, dashes and blanks, and with what a template leaves open. */
function asTyped(text: string): string {
  return (
    text
      .replaceAll(/[“”„]/g, '"')
      .replaceAll(/[‘’]/g, "'")
      .replaceAll(/(?<=^|\s)[–—](?=\w)/gm, '--')
      // Lines that only steer a template say nothing; its values are as a shell's.
      .replaceAll(/^[ \t]*\{\{[^{}]*\}\}[ \t]*$/gm, '')
      .replaceAll(TEMPLATE, (_all, otherwise: string | undefined) =>
        otherwise === undefined ? '${template}' : `\${template:-${otherwise}}`,
      )
      .replaceAll(/[\u00A0\uFEFF]/g, ' ')
  );
}
