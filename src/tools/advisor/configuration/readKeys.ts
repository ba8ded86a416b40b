import { checkSize, LimitError } from '../../../shared/basics/limits';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { sectionsIn } from './sections';
import type { Configuration, Problem, SystemSetting } from '../../../shared/systems/system';

export type { Configuration };

/**
 * What the keys come to that people paste: flags, environments, code, or whole files in YAML, TOML, JSON, HCL or as
 * properties. Loads the parsers of these formats. An empty text gives the defaults.
 */
export function readConfiguration(id: SystemId, pasted: string): Configuration | Problem {
  try {
    checkSize('This text', pasted.length, 'configuration');
    const text = asTyped(pasted);
    return SYSTEMS[id].configuration(text, sectionsIn(text));
  } catch (error) {
    if (error instanceof LimitError) return { problem: error.message };
    throw error;
  }
}

/** The setting of that configuration. */
export function readKeys(id: SystemId, pasted: string): SystemSetting | Problem {
  const read = readConfiguration(id, pasted);
  return 'problem' in read ? read : read.setting;
}

/** `{{ .Values.timeout | default 5000 }}` of Helm, `{{ timeout | default(5000) }}` of Ansible. */
const TEMPLATE = /\{\{(?=[^{}]*\}\})(?:[^{}]*?\bdefault[ (]*["']?(\d\w*))?[^{}]*\}\}/g;

/** Without what word processors and chats make of quotes, dashes and blanks, and with what a template leaves open. */
function asTyped(text: string): string {
  return (
    text
      .replaceAll(/\r\n?|[\u2028\u2029]/g, '\n')
      .replace(/^\uFEFF/, '')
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
