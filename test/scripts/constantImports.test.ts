import { join } from 'node:path';
import { normalizePath } from 'vite';
import { expect, it } from 'vitest';
import { constantImports } from '../../scripts/lib/constantImports.mjs';
import { ROOT } from '../../scripts/lib/project.mjs';

const CODE = 'import {\n  a,\n  b as c\n} from "./x";\nimport { d } from "y";\n';
const transform = (path) => constantImports().transform(CODE, normalizePath(join(ROOT, path)));

it('imports of other source files become constants, on the same lines', () => {
  expect(transform('src/lab/any.ts').code).toBe(
    'import * as __module0 from "./x"; const {\n  a,\n  b: c\n} = __module0;\nimport { d } from "y";\n',
  );
});

it('tests are left as they are, because Vitest reorders their imports for vi.mock', () => {
  expect(transform('test/lab/any.test.ts')).toBeNull();
});
