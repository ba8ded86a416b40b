import { checkSize, LimitError } from '../../../shared/basics/limits';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { sectionsIn } from './sections';
import type { Configuration, Problem, SystemSetting } from '../../../shared/systems/system';

export type { Configuration };

/**
 * Parses a pasted configuration: flags, environment variables, code, or a YAML, TOML, JSON, HCL or properties file.
 * Empty text yields the system's defaults. Importing this function loads the parsers for these formats.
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

export function readKeys(id: SystemId, pasted: string): SystemSetting | Problem {
  const read = readConfiguration(id, pasted);
  return 'problem' in read ? read : read.setting;
}

/** Matches a Helm or Ansible placeholder, such as `{{ .Values.timeout | default 5000 }}`; captures the default. */
const TEMPLATE = /\{\{(?=[^{}]*\}\})(?:[^{}]*?\bdefault[ (]*["']?(\d\w*))?[^{}]*\}\}/g;

/** Normalizes typographic quotes, dashes and spaces, and rewrites template placeholders as shell variables. */
function asTyped(text: string): string {
  return (
    text
      .replaceAll(/\r\n?|[\u2028\u2029]/g, '\n')
      .replace(/^\uFEFF/, '')
      .replaceAll(/[“”„]/g, '"')
      .replaceAll(/[‘’]/g, "'")
      .replaceAll(/(?<=^|\s)[–—](?=\w)/gm, '--')
      // Drop lines that hold only a template directive; rewrite other placeholders as `${template:-default}`.
      .replaceAll(/^[ \t]*\{\{[^{}]*\}\}[ \t]*$/gm, '')
      .replaceAll(TEMPLATE, (_all, otherwise: string | undefined) =>
        otherwise === undefined ? '${template}' : `\${template:-${otherwise}}`,
      )
      .replaceAll(/[\u00A0\uFEFF]/g, ' ')
  );
}
