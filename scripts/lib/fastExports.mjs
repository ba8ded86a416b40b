/**
 * Vitest keeps a module's exports as getters on a dictionary, so V8 looks up and calls a getter at every use of an
 * import. V8 converts an object that serves as a prototype to its fast form, whose getters it inlines.
 */
const MAKE_FAST = `
for (let heir = Object.create(__vite_ssr_exports__), i = 0; i < 100; i += 1) heir.absent;
`;

/**
 * A Vite plugin that lets the product's code run in tests nearly as fast as in its bundle. Behavior does not change.
 *
 * @returns {import('vite').Plugin}
 */
export function fastExports() {
  return {
    name: 'fast-exports',
    enforce: 'post',
    transform: {
      filter: { id: { include: /\.ts$/, exclude: /\.test\.ts$/ } },
      handler: (code) => ({ code: code + MAKE_FAST, map: null }),
    },
  };
}
