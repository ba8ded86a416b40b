import { normalizePath } from 'vite';
import { ROOT } from './project.mjs';

const SOURCE = `${normalizePath(ROOT).replace(/\/$/, '')}/src/`;
const NAMED_IMPORT = /^import \{([^}]+)\} from (["']\.[^"']+["']);?/gm;

/**
 * A Vite plugin that reads each named import between source files once. Vitest would call a getter at every use, which V8
 * cannot inline. The source must therefore have no import cycle and export no variable, and a spy on a module's export
 * does not reach the module's importers: use `vi.mock`.
 *
 * @returns {import('vite').Plugin}
 */
export function constantImports() {
  return {
    name: 'constant-imports',
    enforce: 'post',
    transform: (code, id) =>
      id.startsWith(SOURCE) ? { code: code.replace(NAMED_IMPORT, asConstants), map: null } : null,
  };
}

/**
 * Keeps the line breaks, so that the source map stays valid.
 *
 * @param {string} _statement @param {string} names @param {string} from @param {number} offset
 */
function asConstants(_statement, names, from, offset) {
  const module = `__module${offset}`;
  return `import * as ${module} from ${from}; const {${names.replaceAll(' as ', ': ')}} = ${module};`;
}
